//! Counts the PFAIL and FAIL flags for a node's badge. Only the running nodes on the majority side are counted.

use super::server_state::{FailureFlags, Member, Members, NodeTableEntry};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::NodeId;
use slotlab_engine::sim::SlotAvailability;

/// The nodes whose flags count. Methods identify a node by its index in `members`.
#[derive(Clone, Copy)]
pub(crate) struct Observers<'a> {
    pub(crate) members: &'a Members<'a>,
    pub(crate) service: &'a SlotAvailability,
}

impl Observers<'_> {
    pub(crate) fn failure_flags(&self, about: usize) -> FailureFlags {
        let member = &self.members.0[about];
        // Fast path: usually no node is suspected, so the observers need not be checked one by one.
        let Some(id) = member.id.filter(|id| self.members.is_flagged_failing(*id)) else {
            return FailureFlags::default();
        };
        let owners = self.service.owners();
        let quorum = owners.len() as u32 / 2 + 1;
        if member.is_responsive() && !self.is_observer(member) {
            return FailureFlags { quorum, ..FailureFlags::default() };
        }
        let (mut observers, mut pfail, mut fail, mut reports) = (0, 0, 0, 0);
        let mut suspecting_masters = Vec::new();
        for (observer, entry) in self.entries_for(id) {
            observers += 1;
            pfail += u32::from(entry.flags.has(Flags::PFAIL));
            fail += u32::from(entry.flags.has(Flags::FAIL));
            reports = reports.max(entry.reports);
            if entry.flags.has(Flags::PFAIL) && owners.contains(&self.members.0[observer].ix) {
                suspecting_masters.push(observer);
            }
        }
        let sole_reporter = match (&suspecting_masters[..], reports) {
            ([master], 1) => Some(*master),
            _ => None,
        };
        // Ignore suspicions that only replicas hold of a node that still responds.
        if reports == 0 && member.is_responsive() {
            pfail = 0;
        }
        FailureFlags { pfail, fail, quorum, sole_reporter, observers, master_reports: reports }
    }

    /// The `FAIL` badge, if any observer has that flag. Unless all have it, the text gives the observer or their
    /// number.
    pub(crate) fn fail_badge(
        &self,
        lang: Lang,
        about: usize,
        failure_flags: &FailureFlags,
    ) -> Option<String> {
        Some(match failure_flags.fail {
            0 => return None,
            all if all == failure_flags.observers => word(lang, "tag-fail"),
            1 => {
                let mut entries = self.entries_for(self.members.0[about].id?);
                let (index, _) = entries.find(|(_, entry)| entry.flags.has(Flags::FAIL))?;
                text(lang, "tag-fail-one", &[("who", self.members.0[index].name.as_str().into())])
            }
            count => text(lang, "tag-fail-some", &[("count", u64::from(count).into())]),
        })
    }

    /// Each observer's node table entry for another node.
    fn entries_for(&self, id: NodeId) -> impl Iterator<Item = (usize, NodeTableEntry)> {
        let others = self.members.0.iter().enumerate().filter(move |(_, it)| it.id != Some(id));
        others
            .filter(|(_, it)| self.is_observer(it) && !self.is_marked_failed(it))
            .filter_map(move |(index, it)| Some((index, it.entry_for(id)?)))
    }

    fn is_observer(&self, member: &Member) -> bool {
        member.is_responsive() && !self.service.cut_off.contains(&member.ix)
    }

    /// A node that another master still marks FAIL has only just returned, and its own view is stale.
    fn is_marked_failed(&self, member: &Member) -> bool {
        let master = self.members.0.iter().find(|other| {
            let owns_slots = other.own_entry().is_some_and(|entry| !entry.slots.is_empty());
            other.ix != member.ix && owns_slots && self.is_observer(other)
        });
        master
            .and_then(|it| it.entry_for(member.id?))
            .is_some_and(|entry| entry.flags.has(Flags::FAIL))
    }
}
