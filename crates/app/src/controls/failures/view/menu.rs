//! Builds the node menu: at most six actions, and the rest in a More submenu. A lesson or an embed omits the actions
//! that it does not allow.

use crate::Session;
use crate::controls::nodes::cluster::Blocker;
use crate::controls::nodes::view::layout_buttons::layout_actions;
use crate::controls::view::node_actions::{NodeActionBuilder, allows, is_unlimited};
use crate::controls::view::node_menu;
use crate::formats::part_view::Control;
use crate::numbers::with_separators;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::{Member, Members, ProcessState};
use slotlab_common::i18n::{text, word};
use slotlab_common::model::fault::FAULTS;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage};
use slotlab_ui_protocol::page::Panel;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::failures_panel::FaultKind;
use slotlab_ui_protocol::view::node_menu::{MenuItem, NodeMenu};

const MAX_ACTIONS: usize = 6;

/// The faults that every menu offers first.
const USUAL_FAULTS: [FaultKind; 3] = [FaultKind::Kill, FaultKind::Freeze, FaultKind::CutOff];

/// Items, each with the section that allows it.
type Items = Vec<(Section, MenuItem)>;

pub(crate) fn draw(session: &Session, members: &Members, discs: &[Disc]) -> Option<NodeMenu> {
    let (lang, run) = (session.page.lang, session.run.as_ref()?);
    let (member, mut view) = node_menu::heading(session, members, discs)?;
    let node =
        Node { session, run, member, builder: NodeActionBuilder::new(lang, run, members, member) };
    (view.items, view.shortcuts) = (node.items(), node.builder.shortcuts(session));
    let slots = member.own_entry().map_or(0, |me| usize::from(me.slots.len()));
    if 0 < slots
        && member.is_responsive()
        && !run.world().availability().is_cut_off(Some(member.ix))
    {
        view.summary = text(
            lang,
            "menu-slots",
            &[("count", slots.into()), ("slots", with_separators(slots).into())],
        );
    }
    Some(view)
}

struct Node<'a> {
    session: &'a Session,
    run: &'a Run,
    member: &'a Member<'a>,
    builder: NodeActionBuilder<'a>,
}

impl Node<'_> {
    fn word(&self, id: &str) -> String {
        word(self.session.page.lang, id)
    }

    fn items(&self) -> Vec<MenuItem> {
        let (mut first, mut more) = self.pages();
        let mut footer = Vec::new();
        if is_unlimited(self.session) {
            more.push(
                Button::new(
                    self.word("act-terminal"),
                    Message::Console(ConsoleMessage::OpenTerminal(self.member.ix)),
                )
                .into(),
            );
            let details = Button::new(
                self.word("deeds-details"),
                Message::Page(PageMessage::ShowPanel(Panel::Node)),
            );
            footer = vec![details.into(), MenuItem::ShowCommands];
        }
        // A lesson keeps the first page short.
        if !self.session.screen().follows_run {
            more.append(&mut footer);
        }
        if !more.is_empty() {
            first.extend((!first.is_empty()).then_some(MenuItem::Separator));
            first.push(MenuItem::Submenu(self.word("menu-more"), more));
        } else if first.is_empty() {
            first.push(Button { label: self.word("menu-empty"), ..Button::default() }.into());
        }
        [first, footer].concat()
    }

    /// Splits the actions into the first page and the More submenu.
    fn pages(&self) -> (Vec<MenuItem>, Vec<MenuItem>) {
        let groups = [self.layout(), self.usual_faults(), self.others()];
        let leading = self.leading_sections();
        let (mut first, mut more) = ([Vec::new(), Vec::new()], Vec::new());
        for (group, items) in groups.into_iter().enumerate() {
            for (section, item) in items.into_iter().filter(|it| allows(self.session, it.0)) {
                let is_usual = group < 2 || self.member.is_responsive();
                let is_on_first_page =
                    if leading.is_empty() { is_usual } else { leading.contains(&section) };
                if is_on_first_page && first[0].len() + first[1].len() < MAX_ACTIONS {
                    first[group.min(1)].push(item);
                } else {
                    more.push(item);
                }
            }
        }
        let first: Vec<_> = first.into_iter().filter(|it| !it.is_empty()).collect();
        (first.join(&MenuItem::Separator), more)
    }

    /// The sections to which a lesson limits the first page, if it does.
    fn leading_sections(&self) -> &'static [Section] {
        match self.session.lessons.part_view().filter(|_| is_unlimited(self.session)) {
            Some(part) if part.offers(Control::Roles) => &[Section::Promote, Section::MoveReplica],
            Some(part) if part.offers(Control::Replicate) => &[Section::MoveReplica],
            _ => &[],
        }
    }

    /// The actions that change the cluster's topology. Without the Nodes tab, these include a replica's other masters
    /// and a new node's next step.
    fn layout(&self) -> Items {
        let mut items = Items::from_iter(self.builder.promote().map(|it| (Section::Promote, it)));
        if !self.session.has_tab(ControlTab::Nodes) {
            items.extend(
                self.builder.join_buttons().into_iter().map(|it| (Section::AddMaster, it.into())),
            );
            let mut masters: Vec<_> =
                self.builder.replicate_buttons().into_iter().map(MenuItem::from).collect();
            if !masters.is_empty() && self.leading_sections().is_empty() {
                masters = vec![MenuItem::Submenu(self.word("nodes-move-replica"), masters)];
            }
            items.extend(masters.into_iter().map(|it| (Section::MoveReplica, it)));
        }
        let is_temporarily_blocked =
            self.session.layout_blocker().is_some_and(Blocker::is_temporary);
        for (section, mut button) in layout_actions(self.session, self.run, self.member) {
            if is_temporarily_blocked && button.message.is_none() {
                button.reason = format!("{} {}", button.reason, self.word("menu-pauses-time"));
            }
            items.push((section, button.into()));
        }
        items
    }

    /// The common faults, or the actions that end them if the node already has them.
    fn usual_faults(&self) -> Items {
        let fault = |kind| (Section::FailNode, self.builder.fault(kind).into());
        let restore = |button: Button| (Section::Restore, MenuItem::from(button));
        let mut items = match self.member.state {
            ProcessState::Off => vec![restore(self.builder.restart())],
            ProcessState::Paused => vec![restore(self.builder.pause()), fault(FaultKind::Kill)],
            ProcessState::Up | ProcessState::Loading => {
                vec![fault(FaultKind::Kill), fault(FaultKind::Freeze)]
            }
        };
        let can_fail = allows(self.session, Section::FailNode);
        let section = if can_fail { Section::FailNode } else { Section::CutNetwork };
        items.push(if self.member.is_isolated {
            restore(self.builder.isolate())
        } else if self.session.has_tab(ControlTab::Failures) {
            (section, self.builder.fault(FaultKind::CutOff).into())
        } else {
            (section, self.builder.isolate().into())
        });
        items
    }

    fn others(&self) -> Items {
        let failover = self.builder.failover_to_replica().filter(|_| is_unlimited(self.session));
        let mut items = Items::from_iter(failover.map(|it| (Section::Promote, it.into())));
        if self.run.world().clock_offset(self.member.ix) != 0 {
            items.push((Section::Restore, self.builder.correct_clock().into()));
        }
        // Only the Failures tab can end a fault of replication.
        let has_replication =
            self.session.has_tab(ControlTab::Failures) && self.builder.has_master();
        let kinds =
            FAULTS.iter().map(|it| it.kind).filter(|it| !USUAL_FAULTS.contains(it)).filter(|it| {
                has_replication
                    || !matches!(it, FaultKind::CutReplication | FaultKind::SlowReplication)
            });
        items.extend(kinds.map(|kind| (Section::FailNode, self.builder.fault(kind).into())));
        items
    }
}
