//! The sentence for a `LogEvent`.

use super::{Lang, variant_sentence};
use crate::model::event::LogEvent;
use crate::primitives::NodeId;

impl LogEvent {
    /// The event as a sentence about `who`. `names` gives the name of a node.
    pub fn sentence(&self, lang: Lang, who: &str, names: &dyn Fn(NodeId) -> String) -> String {
        let value = serde_json::to_value(self).expect("events are plain data");
        variant_sentence(lang, "fact", who, &value, names)
    }
}
