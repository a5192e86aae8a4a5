//! Counts the PFAIL and FAIL flags for a node's badge. Only the running nodes on the majority side are counted.

use super::server_state::{Member, Members, Opinions, PeerBelief};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::NodeId;
use slotlab_engine::sim::Service;

/// The nodes whose flags count. Methods identify a node by its index in `members`.
#[derive(Clone, Copy)]
pub(crate) struct Observers<'a> {
    pub(crate) members: &'a Members<'a>,
    pub(crate) service: &'a Service,
}

impl Observers<'_> {
    pub(crate) fn opinions(&self, about: usize) -> Opinions {
        let member = &self.members.0[about];
        // Fast path: usually no node is suspected, so the observers need not be checked one by one.
        let Some(id) = member.id.filter(|id| self.members.is_doubted(*id)) else {
            return Opinions::default();
        };
        let owners = self.service.owners();
        let needed = owners.len() as u32 / 2 + 1;
        if member.answers() && !self.takes_part(member) {
            return Opinions { needed, ..Opinions::default() };
        }
        let (mut observers, mut pfail, mut fail, mut reports) = (0, 0, 0, 0);
        let mut suspecting_masters = Vec::new();
        for (observer, belief) in self.beliefs(id) {
            observers += 1;
            pfail += u32::from(belief.flags.has(Flags::PFAIL));
            fail += u32::from(belief.flags.has(Flags::FAIL));
            reports = reports.max(belief.reports);
            if belief.flags.has(Flags::PFAIL) && owners.contains(&self.members.0[observer].ix) {
                suspecting_masters.push(observer);
            }
        }
        let sole_reporter = match (&suspecting_masters[..], reports) {
            ([master], 1) => Some(*master),
            _ => None,
        };
        // Ignore suspicions that only replicas hold of a node that still responds.
        if reports == 0 && member.answers() {
            pfail = 0;
        }
        Opinions { pfail, fail, needed, only: sole_reporter, of: observers, masters: reports }
    }

    /// The `FAIL` badge, if any observer has that flag. Unless all have it, the text gives the observer or their
    /// number.
    pub(crate) fn fail_badge(
        &self,
        lang: Lang,
        about: usize,
        opinions: &Opinions,
    ) -> Option<String> {
        Some(match opinions.fail {
            0 => return None,
            all if all == opinions.of => word(lang, "tag-fail"),
            1 => {
                let mut beliefs = self.beliefs(self.members.0[about].id?);
                let (index, _) = beliefs.find(|(_, belief)| belief.flags.has(Flags::FAIL))?;
                text(lang, "tag-fail-one", &[("who", self.members.0[index].name.as_str().into())])
            }
            count => text(lang, "tag-fail-some", &[("count", u64::from(count).into())]),
        })
    }

    /// Each observer's node table entry for another node.
    fn beliefs(&self, id: NodeId) -> impl Iterator<Item = (usize, PeerBelief)> {
        let others = self.members.0.iter().enumerate().filter(move |(_, it)| it.id != Some(id));
        others
            .filter(|(_, it)| self.takes_part(it) && !self.is_marked_failed(it))
            .filter_map(move |(index, it)| Some((index, it.line(id)?)))
    }

    fn takes_part(&self, member: &Member) -> bool {
        member.answers() && !self.service.cut_off.contains(&member.ix)
    }

    /// A node that another master still marks FAIL has only just returned, and its own view is stale.
    fn is_marked_failed(&self, member: &Member) -> bool {
        let master = self.members.0.iter().find(|other| {
            let owns = other.myself().is_some_and(|belief| !belief.slots.is_empty());
            other.ix != member.ix && owns && self.takes_part(other)
        });
        master
            .and_then(|it| it.line(member.id?))
            .is_some_and(|belief| belief.flags.has(Flags::FAIL))
    }
}
