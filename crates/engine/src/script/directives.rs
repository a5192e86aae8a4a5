//! The table of script directives: each one's name, syntax, help text and handler.

use slotlab_common::model::fault::FaultKind;
use crate::script::words::Words;
use crate::script::{Runner, ScriptError, application, faults, packet_wait, show, story, terminal};
use crate::sim::{Action, World};

/// The name and help text of a directive.
pub struct Directive {
    /// The directive's name, such as `kill`.
    pub name: &'static str,
    /// The syntax of its arguments, such as `<node>...`.
    pub args: &'static str,
    /// A one-sentence description.
    pub says: &'static str,
    pub(super) handler: DirectiveHandler,
}

/// A directive's handler. Those that need a timeline or advance time require a [`Runner`]. The others work on any
/// world, including one that runs in real time.
pub(super) enum DirectiveHandler {
    /// Needs the runner, for example to start a simulation or move through its timeline.
    Runs(fn(&mut Runner, &mut Words) -> Result<String, ScriptError>),
    /// Returns actions to apply to the world.
    Acts(fn(&World, &mut Words) -> Result<Vec<Action>, ScriptError>),
    /// Waits for a packet, then drops or delays it.
    Catches(fn(&mut Words) -> Result<packet_wait::Catch, ScriptError>),
    /// Inspects the world without changing it.
    Looks(fn(&World, &mut Words) -> Result<String, ScriptError>),
}
use DirectiveHandler::{Acts, Catches, Looks, Runs};

/// All directives. The parser and `help` both read this table.
pub const DIRECTIVES: &[Directive] = &[
    Directive { name: "help", args: "", says: "Lists the directives.", handler: Runs(help) },
    // -- setup
    Directive {
        name: "servers",
        args: "<count> [seed <n>] [server <version>] [<redis.conf directive> <value>]...",
        says: "Starts servers 7001, 7002, ... on one host's loopback address, not yet in a cluster.",
        handler: Runs(Runner::servers),
    },
    Directive {
        name: "cluster",
        args: "<masters>[+<replicas>] [seed <n>] [server <version>] [<redis.conf directive> <value>]...",
        says: "Starts servers, runs redis-cli --cluster create, and waits until the cluster is ok.",
        handler: Runs(Runner::cluster),
    },
    Directive {
        name: "ready",
        args: "<masters>[+<replicas>] [seed <n>] [server <version>] [<redis.conf directive> <value>]...",
        says: "Starts servers whose nodes.conf files already describe a cluster.",
        handler: Runs(Runner::ready),
    },
    Directive {
        name: "file",
        args: "<path>",
        says: "Writes the lines below to a file in the Compose project.",
        handler: Runs(Runner::file),
    },
    Directive {
        name: "lab",
        args: "<name> [seed <n>]",
        says: "Loads a built-in lab's files and runs up.",
        handler: Runs(Runner::lab),
    },
    Directive {
        name: "up",
        args: "[seed <n>]",
        says: "Reads the project's files, shows the warnings, and starts docker compose up.",
        handler: Runs(Runner::up),
    },
    // -- time
    Directive {
        name: "run",
        args: "<span> [quiet | <word>...]",
        says: "Advances time and shows the events (only lines with one of the words).",
        handler: Runs(Runner::run_for),
    },
    Directive {
        name: "until",
        args: "<word>... [within <span>]",
        says: "Advances time until a log line has all the words, and shows that line.",
        handler: Runs(Runner::until),
    },
    Directive {
        name: "settle",
        args: "",
        says: "Advances time until all running nodes agree and see the cluster as ok.",
        handler: Runs(Runner::settle),
    },
    Directive {
        name: "seek",
        args: "<span since the start>",
        says: "Moves to a moment, forwards or backwards.",
        handler: Runs(Runner::seek),
    },
    Directive {
        name: "next",
        args: "[<word>...]",
        says: "Moves to the next log entry whose line has all the words.",
        handler: Runs(Runner::next_event),
    },
    Directive {
        name: "back",
        args: "[<word>...]",
        says: "Moves to the previous log entry.",
        handler: Runs(Runner::previous_event),
    },
    Directive {
        name: "lanes",
        args: "",
        says: "Lists the branches of the timeline.",
        handler: Runs(Runner::branches),
    },
    Directive {
        name: "switch",
        args: "<branch>",
        says: "Switches to another branch.",
        handler: Runs(Runner::switch),
    },
    // -- processes
    Directive {
        name: "kill",
        args: "<node>...",
        says: "Kills only the server process, which stays down; its container's network stays up.",
        handler: Acts(faults::kill),
    },
    Directive {
        name: "kill-container",
        args: "<node>...",
        says: "docker kill: the container stays down, and nodes that use its network lose it.",
        handler: Acts(faults::kill_container),
    },
    Directive {
        name: "crash",
        args: "<node>",
        says: "kill -9: the container exits with the server, and its restart policy applies.",
        handler: Acts(|world, words| faults::each(world, words, Action::Crash)),
    },
    Directive {
        name: "term",
        args: "<node>",
        says: "SIGTERM inside the container.",
        handler: Acts(|world, words| faults::each(world, words, Action::Terminate)),
    },
    Directive {
        name: "stop",
        args: "<node>...",
        says: "docker stop.",
        handler: Acts(|world, words| faults::each(world, words, Action::Stop)),
    },
    Directive {
        name: "start",
        args: "<node>...",
        says: "docker start.",
        handler: Acts(|world, words| faults::each(world, words, Action::Start)),
    },
    Directive {
        name: "restart",
        args: "<node>...",
        says: "docker restart.",
        handler: Acts(|world, words| faults::each(world, words, Action::Restart)),
    },
    Directive {
        name: "pause",
        args: "<node>...",
        says: "SIGSTOP: the process pauses, and resumes with a stale view of the cluster.",
        handler: Acts(|world, words| faults::each(world, words, Action::Pause)),
    },
    Directive {
        name: "resume",
        args: "<node>...",
        says: "SIGCONT.",
        handler: Acts(|world, words| faults::each(world, words, Action::Resume)),
    },
    Directive {
        name: "lose-disk",
        args: "<node>...",
        says: "Deletes the files of a node that is down.",
        handler: Acts(|world, words| faults::each(world, words, Action::LoseDisk)),
    },
    Directive {
        name: "new-address",
        args: "<node>... [no-disk] | all [no-disk]",
        says: "Kills the nodes and starts them at new IP addresses 3 s later; no-disk deletes their files.",
        handler: Acts(faults::new_address),
    },
    Directive {
        name: "lose-power",
        args: "<node>...",
        says: "Powers off these nodes' hosts without closing connections; nodes that share their network go down too.",
        handler: Acts(faults::lose_power),
    },
    Directive {
        name: "clock",
        args: "<node> ahead <span> | back <span> | fast <percent> | slow <percent> | right",
        says: "Offsets the node's clock, makes it drift, or corrects it.",
        handler: Acts(faults::clock),
    },
    Directive {
        name: "add",
        args: "[<node>]",
        says: "Starts a new server, configured like this node and not yet in the cluster.",
        handler: Acts(faults::add),
    },
    // -- the network
    Directive {
        name: "partition",
        args: "<place>... | <place>... [bus|clients]",
        says: "Blocks traffic between the two sides; `rest` is everything else, `host` is the host.",
        handler: Acts(faults::partition),
    },
    Directive {
        name: "one-way",
        args: "<place>... | <place>... [bus|clients]",
        says: "Blocks traffic from the left side to the right side.",
        handler: Acts(faults::one_way),
    },
    Directive {
        name: "reject",
        args: "<place>... | <place>... [bus|clients]",
        says: "Refuses new connections between the two sides; open ones stall, as behind a firewall.",
        handler: Acts(faults::reject),
    },
    Directive {
        name: "reset",
        args: "<place>... | <place>... [bus|clients]",
        says: "Refuses new connections between the two sides and resets open ones.",
        handler: Acts(faults::reset),
    },
    Directive {
        name: "slow",
        args: "<span> <place>... | <place>... [bus|clients]",
        says: "Adds latency between the two sides.",
        handler: Acts(faults::slow),
    },
    Directive {
        name: "lossy",
        args: "<per mille> <place>... | <place>... [bus|clients]",
        says: "Drops this many packets per thousand; TCP retransmits them.",
        handler: Acts(faults::lossy),
    },
    Directive {
        name: "heal",
        args: "",
        says: "Removes all network rules.",
        handler: Acts(faults::heal),
    },
    Directive {
        name: "lift",
        args: "",
        says: "Removes the latest network rule.",
        handler: Acts(faults::lift),
    },
    Directive {
        name: "latency",
        args: "<base> <jitter>",
        says: "Sets the latency of every packet.",
        handler: Acts(faults::latency),
    },
    Directive {
        name: "drop",
        args: "<word>...",
        says: "Drops the next packet in flight whose description has all the words.",
        handler: Catches(packet_wait::drop_packet),
    },
    Directive {
        name: "delay",
        args: "<span> <word>...",
        says: "Delays the next packet in flight whose description has all the words.",
        handler: Catches(packet_wait::delay_packet),
    },
    // The page's other faults, by the names that it gives them.
    fault(FaultKind::Freeze, "The same as pause.", |world, words| {
        faults::each(world, words, Action::Pause)
    }),
    fault(
        FaultKind::CutOff,
        "Blocks traffic between these nodes and everything else.",
        faults::cut_off,
    ),
    fault(
        FaultKind::CutReplication,
        "Blocks traffic between each of these replicas and its master.",
        faults::cut_replication,
    ),
    fault(
        FaultKind::SlowReplication,
        "Delays traffic between each of these replicas and its master by 2 s.",
        faults::slow_replication,
    ),
    fault(FaultKind::LoseHost, "The same as lose-power.", faults::lose_power),
    fault(FaultKind::WipeDisk, "The same as lose-disk.", |world, words| {
        faults::each(world, words, Action::LoseDisk)
    }),
    fault(FaultKind::ClockAhead, "Sets their clocks one minute ahead.", faults::clock_ahead),
    fault(FaultKind::ClockBack, "Sets their clocks one minute back.", faults::clock_back),
    // -- clients
    Directive {
        name: "cli",
        args: "<node> [-c] <command>",
        says: "Runs redis-cli -p <port> <command> in the node's container; <id:7002> is a node's id, <x:100> a hundred x.",
        handler: Runs(Runner::cli),
    },
    Directive {
        name: "begin",
        args: "<node> [-c] <command>",
        says: "Like cli, but does not wait for the reply.",
        handler: Acts(terminal::begin),
    },
    Directive {
        name: "redis-cli",
        args: "[at <node>] <arguments>",
        says: "Runs redis-cli with these arguments (<id:7002> is a node's id) to completion, and shows what it prints.",
        handler: Runs(Runner::redis_cli),
    },
    Directive {
        name: "terminal",
        args: "[as <name>] [at <node>] [<arguments>]",
        says: "Opens a terminal with redis-cli; a name is for `as`.",
        handler: Runs(Runner::open_terminal),
    },
    Directive {
        name: "type",
        args: "<line>",
        says: "Types a line into the terminal and shows what it prints.",
        handler: Runs(Runner::type_line),
    },
    Directive {
        name: "as",
        args: "<name> <line>",
        says: "Types a line into the terminal with that name and shows what it prints at once; <id:7002> is a node's id.",
        handler: Runs(Runner::type_as),
    },
    Directive {
        name: "hear",
        args: "<terminal>...",
        says: "Shows what terminals printed since they were last shown.",
        handler: Runs(Runner::hear),
    },
    Directive {
        name: "load",
        args: "<writes> [keys <n>] [every <span>] [seed <n>] [at <node>] [via <node>]",
        says: "Starts pushing values to lists through a cluster client.",
        handler: Runs(Runner::begin_load),
    },
    Directive {
        name: "check",
        args: "",
        says: "Waits until the load is done, reads its lists and reports which writes were lost.",
        handler: Runs(Runner::check_load),
    },
    Directive {
        name: "application",
        args: "[client <name>] [option <name>=<value>]... [set|incr|push <key>] [count <n>] [every <span>] [keys <n>] [seed <n>] [wait <n>] [user <name>] [password <text>] [at <node>] [via <node>]...",
        says: "Starts an application that keeps writing, and reports every write.",
        handler: Acts(application::start),
    },
    // -- views
    Directive {
        name: "nodes",
        args: "<node>",
        says: "Shows one node's view: CLUSTER NODES without timestamps.",
        handler: Looks(show::nodes),
    },
    Directive {
        name: "info",
        args: "<node>",
        says: "Shows one node's CLUSTER INFO, without message counters.",
        handler: Looks(show::info),
    },
    Directive {
        name: "truth",
        args: "",
        says: "Shows each container's state, and its node's role, epoch and offset.",
        handler: Looks(show::truth),
    },
    Directive {
        name: "service",
        args: "",
        says: "Shows what a client on the host gets now, for each slot range.",
        handler: Looks(story::service),
    },
    Directive {
        name: "story",
        args: "[in ko] [chapters]",
        says: "Summarizes each failure: detection, the promoted replica and the outage. If the cluster is still down, says since when and why.",
        handler: Runs(Runner::story),
    },
    Directive {
        name: "why",
        args: "<word>...",
        says: "Traces the causes of the last entry whose line has all the words.",
        handler: Runs(Runner::why),
    },
    Directive {
        name: "output",
        args: "<service>",
        says: "Shows the output of a container's redis-cli.",
        handler: Runs(Runner::output),
    },
    Directive {
        name: "log",
        args: "<word>...",
        says: "Shows the last twenty log lines that have all the words.",
        handler: Runs(Runner::log),
    },
    Directive {
        name: "logs",
        args: "<server> [<word>...]",
        says: "Shows a server's own log (only lines with one of the words).",
        handler: Runs(Runner::logs),
    },
    Directive {
        name: "packets",
        args: "",
        says: "Lists the packets in flight.",
        handler: Looks(show::packets),
    },
    Directive {
        name: "hash",
        args: "",
        says: "Shows a fingerprint of the simulation and its log, which must be the same on every platform.",
        handler: Runs(Runner::hash),
    },
];

/// A directive that injects a fault into each of the named nodes.
const fn fault(
    kind: FaultKind,
    says: &'static str,
    actions: fn(&World, &mut Words) -> Result<Vec<Action>, ScriptError>,
) -> Directive {
    Directive { name: kind.names().name, args: "<node>...", says, handler: Acts(actions) }
}

fn help(_: &mut Runner, words: &mut Words) -> Result<String, ScriptError> {
    words.done()?;
    let mut out = String::new();
    for directive in DIRECTIVES {
        let usage = format!("{} {}", directive.name, directive.args);
        out += &format!("{}\n    {}\n", usage.trim_end(), directive.says);
    }
    Ok(out)
}
