//! Formats the reason why the cluster's layout cannot change now.

use crate::Session;
use crate::controls::nodes::cluster::Blocker;
use slotlab_common::i18n::{text, word};

impl Blocker {
    pub(crate) fn text(self, session: &Session) -> String {
        let (id, node) = match self {
            Blocker::NoCluster => ("nodes-no-cluster", None),
            Blocker::Moving => ("nodes-wait-moving", None),
            Blocker::Busy => ("nodes-wait-busy", None),
            Blocker::Unreachable(node) => ("nodes-unreachable", Some(node)),
            Blocker::OpenSlots => ("nodes-wait-open", None),
            Blocker::Joining(node) => ("nodes-wait-joining", Some(node)),
            Blocker::NoOtherMaster => ("nodes-no-other-master", None),
            Blocker::Down => ("nodes-down", None),
        };
        let name = session.run.as_ref().zip(node).map(|(run, node)| run.name_of(node));
        let reason = text(session.page.lang, id, &[("who", name.unwrap_or_default().into())]);
        // A presentation pauses between presses, and its next press waits for the cluster.
        if self.is_temporary() && session.is_paused() && session.lessons.presented().is_none() {
            return format!("{reason} {}", word(session.page.lang, "nodes-paused"));
        }
        reason
    }
}
