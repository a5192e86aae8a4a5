//! Re-exports the components that the page uses in its text column and card. Not part of the public API.

pub use crate::application::picker as library_picker;
pub use crate::banners::Banners;
pub use crate::class::step_card::StepCard;
pub use crate::diagnosis::{DiagnosisCard, remedy};
pub use crate::figures::figures;
pub use crate::hints::{pace_buttons, side_switch};
pub use crate::topic_text::TopicText;
pub use crate::voters::voters;
