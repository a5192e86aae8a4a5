//! What the picture of a lesson's part keeps between frames, and which nodes it shows.

use crate::app::builder::steps::CreateSteps;
use crate::app::lessons::{Attended, Begin, Class, PartPhase};
use crate::app::run::Run;
use crate::app::run::forecast::FutureRole;
use crate::app::run::view::server_state::{Member, Members};
use crate::app::run::view::slot_owners;
use crate::app::stage::view::current_roles;
use crate::shapes::message::Flags;
use crate::shapes::spec::ContainerIx;
use crate::sim::history::{ClientKind, Operation};
use crate::teach::part_view::{Detail, LessonPicture, PartView};
use bytes::Bytes;

/// So many of the latest operations are searched for typed keys.
const RECENT_OPERATIONS: usize = 256;

#[derive(Debug, Default)]
pub(crate) struct PartPicture {
    /// The run, the part and its beginning.
    part: Option<(u64, usize, Option<Begin>)>,
    /// Whether it was answered, and the number of changes in service, at the last update.
    seen: Option<(bool, usize)>,
    /// Each node's role when the part began. It decides the node's place for the whole part.
    pub(crate) roles: Vec<FutureRole>,
    /// The masters that had lost their slots by then, without knowing it.
    pub(crate) replaced: Vec<ContainerIx>,
    pub(crate) create: Option<CreateSteps>,
}

impl Attended {
    fn is_answered(&self) -> bool {
        !matches!(self.stage, PartPhase::Ask { .. } | PartPhase::Work)
    }
}

impl Class {
    /// The picture and the controls of the open part, at its current phase.
    pub(crate) fn part_view(&self) -> Option<PartView<'_>> {
        self.lesson().map(|(lesson, at)| lesson.view_at(at.part, at.is_answered()))
    }
}

impl PartPicture {
    /// Returns the part's first view and its current one if the part or its phase has changed.
    #[inline(never)]
    pub(crate) fn sync<'a>(&mut self, run: &Run, class: &'a Class) -> Option<[PartView<'a>; 2]> {
        let (lesson, at) = class.lesson().filter(|_| !class.unseen)?;
        let part = Some((run.life(), at.part, at.begin()));
        if self.part != part {
            let (members, service) = (Members::of(run), run.world().service());
            let shards = slot_owners::of_shards(run, &members, &service);
            let mut roles = current_roles::of(run, &members, &service, &shards);
            // In an unfinished cluster, too, a master stands on its slots.
            for span in slot_owners::runs(&members, &service) {
                if let Some(owner) = span.owner.filter(|it| roles[*it] == FutureRole::Alone) {
                    roles[owner] = FutureRole::Master { first: span.first, last: span.last };
                }
            }
            let claims = |it: &&Member| {
                it.me.as_ref().or(it.last.as_ref()).is_some_and(|it| !it.slots.is_empty())
            };
            let (claimants, owners) = (members.0.iter().filter(claims), service.owners());
            let replaced = claimants.map(|it| it.ix).filter(|ix| !owners.contains(ix)).collect();
            *self = PartPicture { part, roles, replaced, ..PartPicture::default() };
        }
        let before = self.seen.replace((at.is_answered(), run.timeline().services().len()));
        let view = (before != self.seen).then(|| class.part_view())??;
        if view.picture == Some(LessonPicture::Create) {
            self.create = CreateSteps::of_run(run);
        }
        let is_new = before.is_none_or(|(was_answered, _)| was_answered != at.is_answered());
        is_new.then(|| [lesson.view_of(at.part), view])
    }
}

pub(crate) fn is_replica(members: &Members, node: usize) -> bool {
    members.line(&members.0[node]).is_some_and(|line| line.flags.has(Flags::REPLICA))
}

pub(crate) fn is_shown(part: &PartView, members: &Members, node: usize) -> bool {
    part.includes(&members.0[node].name)
        && !(part.hides(Detail::Replicas) && is_replica(members, node))
}

/// The keys of the commands that were typed in the open part, the newest first.
pub(crate) fn typed_keys(run: &Run, class: &Class) -> Vec<Bytes> {
    let since = class.at.as_ref().and_then(Attended::begin).map(|begin| begin.at);
    let keys = |operation: &Operation| match &operation.command[..] {
        [name, sub, key]
            if name.eq_ignore_ascii_case(b"cluster") && sub.eq_ignore_ascii_case(b"keyslot") =>
        {
            vec![key.clone()]
        }
        _ => operation.keys().into_iter().rev().collect(),
    };
    let recent = run.world().history().operations().rev().take(RECENT_OPERATIONS);
    recent
        .filter(|it| it.kind == ClientKind::RedisCli && since < Some(it.started_at))
        .flat_map(keys)
        .collect()
}
