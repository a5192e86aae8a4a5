//! Directives that inject process, clock and network faults. Each parses its arguments into actions.
//!
//! An empty error string makes the directive show its usage.

use crate::node::io::Port;
use crate::script::ScriptError;
use crate::script::directive_args::{DirectiveArgs, container};
use crate::script::recording_error::refusal;
use crate::sim::{Action, ClockChange, ContainerState, Place, PlaceSet, Rule, RuleEffect, World};
use slotlab_common::i18n::Lang;
use slotlab_common::model::fault::{CLOCK_JUMP_MS, REPLICATION_DELAY_US};
use slotlab_common::model::spec::{ContainerIx, Latency};

type Actions = Result<Vec<Action>, ScriptError>;

/// The remaining words as nodes, of which there must be at least one.
fn nodes(world: &World, words: &mut DirectiveArgs) -> Result<Vec<ContainerIx>, ScriptError> {
    let mut all = vec![words.container(world)?];
    for word in words.rest() {
        all.push(container(world, &word)?);
    }
    Ok(all)
}

/// One action for each named node.
pub(super) fn action_per_node(
    world: &World,
    words: &mut DirectiveArgs,
    make: impl Fn(ContainerIx) -> Action,
) -> Actions {
    Ok(nodes(world, words)?.into_iter().map(make).collect())
}

/// Kills only the server process. If the container has no server process, or none yet, kills the container. Without
/// Docker the two are the same.
pub(super) fn kill(world: &World, words: &mut DirectiveArgs) -> Actions {
    action_per_node(world, words, |ix| {
        let has_process = world.server(ix).is_some() && world.state(ix) != ContainerState::Starting;
        if has_process && world.has_docker() { Action::KillProcess(ix) } else { Action::Kill(ix) }
    })
}
pub(super) fn kill_container(world: &World, words: &mut DirectiveArgs) -> Actions {
    action_per_node(world, words, |ix| {
        Action::Kill(world.spec().container(ix).and_then(|it| it.parent).unwrap_or(ix))
    })
}

/// Parses `new-address 7001 7002` or `new-address all no-disk`.
pub(super) fn new_address(world: &World, words: &mut DirectiveArgs) -> Actions {
    let mut names = words.rest();
    let keeps_disk = names.pop_if(|last| last.eq_ignore_ascii_case("no-disk")).is_none();
    let nodes: Vec<ContainerIx> = match &names[..] {
        [] => return Err(String::new()),
        [word] if word.eq_ignore_ascii_case("all") && world.find(word).is_none() => {
            world.spec().servers().map(|(ix, _)| ix).filter(|ix| world.is_up(*ix)).collect()
        }
        _ => names.iter().map(|name| container(world, name)).collect::<Result<_, _>>()?,
    };
    nodes.first().ok_or("no server is running")?;
    match nodes.iter().find_map(|&ix| world.address_obstacle(ix)) {
        Some(why) => Err(refusal(Lang::En, &why, &|ix| world.name(ix).into())),
        None => Ok(vec![Action::new_address(&nodes, keeps_disk)]),
    }
}

/// Parses `lose-power 7001`. All servers on the same host as a named one lose power too.
pub(super) fn lose_power(world: &World, words: &mut DirectiveArgs) -> Actions {
    let mut affected = nodes(world, words)?;
    for ix in affected.clone().into_iter().filter_map(|ix| world.declared_host(ix)).flatten() {
        if !affected.contains(ix) {
            affected.push(*ix);
        }
    }
    Ok(vec![Action::LosePower(affected)])
}

/// Parses `clock 7001` followed by `ahead 30s`, `back 30s`, `fast 10`, `slow 10` or `right`.
pub(super) fn clock(world: &World, words: &mut DirectiveArgs) -> Actions {
    let node = words.container(world)?;
    let how = words.require()?;
    let change = match how.as_str() {
        "ahead" | "back" => {
            let ms = i64::try_from(words.duration_us()? / 1000).map_err(|_| String::new())?;
            ClockChange::Jump(if how == "ahead" { ms } else { -ms })
        }
        "fast" | "slow" => {
            let percent = words.number()?;
            let drift = i32::try_from(percent).ok().filter(|percent| *percent <= MAX_DRIFT);
            let drift = drift.ok_or_else(|| format!("at most {MAX_DRIFT} percent"))? * 10_000;
            ClockChange::Drift(if how == "fast" { drift } else { -drift })
        }
        "right" => ClockChange::Reset,
        _ => return Err(String::new()),
    };
    words.expect_end()?;
    Ok(vec![Action::Clock { node, change }])
}

/// Maximum clock drift in percent, so that no clock runs at less than half speed.
const MAX_DRIFT: i32 = 50;

/// Adds a server configured like the named one, or by default like the first.
pub(super) fn add(world: &World, words: &mut DirectiveArgs) -> Actions {
    let template = match words.next() {
        Some(name) => container(world, &name)?,
        None => world.spec().servers().next().map(|(ix, _)| ix).ok_or("there is no server")?,
    };
    words.expect_end()?;
    Ok(vec![Action::AddServer { template }])
}

pub(super) fn clock_ahead(world: &World, words: &mut DirectiveArgs) -> Actions {
    action_per_node(world, words, |node| Action::Clock {
        node,
        change: ClockChange::Jump(CLOCK_JUMP_MS),
    })
}
pub(super) fn clock_back(world: &World, words: &mut DirectiveArgs) -> Actions {
    action_per_node(world, words, |node| Action::Clock {
        node,
        change: ClockChange::Jump(-CLOCK_JUMP_MS),
    })
}

pub(super) fn cut_off(world: &World, words: &mut DirectiveArgs) -> Actions {
    let nodes = nodes(world, words)?;
    Ok(vec![Action::partition(PlaceSet::of(nodes.clone()), PlaceSet::all_but(nodes), true)])
}
pub(super) fn cut_replication(world: &World, words: &mut DirectiveArgs) -> Actions {
    replication_rules(world, words, RuleEffect::Drop)
}
pub(super) fn slow_replication(world: &World, words: &mut DirectiveArgs) -> Actions {
    replication_rules(world, words, RuleEffect::Slow(REPLICATION_DELAY_US))
}

/// A rule between each named replica and its master.
fn replication_rules(world: &World, words: &mut DirectiveArgs, effect: RuleEffect) -> Actions {
    let rule = |replica| {
        let master =
            world.node(replica).and_then(|node| world.container_of(node.cluster().my_master()?));
        let master =
            master.ok_or_else(|| format!("{} is not a running replica", world.name(replica)))?;
        let (from, to) = (PlaceSet::of([master.min(replica)]), PlaceSet::of([master.max(replica)]));
        Ok(Action::Rule(Rule { from, to, port: None, verdict: effect, both_ways: true }))
    };
    nodes(world, words)?.into_iter().map(rule).collect()
}

pub(super) fn partition(world: &World, words: &mut DirectiveArgs) -> Actions {
    rule(world, words, RuleEffect::Drop, true)
}
pub(super) fn one_way(world: &World, words: &mut DirectiveArgs) -> Actions {
    rule(world, words, RuleEffect::Drop, false)
}
pub(super) fn reject(world: &World, words: &mut DirectiveArgs) -> Actions {
    rule(world, words, RuleEffect::Reject, true)
}
pub(super) fn reset(world: &World, words: &mut DirectiveArgs) -> Actions {
    rule(world, words, RuleEffect::Reset, true)
}
pub(super) fn slow(world: &World, words: &mut DirectiveArgs) -> Actions {
    let delay_us = words.duration_us()?;
    rule(world, words, RuleEffect::Slow(delay_us), true)
}
pub(super) fn lossy(world: &World, words: &mut DirectiveArgs) -> Actions {
    let per_mille = words.number()?;
    let per_mille = u16::try_from(per_mille).ok().filter(|per_mille| *per_mille <= 1000);
    let per_mille = per_mille.ok_or("more than a thousand of a thousand")?;
    rule(world, words, RuleEffect::Lossy(per_mille), true)
}

fn rule(world: &World, words: &mut DirectiveArgs, effect: RuleEffect, both_ways: bool) -> Actions {
    let (from, to, port) = parse_sides(world, words.rest())?;
    Ok(vec![Action::Rule(Rule { from, to, port, verdict: effect, both_ways })])
}

pub(super) fn heal(_: &World, words: &mut DirectiveArgs) -> Actions {
    words.expect_end()?;
    Ok(vec![Action::Heal])
}

/// Removes the latest network rule.
pub(super) fn remove_rule(world: &World, words: &mut DirectiveArgs) -> Actions {
    words.expect_end()?;
    let latest = world.rules().next().ok_or("the network has no rule")?;
    Ok(vec![Action::RemoveRule(latest.clone())])
}

pub(super) fn latency(_: &World, words: &mut DirectiveArgs) -> Actions {
    let (base_us, jitter_us) = (words.duration_us()?, words.duration_us()?);
    words.expect_end()?;
    Ok(vec![Action::Latency(Latency { base_us, jitter_us })])
}

/// Parses the two sides of a network rule, such as `a b | c d` or `a | rest`, optionally followed by `bus` or
/// `clients`.
fn parse_sides(
    world: &World,
    mut words: Vec<String>,
) -> Result<(PlaceSet, PlaceSet, Option<Port>), ScriptError> {
    let port = match words.last().map(String::as_str) {
        Some("bus") => Some(Port::Bus),
        Some("clients") => Some(Port::Client),
        _ => None,
    };
    if port.is_some() {
        words.pop();
    }
    let mut sides = words.split(|word| word == "|");
    let (Some(left), Some(right), None) = (sides.next(), sides.next(), sides.next()) else {
        return Err(String::new());
    };
    let places = |names: &[String]| -> Result<Vec<Place>, ScriptError> {
        names.iter().map(|name| place(world, name)).collect()
    };
    let rest = |names: &[String]| names.len() == 1 && names[0] == "rest";
    let group = |names: &[String], other: &[String]| {
        if rest(names) {
            places(other).map(PlaceSet::AllBut)
        } else {
            places(names).map(PlaceSet::Only)
        }
    };
    if left.is_empty() || right.is_empty() || (rest(left) && rest(right)) {
        return Err(String::new());
    }
    Ok((group(left, right)?, group(right, left)?, port))
}

fn place(world: &World, name: &str) -> Result<Place, ScriptError> {
    match name {
        "host" => Ok(Place::Host),
        name => container(world, name).map(Place::Container),
    }
}
