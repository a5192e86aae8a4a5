//! Holds the page's copy of the view as separately shared parts, each kept until the engine sends a new one.

use crate::shared::Shared;
use slotlab_ui_protocol::update::ViewChanges;
use slotlab_ui_protocol::view;

macro_rules! define_parts {
    ($($($name:ident: $part:ty),*);*) => {
        /// The parts.
        #[derive(Clone, PartialEq, Debug)]
        #[expect(missing_docs, reason = "each part is documented by its type")]
        pub struct Parts {
            $($(pub $name: Shared<$part>,)*)*
        }

        impl Parts {
            /// The parts of an engine's first update; `None` if one is missing.
            pub fn new(changes: &ViewChanges) -> Option<Parts> {
                Some(Parts { $($($name: Shared::new(changes.$name.unpack()?),)*)* })
            }
            /// Replaces the parts that changed, and returns whether any did.
            pub fn renew(&mut self, changes: &ViewChanges) -> bool {
                $($(self.$name.renew(changes.$name.unpack()))|*)|*
            }
        }
    };
}

slotlab_ui_protocol::with_view_parts!(define_parts);
