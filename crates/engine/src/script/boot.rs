//! Directives that start a simulation or set up its files: `servers`, `cluster`, `ready`, `file`, `lab` and `up`.

use crate::script::directive_args::DirectiveArgs;
use crate::script::{Runner, ScriptError};
use crate::sim::{Action, Place, World};
use crate::timeline::Timeline;
use slotlab_client_tools::compose::labs::{self, LABS};
use slotlab_client_tools::compose::{self, Diagnostic, DiagnosticCode, LoadedProject};
use slotlab_common::model::Profile;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Seed, Time};
use std::net::Ipv4Addr;

/// The start time of a transcript unless its files set one. It matches the second at which the tutorial's transcript
/// starts.
const START: Time = Time::from_unix_s(1_726_896_960);
/// The first server's port. Further servers use consecutive ports.
const FIRST_PORT: u16 = 7001;
/// More servers than this take too long for a test.
const MAX_SERVERS: u64 = 1000;

/// Builds a specification of `count` cluster-enabled Redis 7.0 servers that have not met yet.
///
/// They listen on `127.0.0.1`, on consecutive ports from `first_port`, and are named after their
/// ports. `directives` are `redis.conf` names and values for all of them.
///
/// # Errors
/// If one of `directives` is unknown, invalid or not simulated.
pub fn loopback(
    first_port: u16,
    count: u16,
    directives: &[(String, String)],
) -> Result<Spec, ScriptError> {
    loopback_of(Profile::default(), first_port, count, directives)
}

/// Like [`loopback`], for the server version `profile`, which determines the valid `directives`.
pub fn loopback_of(
    profile: Profile,
    first_port: u16,
    count: u16,
    directives: &[(String, String)],
) -> Result<Spec, ScriptError> {
    let mut config = Config { cluster_enabled: true, ..Config::default() }.with_profile(profile);
    for (name, value) in directives {
        apply(&mut config, name, value)?;
    }
    let addresses: Vec<_> = (0..count).map(|n| (Ipv4Addr::LOCALHOST, first_port + n)).collect();
    let mut spec = Spec::loopback(START, &config, &addresses);
    for (n, container) in spec.containers.iter_mut().enumerate() {
        container.service = (usize::from(first_port) + n).to_string();
    }
    Ok(spec)
}

/// A transcript prints these diagnostics as a more general code, with an argument that tells them apart.
const PRINTED_AS: [(DiagnosticCode, DiagnosticCode, &str, &str); 7] = {
    use DiagnosticCode::*;
    [
        (ConfigVariable, ConfigFatal, "cause", "variable"),
        (CommandSplit, CommandNotUnderstood, "cause", "line-break"),
        (KubernetesManifest, NoServices, "format", "kubernetes"),
        (CreateOutputMissing, SourceMissing, "key", "x-slotlab-create-output"),
        (CreateOutputIncomplete, WrongType, "wanted", "create-output"),
        (CreateOutputNodes, WrongType, "wanted", "create-nodes"),
        (CreateOutputPairs, WrongType, "wanted", "create-pairs"),
    ]
};

fn diagnostic_line(diagnostic: &Diagnostic) -> String {
    let (mut code, mut args) = (diagnostic.code, diagnostic.args.clone());
    if code == DiagnosticCode::CreateInvalidAddress {
        code = DiagnosticCode::CreateUnknownNode;
        args.extend(diagnostic.arg("address").map(|it| ("first", it.to_owned())));
    } else if let Some((_, general, name, value)) = PRINTED_AS.into_iter().find(|it| it.0 == code) {
        code = general;
        args.extend(diagnostic.arg(name).is_none().then(|| (name, value.to_owned())));
    }
    let args: Vec<String> = args.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let text = format!(
        "{}:{} {:?} {code:?} {}",
        diagnostic.at.file,
        diagnostic.at.line,
        diagnostic.severity(),
        args.join(" ")
    );
    format!("{}\n", text.trim_end())
}

fn apply(config: &mut Config, name: &str, value: &str) -> Result<(), ScriptError> {
    let args: Vec<&str> = if value.is_empty() { vec![""] } else { value.split(' ').collect() };
    match (name, &args[..]) {
        ("user", [user, rules @ ..]) if !user.is_empty() => {
            let declared = config.declare_user(user, rules);
            return declared.map_err(|(_, error)| format!("{name} {value}: {error}"));
        }
        ("rename-command" | "loadmodule", _) => return Err(format!("{name} is not simulated")),
        _ => {}
    }
    config.apply(name, &args).map_err(|complaint| format!("{name} {value}: {complaint}"))
}

/// Parses an optional server version, such as `server valkey:9.1`.
fn profile(words: &mut DirectiveArgs) -> Result<Profile, ScriptError> {
    if words.eat("server") {
        words.require()?.parse().map_err(|error| format!("{error}"))
    } else {
        Ok(Profile::default())
    }
}

/// Parses the numbers of masters and replicas, such as `3+3`.
fn parse_node_counts(text: &str) -> Result<(u64, u64), ScriptError> {
    let (masters, replicas) = text.split_once('+').unwrap_or((text, "0"));
    match (masters.parse(), replicas.parse()) {
        (Ok(masters), Ok(replicas))
            if masters != 0
                && masters <= MAX_SERVERS
                && replicas <= MAX_SERVERS
                && masters + replicas <= MAX_SERVERS =>
        {
            Ok((masters, replicas))
        }
        // For an empty error, the runner prints the directive's usage.
        _ => Err(String::new()),
    }
}

/// The microseconds after which `count` servers listen: they start one after the other, and the last needs a moment.
const fn start_up_us(count: u64) -> u64 {
    const PER_SERVER_US: u64 = 10_000;
    const MARGIN_US: u64 = 50_000;
    count * PER_SERVER_US + MARGIN_US
}

impl Runner {
    pub(super) fn servers(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let count = words.number()?;
        self.boot(count, words)?;
        let timeline = self.timeline_mut()?;
        timeline.seek(timeline.origin().plus_micros(start_up_us(count)));
        self.last_shown = None;
        Ok(format!("{count} servers\n"))
    }

    pub(super) fn cluster(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let (masters, replicas) = parse_node_counts(&words.require()?)?;
        if !replicas.is_multiple_of(masters) {
            return Err("so many replicas cannot be shared evenly".into());
        }
        self.boot(masters + replicas, words)?;
        let timeline = self.timeline_mut()?;
        timeline.seek(timeline.origin().plus_micros(start_up_us(masters + replicas)));
        let mut argv: Vec<String> = ["--cluster", "create"].map(String::from).into();
        argv.extend(
            (0..masters + replicas).map(|n| format!("127.0.0.1:{}", u64::from(FIRST_PORT) + n)),
        );
        argv.extend(["--cluster-replicas".into(), (replicas / masters).to_string()]);
        argv.push("--cluster-yes".into());
        let output = self.job(Action::RunJob { at: Place::Host, argv, stdin: None })?;
        if !output.contains("[OK] All 16384 slots covered.") {
            return Err(output);
        }
        let settled = self.settle(&mut DirectiveArgs::of("", "")?)?;
        let timeline = self.timeline_mut()?;
        self.last_shown = timeline.log().last().map(|entry| entry.id);
        Ok(settled)
    }

    pub(super) fn ready(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let (masters, replicas) = parse_node_counts(&words.require()?)?;
        let seed = if words.eat("seed") { words.number()? } else { 1 };
        let mut config =
            Config { cluster_enabled: true, ..Config::default() }.with_profile(profile(words)?);
        while let Some(name) = words.next() {
            apply(&mut config, &name, &words.require()?)?;
        }
        let world = World::ready(START, masters as u16, replicas as u16, &config, Seed(seed));
        self.begin(world);
        Ok("ok\n".into())
    }

    /// Starts a new timeline from `world`, and forgets the terminals and the load of the previous one.
    fn begin(&mut self, world: World) {
        self.timeline = Some(Timeline::new(world));
        self.terminal = None;
        self.terminals.clear();
        self.load = None;
        self.last_shown = None;
    }

    fn boot(&mut self, count: u64, words: &mut DirectiveArgs) -> Result<(), ScriptError> {
        if count == 0 || MAX_SERVERS < count {
            return Err(format!("between 1 and {MAX_SERVERS} servers"));
        }
        let seed = if words.eat("seed") { words.number()? } else { 1 };
        let profile = profile(words)?;
        let mut directives = Vec::new();
        while let Some(name) = words.next() {
            directives.push((name, words.require()?));
        }
        let spec = loopback_of(profile, FIRST_PORT, count as u16, &directives)?;
        self.begin(World::new(&spec, Seed(seed)));
        Ok(())
    }

    pub(super) fn file(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let path = words.require()?;
        words.expect_end()?;
        self.files.insert(&path, words.body.clone() + "\n");
        Ok("ok\n".into())
    }

    pub(super) fn lab(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let name = words.require()?;
        let names = || LABS.iter().map(|lab| lab.name).collect::<Vec<_>>().join(", ");
        let lab = labs::find(&name).ok_or_else(|| format!("there are the labs {}", names()))?;
        self.files = lab.files();
        self.up(words)
    }

    pub(super) fn up(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let seed = if words.eat("seed") { words.number()? } else { 1 };
        words.expect_end()?;
        let LoadedProject { spec, diagnostics, .. } = compose::read(&self.files);
        let mut output = String::new();
        for diagnostic in &diagnostics {
            output += &diagnostic_line(diagnostic);
        }
        let Some(spec) = spec else { return Err(format!("nothing to run\n{output}")) };
        self.begin(World::new(&spec, Seed(seed)));
        Ok(if output.is_empty() { "ok\n".into() } else { output })
    }
}
