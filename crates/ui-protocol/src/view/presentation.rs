//! Presentation mode: its messages, the position in a class, votes, and the screens that are not steps of a lesson.

use crate::view::qr::QrCodeView;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PresentationMessage {
    /// Shows the opening screen, without votes or timers.
    Start(Subject),
    /// Continues the presentation that was left unfinished in this browser.
    Resume,
    /// Shows the slide with this index from its beginning.
    GoTo(usize),
    /// Changes the timer of a slide. The session has no clock that runs in a hidden tab, so the page sends the time.
    Timer { slide: usize, action: TimerAction, now_ms: u64 },
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Subject {
    /// The id of a class, or `course`.
    Class(String),
    /// An index into the open gradebook's assignments.
    Assignment(usize),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TimerAction {
    Run,
    Pause,
    AddMinute,
    /// Its slide is no longer shown.
    Leave,
}

/// A countdown in real time. Its names are stored.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Countdown {
    /// The page runs it when it is first shown.
    New {
        left_ms: u64,
    },
    /// The end is in milliseconds since 1970.
    Running {
        end_ms: u64,
    },
    Paused {
        left_ms: u64,
    },
}

impl Countdown {
    const MINUTE_MS: u64 = 60_000;

    pub fn of_minutes(minutes: usize) -> Countdown {
        Countdown::New { left_ms: minutes as u64 * Self::MINUTE_MS }
    }

    pub fn left_ms(self, now_ms: u64) -> u64 {
        match self {
            Countdown::New { left_ms } | Countdown::Paused { left_ms } => left_ms,
            Countdown::Running { end_ms } => end_ms.saturating_sub(now_ms),
        }
    }

    #[must_use]
    pub fn after(self, action: TimerAction, now_ms: u64) -> Countdown {
        let added = if action == TimerAction::AddMinute { Self::MINUTE_MS } else { 0 };
        let left_ms = self.left_ms(now_ms).saturating_add(added);
        match (action, self) {
            (TimerAction::Leave, _) => self,
            (TimerAction::Pause, _) | (TimerAction::AddMinute, Countdown::Paused { .. }) => {
                Countdown::Paused { left_ms }
            }
            _ => Countdown::Running { end_ms: now_ms.saturating_add(left_ms) },
        }
    }
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PresentationView {
    pub title: String,
    /// The chapter or the exercise that the slide belongs to; may be empty.
    pub section: String,
    /// The index of the open slide.
    pub slide: usize,
    /// The title of each slide.
    pub slides: Vec<String>,
    /// `3 of 14`
    pub position: String,
    pub end_label: String,
    pub content: SlideContent,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum SlideContent {
    /// A step's text with its goals and controls.
    Task,
    Vote(VoteView),
    /// A step's explanation, without its task.
    Explanation,
    /// A screen without the cluster.
    Text(Box<TextSlide>),
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct VoteView {
    pub question: Rich,
    /// What the class does now, or the reason for the answer.
    pub instruction: Rich,
    /// The heading of each vote that is open or was counted.
    pub columns: Vec<String>,
    /// The column that can be typed into.
    pub open_column: Option<usize>,
    pub choices: Vec<VoteChoice>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct VoteChoice {
    pub letter: String,
    pub text: Rich,
    /// One for each column.
    pub counts: Vec<u32>,
    /// Marks the right choice, once it is shown.
    pub verdict: Option<String>,
}

/// `A` for the first choice. Numbers follow `Z`.
pub fn letter(index: usize) -> String {
    ('A'..='Z').nth(index).map_or_else(|| (index + 1).to_string(), String::from)
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TextSlide {
    pub title: String,
    pub paragraphs: Vec<Rich>,
    /// Goals or exercises.
    pub items: Vec<Rich>,
    pub note: String,
    /// A warning that students cannot open the links.
    pub warning: Option<String>,
    /// The label of the button for `Resume`.
    pub resume: Option<String>,
    pub link: Option<SlideLink>,
    pub timer: Option<TimerView>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct SlideLink {
    /// What is copied for the students.
    pub address: String,
    /// What the teacher's click opens.
    pub href: String,
    /// The address to type, or a label if it is too long for that.
    pub label: String,
    /// The QR code, or a sentence in its place.
    pub code: Result<QrCodeView, String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TimerView {
    pub countdown: Countdown,
    pub label: String,
    pub expired_label: String,
    pub buttons: [(String, TimerAction); 2],
}
