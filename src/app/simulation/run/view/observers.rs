//! Counts the PFAIL and FAIL flags for a node's badge. Only the running nodes on the majority side are counted.

use super::server_state::{Member, Members, Opinions, PeerBelief};
use crate::i18n::{Lang, text, word};
use crate::model::message::Flags;
use crate::primitives::NodeId;
use crate::sim::Service;

/// The nodes whose flags count. Methods identify a node by its index in `members`.
#[derive(Clone, Copy)]
pub(crate) struct Observers<'a> {
    pub(crate) members: &'a Members<'a>,
    pub(crate) service: &'a Service,
}

impl Observers<'_> {
    pub(crate) fn opinions(&self, about: usize) -> Opinions {
        let (mut found, member) = (Opinions::default(), &self.members.0[about]);
        // Fast path: usually no node is suspected, so the observers need not be checked one by one.
        let Some(id) = member.id.filter(|id| self.members.is_doubted(*id)) else { return found };
        let masters = self.service.owners();
        found.needed = masters.len() as u32 / 2 + 1;
        if member.answers() && !self.takes_part(member) {
            return found;
        }
        let mut suspecting = Vec::new();
        for (place, line) in self.beliefs(id) {
            found.of += 1;
            found.pfail += u32::from(line.flags.has(Flags::PFAIL));
            found.fail += u32::from(line.flags.has(Flags::FAIL));
            found.masters = found.masters.max(line.reports);
            if line.flags.has(Flags::PFAIL) && masters.contains(&self.members.0[place].ix) {
                suspecting.push(place);
            }
        }
        found.only = match (&suspecting[..], found.masters) {
            ([only], 1) => Some(*only),
            _ => None,
        };
        // Ignore suspicions that only replicas hold of a node that still responds.
        if found.masters == 0 && member.answers() {
            found.pfail = 0;
        }
        found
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
                let (place, _) = beliefs.find(|(_, line)| line.flags.has(Flags::FAIL))?;
                text(lang, "tag-fail-one", &[("who", self.members.0[place].name.as_str().into())])
            }
            count => text(lang, "tag-fail-some", &[("count", u64::from(count).into())]),
        })
    }

    /// Each observer's node table entry for another node.
    fn beliefs(&self, id: NodeId) -> impl Iterator<Item = (usize, PeerBelief)> {
        let others = self.members.0.iter().enumerate().filter(move |(_, it)| it.id != Some(id));
        others
            .filter(|(_, it)| self.takes_part(it) && !self.is_marked_failed(it))
            .filter_map(move |(place, it)| Some((place, it.line(id)?)))
    }

    fn takes_part(&self, member: &Member) -> bool {
        member.answers() && !self.service.cut_off.contains(&member.ix)
    }

    /// A node that another master still marks FAIL has only just returned, and its own view is stale.
    fn is_marked_failed(&self, member: &Member) -> bool {
        let master = self.members.0.iter().find(|other| {
            let owns = other.myself().is_some_and(|line| !line.slots.is_empty());
            other.ix != member.ix && owns && self.takes_part(other)
        });
        master.and_then(|it| it.line(member.id?)).is_some_and(|line| line.flags.has(Flags::FAIL))
    }
}
