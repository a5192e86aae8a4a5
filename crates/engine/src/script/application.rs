//! The directive that starts an application.

use crate::script::ScriptError;
use crate::script::directive_args::{DirectiveArgs, container};
use crate::script::load::bounded_count;
use crate::sim::{Action, Application, Place, World};
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::model::application::{ApplicationSpec, WorkloadKind};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Seed};

struct Arguments {
    spec: ApplicationSpec,
    at: Option<String>,
    via: Vec<String>,
}

/// Reads the arguments of `application` without a world, so the result has no seed nodes.
///
/// # Errors
/// If an argument is unknown or invalid.
pub fn parse_application(arguments: &str) -> Result<ApplicationSpec, ScriptError> {
    Ok(parse(&mut DirectiveArgs::of(arguments, "")?)?.spec)
}

#[inline(never)]
pub(super) fn start(world: &World, words: &mut DirectiveArgs) -> Result<Vec<Action>, ScriptError> {
    let Arguments { mut spec, at, via } = parse(words)?;
    let at = at.map(|name| container(world, &name)).transpose()?;
    spec.seeds = via.iter().map(|name| container(world, name)).collect::<Result<_, _>>()?;
    if via.is_empty() && ClientConfig::of(&spec).preset().measured_version.is_some() {
        spec.seeds = world.availability().owners();
    }
    if spec.seeds.is_empty() {
        spec.seeds.push(world.nodes().next().ok_or("no server runs")?.0);
    }
    Ok(vec![spec.start(at.map_or(Place::Host, Place::Container))])
}

#[inline(never)]
fn parse(words: &mut DirectiveArgs) -> Result<Arguments, ScriptError> {
    let mut spec = ApplicationSpec::new(ClientConfig::default(), vec![ContainerIx(0)]);
    let mut config = ClientConfig::default();
    let Application { mut keys, mut seed, .. } = Application::default();
    let (mut at, mut via, mut options, mut workloads) = (None, Vec::new(), Vec::new(), Vec::new());
    let (mut user, mut password, mut has_lists) = (None, None, false);
    while let Some(word) = words.next() {
        let mut parse_option = || -> Result<(), ScriptError> {
            match word.as_str() {
                "client" => {
                    config = ClientConfig::parse(&words.require()?).map_err(|it| it.to_string())?;
                }
                "option" => options.push(words.require()?),
                "set" => workloads.push(WorkloadKind::Set(words.require()?)),
                "incr" => workloads.push(WorkloadKind::Incr(words.require()?)),
                "push" => workloads.push(WorkloadKind::Push(words.require()?)),
                "count" => spec.count = Some(bounded_count(words.number()?)?),
                "every" => spec.interval = Millis((words.duration_us()? / 1000).max(1)),
                "keys" => (keys, has_lists) = (bounded_count(words.number()?)?, true),
                "seed" => (seed, has_lists) = (Seed(words.number()?), true),
                "wait" => spec.wait = bounded_count(words.number()?)?,
                "user" => user = Some(words.require()?),
                "password" => password = Some(words.require()?),
                "at" => at = Some(words.require()?),
                "via" => via.push(words.require()?),
                _ => return Err(format!("what is {word:?}?")),
            }
            Ok(())
        };
        parse_option()
            .map_err(|it| if it.is_empty() { format!("{word} needs a value") } else { it })?;
    }
    if 1 < workloads.len() + usize::from(has_lists) {
        return Err("use only one of set, incr, push, or keys and seed".into());
    }
    if user.is_some() && password.is_none() {
        return Err("user needs a password".into());
    }
    options.iter().try_for_each(|it| config.assign(it)).map_err(|it| it.to_string())?;
    spec.client = config.into();
    spec.workload = workloads.pop().unwrap_or(WorkloadKind::Lists { keys, seed });
    spec.credentials = user.into_iter().chain(password).collect();
    spec.start(Place::Host).check_stored_form()?;
    spec.seeds.clear();
    Ok(Arguments { spec, at, via })
}
