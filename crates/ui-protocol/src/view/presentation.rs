//! Presentation mode: its messages, the position in a class, votes, and the screens that are not steps of a lesson.

use crate::view::qr::QrCodeView;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// A teacher's action in a presentation.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PresentationMessage {
    /// Shows the opening screen, without votes or timers.
    Start(Subject),
    /// Continues the presentation that was left unfinished in this browser.
    Resume,
    /// Shows the slide with this index from its beginning.
    GoTo(usize),
    /// Changes the timer of a slide. The session has no clock that runs in a hidden tab, so the page sends the time.
    Timer {
        /// The index of the slide that has the timer.
        slide: usize,
        /// What happens to the timer.
        action: TimerAction,
        /// The page's wall clock, in milliseconds since 1970.
        now_ms: u64,
    },
}

/// What a presentation is made from.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Subject {
    /// The id of a class, or `course`.
    Class(String),
    /// An index into the open gradebook's assignments.
    Assignment(usize),
}

/// A change to the countdown of a slide.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TimerAction {
    /// Starts or continues the countdown.
    Run,
    /// Stops the countdown and keeps the remaining time.
    Pause,
    /// Adds a minute. A paused countdown stays paused.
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
        /// The full duration, in milliseconds.
        left_ms: u64,
    },
    /// The end is in milliseconds since 1970.
    Running {
        /// The wall-clock time at which it reaches zero.
        end_ms: u64,
    },
    /// Stopped until the teacher runs it again.
    Paused {
        /// The remaining time, in milliseconds.
        left_ms: u64,
    },
}

impl Countdown {
    const MINUTE_MS: u64 = 60_000;

    /// A countdown of this length that has not started yet.
    pub fn of_minutes(minutes: usize) -> Countdown {
        Countdown::New { left_ms: minutes as u64 * Self::MINUTE_MS }
    }

    /// The milliseconds that remain at `now_ms`, which counts from 1970; 0 after the end.
    pub fn left_ms(self, now_ms: u64) -> u64 {
        match self {
            Countdown::New { left_ms } | Countdown::Paused { left_ms } => left_ms,
            Countdown::Running { end_ms } => end_ms.saturating_sub(now_ms),
        }
    }

    /// The countdown that results from `action` at `now_ms`, in milliseconds since 1970.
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

/// The open slide of a presentation, and the navigation between slides.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PresentationView {
    /// The title of the whole presentation.
    pub title: String,
    /// The chapter or the exercise that the slide belongs to; may be empty.
    pub section: String,
    /// The index of the open slide.
    pub slide: usize,
    /// The title of each slide.
    pub slides: Vec<String>,
    /// `3 of 14`
    pub position: String,
    /// The label of the button that ends the presentation.
    pub end_label: String,
    /// What the open slide shows.
    pub content: SlideContent,
}

/// What a slide of a presentation shows.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum SlideContent {
    /// A step's text with its goals and controls.
    Task,
    /// A question on which the class votes.
    Vote(VoteView),
    /// A step's explanation, without its task.
    Explanation,
    /// A screen without the cluster.
    Text(Box<TextSlide>),
}

/// A question with its choices, and the votes that the teacher has counted.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct VoteView {
    /// The text that the class votes on.
    pub question: Rich,
    /// What the class does now, or the reason for the answer.
    pub instruction: Rich,
    /// The heading of each vote that is open or was counted.
    pub columns: Vec<String>,
    /// The column that can be typed into.
    pub open_column: Option<usize>,
    /// The possible answers, in the order of their letters.
    pub choices: Vec<VoteChoice>,
}

/// One possible answer in a vote of the class.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct VoteChoice {
    /// The letter by which the class refers to it.
    pub letter: String,
    /// The answer's wording.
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

/// A slide without the cluster, such as the opening, a question or the homework.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TextSlide {
    /// The slide's heading.
    pub title: String,
    /// The text above the list of `items`.
    pub paragraphs: Vec<Rich>,
    /// Goals or exercises.
    pub items: Vec<Rich>,
    /// A side remark, such as the keyboard shortcuts; may be empty.
    pub note: String,
    /// A warning that students cannot open the links.
    pub warning: Option<String>,
    /// The label of the button for `Resume`.
    pub resume: Option<String>,
    /// The link for the students to open, if the slide has one.
    pub link: Option<SlideLink>,
    /// The countdown for the students' own work, if the slide has one.
    pub timer: Option<TimerView>,
}

/// A link on a slide, which students type or scan.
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

/// The countdown on a slide, with its labels and buttons.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TimerView {
    /// The timer's state, from which the page computes the remaining time.
    pub countdown: Countdown,
    /// The timer's accessible name.
    pub label: String,
    /// The text that is shown when the time is up.
    pub expired_label: String,
    /// The label and the action of two buttons: the one that runs or pauses, and the one that adds a minute.
    pub buttons: [(String, TimerAction); 2],
}
