//! The lists of nodes under "Fail a node…" and "Cut network…".

use crate::app::controls::view::node_actions::NodeActionBuilder;
use crate::app::simulation::run::Run;
use crate::app::simulation::run::view::server_state::{Member, Members, ProcessState};
use crate::i18n::{Lang, word};
use crate::protocol::internal::button::Button;
use crate::protocol::internal::failures::{FaultKind, FaultTarget};
use crate::protocol::msg::Msg;

/// The maximum number of masters with a button. More would push the partition card out of view.
const MAX_QUICK_CUTS: usize = 6;

/// A button for each node, which opens its menu.
#[inline(never)]
pub(super) fn nodes(lang: Lang, members: &Members) -> Vec<FaultTarget> {
    let target = |member: &Member| {
        let role = match members.line(member).and_then(|it| it.master) {
            _ if member.state == ProcessState::Off => "failures-target-down",
            Some(_) => "failures-target-replica",
            None => "failures-target-master",
        };
        let (button, detail) =
            (Button::new(member.name.clone(), Msg::Menu(member.ix)), word(lang, role));
        FaultTarget { button, name: format!("{} {detail}", member.name), detail }
    };
    members.0.iter().map(target).collect()
}

#[inline(never)]
pub(super) fn quick_cuts(lang: Lang, run: &Run, members: &Members) -> Vec<FaultTarget> {
    let target = |member: &Member| {
        let button = NodeActionBuilder::new(lang, run, members, member).fault(FaultKind::CutOff);
        let name = format!("{}: {}", button.label, member.name);
        FaultTarget {
            button: Button { label: member.name.clone(), ..button },
            name,
            detail: String::new(),
        }
    };
    let has_slots = |it: &&Member| it.myself().is_some_and(|me| !me.slots.is_empty());
    members.0.iter().filter(has_slots).take(MAX_QUICK_CUTS).map(target).collect()
}
