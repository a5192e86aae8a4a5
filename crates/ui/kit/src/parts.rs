//! The view in parts, each shared and kept until the engine sends another.

use crate::shared::Shared;
use slotlab_seam::{Changes, view};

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
    };
}

slotlab_seam::with_parts!(parts);
