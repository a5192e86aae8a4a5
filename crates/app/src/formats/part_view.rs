//! Parses the stage settings of each lesson part: the picture, its highlighted and hidden elements, and the controls.
//!
//! The front matter sets defaults for the lesson. A `view` block above the task overrides them for one part, and one
//! below the task changes them for its result. None of this changes a run, so it is not in the lesson's digest.

use super::blocks::{BlockKind, LessonBlock};
use super::{Part, Task};
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_what_if::checks::LessonError;

pub(crate) const MAX_PINS: usize = 3;

/// A picture that only lessons have.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LessonPicture {
    /// The steps from a key to its slot.
    Hash,
    /// A step of `--cluster create`.
    Create,
    /// How full each server is.
    Memory,
}

/// The steps of `--cluster create`, in order.
const CREATE_STEPS: [&str; 8] =
    ["masters", "slots", "draft", "final", "epochs", "meet", "replicate", "check"];

/// A group of controls that a part can offer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Control {
    Nodes,
    /// A node's menu begins with its role changes instead of its faults.
    Roles,
    /// A replica's menu begins with its other masters alone.
    Replicate,
    Prompt,
    /// Write and Read for the pinned keys, by a client that remembers the master of each slot.
    Pins,
    Timeline,
    Partition,
    Slots,
    Add,
    Files,
    Application,
    Views,
}

const CONTROLS: [(&str, Control); 12] = [
    ("nodes", Control::Nodes),
    ("roles", Control::Roles),
    ("replicate", Control::Replicate),
    ("prompt", Control::Prompt),
    ("write-read", Control::Pins),
    ("timeline", Control::Timeline),
    ("partition", Control::Partition),
    ("slots", Control::Slots),
    ("add", Control::Add),
    ("files", Control::Files),
    ("application", Control::Application),
    ("views", Control::Views),
];

const PANELS: [(&str, ControlTab); 3] = [
    ("keys-panel", ControlTab::Keys),
    ("nodes-panel", ControlTab::Nodes),
    ("failures-panel", ControlTab::Failures),
];

const SECTIONS: [(&str, Section, ControlTab); 17] = [
    ("add-keys", Section::AddKeys, ControlTab::Keys),
    ("samples", Section::Samples, ControlTab::Keys),
    ("find-key", Section::FindKey, ControlTab::Keys),
    ("traffic", Section::Traffic, ControlTab::Keys),
    ("replica-reads", Section::ReplicaReads, ControlTab::Keys),
    ("add-master", Section::AddMaster, ControlTab::Nodes),
    ("add-replica", Section::AddReplica, ControlTab::Nodes),
    ("rebalance", Section::Rebalance, ControlTab::Nodes),
    ("move-slots", Section::MoveSlots, ControlTab::Nodes),
    ("move-replica", Section::MoveReplica, ControlTab::Nodes),
    ("remove-node", Section::RemoveNode, ControlTab::Nodes),
    ("promote", Section::Promote, ControlTab::Nodes),
    ("key-counts", Section::KeyCounts, ControlTab::Nodes),
    ("mod-n", Section::ModN, ControlTab::Nodes),
    ("fail-node", Section::FailNode, ControlTab::Failures),
    ("cut-network", Section::CutNetwork, ControlTab::Failures),
    ("restore", Section::Restore, ControlTab::Failures),
];

/// The switches under Traffic that `keys-panel` does not include.
const SWITCHES: [(&str, Section); 2] =
    [("wait", Section::Wait), ("topology-refresh", Section::TopologyRefresh)];

/// The sections that belong to a tab.
pub(crate) fn sections_of(tab: ControlTab) -> impl Iterator<Item = Section> {
    SECTIONS.into_iter().filter(move |it| it.2 == tab).map(|it| it.1)
}

/// The word that offers a section in `controls`.
pub(crate) fn control_name(section: Section) -> Option<&'static str> {
    SECTIONS.iter().find(|it| it.1 == section).map(|it| it.0)
}

/// How a part plays a failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Pace {
    /// Without slow motion or reading time.
    Fast,
    /// Narrated, in slow motion.
    Slow,
    /// Narrated, and each chapter waits for Next.
    Step,
    /// Like `Fast`, but the simulation pauses after each fault until Play is pressed.
    Wait,
}

impl Pace {
    pub(crate) fn is_narrated(self) -> bool {
        matches!(self, Pace::Slow | Pace::Step)
    }
}

const PACES: [(&str, Pace); 4] =
    [("fast", Pace::Fast), ("slow", Pace::Slow), ("step", Pace::Step), ("wait", Pace::Wait)];

/// Something that a part can leave out of its picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Detail {
    /// Slot numbers, ranges and slot maps.
    Slots,
    /// The links from replicas to their masters.
    Replication,
    /// The replicas themselves.
    Replicas,
    /// The words "master" and "replica".
    Roles,
    /// The hashed part, checksum, slot and owner of the followed key.
    Result,
}

const DETAILS: [(&str, Detail); 5] = [
    ("slots", Detail::Slots),
    ("replication", Detail::Replication),
    ("replicas", Detail::Replicas),
    ("roles", Detail::Roles),
    ("result", Detail::Result),
];

/// A property with which a part labels its nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum NodeLabelKind {
    Address,
    BusPort,
    Epoch,
    Peers,
    Subscribers,
    ElectionDelay,
    Outage,
    Snapshot,
    Readded,
}

const NODE_LABELS: [(&str, Option<NodeLabelKind>); 10] = [
    ("address", Some(NodeLabelKind::Address)),
    ("bus-port", Some(NodeLabelKind::BusPort)),
    ("epoch", Some(NodeLabelKind::Epoch)),
    ("peers", Some(NodeLabelKind::Peers)),
    ("subscribers", Some(NodeLabelKind::Subscribers)),
    ("election-delay", Some(NodeLabelKind::ElectionDelay)),
    ("outage", Some(NodeLabelKind::Outage)),
    ("snapshot", Some(NodeLabelKind::Snapshot)),
    ("re-added", Some(NodeLabelKind::Readded)),
    ("none", None),
];

/// The picture and the controls of one part.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct PartView {
    /// The kind of view. It is the ring if there is a `picture`, which is then shown instead.
    pub(crate) kind: StageKind,
    pub(crate) picture: Option<LessonPicture>,
    /// Whether the ring behaves as in the playground: nodes follow their roles, and the lesson adds no names or votes.
    pub(crate) has_data: bool,
    /// Whether the console takes the place of the picture until the task is over.
    pub(crate) is_incident: bool,
    pub(crate) followed_key: Option<String>,
    /// The keys that are named on the ring.
    pub(crate) keys: Vec<String>,
    /// The keys that are pinned when the part begins.
    pub(crate) pins: Vec<Vec<u8>>,
    /// The index of the step of `--cluster create`.
    pub(crate) create_step: usize,
    /// The names of the highlighted nodes, hosts and zones.
    pub(crate) highlighted_names: Vec<String>,
    pub(crate) highlighted_slots: Vec<Slot>,
    pub(crate) hidden: Vec<Detail>,
    /// Whether the file says what to hide, even if that is nothing.
    has_own_hidden: bool,
    pub(crate) node_label: Option<NodeLabelKind>,
    /// The names of the nodes that are drawn; empty for all.
    pub(crate) visible_nodes: Vec<String>,
    pub(crate) controls: Vec<Control>,
    /// The sections of the playground's panels and node menu.
    pub(crate) sections: Vec<Section>,
    /// The panels of those sections.
    pub(crate) tabs: Vec<ControlTab>,
    pub(crate) pace: Option<Pace>,
    /// The label of the button that runs the prediction.
    pub(crate) action: Option<String>,
    /// The labels of the `do` lines, in order.
    pub(crate) buttons: Vec<String>,
}

impl PartView {
    /// The names that a `view` block and the front matter accept.
    pub(super) const FIELDS: [&'static str; 13] = [
        "view",
        "follow",
        "keys",
        "pin",
        "step",
        "highlight",
        "hide",
        "show",
        "only",
        "controls",
        "pace",
        "action",
        "buttons",
    ];

    pub(crate) fn offers(&self, control: Control) -> bool {
        self.controls.contains(&control)
    }

    /// Whether it offers every control, as an exercise does that names none.
    pub(crate) fn offers_all(&self) -> bool {
        default_controls().all(|it| self.offers(it))
    }

    /// The sections that the part names, and those that stand for its `add`, `application` and `partition`.
    pub(crate) fn shown_sections(&self) -> impl Iterator<Item = Section> {
        self.sections.iter().copied().chain(self.implied_sections().map(|it| it.0))
    }

    /// The tabs of those sections. The first one is open when the part begins.
    pub(crate) fn shown_tabs(&self) -> Vec<ControlTab> {
        let mut tabs = self.tabs.clone();
        for (_, tab) in self.implied_sections() {
            if !tabs.contains(&tab) {
                tabs.push(tab);
            }
        }
        tabs
    }

    fn implied_sections(&self) -> impl Iterator<Item = (Section, ControlTab)> {
        let has_all = self.offers_all();
        let candidates = [
            (self.offers(Control::Add), Section::AddServer, ControlTab::Nodes),
            (has_all, Section::KeyCounts, ControlTab::Nodes),
            (self.offers(Control::Application), Section::KeepWriting, ControlTab::Keys),
            (self.offers(Control::Partition), Section::CutNetwork, ControlTab::Failures),
            (has_all, Section::FailNode, ControlTab::Failures),
            (has_all, Section::Restore, ControlTab::Failures),
        ];
        candidates.into_iter().filter(|it| it.0).map(|(_, section, tab)| (section, tab))
    }

    pub(crate) fn hides(&self, detail: Detail) -> bool {
        self.hidden.contains(&detail)
    }

    /// Whether `only` lets this node be drawn.
    pub(crate) fn includes(&self, name: &str) -> bool {
        self.visible_nodes.is_empty() || self.visible_nodes.iter().any(|it| it == name)
    }

    pub(crate) fn highlights(&self, name: &str) -> bool {
        self.highlighted_names.iter().any(|it| it == name)
    }

    /// Applies lines of the form `name: value`.
    pub(super) fn apply(&mut self, lines: &[(usize, &str)]) -> Result<(), LessonError> {
        lines.iter().try_for_each(|&(line, text)| {
            let (name, value) =
                text.split_once(':').ok_or_else(|| LessonError::new(line, "wrong-head-line"))?;
            self.set(line, name.trim(), value.trim())
        })
    }

    fn set(&mut self, line: usize, name: &str, value: &str) -> Result<(), LessonError> {
        match name {
            "view" => {
                (self.kind, self.picture) = picture(line, value)?;
                self.is_incident = value == "incident";
                self.has_data = value == "data" || self.is_incident;
            }
            "follow" => self.followed_key = Some(value.to_owned()).filter(|key| !key.is_empty()),
            "keys" => self.keys = list(value).map(str::to_owned).collect(),
            "pin" if value == "none" => self.pins.clear(),
            "pin" => {
                self.pins =
                    parse_pins(value).ok_or_else(|| LessonError::new(line, "wrong-view-pin"))?
            }
            "only" => self.visible_nodes = list(value).map(str::to_owned).collect(),
            "action" => self.action = Some(value.to_owned()).filter(|label| !label.is_empty()),
            "buttons" => {
                self.buttons = value.split_terminator('|').map(|it| it.trim().to_owned()).collect()
            }
            "step" => self.create_step = position(line, name, value, &CREATE_STEPS)?,
            "highlight" => self.set_highlights(line, value)?,
            "hide" => {
                (self.hidden, self.has_own_hidden) = (choices(line, name, value, &DETAILS)?, true)
            }
            "show" => {
                self.node_label =
                    NODE_LABELS[position(line, name, value, &NODE_LABELS.map(|it| it.0))?].1
            }
            "controls" => self.set_controls(line, value)?,
            "pace" => {
                self.pace = Some(PACES[position(line, name, value, &PACES.map(|it| it.0))?].1)
            }
            _ => return Err(LessonError::unknown(line, "wrong-name", name, Self::FIELDS)),
        }
        Ok(())
    }

    fn set_controls(&mut self, line: usize, value: &str) -> Result<(), LessonError> {
        let sections = [&SECTIONS.map(|it| it.0)[..], &SWITCHES.map(|it| it.0)].concat();
        let known = [&CONTROLS.map(|it| it.0)[..], &PANELS.map(|it| it.0), &sections].concat();
        (self.controls, self.sections, self.tabs) = Default::default();
        for word in list(value).map(|word| word.trim_end_matches(',')) {
            position(line, "controls", word, &known)?;
            self.controls.extend(CONTROLS.iter().filter(|it| it.0 == word).map(|it| it.1));
            for (name, section, tab) in SECTIONS {
                if name == word || PANELS.contains(&(word, tab)) {
                    self.add_section(section, tab);
                }
            }
            for (_, section) in SWITCHES.into_iter().filter(|it| it.0 == word) {
                self.add_section(section, ControlTab::Keys);
            }
        }
        Ok(())
    }

    /// Adds a section, its tab, and the stage controls that it needs.
    fn add_section(&mut self, section: Section, tab: ControlTab) {
        self.sections.push(section);
        if tab == ControlTab::Failures {
            self.sections.push(Section::Restore);
        }
        // Promote is only in the node menu.
        if section != Section::Promote && !self.tabs.contains(&tab) {
            self.tabs.push(tab);
        }
        self.controls.extend_from_slice(match section {
            Section::MoveSlots => &[Control::Nodes, Control::Slots],
            Section::CutNetwork => &[Control::Nodes, Control::Partition],
            Section::AddMaster | Section::Rebalance | Section::KeyCounts | Section::ModN => &[],
            _ if tab == ControlTab::Keys => &[],
            _ => &[Control::Nodes],
        });
    }

    fn set_highlights(&mut self, line: usize, value: &str) -> Result<(), LessonError> {
        (self.highlighted_names, self.highlighted_slots) = (Vec::new(), Vec::new());
        let mut words = list(value).map(|word| word.trim_end_matches(','));
        while let Some(word) = words.next() {
            if word == "slot" {
                let number = words.next().unwrap_or_default();
                let error = || LessonError::new(line, "wrong-view-slot").with("found", number);
                let slot = number.parse().ok().and_then(Slot::new).ok_or_else(error)?;
                self.highlighted_slots.push(slot);
            } else {
                self.highlighted_names.push(word.to_owned());
            }
        }
        Ok(())
    }
}

fn default_controls() -> impl Iterator<Item = Control> {
    CONTROLS
        .into_iter()
        .map(|it| it.1)
        .filter(|it| !matches!(it, Control::Roles | Control::Replicate | Control::Pins))
}

/// The keys of `pin` in a lesson or an address. None if they are malformed or too many.
pub(crate) fn parse_pins(names: &str) -> Option<Vec<Vec<u8>>> {
    if names.trim().is_empty() {
        return Some(Vec::new());
    }
    let keys = KeySet::parse(names).ok().filter(|it| it.count() as usize <= MAX_PINS)?;
    Some(keys.iter().collect())
}

/// The words of a list. `none` is the empty list.
fn list(value: &str) -> impl Iterator<Item = &str> {
    value.split_whitespace().filter(move |_| value != "none")
}

fn picture(line: usize, value: &str) -> Result<(StageKind, Option<LessonPicture>), LessonError> {
    match value {
        "data" | "incident" => Ok((StageKind::Ring, None)),
        "hash" => Ok((StageKind::Ring, Some(LessonPicture::Hash))),
        "memory" => Ok((StageKind::Ring, Some(LessonPicture::Memory))),
        "create" => Ok((StageKind::Ring, Some(LessonPicture::Create))),
        _ => StageKind::named(value).map(|kind| (kind, None)).ok_or_else(|| {
            let names = StageKind::ALL
                .iter()
                .map(|kind| kind.name())
                .chain(["data", "hash", "create", "memory", "incident"]);
            LessonError::unknown(line, "wrong-view", value, names)
        }),
    }
}

/// The index of `word` among the values that the field `name` accepts.
fn position(line: usize, name: &str, word: &str, known: &[&str]) -> Result<usize, LessonError> {
    known.iter().position(|it| *it == word).ok_or_else(|| {
        LessonError::unknown(line, "wrong-view-value", word, known.iter().copied())
            .with("name", name)
            .with("known", known.join(", "))
    })
}

fn choices<T: Copy>(
    line: usize,
    name: &str,
    value: &str,
    known: &[(&str, T)],
) -> Result<Vec<T>, LessonError> {
    let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
    list(value)
        .map(|word| Ok(known[position(line, name, word.trim_end_matches(','), &names)?].1))
        .collect()
}

/// Gives each part its views, from the front matter and the blocks of the file.
pub(super) fn set_views(
    parts: &mut [Part],
    head: &str,
    blocks: &[LessonBlock<'_>],
) -> Result<(), LessonError> {
    let field = |name: &&str| {
        (2..).zip(head.lines()).find(|it| it.1.split(':').next().map(str::trim) == Some(name))
    };
    let defaults: Vec<_> = PartView::FIELDS.iter().filter_map(field).collect();
    let sections = blocks.split(|block| matches!(block.kind, BlockKind::Heading(_))).skip(1);
    for (part, blocks) in parts.iter_mut().zip(sections) {
        let (mut view, mut unanswered) = (PartView::default(), None);
        if matches!(part.task, Task::Exercise(_)) {
            view.controls = default_controls().collect();
        }
        view.apply(&defaults)?;
        for block in blocks {
            match &block.kind {
                BlockKind::Fence("predict" | "check" | "answer" | "failures", _)
                    if unanswered.is_none() =>
                {
                    unanswered = Some(view.clone());
                }
                BlockKind::Fence("view", lines) => view.apply(lines)?,
                BlockKind::Fence(..) | BlockKind::Paragraph(_) | BlockKind::Heading(_) => {}
            }
        }
        (part.view, part.answered_view) = (unanswered.unwrap_or_else(|| view.clone()), view);
        part.hide_answers();
        if part.view.is_incident {
            part.view.set_controls(part.line, "prompt")?;
            part.answered_view.set_controls(part.line, "timeline views")?;
        }
    }
    Ok(())
}

impl Part {
    /// Hides the links of replicas while a question asks for one, unless the file says what to hide.
    fn hide_answers(&mut self) {
        let mut terms = self.questions.iter().flat_map(|it| it.value.subexpressions());
        let asks_for_replica = terms
            .any(|it| matches!(it, slotlab_what_if::checks::Expression::Call(function, _) if function.name == "replica_of"));
        if asks_for_replica && !self.view.has_own_hidden {
            self.view.hidden.push(Detail::Replication);
        }
    }
}
