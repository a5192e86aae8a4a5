//! Explains the effect of a network partition on the nodes of both sides, and the replies that clients get there.
//!
//! The text describes the current state. A side without a majority of the masters refuses commands, but only after it
//! has noticed. The majority side refuses them too while the slots of the unreachable masters are not served.

pub use slotlab_ui_protocol::view::partition::ClientReply;

use crate::simulation::partition::{NetworkPartition, PartitionEffect, Scope};
use crate::simulation::run::Run;
use crate::simulation::run::view::blocked_links::BlockedLinks;
use crate::simulation::run::view::server_state::{Member, Members, NodeTableEntry};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};

/// A master with slots, with the number of slot-owning masters that it knows and the number that it can reach.
struct Voter<'a> {
    ix: ContainerIx,
    name: &'a str,
    refuses_commands: bool,
    master_count: u64,
    reachable_masters: u64,
    /// The node that has taken over this master's slots, if any.
    successor: Option<&'a str>,
}

impl Voter<'_> {
    fn has_majority(&self) -> bool {
        self.master_count < self.reachable_masters * 2
    }
    fn args(&self) -> Vec<(&'static str, Arg)> {
        vec![
            ("who", self.name.into()),
            ("reached", self.reachable_masters.into()),
            ("masters", self.master_count.into()),
            ("new", self.successor.unwrap_or_default().into()),
        ]
    }
}

/// Generates the explanatory text for one partition from the state of the nodes and their reachability.
pub(crate) struct PartitionExplainer<'a> {
    pub(crate) lang: Lang,
    pub(crate) run: &'a Run,
    pub(crate) members: &'a Members<'a>,
    pub(crate) partition: &'a NetworkPartition,
    pub(crate) blocked_links: BlockedLinks,
}

impl<'a> PartitionExplainer<'a> {
    fn reaches(&self, one: usize, other: usize) -> bool {
        let open = !self.blocked_links.blocks(one, other) && !self.blocked_links.blocks(other, one);
        one == other || open && self.members.0[other].is_responsive()
    }
    /// The indices in `members` of the responsive nodes on one side of the partition.
    fn side(&self, behind: bool) -> Vec<usize> {
        let members = self.members.0.iter().enumerate();
        let runs = |member: &Member| member.is_responsive();
        let is_there = |member: &Member| self.partition.cut_off.contains(&member.ix) == behind;
        members.filter(|(_, m)| runs(m) && is_there(m)).map(|(place, _)| place).collect()
    }
    /// The first master with slots on a side.
    fn voter(&self, behind: bool) -> Option<Voter<'a>> {
        let members = &self.members.0;
        let owns =
            |place: &usize| members[*place].own_entry().is_some_and(|line| !line.slots.is_empty());
        let place = self.side(behind).into_iter().find(owns)?;
        let master = &members[place];
        let known = master.entries();
        let masters =
            known.iter().filter(|line| line.flags.has(Flags::MASTER) && !line.slots.is_empty());
        let near = |id| self.members.index_of(id).is_some_and(|other| self.reaches(place, other));
        let (reached, lost): (Vec<_>, Vec<_>) = masters.partition(|line| near(line.id));
        let (mine, id) = (master.own_entry()?, master.id?);
        let first = mine.slots.ranges().first().map(|(first, _)| *first)?;
        let successor = members.iter().find(|other| {
            let newer = |line: &NodeTableEntry| {
                mine.config_epoch < line.config_epoch && line.slots.contains(first)
            };
            other.id != Some(id) && other.is_responsive() && other.own_entry().is_some_and(newer)
        });
        Some(Voter {
            ix: master.ix,
            name: &master.name,
            refuses_commands: master.cluster_ok == Some(false),
            master_count: (reached.len() + lost.len()) as u64,
            reachable_masters: reached.len() as u64,
            successor: successor.map(|other| other.name.as_str()),
        })
    }

    /// Returns the title and the explanation of the partition.
    pub(crate) fn explain(&self) -> (String, String) {
        if self.partition.scope == Scope::Pair {
            return self.explain_pair();
        }
        let behind =
            self.members.0.iter().filter(|member| self.partition.cut_off.contains(&member.ix));
        let behind: Vec<&str> = behind.map(|member| member.name.as_str()).collect();
        let who = [("who", Arg::from(behind.join(", ")))];
        let say = |id| text(self.lang, id, &who);
        match self.partition.effect {
            Some(PartitionEffect::Delay) => {
                return (say("part-slow"), word(self.lang, "part-slow-why"));
            }
            Some(PartitionEffect::PacketLoss) => {
                return (say("part-lossy"), word(self.lang, "part-lossy-why"));
            }
            Some(PartitionEffect::Block) | None => {}
        }
        match self.voter(true) {
            Some(master) => self.explain_masters(&master),
            None => (say("part-replicas"), self.explain_replicas()),
        }
    }

    /// Returns the title and explanation for the case that `master` is among the nodes that are cut off.
    fn explain_masters(&self, master: &Voter<'_>) -> (String, String) {
        let side = self.side(true);
        let all = self.names(&side);
        let mut args = master.args();
        args.extend([("all", Arg::from(all)), ("count", side.len().into())]);
        let say = |id| text(self.lang, id, &args);
        if master.has_majority() {
            let mut why = vec![say("part-majority-why")];
            why.extend(self.explain_other_side(master));
            return (say("part-majority"), why.join(" "));
        }
        let title = match (master.refuses_commands, side.len()) {
            (true, _) => "part-outvoted",
            (false, 1) => "part-alone",
            (false, _) => "part-unaware",
        };
        let does = if master.refuses_commands { "part-refuses" } else { "part-serves-yet" };
        let mut why = vec![say("part-reaches"), say(does)];
        if master.successor.is_some() {
            why.push(say("part-replaced"));
        }
        why.extend(self.explain_other_side(master));
        let together = |one: &usize| side.iter().all(|&other| self.reaches(*one, other));
        if 1 < side.len() && side.iter().all(together) {
            why.push(say("part-together"));
        }
        (say(title), why.join(" "))
    }

    /// Explains why the side that is not cut off also refuses commands, if it does.
    fn explain_other_side(&self, behind: &Voter<'_>) -> Option<String> {
        let other = self.voter(false).filter(|other| other.refuses_commands)?;
        Some(if other.has_majority() {
            text(self.lang, "part-others-wait", &behind.args())
        } else {
            text(self.lang, "part-others-few", &other.args())
        })
    }

    fn names(&self, places: &[usize]) -> String {
        let names: Vec<&str> = places.iter().map(|&at| self.members.0[at].name.as_str()).collect();
        let Some((last, first)) = names.split_last().filter(|(_, first)| !first.is_empty()) else {
            return names.concat();
        };
        let args = [
            ("count", Arg::from(names.len())),
            ("first", first.join(", ").into()),
            ("last", (*last).into()),
        ];
        text(self.lang, "story-and", &args)
    }

    /// Returns the title and explanation for two servers that are separated only from each other.
    fn explain_pair(&self) -> (String, String) {
        let place = |ix: &ContainerIx| self.members.0.iter().position(|member| member.ix == *ix);
        let pair: Vec<usize> = self.partition.cut_off.iter().filter_map(place).collect();
        let all = self.names(&pair);
        let mut others = self.side(false).into_iter();
        let is_only_fault = others.all(|other| pair.iter().all(|one| self.reaches(other, *one)));
        let (title, why) = match self.partition.effect {
            Some(PartitionEffect::Delay) => ("part-pair-slow", "part-slow-why"),
            Some(PartitionEffect::PacketLoss) => ("part-pair-lossy", "part-lossy-why"),
            Some(PartitionEffect::Block) | None if is_only_fault => ("part-pair", "part-pair-why"),
            Some(PartitionEffect::Block) | None => ("part-pair", "part-pair-more"),
        };
        let mut description = word(self.lang, why);
        let copied = |&replica: &usize| {
            let master = self.members.master_of(&self.members.0[replica])?;
            pair.contains(&master).then_some((replica, master))
        };
        if title == "part-pair"
            && let Some((replica, master)) = pair.iter().find_map(copied)
        {
            let name = |at: usize| Arg::from(self.members.0[at].name.as_str());
            let args = [("replica", name(replica)), ("master", name(master))];
            description = format!("{description} {}", text(self.lang, "part-pair-copy", &args));
        }
        (text(self.lang, title, &[("all", all.into())]), description)
    }

    /// Returns the explanation for the case that no master with slots is cut off.
    fn explain_replicas(&self) -> String {
        let served =
            self.run.world().availability().spans.iter().all(|s| s.status == SlotStatus::Served);
        let id = if served { "part-replicas-why" } else { "part-replicas-useless" };
        let mut description = word(self.lang, id);
        let stale = |place: usize| {
            let master = self.members.master_of(&self.members.0[place]);
            master.is_some_and(|at| self.members.0[at].is_responsive() && !self.reaches(place, at))
        };
        if self.side(true).into_iter().any(stale) {
            description = format!("{description} {}", word(self.lang, "part-stale"));
        }
        description
    }

    /// Lists the replies that clients get: next to the cut-off master, next to a master of the other side if that one
    /// refuses commands, and at the user's own prompt.
    pub(crate) fn client_replies(&self) -> Vec<ClientReply> {
        // A slow or lossy link does not change the replies, and a pair has no sides.
        if matches!(
            self.partition.effect,
            Some(PartitionEffect::Delay | PartitionEffect::PacketLoss)
        ) || self.partition.scope == Scope::Pair
        {
            return Vec::new();
        }
        let Some(master) = self.voter(true) else { return Vec::new() };
        let world = self.run.world();
        let beside = world.local_slot_status(master.ix);
        let why = match (beside, master.successor) {
            (SlotStatus::Refused(_) | SlotStatus::Unowned, _) if master.has_majority() => "",
            (SlotStatus::Refused(_) | SlotStatus::Unowned, _) if master.refuses_commands => {
                "beside-refused"
            }
            (SlotStatus::Refused(_) | SlotStatus::Unowned, _) => "",
            (SlotStatus::Silent(_), _) => "beside-silent-why",
            (SlotStatus::Served, _) if master.has_majority() => "",
            (SlotStatus::Served, Some(_)) => "beside-lost",
            (SlotStatus::Served, None) => "beside-served",
        };
        let mut all = vec![self.client_reply("beside-title", beside, why, &master, "")];
        if let Some(other) = self.voter(false).filter(|other| other.refuses_commands) {
            let why = if other.has_majority() { "" } else { "beside-refused" };
            all.push(self.client_reply(
                "beside-title",
                world.local_slot_status(other.ix),
                why,
                &other,
                "",
            ));
        }
        let service = world.availability();
        let first = self.members.get(master.ix).and_then(Member::own_entry);
        let first = first.and_then(|line| line.slots.ranges().first().map(|(first, _)| *first));
        let here = first.map(|slot| *service.of(slot));
        all.extend(here.map(|span| {
            let new = span.owner.map(|ix| self.run.name_of(ix)).unwrap_or_default();
            let why = match span.status {
                SlotStatus::Silent(NoReplyReason::Partitioned) => "here-cut",
                SlotStatus::Served if span.owner != Some(master.ix) => "here-new",
                _ => "",
            };
            self.client_reply("here-title", span.status, why, &master, &new)
        }));
        all
    }

    fn client_reply(
        &self,
        title: &str,
        answer: SlotStatus,
        why: &str,
        master: &Voter<'_>,
        new: &str,
    ) -> ClientReply {
        let args = [("who", Arg::from(master.name)), ("new", new.into())];
        ClientReply {
            title: text(self.lang, title, &args),
            answer: match answer {
                SlotStatus::Served => "OK".into(),
                SlotStatus::Silent(_) => word(self.lang, "beside-silent"),
                SlotStatus::Refused(error) => format!("(error) {error}"),
                SlotStatus::Unowned => "(error) CLUSTERDOWN Hash slot not served".into(),
            },
            is_error: answer != SlotStatus::Served,
            text: if why.is_empty() { String::new() } else { text(self.lang, why, &args) },
        }
    }
}
