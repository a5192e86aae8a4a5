//! Builds the reply to `SLOTLAB STORY`: the failures so far, what is wrong now, and the remedies that were tried on
//! copies.

use crate::world::Simulation;
use slotlab_common::i18n::Lang;
use slotlab_engine::diagnosis::{Diagnosis, SelfRecovery};
use slotlab_engine::script::summaries;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::terminal::docker::containers;
use slotlab_engine::sim::{Place, World};
use slotlab_engine::story::present::has_failure;
use slotlab_what_if::analysis::remedy::{EVENTS_PER_CALL, Remedies, Shell, Source};

/// The maximum number of events for all copies together. It is limited because clients wait while the copies run.
const MAX_EVENTS: u32 = 5_000_000;

pub(super) fn text(simulation: &mut Simulation, chapters: bool) -> String {
    // Time passes without samples before the first client connects.
    simulation.service_history.sample(&simulation.world);
    let stories = simulation.stories().clone();
    let world = &simulation.world;
    let (text, diagnosis) = (summaries(world, &stories, Lang::En, chapters), Diagnosis::of(world));
    if text.is_empty() {
        "Nothing has failed yet.".to_owned()
    } else if diagnosis.self_recovery != SelfRecovery::Yes
        && has_failure(&stories, &diagnosis, world.now())
    {
        text + &remedies(world)
    } else {
        text
    }
}

fn remedies(world: &World) -> String {
    let mut remedies = Remedies::new(world, Source::of(world, &KeyCensus::of(world)));
    for _ in 0..MAX_EVENTS / EVENTS_PER_CALL {
        remedies.advance(EVENTS_PER_CALL);
    }
    if !remedies.is_done() {
        return "No remedy is offered: trying them on a cluster of this size would hold up its clients.".to_owned();
    }
    let address = |ix| {
        let address = world.entry_address(Place::Host, ix);
        (address.ip().to_string(), address.port())
    };
    let containers = containers(world.spec());
    let container = |ix| {
        world.spec().container(ix).filter(|_| containers.contains(&ix)).map(|it| it.name.clone())
    };
    let shell = Shell { address: &address, container: &container };
    match remedies.text(Lang::En, &|ix| world.name(ix).to_owned(), Some(&shell)) {
        list if list.is_empty() => "No remedy is known.".to_owned(),
        list => format!("Remedies, tried on copies. Send their commands with SLOTLAB SH.\n{list}"),
    }
}
