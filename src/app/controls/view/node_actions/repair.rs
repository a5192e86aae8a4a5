//! What was wrong with a cluster before it was pasted, and what mends it. It did not happen in this run, so no story
//! tells of it.

use super::{Advice, At, NodeButton};
use crate::app::controls::cluster_commands::manager;
use crate::app::run::Run;
use crate::app::run::host_access::address;
use crate::app::run::view::server_state::{Member, Members};
use crate::protocol::msg::Msg;
use crate::say::{Lang, text, word};
use crate::sim::ContainerState;

/// First the slots without service, then who else is down, then slots on their way: `fix` needs all masters.
pub(super) fn advice(lang: Lang, run: &Run, members: &Members) -> Option<Advice> {
    if run.world().spec().is_fresh() {
        return None;
    }
    failed(lang, run, members).or_else(|| open_slot(lang, run))
}

fn failed<'a>(lang: Lang, run: &'a Run, members: &'a Members<'a>) -> Option<Advice> {
    let world = run.world();
    let at = |member: &'a Member<'a>| At::new(lang, run, members, member);
    let down = members.0.iter().enumerate().filter(|(_, member)| {
        world.state(member.ix) == ContainerState::Created
            && world.spec().container(member.ix).is_some_and(|it| it.down)
    });
    // Mostly there is nobody, and who owns what need not be worked out for every view.
    down.clone().next()?;
    let owners = world.service().owners();
    let (place, member) = down.min_by_key(|(_, member)| !owners.contains(&member.ix))?;
    let is_its_replica =
        |other: &&Member| other.answers() && members.master_of(other) == Some(place);
    let takes_over = |replica: &Member| {
        world.node(replica.ix).is_some_and(|node| node.config().replica_validity_factor == 0)
    };
    let (id, replica) = match (owners.contains(&member.ix), members.0.iter().find(is_its_replica)) {
        (false, _) => ("repair-down", None),
        (true, None) => ("repair-no-heir", None),
        // The replica of a suspected master takes over by itself.
        (true, Some(replica)) if takes_over(replica) => return None,
        (true, replica) => ("repair-master", replica),
    };
    let args = [
        ("who", member.name.as_str().into()),
        ("replica", replica.map_or("", |it| &it.name).into()),
    ];
    // What loses nothing comes first.
    let start = NodeButton { label: text(lang, "repair-start", &args), ..at(member).restart() };
    let actions = [start].into_iter().chain(replica.map(|replica| at(replica).failover()));
    // Keys act on the node that has the focus, and here none has.
    let actions = actions.map(|action| NodeButton { key: "", ..action }).collect();
    Some(Advice { says: text(lang, id, &args), deeds: actions })
}

fn open_slot(lang: Lang, run: &Run) -> Option<Advice> {
    let (ix, (slot, _)) = run
        .world()
        .nodes()
        .find_map(|(ix, node)| {
            Some((ix, node.cluster().all_migrating().chain(node.cluster().all_importing()).next()?))
        })
        .filter(|_| run.busy().is_none())?;
    let command = format!("{} fix {}", manager(run.world(), ix), address(run.world(), ix));
    let (label, says) = (word(lang, "deed-fix"), word(lang, "deed-fix-says"));
    let fix = NodeButton {
        key: "",
        label,
        says,
        msg: Some(Msg::Say(command.clone())),
        command,
        danger: false,
    };
    Some(Advice {
        says: text(lang, "repair-open", &[("slot", slot.to_string().into())]),
        deeds: vec![fix],
    })
}
