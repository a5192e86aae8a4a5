//! Explains the effect of a network partition on the nodes of both sides, and the replies that clients get there.
//!
//! The text describes the current state. A side without a majority of the masters refuses commands, but only after it
//! has noticed. The majority side refuses them too while the slots of the unreachable masters are not served.

use crate::simulation::partition::NetworkPartition;
use crate::simulation::run::Run;
use crate::simulation::run::view::blocked_links::BlockedLinks;
use crate::simulation::run::view::server_state::{Member, Members, NodeTableEntry};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_ui_protocol::messages::partition::{PartitionEffect, Scope};
use slotlab_ui_protocol::view::partition::ClientReply;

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
        let is_open =
            !self.blocked_links.blocks(one, other) && !self.blocked_links.blocks(other, one);
        one == other || is_open && self.members.0[other].is_responsive()
    }
    /// The indices in `members` of the responsive nodes on one side of the partition.
    fn side(&self, is_cut_off: bool) -> Vec<usize> {
        let members = self.members.0.iter().enumerate();
        let is_running = |member: &Member| member.is_responsive();
        let is_on_side =
            |member: &Member| self.partition.cut_off.contains(&member.ix) == is_cut_off;
        members.filter(|(_, m)| is_running(m) && is_on_side(m)).map(|(index, _)| index).collect()
    }
    /// The first master with slots on a side.
    fn voter(&self, is_cut_off: bool) -> Option<Voter<'a>> {
        let members = &self.members.0;
        let has_slots = |index: &usize| {
            members[*index].own_entry().is_some_and(|entry| !entry.slots.is_empty())
        };
        let index = self.side(is_cut_off).into_iter().find(has_slots)?;
        let master = &members[index];
        let table = master.entries();
        let masters =
            table.iter().filter(|entry| entry.flags.has(Flags::MASTER) && !entry.slots.is_empty());
        let is_reachable =
            |id| self.members.index_of(id).is_some_and(|other| self.reaches(index, other));
        let (reached, unreached): (Vec<_>, Vec<_>) =
            masters.partition(|entry| is_reachable(entry.id));
        let (master_entry, id) = (master.own_entry()?, master.id?);
        let first_slot = master_entry.slots.ranges().first().map(|(first_slot, _)| *first_slot)?;
        let successor = members.iter().find(|other| {
            let supersedes = |entry: &NodeTableEntry| {
                master_entry.config_epoch < entry.config_epoch && entry.slots.contains(first_slot)
            };
            other.id != Some(id)
                && other.is_responsive()
                && other.own_entry().is_some_and(supersedes)
        });
        Some(Voter {
            ix: master.ix,
            name: &master.name,
            refuses_commands: master.cluster_ok == Some(false),
            master_count: (reached.len() + unreached.len()) as u64,
            reachable_masters: reached.len() as u64,
            successor: successor.map(|other| other.name.as_str()),
        })
    }

    /// Returns the title and the explanation of the partition.
    pub(crate) fn explain(&self) -> (String, String) {
        if self.partition.scope == Scope::Pair {
            return self.explain_pair();
        }
        let cut_off_names =
            self.members.0.iter().filter(|member| self.partition.cut_off.contains(&member.ix));
        let cut_off_names: Vec<&str> = cut_off_names.map(|member| member.name.as_str()).collect();
        let args = [("who", Arg::from(cut_off_names.join(", ")))];
        let format_message = |id| text(self.lang, id, &args);
        match self.partition.effect {
            Some(PartitionEffect::Delay) => {
                return (format_message("part-slow"), word(self.lang, "part-slow-why"));
            }
            Some(PartitionEffect::PacketLoss) => {
                return (format_message("part-lossy"), word(self.lang, "part-lossy-why"));
            }
            Some(PartitionEffect::Block) | None => {}
        }
        match self.voter(true) {
            Some(master) => self.explain_masters(&master),
            None => (format_message("part-replicas"), self.explain_replicas()),
        }
    }

    /// Returns the title and explanation for the case that `master` is among the nodes that are cut off.
    fn explain_masters(&self, master: &Voter<'_>) -> (String, String) {
        let side = self.side(true);
        let side_names = self.names(&side);
        let mut args = master.args();
        args.extend([("all", Arg::from(side_names)), ("count", side.len().into())]);
        let format_message = |id| text(self.lang, id, &args);
        if master.has_majority() {
            let mut sentences = vec![format_message("part-majority-why")];
            sentences.extend(self.explain_other_side(master));
            return (format_message("part-majority"), sentences.join(" "));
        }
        let title = match (master.refuses_commands, side.len()) {
            (true, _) => "part-outvoted",
            (false, 1) => "part-alone",
            (false, _) => "part-unaware",
        };
        let behaviour_id = if master.refuses_commands { "part-refuses" } else { "part-serves-yet" };
        let mut sentences = vec![format_message("part-reaches"), format_message(behaviour_id)];
        if master.successor.is_some() {
            sentences.push(format_message("part-replaced"));
        }
        sentences.extend(self.explain_other_side(master));
        let reaches_all = |one: &usize| side.iter().all(|&other| self.reaches(*one, other));
        if 1 < side.len() && side.iter().all(reaches_all) {
            sentences.push(format_message("part-together"));
        }
        (format_message(title), sentences.join(" "))
    }

    /// Explains why the side that is not cut off also refuses commands, if it does.
    fn explain_other_side(&self, cut_off_master: &Voter<'_>) -> Option<String> {
        let other = self.voter(false).filter(|other| other.refuses_commands)?;
        Some(if other.has_majority() {
            text(self.lang, "part-others-wait", &cut_off_master.args())
        } else {
            text(self.lang, "part-others-few", &other.args())
        })
    }

    fn names(&self, indexes: &[usize]) -> String {
        let names: Vec<&str> = indexes.iter().map(|&at| self.members.0[at].name.as_str()).collect();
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
        let member_index =
            |ix: &ContainerIx| self.members.0.iter().position(|member| member.ix == *ix);
        let pair: Vec<usize> = self.partition.cut_off.iter().filter_map(member_index).collect();
        let pair_names = self.names(&pair);
        let mut others = self.side(false).into_iter();
        let is_only_fault = others.all(|other| pair.iter().all(|one| self.reaches(other, *one)));
        let (title, text_id) = match self.partition.effect {
            Some(PartitionEffect::Delay) => ("part-pair-slow", "part-slow-why"),
            Some(PartitionEffect::PacketLoss) => ("part-pair-lossy", "part-lossy-why"),
            Some(PartitionEffect::Block) | None if is_only_fault => ("part-pair", "part-pair-why"),
            Some(PartitionEffect::Block) | None => ("part-pair", "part-pair-more"),
        };
        let mut description = word(self.lang, text_id);
        let replication_pair = |&replica: &usize| {
            let master = self.members.master_of(&self.members.0[replica])?;
            pair.contains(&master).then_some((replica, master))
        };
        if title == "part-pair"
            && let Some((replica, master)) = pair.iter().find_map(replication_pair)
        {
            let name = |at: usize| Arg::from(self.members.0[at].name.as_str());
            let args = [("replica", name(replica)), ("master", name(master))];
            description = format!("{description} {}", text(self.lang, "part-pair-copy", &args));
        }
        (text(self.lang, title, &[("all", pair_names.into())]), description)
    }

    /// Returns the explanation for the case that no master with slots is cut off.
    fn explain_replicas(&self) -> String {
        let is_all_served =
            self.run.world().availability().spans.iter().all(|s| s.status == SlotStatus::Served);
        let id = if is_all_served { "part-replicas-why" } else { "part-replicas-useless" };
        let mut description = word(self.lang, id);
        let is_stale = |index: usize| {
            let master = self.members.master_of(&self.members.0[index]);
            master.is_some_and(|at| self.members.0[at].is_responsive() && !self.reaches(index, at))
        };
        if self.side(true).into_iter().any(is_stale) {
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
        let local_status = world.local_slot_status(master.ix);
        let text_id = match (local_status, master.successor) {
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
        let mut replies =
            vec![self.client_reply("beside-title", local_status, text_id, &master, "")];
        if let Some(other) = self.voter(false).filter(|other| other.refuses_commands) {
            let text_id = if other.has_majority() { "" } else { "beside-refused" };
            replies.push(self.client_reply(
                "beside-title",
                world.local_slot_status(other.ix),
                text_id,
                &other,
                "",
            ));
        }
        let availability = world.availability();
        let first = self.members.get(master.ix).and_then(Member::own_entry);
        let first = first.and_then(|line| line.slots.ranges().first().map(|(first, _)| *first));
        let prompt_span = first.map(|slot| *availability.of(slot));
        replies.extend(prompt_span.map(|span| {
            let new_owner = span.owner.map(|ix| self.run.name_of(ix)).unwrap_or_default();
            let text_id = match span.status {
                SlotStatus::Silent(NoReplyReason::Partitioned) => "here-cut",
                SlotStatus::Served if span.owner != Some(master.ix) => "here-new",
                _ => "",
            };
            self.client_reply("here-title", span.status, text_id, &master, &new_owner)
        }));
        replies
    }

    fn client_reply(
        &self,
        title: &str,
        answer: SlotStatus,
        text_id: &str,
        master: &Voter<'_>,
        new_owner: &str,
    ) -> ClientReply {
        let args = [("who", Arg::from(master.name)), ("new", new_owner.into())];
        ClientReply {
            title: text(self.lang, title, &args),
            answer: match answer {
                SlotStatus::Served => "OK".into(),
                SlotStatus::Silent(_) => word(self.lang, "beside-silent"),
                SlotStatus::Refused(error) => format!("(error) {error}"),
                SlotStatus::Unowned => "(error) CLUSTERDOWN Hash slot not served".into(),
            },
            is_error: answer != SlotStatus::Served,
            text: if text_id.is_empty() { String::new() } else { text(self.lang, text_id, &args) },
        }
    }
}
