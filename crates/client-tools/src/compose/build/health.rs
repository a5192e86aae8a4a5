//! Reports a `service_healthy` dependency that can never be met.
//!
//! The simulation does not run the command of a health check, so only those that certainly fail are reported.

use super::namespaces::Namespaces;
use super::{PlannedContainer, programs, start_errors};
use crate::cli::args::parse;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::model::{ComposeService, Condition};
use crate::compose::{image_contents, split};
use crate::shell::program;

pub(super) fn check(
    services: &[&ComposeService],
    planned: &[PlannedContainer],
    namespaces: &Namespaces,
    diagnostics: &mut Diagnostics,
) {
    let dependencies = services.iter().flat_map(|service| &service.depends_on);
    for dependency in dependencies.filter(|it| it.condition == Condition::Healthy && it.is_required)
    {
        let name = &dependency.service.value;
        let Some(target) = services.iter().find(|it| it.name == *name) else { continue };
        let mut args = vec![("service", name.clone())];
        let test = target.health_test.as_ref();
        // An image may bring a check of its own, unless it is simulated or one of Docker's official images.
        let is_known = |name: &str| !name.contains('/') || image_contents::of(name).has_redis;
        let may_have_check =
            target.build.is_some() || target.image.iter().any(|it| !is_known(&it.value));
        if target.health.is_none() && !may_have_check || test.is_some_and(|it| it.words == ["NONE"])
        {
            diagnostics.report(&dependency.service.at, DiagnosticCode::HealthcheckMissing, args);
        } else if let Some(test) = test
            && let Some(ix) = planned.iter().position(|it| it.service.name == *name)
            && let Some(argv) = deciding_command(&test.words)
            && let Some(reason) = failure(&planned[ix], &argv, || {
                namespaces
                    .by_container
                    .iter()
                    .filter(|it| **it == namespaces.by_container[ix])
                    .count()
                    == 1
            })
        {
            args.push(("reason", reason));
            diagnostics.report(&test.at, DiagnosticCode::HealthcheckFails, args);
        }
    }
}

/// The command without whose success the check fails.
fn deciding_command(test: &[String]) -> Option<Vec<String>> {
    match test {
        [form, argv @ ..] if form == "CMD" => Some(argv.to_vec()),
        [form, line] if form == "CMD-SHELL" => {
            let line = line.trim().trim_end_matches("|| exit 1");
            let (command, filter) = line.split_once('|').unwrap_or((line, "grep PONG"));
            let filter = split::command(filter).filter(|it| it.1.is_none())?.0.join(" ");
            let is_plain =
                ["grep PONG", "grep -q PONG"].contains(&&*filter) && !line.contains('\n');
            let (argv, operator) = split::command(command)?;
            (is_plain && operator.is_none()).then_some(argv)
        }
        _ => None,
    }
}

/// Why `argv` always fails. `is_alone` tells whether no other container shares the network namespace.
fn failure(
    container: &PlannedContainer,
    argv: &[String],
    is_alone: impl Fn() -> bool,
) -> Option<String> {
    let (first, args) = argv.split_first()?;
    if programs::is_missing(container, first) && container.start_template.runs_server_directly() {
        return Some(format!("{first}: not found"));
    }
    let config = &container.server.as_ref().filter(|it| it.is_fully_read())?.server.config;
    let options = parse(args).ok().filter(|_| program(first) == "redis-cli")?;
    // Anything but a password could expand to other options.
    let is_plain = |word: &String| {
        options.auth.as_ref() == Some(word)
            || !word.contains(['$', '`']) && word != "-s" && word != "-u"
    };
    let ports = [config.port, config.bus_port()].map(i32::from);
    let is_refused = ["127.0.0.1", "localhost"].contains(&&*options.host)
        && 0 < options.port
        && !ports.contains(&options.port)
        && config.get("tls-port").is_none_or(|it| it == "0")
        && options.command.first().is_some_and(|it| !it.is_empty())
        && args.iter().all(is_plain)
        && start_errors::starts_on_official_files(container)
        && container.service.network_mode.is_none()
        && !["CLI_HOST", "CLI_PORT"].iter().any(|it| container.start_template.has_variable(it))
        && is_alone();
    is_refused.then(|| format!("{}:{}: Connection refused", options.host, options.port))
}
