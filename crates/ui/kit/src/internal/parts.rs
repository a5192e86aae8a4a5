//! The view in parts, each shared and kept until the engine sends another.

use crate::shared::Shared;
use slotlab_protocol::internal::ViewChanges;
use slotlab_protocol::view;

macro_rules! define_parts {
    ($($($name:ident: $part:ty),*);*) => {
        /// The parts.
        #[derive(Clone, PartialEq, Debug)]
        pub struct Parts {
            $($(pub $name: Shared<$part>,)*)*
        }

        impl Parts {
            /// Those of an engine's first answer; None if one is missing.
            pub fn new(changes: &ViewChanges) -> Option<Parts> {
                Some(Parts { $($($name: Shared::new(changes.$name.open()?),)*)* })
            }
            /// Takes over what is new; whether anything was.
            pub fn renew(&mut self, changes: &ViewChanges) -> bool {
                $($(self.$name.renew(changes.$name.open()))|*)|*
            }
        }
    };
}

slotlab_protocol::with_view_parts!(define_parts);
