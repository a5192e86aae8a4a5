//! The table of script directives: each one's name, syntax, help text and handler.

use crate::script::directive_args::DirectiveArgs;
use crate::script::{Runner, ScriptError, application, faults, packet_wait, show, story, terminal};
use crate::sim::{Action, World};
use slotlab_common::model::fault::FaultKind;

/// The name and help text of a directive.
pub struct Directive {
    /// The directive's name, such as `kill`.
    pub name: &'static str,
    /// The syntax of its arguments, such as `<node>...`.
    pub args: &'static str,
    /// A one-sentence description.
    pub description: &'static str,
    pub(super) handler: DirectiveHandler,
}

/// A directive's handler. Those that need a timeline or advance time require a [`Runner`]. The others work on any
/// world, including one that runs in real time.
pub(super) enum DirectiveHandler {
    /// Needs the runner, for example to start a simulation or move through its timeline.
    WithRunner(fn(&mut Runner, &mut DirectiveArgs) -> Result<String, ScriptError>),
    /// Returns actions to apply to the world.
    Actions(fn(&World, &mut DirectiveArgs) -> Result<Vec<Action>, ScriptError>),
    /// Waits for a packet, then drops or delays it.
    PacketWait(fn(&mut DirectiveArgs) -> Result<packet_wait::PacketWait, ScriptError>),
    /// Inspects the world without changing it.
    Query(fn(&World, &mut DirectiveArgs) -> Result<String, ScriptError>),
}
use DirectiveHandler::{Actions, PacketWait, Query, WithRunner};

/// All directives. The parser and `help` both read this table.
pub const DIRECTIVES: &[Directive] = &[
    Directive {
        name: "help",
        args: "",
        description: "Lists the directives.",
        handler: WithRunner(help),
    },
    // -- setup
    Directive {
        name: "servers",
        args: "<count> [seed <n>] [server <version>] [<redis.conf directive> <value>]...",
        description: "Starts servers 7001, 7002, ... on one host's loopback address, not yet in a cluster.",
        handler: WithRunner(Runner::servers),
    },
    Directive {
        name: "cluster",
        args: "<masters>[+<replicas>] [seed <n>] [server <version>] [<redis.conf directive> <value>]...",
        description: "Starts servers, runs redis-cli --cluster create, and waits until the cluster is ok.",
        handler: WithRunner(Runner::cluster),
    },
    Directive {
        name: "ready",
        args: "<masters>[+<replicas>] [seed <n>] [server <version>] [<redis.conf directive> <value>]...",
        description: "Starts servers whose nodes.conf files already describe a cluster.",
        handler: WithRunner(Runner::ready),
    },
    Directive {
        name: "file",
        args: "<path>",
        description: "Writes the lines below to a file in the Compose project.",
        handler: WithRunner(Runner::file),
    },
    Directive {
        name: "lab",
        args: "<name> [seed <n>]",
        description: "Loads a built-in lab's files and runs up.",
        handler: WithRunner(Runner::lab),
    },
    Directive {
        name: "up",
        args: "[seed <n>]",
        description: "Reads the project's files, shows the warnings, and starts docker compose up.",
        handler: WithRunner(Runner::up),
    },
    // -- time
    Directive {
        name: "run",
        args: "<span> [quiet | <word>...]",
        description: "Advances time and shows the events (only lines with one of the words).",
        handler: WithRunner(Runner::run_for),
    },
    Directive {
        name: "until",
        args: "<word>... [within <span>]",
        description: "Advances time until a log line has all the words, and shows that line.",
        handler: WithRunner(Runner::until),
    },
    Directive {
        name: "settle",
        args: "",
        description: "Advances time until all running nodes agree and see the cluster as ok.",
        handler: WithRunner(Runner::settle),
    },
    Directive {
        name: "seek",
        args: "<span since the start>",
        description: "Moves to a moment, forwards or backwards.",
        handler: WithRunner(Runner::seek),
    },
    Directive {
        name: "next",
        args: "[<word>...]",
        description: "Moves to the next log entry whose line has all the words.",
        handler: WithRunner(Runner::next_event),
    },
    Directive {
        name: "back",
        args: "[<word>...]",
        description: "Moves to the previous log entry.",
        handler: WithRunner(Runner::previous_event),
    },
    Directive {
        name: "lanes",
        args: "",
        description: "Lists the branches of the timeline.",
        handler: WithRunner(Runner::branches),
    },
    Directive {
        name: "switch",
        args: "<branch>",
        description: "Switches to another branch.",
        handler: WithRunner(Runner::switch),
    },
    // -- processes
    Directive {
        name: "kill",
        args: "<node>...",
        description: "Kills only the server process, which stays down; its container's network stays up.",
        handler: Actions(faults::kill),
    },
    Directive {
        name: "kill-container",
        args: "<node>...",
        description: "docker kill: the container stays down, and nodes that use its network lose it.",
        handler: Actions(faults::kill_container),
    },
    Directive {
        name: "crash",
        args: "<node>",
        description: "kill -9: the container exits with the server, and its restart policy applies.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::Crash)),
    },
    Directive {
        name: "term",
        args: "<node>",
        description: "SIGTERM inside the container.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::Terminate)),
    },
    Directive {
        name: "stop",
        args: "<node>...",
        description: "docker stop.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::Stop)),
    },
    Directive {
        name: "start",
        args: "<node>...",
        description: "docker start.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::Start)),
    },
    Directive {
        name: "restart",
        args: "<node>...",
        description: "docker restart.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::Restart)),
    },
    Directive {
        name: "pause",
        args: "<node>...",
        description: "SIGSTOP: the process pauses, and resumes with a stale view of the cluster.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::Pause)),
    },
    Directive {
        name: "resume",
        args: "<node>...",
        description: "SIGCONT.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::Resume)),
    },
    Directive {
        name: "lose-disk",
        args: "<node>...",
        description: "Deletes the files of a node that is down.",
        handler: Actions(|world, words| faults::action_per_node(world, words, Action::LoseDisk)),
    },
    Directive {
        name: "new-address",
        args: "<node>... [no-disk] | all [no-disk]",
        description: "Kills the nodes and starts them at new IP addresses 3 s later; no-disk deletes their files.",
        handler: Actions(faults::new_address),
    },
    Directive {
        name: "lose-power",
        args: "<node>...",
        description: "Powers off these nodes' hosts without closing connections; nodes that share their network go down too.",
        handler: Actions(faults::lose_power),
    },
    Directive {
        name: "clock",
        args: "<node> ahead <span> | back <span> | fast <percent> | slow <percent> | right",
        description: "Offsets the node's clock, makes it drift, or corrects it.",
        handler: Actions(faults::clock),
    },
    Directive {
        name: "add",
        args: "[<node>]",
        description: "Starts a new server, configured like this node and not yet in the cluster.",
        handler: Actions(faults::add),
    },
    // -- the network
    Directive {
        name: "partition",
        args: "<place>... | <place>... [bus|clients]",
        description: "Blocks traffic between the two sides; `rest` is everything else, `host` is the host.",
        handler: Actions(faults::partition),
    },
    Directive {
        name: "one-way",
        args: "<place>... | <place>... [bus|clients]",
        description: "Blocks traffic from the left side to the right side.",
        handler: Actions(faults::one_way),
    },
    Directive {
        name: "reject",
        args: "<place>... | <place>... [bus|clients]",
        description: "Refuses new connections between the two sides; open ones stall, as behind a firewall.",
        handler: Actions(faults::reject),
    },
    Directive {
        name: "reset",
        args: "<place>... | <place>... [bus|clients]",
        description: "Refuses new connections between the two sides and resets open ones.",
        handler: Actions(faults::reset),
    },
    Directive {
        name: "slow",
        args: "<span> <place>... | <place>... [bus|clients]",
        description: "Adds latency between the two sides.",
        handler: Actions(faults::slow),
    },
    Directive {
        name: "lossy",
        args: "<per mille> <place>... | <place>... [bus|clients]",
        description: "Drops this many packets per thousand; TCP retransmits them.",
        handler: Actions(faults::lossy),
    },
    Directive {
        name: "heal",
        args: "",
        description: "Removes all network rules.",
        handler: Actions(faults::heal),
    },
    Directive {
        name: "lift",
        args: "",
        description: "Removes the latest network rule.",
        handler: Actions(faults::remove_rule),
    },
    Directive {
        name: "latency",
        args: "<base> <jitter>",
        description: "Sets the latency of every packet.",
        handler: Actions(faults::latency),
    },
    Directive {
        name: "drop",
        args: "<word>...",
        description: "Drops the next packet in flight whose description has all the words.",
        handler: PacketWait(packet_wait::drop_packet),
    },
    Directive {
        name: "delay",
        args: "<span> <word>...",
        description: "Delays the next packet in flight whose description has all the words.",
        handler: PacketWait(packet_wait::delay_packet),
    },
    // The page's other faults, by the names that it gives them.
    fault(FaultKind::Freeze, "The same as pause.", |world, words| {
        faults::action_per_node(world, words, Action::Pause)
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
        faults::action_per_node(world, words, Action::LoseDisk)
    }),
    fault(FaultKind::ClockAhead, "Sets their clocks one minute ahead.", faults::clock_ahead),
    fault(FaultKind::ClockBack, "Sets their clocks one minute back.", faults::clock_back),
    // -- clients
    Directive {
        name: "cli",
        args: "<node> [-c] <command>",
        description: "Runs redis-cli -p <port> <command> in the node's container; <id:7002> is a node's id, <x:100> a hundred x.",
        handler: WithRunner(Runner::cli),
    },
    Directive {
        name: "begin",
        args: "<node> [-c] <command>",
        description: "Like cli, but does not wait for the reply.",
        handler: Actions(terminal::begin),
    },
    Directive {
        name: "redis-cli",
        args: "[at <node>] <arguments>",
        description: "Runs redis-cli with these arguments (<id:7002> is a node's id) to completion, and shows what it prints.",
        handler: WithRunner(Runner::redis_cli),
    },
    Directive {
        name: "terminal",
        args: "[as <name>] [at <node>] [<arguments>]",
        description: "Opens a terminal with redis-cli; a name is for `as`.",
        handler: WithRunner(Runner::open_terminal),
    },
    Directive {
        name: "type",
        args: "<line>",
        description: "Types a line into the terminal and shows what it prints.",
        handler: WithRunner(Runner::type_line),
    },
    Directive {
        name: "as",
        args: "<name> <line>",
        description: "Types a line into the terminal with that name and shows what it prints at once; <id:7002> is a node's id.",
        handler: WithRunner(Runner::type_as),
    },
    Directive {
        name: "hear",
        args: "<terminal>...",
        description: "Shows what terminals printed since they were last shown.",
        handler: WithRunner(Runner::hear),
    },
    Directive {
        name: "load",
        args: "<writes> [keys <n>] [every <span>] [seed <n>] [at <node>] [via <node>]",
        description: "Starts pushing values to lists through a cluster client.",
        handler: WithRunner(Runner::begin_load),
    },
    Directive {
        name: "check",
        args: "",
        description: "Waits until the load is done, reads its lists and reports which writes were lost.",
        handler: WithRunner(Runner::check_load),
    },
    Directive {
        name: "application",
        args: "[client <name>] [option <name>=<value>]... [set|incr|push <key>] [count <n>] [every <span>] [keys <n>] [seed <n>] [wait <n>] [user <name>] [password <text>] [at <node>] [via <node>]...",
        description: "Starts an application that keeps writing, and reports every write.",
        handler: Actions(application::start),
    },
    // -- views
    Directive {
        name: "nodes",
        args: "<node>",
        description: "Shows one node's view: CLUSTER NODES without timestamps.",
        handler: Query(show::nodes),
    },
    Directive {
        name: "info",
        args: "<node>",
        description: "Shows one node's CLUSTER INFO, without message counters.",
        handler: Query(show::info),
    },
    Directive {
        name: "truth",
        args: "",
        description: "Shows each container's state, and its node's role, epoch and offset.",
        handler: Query(show::truth),
    },
    Directive {
        name: "service",
        args: "",
        description: "Shows what a client on the host gets now, for each slot range.",
        handler: Query(story::service),
    },
    Directive {
        name: "story",
        args: "[in ko] [chapters]",
        description: "Summarizes each failure: detection, the promoted replica and the outage. If the cluster is still down, says since when and why.",
        handler: WithRunner(Runner::story),
    },
    Directive {
        name: "why",
        args: "<word>...",
        description: "Traces the causes of the last entry whose line has all the words.",
        handler: WithRunner(Runner::why),
    },
    Directive {
        name: "output",
        args: "<service>",
        description: "Shows the output of a container's redis-cli.",
        handler: WithRunner(Runner::output),
    },
    Directive {
        name: "log",
        args: "<word>...",
        description: "Shows the last twenty log lines that have all the words.",
        handler: WithRunner(Runner::log),
    },
    Directive {
        name: "logs",
        args: "<server> [<word>...]",
        description: "Shows a server's own log (only lines with one of the words).",
        handler: WithRunner(Runner::logs),
    },
    Directive {
        name: "packets",
        args: "",
        description: "Lists the packets in flight.",
        handler: Query(show::packets),
    },
    Directive {
        name: "hash",
        args: "",
        description: "Shows a fingerprint of the simulation and its log, which must be the same on every platform.",
        handler: WithRunner(Runner::hash),
    },
];

/// A directive that injects a fault into each of the named nodes.
const fn fault(
    kind: FaultKind,
    description: &'static str,
    actions: fn(&World, &mut DirectiveArgs) -> Result<Vec<Action>, ScriptError>,
) -> Directive {
    Directive { name: kind.names().name, args: "<node>...", description, handler: Actions(actions) }
}

fn help(_: &mut Runner, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
    words.expect_end()?;
    let mut out = String::new();
    for directive in DIRECTIVES {
        let usage = format!("{} {}", directive.name, directive.args);
        out += &format!("{}\n    {}\n", usage.trim_end(), directive.description);
    }
    Ok(out)
}
