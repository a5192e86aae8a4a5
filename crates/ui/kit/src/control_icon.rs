//! The icons that the released `Icon` has no variant for.

use crate::icon::svg;
use yew::Html;

/// An icon of the bar or of its panels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ControlIcon {
    Nodes,
    Key,
    Bolt,
    Right,
    Star,
}

impl ControlIcon {
    /// The icon as an SVG element, hidden from screen readers.
    pub fn view(self) -> Html {
        let path = match self {
            ControlIcon::Nodes => {
                "M8 5a3 3 0 1 1-6 0 3 3 0 0 1 6 0M14 11.5a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0M7.2 7.2l2.4 2.4"
            }
            ControlIcon::Key => "M8 11a3 3 0 1 1-6 0 3 3 0 0 1 6 0M7.2 8.8 13.5 2.5M11.5 4.5l2 2",
            ControlIcon::Bolt => "M9 1.5 3.5 9H8l-1 5.5L12.5 7H8Z",
            ControlIcon::Right => "M6.5 4.5 10 8l-3.5 3.5",
            ControlIcon::Star => {
                "M8 2l1.8 4 4.2.4-3.2 2.9 1 4.2L8 11.3 4.2 13.5l1-4.2L2 6.4 6.2 6Z"
            }
        };
        svg(path, "")
    }
}
