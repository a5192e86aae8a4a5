//! Icons: one path each on a 16 x 16 grid, drawn with the text's colour.

use yew::prelude::*;

/// Which icon.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "named for what they show")]
pub enum Icon {
    Start,
    Back,
    Play,
    Pause,
    Next,
    Sun,
    Moon,
    Menu,
    Left,
    Warning,
    Info,
    Check,
    Cross,
    Stop,
    Copy,
    File,
    Help,
    Up,
    Down,
    Share,
    Undo,
    Redo,
    Edit,
    Book,
    Board,
    Trash,
    Plus,
    Power,
    Eye,
    Layers,
    Magnifier,
    BrokenLink,
    Window,
    Nodes,
    Key,
    Bolt,
    Star,
}

impl Icon {
    const fn path(self) -> &'static str {
        match self {
            Icon::Start => "M4 3v10M13 3.5 6.5 8l6.5 4.5Z",
            Icon::Back => "M3.5 3v10M12.5 3.5 6 8l6.5 4.5",
            Icon::Play => "M5 3.2v9.6L13 8Z",
            Icon::Pause => "M5.5 3.5v9M10.5 3.5v9",
            Icon::Next => "M12.5 3v10M3.5 3.5 10 8l-6.5 4.5",
            Icon::Sun => {
                "M8 5.2a2.8 2.8 0 1 0 0 5.6 2.8 2.8 0 0 0 0-5.6ZM8 1.6v1.2M8 13.2v1.2M1.6 8h1.2M13.2 8h1.2\
                 M3.5 3.5l.8.8M11.7 11.7l.8.8M12.5 3.5l-.8.8M4.3 11.7l-.8.8"
            }
            Icon::Moon => "M13.2 9.6A5.6 5.6 0 0 1 6.4 2.8a5.6 5.6 0 1 0 6.8 6.8Z",
            Icon::Magnifier => "M7 12A5 5 0 1 0 7 2a5 5 0 0 0 0 10ZM10.7 10.7 14 14M7 5v4M5 7h4",
            Icon::Menu => "M3 4.5h10M3 8h10M3 11.5h10",
            Icon::Left => "M9.5 4.5 6 8l3.5 3.5M13 3v10",
            Icon::Warning => "M8 2.2 14.4 13.3H1.6ZM8 6.4v3.2M8 11.5v.1",
            Icon::Info => "M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM8 7.4v3.4M8 5.2v.1",
            Icon::Check => "M3.5 8.5 6.5 11.5 12.5 4.8",
            Icon::Cross => "M4.2 4.2l7.6 7.6M11.8 4.2l-7.6 7.6",
            Icon::Stop => {
                "M5.4 2h5.2L14 5.4v5.2L10.6 14H5.4L2 10.6V5.4ZM5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4"
            }
            Icon::Copy => "M5.5 5.5h7v8h-7ZM3.5 10.5v-8h7",
            Icon::File => "M4 2.2h5L12 5.2v8.6H4ZM9 2.2v3h3",
            Icon::Help => {
                "M8 14A6 6 0 1 0 8 2a6 6 0 0 0 0 12ZM6.3 6.4a1.7 1.7 0 1 1 2.6 1.5c-.6.4-.9.7-.9 1.4M8 11.2v.1"
            }
            Icon::Up => "M4.5 9.5 8 6l3.5 3.5",
            Icon::Down => "M4.5 6.5 8 10l3.5-3.5",
            Icon::Undo => "M6 3 3 6l3 3M3 6h6.5a3.5 3.5 0 0 1 0 7H6",
            Icon::Redo => "M10 3l3 3-3 3M13 6H6.5a3.5 3.5 0 0 0 0 7H10",
            Icon::Book => {
                "M8 4.5C6.5 3.2 4.5 3 2 3v9c2.5 0 4.5.2 6 1.5 1.5-1.3 3.5-1.5 6-1.5V3c-2.5 0-4.5.2-6 1.5v9"
            }
            Icon::Board => "M2 2.5h12v8H2ZM5 14l1.5-3.5M11 14l-1.5-3.5M5 6.5h6",
            Icon::Edit => "M3 13l.6-2.8L10.8 3 13 5.2l-7.2 7.2ZM9.4 4.4l2.2 2.2",
            Icon::Trash => "M3 4.5h10M6 4.5v-2h4v2M4.3 4.5l.6 9h6.2l.6-9M6.8 7v4M9.2 7v4",
            Icon::Plus => "M8 3v10M3 8h10",
            Icon::Window => "M6.5 3.5h-4v10h10v-4M9 2.5h4.5V7M13.2 2.8 7.5 8.5",
            Icon::BrokenLink => "M1.5 8h4M10.5 8h4M7.2 3.5l-1.4 9M10.2 3.5l-1.4 9",
            Icon::Share => "M8 9.5v-7M5 5.2 8 2.2l3 3M4.5 7.5H3v6h10v-6h-1.5",
            Icon::Power => "M8 2v5.5M4.6 4.4a5 5 0 1 0 6.8 0",
            Icon::Eye => {
                "M1.8 8S4 3.8 8 3.8 14.2 8 14.2 8 12 12.2 8 12.2 1.8 8 1.8 8ZM8 6.3a1.7 1.7 0 1 0 0 3.4 1.7 1.7 0 0 0 0-3.4Z"
            }
            Icon::Layers => "M8 2.5 14 6 8 9.5 2 6ZM3 9.2 8 12.2l5-3",
            Icon::Nodes => {
                "M8 5a3 3 0 1 1-6 0 3 3 0 0 1 6 0M14 11.5a2.5 2.5 0 1 1-5 0 2.5 2.5 0 0 1 5 0M7.2 7.2l2.4 2.4"
            }
            Icon::Key => "M8 11a3 3 0 1 1-6 0 3 3 0 0 1 6 0M7.2 8.8 13.5 2.5M11.5 4.5l2 2",
            Icon::Bolt => "M9 1.5 3.5 9H8l-1 5.5L12.5 7H8Z",
            Icon::Star => "M8 2l1.8 4 4.2.4-3.2 2.9 1 4.2L8 11.3 4.2 13.5l1-4.2L2 6.4 6.2 6Z",
        }
    }
}

/// Properties of [`IconView`].
#[derive(Properties, PartialEq)]
pub struct IconViewProps {
    /// The icon to draw.
    pub icon: Icon,
    /// More classes: `wrn`, `bad`, `solid`.
    #[prop_or_default]
    pub class: &'static str,
}

/// An icon. It is hidden from screen readers, so it must always come with a label.
#[component]
pub fn IconView(IconViewProps { icon, class }: &IconViewProps) -> Html {
    html! {
        <svg class={classes!("ic", *class)} viewBox="0 0 16 16" aria-hidden="true">
            <path d={icon.path()} />
        </svg>
    }
}
