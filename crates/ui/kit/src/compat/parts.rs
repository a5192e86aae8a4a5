//! The parts of the view as released components take them: in their properties, and from a context.

use crate::internal;
use crate::shared::Shared;
use slotlab_protocol::{Changes, ExtraChanges, view};

macro_rules! parts {
    ($($($name:ident: $part:ty),*);*) => {
        /// The parts.
        #[derive(Clone, PartialEq, Debug)]
        pub struct Parts {
            $($(#[doc = "As in [`Changes`]."] pub $name: Shared<$part>,)*)*
        }

        impl Parts {
            /// Those of an engine's first answer; None if one is missing.
            pub fn new(changes: &Changes) -> Option<Parts> {
                Some(Parts { $($($name: Shared::new(changes.$name.open()?),)*)* })
            }
            /// Takes over what is new; whether anything was.
            pub fn renew(&mut self, changes: &Changes) -> bool {
                $($(self.$name.renew(changes.$name.open()))|*)|*
            }
        }

        impl internal::Parts {
            /// Joins the two released forms.
            pub fn from_released(parts: Parts, extra: ExtraParts) -> internal::Parts {
                internal::Parts {
                    $($($name: parts.$name,)*)*
                    application: extra.application,
                    playground: extra.playground,
                    lesson: extra.lesson,
                    course: extra.course,
                    hand_out: extra.hand_out,
                    roster: extra.roster,
                    offers: extra.offers,
                    feedback: extra.feedback,
                    replay: extra.replay,
                    flagged_writes: extra.flagged_writes,
                }
            }
        }
    };
}

slotlab_protocol::with_parts!(parts);

macro_rules! extra_parts {
    ($($name:ident: $part:ty),*) => {
        /// The parts that released properties have no field for. See [`use_extra_parts`].
        #[derive(Clone, PartialEq, Debug, Default)]
        #[non_exhaustive]
        pub struct ExtraParts {
            $(#[doc = "As in [`ExtraChanges`]."] pub $name: Shared<$part>,)*
        }

        impl ExtraParts {
            /// Takes over what is new; whether anything was.
            pub fn renew(&mut self, changes: &ExtraChanges) -> bool {
                $(self.$name.renew(changes.$name.open()))|*
            }
        }

        impl internal::Parts {
            /// The context for released components.
            pub fn context(&self) -> ExtraParts {
                ExtraParts { $($name: self.$name.clone(),)* }
            }
        }
    };
}

slotlab_protocol::with_extra_parts!(extra_parts);

/// The extra parts from the context, or their defaults if nothing provides them.
#[yew::hook]
pub fn use_extra_parts() -> ExtraParts {
    yew::use_context::<ExtraParts>().unwrap_or_default()
}
