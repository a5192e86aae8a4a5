//! Executes the `SLOTLAB` command, which any connection can send: the directives of the script language, plus the
//! subcommands that only `slotlab serve` has.
//!
//! A directive is applied at the simulated time at which it arrives. There is no separate grammar: the words after
//! `SLOTLAB` are parsed as a script line, and the first is case-insensitive.

mod shell;
mod story;

use crate::clock::PacedClock;
use crate::record::{self, DEFAULT_PAGE};
use crate::world::Simulation;
use slotlab_client_tools::client::snippet::notes::directive_notes;
use slotlab_common::primitives::{Argv, Reply, quote};
use slotlab_engine::script::{DIRECTIVES, ScriptRequest, WAIT_TIMEOUT, live, refusal_message};
use slotlab_engine::sim::ClientId;

/// The subcommands that only `slotlab serve` has, each as its name, its arguments and its help text.
const SERVE_SUBCOMMANDS: [[&str; 3]; 10] = [
    [
        "docker",
        "ps | logs | inspect | exec | run | kill | stop | start | rm | network | compose ...",
        "Runs a Docker command on the host and replies with its output.",
    ],
    [
        "sh",
        "<line>",
        "Runs a line in the host's shell: pipes, loops, variables and the project's scripts.",
    ],
    ["answer", "<text>", "Answers the question at which the last command has stopped."],
    ["interrupt", "", "Ctrl-C for the commands that still run."],
    ["clock", "", "Shows the simulated time, the elapsed time and the speed."],
    ["speed", "[<virtual seconds per second>]", "Shows or changes the speed; 0 pauses."],
    ["script", "<directives, one per line>", "Runs them in order and stops at the first error."],
    [
        "record",
        "[link [<page URL>]]",
        "The run so far as JSON: spec, seed, and every action with its time; or as a link that opens in the page.",
    ],
    [
        "story",
        "[chapters]",
        "Summarizes each failure: detection, the promoted replica and the outage. If the cluster is still down, says since when and why, and tries remedies on copies.",
    ],
    ["help", "", "This."],
];

/// The reply to a `SLOTLAB` command, or `None` if it will be sent later.
pub(crate) type CommandReply = Option<Reply>;

/// Executes a `SLOTLAB` command from the client `from`.
pub(crate) fn execute(simulation: &mut Simulation, argv: &Argv, from: ClientId) -> CommandReply {
    let Some(name) = argv.get(1) else { return Some(lines(&help())) };
    let name = String::from_utf8_lossy(name).to_lowercase();
    let words: Vec<String> =
        argv[1..].iter().map(|word| String::from_utf8_lossy(word).into_owned()).collect();
    match name.as_str() {
        "answer" => return shell::answer(simulation, &words[1..].join(" "), from),
        "yes" if words.len() == 1 => return shell::answer(simulation, "yes", from),
        _ => {}
    }
    let is_directive =
        DIRECTIVES.iter().any(|directive| directive.is_live() && directive.name == name);
    if let Some(line) = shell::line_of(&words).filter(|_| !is_directive) {
        return shell::run(simulation, &line, from);
    }
    let reply = match (name.as_str(), &argv[2..]) {
        ("help", _) => lines(&help()),
        ("interrupt", []) => shell::interrupt(simulation),
        ("clock", []) => lines(&clock(simulation)),
        ("speed", []) => lines(&simulation.clock.speed().to_string()),
        ("speed", [speed]) => set_speed(simulation, &String::from_utf8_lossy(speed)),
        ("story", []) => lines(&story::text(simulation, false)),
        ("story", [word]) if word.eq_ignore_ascii_case(b"chapters") => {
            lines(&story::text(simulation, true))
        }
        ("record", []) => Reply::bulk(simulation.recording().to_json()),
        ("record", [link]) if link.eq_ignore_ascii_case(b"link") => {
            link_to(simulation, DEFAULT_PAGE)
        }
        ("record", [link, page]) if link.eq_ignore_ascii_case(b"link") => {
            link_to(simulation, &String::from_utf8_lossy(page))
        }
        ("script", [script]) => run_script(simulation, &String::from_utf8_lossy(script)),
        ("speed" | "record" | "script" | "story", _) => {
            Reply::error(format!("ERR usage: SLOTLAB {}", usage(&name)))
        }
        _ => return directive(simulation, &line_of(&name, &argv[2..]), from),
    };
    Some(reply)
}

/// The words as a line of a script. Those that hold a space or a quote are quoted.
fn line_of(name: &str, words: &[bytes::Bytes]) -> String {
    let mut line = name.as_bytes().to_vec();
    for word in words {
        line.push(b' ');
        let is_plain = |byte: &u8| byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'\\');
        if !word.is_empty() && word.iter().all(is_plain) {
            line.extend_from_slice(word)
        } else {
            quote::quoted(word, &mut line)
        }
    }
    String::from_utf8_lossy(&line).into_owned()
}

fn directive(simulation: &mut Simulation, line: &str, from: ClientId) -> CommandReply {
    match live(&simulation.world, line) {
        Err(message) => Some(error(&message)),
        Ok(ScriptRequest::Output(output)) => Some(lines(&output)),
        Ok(ScriptRequest::Apply(actions)) => {
            for action in &actions {
                if let Err(refusal) = simulation.apply_action(action) {
                    return Some(error(&refusal_message(&simulation.world, &refusal)));
                }
            }
            let notes = directive_notes(&actions);
            Some(if notes.is_empty() { Reply::OK } else { lines(&notes) })
        }
        Ok(ScriptRequest::WaitForPacket(packet_wait)) => {
            let until = simulation.world.now() + WAIT_TIMEOUT;
            simulation.wait_for_packet(from, packet_wait, until);
            None
        }
    }
}

/// Runs several directives, one per line, up to the first error. A directive that waits for a packet is refused, and
/// must be sent on its own.
fn run_script(simulation: &mut Simulation, script: &str) -> Reply {
    let mut output = String::new();
    for line in script.lines().map(str::trim) {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        match live(&simulation.world, line) {
            Err(message) => return error(&format!("{line}: {message}")),
            Ok(ScriptRequest::WaitForPacket(_)) => {
                return error(&format!("{line}: not supported in a script"));
            }
            Ok(ScriptRequest::Output(more)) => output += &more,
            Ok(ScriptRequest::Apply(actions)) => {
                output += &directive_notes(&actions);
                for action in &actions {
                    if let Err(refusal) = simulation.apply_action(action) {
                        let reason = refusal_message(&simulation.world, &refusal);
                        return error(&format!("{line}: {reason}"));
                    }
                }
            }
        }
    }
    if output.is_empty() { Reply::OK } else { lines(&output) }
}

fn link_to(simulation: &mut Simulation, page: &str) -> Reply {
    match record::link(&simulation.recording(), page) {
        Ok(link) => Reply::bulk(link),
        Err(message) => error(&message),
    }
}

fn set_speed(simulation: &mut Simulation, speed: &str) -> Reply {
    match speed.parse::<f64>() {
        Ok(speed) if (0.0..=100_000.0).contains(&speed) => {
            simulation.clock = PacedClock::start(simulation.world.now(), speed);
            Reply::OK
        }
        _ => error("the speed must be between 0 and 100000"),
    }
}

fn clock(simulation: &Simulation) -> String {
    let (world, clock) = (&simulation.world, &simulation.clock);
    let running_us = world.now().micros_since(world.spec().start);
    let late = clock.now().micros_since(world.now());
    format!(
        "unix_ms:{}\nrunning_ms:{}\nspeed:{}\nlate_us:{late}",
        world.now().unix_ms(),
        running_us / 1000,
        clock.speed()
    )
}

fn usage(name: &str) -> String {
    let row = SERVE_SUBCOMMANDS.iter().find(|[row_name, ..]| *row_name == name);
    row.map(|[name, args, _]| format!("{} {args}", name.to_uppercase())).unwrap_or_default()
}

fn help() -> String {
    let mut output = String::from("SLOTLAB <directive> [<word> ...]. Directives are:");
    let live = DIRECTIVES.iter().filter(|directive| directive.is_live());
    let rows = live
        .map(|directive| [directive.name, directive.args, directive.description])
        .chain(SERVE_SUBCOMMANDS);
    for [name, args, description] in rows {
        let usage = format!("{} {args}", name.to_uppercase());
        output += &format!("\n{}\n    {description}", usage.trim_end());
    }
    output
}

/// An `ERR` reply with this message on one line.
pub(crate) fn error(message: &str) -> Reply {
    Reply::error(format!("ERR {}", message.trim_end().replace(['\r', '\n'], " ")))
}

/// A status reply for one line of text, or an array of them for several.
pub(crate) fn lines(text: &str) -> Reply {
    let mut replies: Vec<Reply> =
        text.trim_end().lines().map(|line| Reply::Simple(line.to_owned().into())).collect();
    match replies.len() {
        1 => replies.remove(0),
        _ => Reply::Array(replies),
    }
}
