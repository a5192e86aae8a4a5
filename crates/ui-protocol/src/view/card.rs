//! The view data of the main card beside the stage, which explains the current event or result and offers the next
//! actions.

pub use crate::messages::card::CardMessage;

use super::button::Button;
use super::diagnosis::RemedyRow;
use super::nodes_panel::Comparison;
use super::pins::Tone;
use crate::page::NarrationPace;
use crate::view::narration::Voter;
use crate::view::rich::Rich;
use crate::view::story_card::StoryCard;
use serde::{Deserialize, Serialize};

/// The id of the card's element, which takes the focus when a pressed button disappears.
pub const CARD_ID: &str = "card";

/// The card that explains the current event or the last result, and offers the next actions.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Card {
    /// What it is about, which also decides whether it has Details.
    pub kind: CardKind,
    /// `Happening now`, `Last result` or `Step 2 of 3`.
    pub label: String,
    /// The heading above the text.
    pub title: String,
    /// At most two sentences.
    pub text: Rich,
    /// The content between the text and the actions, if any.
    pub block: Option<Block>,
    /// Warnings about the last command or the setup, such as what is not simulated.
    pub notes: Vec<Rich>,
    /// At most three.
    pub actions: Vec<CardAction>,
    /// Whether its subject is still in progress.
    pub is_running: bool,
    /// Whether it belongs to a tour, which can be closed.
    pub is_tour: bool,
    /// Whether it has the column, or a lesson's step does.
    pub placement: CardPlacement,
    /// Whether the lesson's step that has the column links to Details.
    pub has_details_link: bool,
    /// Present while Details is open.
    pub details: Option<Details>,
    /// What a screen reader hears. It leaves out counts that keep changing.
    pub announcement: String,
    /// What the last press did outside the run, such as Undo or deleting a file. Only a screen reader hears it.
    pub confirmation: String,
}

/// Where the card is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum CardPlacement {
    /// The card has the column to itself.
    #[default]
    Column,
    /// A lesson's step has the column, and shows this card as its current event.
    InStep,
    /// A lesson's step has the column, and only its Details leads to this card.
    BehindStep,
}

/// What the card is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum CardKind {
    /// A form or a list that a control has opened. It has no Details.
    Editor,
    /// Why the last press had no effect. It has no Details.
    Refusal,
    /// One step of a guided tour.
    TourStep,
    /// What is wrong with the cluster, and what would help.
    Diagnosis,
    /// A chapter of a failover or of a join.
    Chapter,
    /// The outcome of a failure or of a join.
    Summary,
    /// A slot migration that is in progress or has ended.
    Move,
    /// A network partition.
    Partition,
    /// Acknowledged writes that the cluster has lost.
    LostWrites,
    /// A command on a key.
    Request,
    /// The result of adding keys.
    Keys,
    /// The requests that the client sends continuously.
    Traffic,
    /// Any other change that the user has made.
    Change,
    /// Nothing has happened yet.
    #[default]
    Start,
}

impl CardKind {
    /// Whether a card of this kind offers Details.
    pub const fn has_details(self) -> bool {
        !matches!(self, CardKind::Editor | CardKind::Refusal)
    }

    /// The class of the card's element.
    pub const fn class(self) -> &'static str {
        match self {
            CardKind::Editor => "is-editor",
            CardKind::Refusal => "is-refusal",
            CardKind::TourStep => "is-step",
            CardKind::Diagnosis => "is-diagnosis",
            CardKind::Chapter => "is-chapter",
            CardKind::Summary => "is-summary",
            CardKind::Move => "is-move",
            CardKind::Partition => "is-partition",
            CardKind::LostWrites => "is-loss",
            CardKind::Request => "is-request",
            CardKind::Keys => "is-keys",
            CardKind::Traffic => "is-traffic",
            CardKind::Change => "is-change",
            CardKind::Start => "is-start",
        }
    }
}

/// The content between a card's text and its actions. A variant without data shows another part of the view.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Block {
    /// One more paragraph of plain text.
    Paragraph(String),
    /// Up to three labels with their durations.
    Timings(Vec<(String, String)>),
    /// The masters that vote in a failover, each with its state.
    Voters(Vec<Voter>),
    /// The hops of a request, in their order. A press selects that moment.
    Hops(Vec<(Button, Tone)>),
    /// How many keys a migration moves, compared with hash mod N.
    Comparison(Comparison),
    /// One remedy of the diagnosis, with the result of trying it.
    Remedy(RemedyRow),
    /// Nodes or keys to choose from.
    Choices(Vec<Button>),
    /// The choice of the side of a partition on which the client is.
    ClientSide,
    /// The Failures panel's list of nodes to choose from.
    NodeList,
    /// The controls for drawing a partition.
    PartitionEditor,
    /// The form "Move slots…" of the Nodes panel.
    MoveForm,
}

/// A button at the end of a card.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CardAction {
    /// Its label, and the message that it sends.
    pub button: Button,
    /// How prominently it is drawn.
    pub style: ActionStyle,
    /// A command that follows the label.
    pub code: String,
}

/// How prominently an action of a card is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ActionStyle {
    /// The suggested next action, which is highlighted.
    Main,
    /// The main action, which causes a fault.
    Danger,
    /// A secondary action, without emphasis.
    Plain,
    /// The way to the course.
    Course,
}

impl ActionStyle {
    /// Whether it marks the card's main action, destructive or not.
    pub const fn is_main(self) -> bool {
        matches!(self, ActionStyle::Main | ActionStyle::Danger)
    }
}

/// The additional content that is shown when Details is open.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Details {
    /// Further sentences about the card's subject.
    pub paragraphs: Vec<Rich>,
    /// All figures of the failure or the operation.
    pub figures: Option<StoryCard>,
    /// Further buttons, which only Details shows.
    pub actions: Vec<Button>,
    /// The title and the text of each card that this one outranks.
    pub outranked: Vec<(String, Rich)>,
    /// Whether each fault is listed with a button that ends it.
    pub has_faults: bool,
    /// The narration's pace, where it can be chosen.
    pub pace: Option<NarrationPace>,
}
