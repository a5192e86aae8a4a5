//! Determines the programs that a container runs, from its image, entrypoint and command.
//!
//! Most containers start one program, which their argv names directly. A shell script gets a dry run instead. The
//! servers that it starts are built like any other, and if it does more than that, it also runs in the simulation.

use super::dry_run::{CliCall, ContainerFiles, DryRun, StartedServer, dry_run, may_change_state};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::env::shorten;
use crate::compose::image_contents::ImageContents;
use crate::compose::model::ComposeService;
use crate::shell::program;
use slotlab_common::model::start::StartCommand;
use slotlab_common::model::variables::Variables;
use slotlab_common::primitives::Millis;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeMap;
use std::sync::Arc;

/// A program of a container, before its files are looked at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Launch {
    /// `redis-server` with these arguments.
    Server {
        args: Vec<String>,
        /// The folder in which it starts, if that is not the service's.
        folder: Option<String>,
        /// Files that are the image's, or were written by the shell.
        files: Arc<ContainerFiles>,
    },
    /// `redis-cli` with these arguments.
    Cli { argv: Vec<String>, stdin: Option<String>, sleep: Millis },
    /// A shell script, with the `redis-cli` calls that it makes.
    Shell { start: Arc<StartCommand>, calls: Vec<CliCall>, ends: bool },
    /// A program that is not simulated.
    Other,
}

/// The programs of a container.
#[derive(Clone, Debug)]
pub(super) struct LaunchPlan {
    pub(super) main: Launch,
    pub(super) additional: Vec<Launch>,
    /// Whether it runs an unknown program. Diagnostics that would depend on that are suppressed.
    pub(super) has_unknown_program: bool,
    pub(super) is_sentinel: bool,
    /// Whether its script fails or never ends, although nothing of it is simulated later.
    pub(super) never_succeeds: bool,
}

impl LaunchPlan {
    fn only(main: Launch) -> LaunchPlan {
        LaunchPlan {
            main,
            additional: Vec::new(),
            has_unknown_program: false,
            is_sentinel: false,
            never_succeeds: false,
        }
    }
}

/// The startup settings that all containers of a service share. Names and addresses are added later.
#[derive(Clone, Debug)]
pub(super) struct StartTemplate {
    argv: Vec<String>,
    variables: BTreeMap<String, String>,
    folder: String,
    pub(super) image: ImageContents,
    files: Arc<ContainerFiles>,
    has_own_entry_script: bool,
}

impl StartTemplate {
    /// The program that the container runs, after the entrypoint of the official images.
    pub(super) fn first_program(&self) -> Option<&str> {
        let first = self.argv.iter().find(|it| *it != "docker-entrypoint.sh")?;
        (!self.has_own_entry_script).then_some(first)
    }

    /// Whether the container has a variable whose name ends like this.
    pub(super) fn has_variable(&self, suffix: &str) -> bool {
        self.variables.keys().any(|name| name.ends_with(suffix))
    }

    /// Whether no script of the project runs before the server.
    pub(super) fn runs_server_directly(&self) -> bool {
        self.first_program().is_some_and(|it| {
            it.ends_with("-server") || it.starts_with('-') || it.ends_with(".conf")
        })
    }
}

/// The startup inputs that depend on the individual container and its project.
pub(super) struct ContainerContext<'a> {
    pub(super) hostname: String,
    pub(super) addresses: Vec<String>,
    /// The mounted files, by their path in the container.
    pub(super) mounted: BTreeMap<String, String>,
    /// Resolves a hostname to its addresses.
    pub(super) resolve: &'a dyn Fn(&str) -> Option<String>,
    /// Finds the path of the project file with these contents.
    pub(super) origin: &'a dyn Fn(&str) -> Option<String>,
}

/// Combines a service's entrypoint, command and variables with those of its image.
pub(super) fn start_template(
    service: &ComposeService,
    image: ImageContents,
    mut variables: BTreeMap<String, String>,
) -> StartTemplate {
    let words_of = |words: &Option<crate::compose::model::fields::CommandWords>| {
        words.as_ref().map(|words| words.words.clone())
    };
    // Overriding the entrypoint discards the image's command.
    let argv = match (words_of(&service.entrypoint), words_of(&service.command)) {
        (Some(entrypoint), command) => [entrypoint, command.unwrap_or_default()].concat(),
        (None, command) => {
            let command = command.unwrap_or_else(|| image.command.clone());
            [image.entrypoint.clone(), command].concat()
        }
    };
    for (name, value) in &image.variables {
        variables.entry(name.clone()).or_insert_with(|| value.clone());
    }
    let folder = service.working_dir.clone().unwrap_or_else(|| image.folder.clone());
    let text = |(path, text): (&String, &String)| (path.clone(), Arc::from(text.as_str()));
    let files = Arc::new(image.files.iter().map(text).gather());
    let mut paths = image.files.keys().chain(service.mounts.iter().map(|mount| &mount.target));
    let has_own_entry_script = paths.any(|path| path.ends_with("/docker-entrypoint.sh"));
    StartTemplate { argv, variables, folder, image, files, has_own_entry_script }
}

/// The source position for diagnostics about a service's command.
pub(super) fn command_place(service: &ComposeService) -> &FilePlace {
    let words = service.command.as_ref().or(service.entrypoint.as_ref());
    let build = service.build.as_ref().map(|build| &build.at);
    words.map(|words| &words.at).or(build).unwrap_or(&service.at)
}

/// Wrapper programs and flags that only run the command after them.
const WRAPPERS: [&str; 5] = ["tini", "dumb-init", "exec", "--", "-g"];

/// The size limit on the variables that a container keeps for `docker exec`. Every share link includes them.
const MAX_VARIABLE_BYTES: usize = 4096;

impl StartTemplate {
    /// redis-cli's password, and then the variables that the project sets.
    fn own_variables(&self) -> impl Iterator<Item = (&String, &String)> {
        let from_project = self
            .variables
            .iter()
            .filter(|(name, value)| self.image.variables.get(*name) != Some(value));
        self.variables.get_key_value("REDISCLI_AUTH").into_iter().chain(from_project)
    }

    /// The variables for `docker exec`: those that fit, and Slotlab's own, on which verdicts depend.
    pub(super) fn for_exec(&self) -> BTreeMap<String, String> {
        let fitting = self.own_variables().scan(MAX_VARIABLE_BYTES, |left, (name, value)| {
            *left = left.checked_sub(name.len() + value.len())?;
            Some((name.clone(), value.clone()))
        });
        let mut required = Variables::read(&self.variables).entries();
        required.retain(|(name, value)| self.image.variables.get(name) != Some(value));
        fitting.chain(required).gather()
    }

    /// Reports that `docker exec` lacks variables. Only an image with Redis runs anything here.
    pub(super) fn check_variables(&self, service: &ComposeService, diagnostics: &mut Diagnostics) {
        let bytes: usize = self.own_variables().map(|(name, value)| name.len() + value.len()).sum();
        if self.image.has_redis && MAX_VARIABLE_BYTES < bytes {
            diagnostics.add_limit(&service.at, "variable-bytes", MAX_VARIABLE_BYTES);
        }
    }

    /// The start settings of its containers, with the mounted files added.
    pub(super) fn start(&self, mounted: BTreeMap<String, String>) -> StartCommand {
        let mut files = self.image.files.clone();
        files.extend(mounted);
        let (argv, variables, folder) =
            (self.argv.clone(), self.variables.clone(), self.folder.clone());
        StartCommand { argv, variables, folder, files, ..StartCommand::default() }
    }

    /// Whether its image is unknown and has a name like one of Redis.
    pub(super) fn may_be_redis(&self) -> bool {
        let names = ["redis", "valkey", "keydb", "dragonfly"];
        !self.image.has_redis && names.iter().any(|name| self.image.name.contains(name))
    }

    /// The program, if it can be determined without running a shell.
    pub(super) fn direct_program(&self) -> Option<Launch> {
        let mut argv = self.argv.as_slice();
        let mut has_official_entry = false;
        while let Some(first) = argv.first() {
            // A project may bring its own script of that name.
            let is_own = self.has_own_entry_script && program(first) == "docker-entrypoint.sh";
            if is_own {
                return None;
            }
            let is_entry = program(first) == "docker-entrypoint.sh";
            if !is_entry && !WRAPPERS.contains(&program(first)) {
                break;
            }
            has_official_entry |= is_entry;
            argv = &argv[1..];
        }
        let server = |args: &[String]| {
            let mut args = args.to_vec();
            if let Some(flags) =
                self.variables.get("VALKEY_EXTRA_FLAGS").filter(|_| has_official_entry)
            {
                args.extend(flags.split_whitespace().map(str::to_owned));
            }
            let is_plain = args.first().is_none_or(|first| first != "-")
                && !args.windows(2).any(|two| two[0] == "--daemonize" && two[1] == "yes")
                && !args.iter().any(|word| word == "--sentinel");
            let folder = Some(self.folder.clone());
            is_plain.then(|| Launch::Server { args, folder, files: self.files.clone() })
        };
        match argv.split_first() {
            None if has_official_entry => server(&[]),
            None => Some(Launch::Other),
            Some((first, _))
                if has_official_entry && (first.starts_with('-') || first.ends_with(".conf")) =>
            {
                server(argv)
            }
            Some((first, _)) if self.files.contains_key(first) => None,
            Some((first, rest)) => match program(first) {
                "redis-server" => server(rest),
                "redis-cli" if !self.variables.contains_key("REDISCLI_AUTH") => {
                    Some(Launch::Cli { argv: rest.to_vec(), stdin: None, sleep: Millis(0) })
                }
                _ => None,
            },
        }
    }

    /// The programs of a container of `service`.
    pub(super) fn launch(
        &self,
        service: &ComposeService,
        context: ContainerContext<'_>,
        diagnostics: &mut Diagnostics,
    ) -> LaunchPlan {
        let mut start = StartCommand {
            hostname: context.hostname,
            addresses: context.addresses,
            ..self.start(context.mounted)
        };
        Variables::update(&mut start.variables, |it| {
            it.keeps_cr = true;
            it.is_stdin_open |= service.has_stdin;
        });
        let run = dry_run(start.clone(), context.resolve);
        let has_daemon = start
            .argv
            .iter()
            .chain(start.files.values())
            .any(|text| text.contains("daemonize yes"));
        Variables::update(&mut start.variables, |it| {
            it.keeps_cr = !run.crlf_scripts.is_empty();
            it.awaits_daemon |= has_daemon;
        });
        for path in &run.crlf_scripts {
            let file = start.files.get(path).and_then(|text| (context.origin)(text));
            let at = file.map_or_else(
                || command_place(service).clone(),
                |file| FilePlace::file(&file).line(1),
            );
            diagnostics.add(&at, DiagnosticCode::ScriptLineEnds, []);
        }
        let is_broken = !run.crlf_scripts.is_empty();
        let mut discarded = Diagnostics::default();
        let diagnostics = if is_broken { &mut discarded } else { diagnostics };
        let mut plan = self.classify_programs(start, run, service, diagnostics);
        plan.has_unknown_program |= self.image.has_unknown_changes || is_broken;
        plan
    }

    /// Uses the dry run to pick the container's main program and its additional programs.
    fn classify_programs(
        &self,
        start: StartCommand,
        run: DryRun,
        service: &ComposeService,
        diagnostics: &mut Diagnostics,
    ) -> LaunchPlan {
        let at = command_place(service);
        self.report_script_problems(&run, service, diagnostics);
        if let Some(code) = self.failure_before_server(&start, &run, diagnostics) {
            diagnostics.add_exit(at, &service.name, code, &run.printed);
        }
        let has_unknown_program = !run.unknown_programs.is_empty() || run.exceeded_limit;
        let is_sentinel = |server: &StartedServer| {
            server.argv[0] == "redis-sentinel"
                || server.argv.iter().any(|word| word == "--sentinel")
        };
        let all_servers = || run.servers.iter().chain(&run.foreground);
        let has_sentinel = all_servers().any(is_sentinel);
        let server = |started: &StartedServer| self.server(started, &start);
        let is_data_server = |started: &&StartedServer| !is_sentinel(started);
        let changes_state = run.calls.iter().any(may_change_state);
        if all_servers().next().is_none() {
            return self.without_server(start, run, has_unknown_program);
        }
        if run.ends() && run.foreground.is_none() {
            diagnostics.add(at, DiagnosticCode::ShellEnds, [("service", service.name.clone())]);
        }
        let mut additional: Vec<Launch> =
            run.servers.iter().filter(is_data_server).map(server).collect();
        let ends = run.ends();
        let shell =
            || Launch::Shell { start: Arc::new(start.clone()), calls: run.calls.clone(), ends };
        let main = match &run.foreground {
            Some(last) if is_sentinel(last) => Launch::Other,
            Some(last) => {
                let main = server(last);
                if changes_state {
                    additional.push(shell());
                }
                main
            }
            None => shell(),
        };
        LaunchPlan {
            additional,
            has_unknown_program,
            is_sentinel: has_sentinel,
            ..LaunchPlan::only(main)
        }
    }

    /// The program of a container whose script starts no server.
    fn without_server(
        &self,
        start: StartCommand,
        run: DryRun,
        has_unknown_program: bool,
    ) -> LaunchPlan {
        let ends = run.ends();
        match run.calls.as_slice() {
            [] => {
                let never_succeeds = run.exit_code != Some(0) && !has_unknown_program;
                LaunchPlan {
                    has_unknown_program,
                    never_succeeds,
                    ..LaunchPlan::only(Launch::Other)
                }
            }
            [CliCall { argv, input, slept, .. }]
                if !run.needs_shell && ends && !self.variables.contains_key("REDISCLI_AUTH") =>
            {
                LaunchPlan::only(Launch::Cli {
                    argv: argv.clone(),
                    stdin: input.clone(),
                    sleep: *slept,
                })
            }
            _ => {
                let shell = Launch::Shell { start: Arc::new(start), calls: run.calls, ends };
                LaunchPlan { has_unknown_program, ..LaunchPlan::only(shell) }
            }
        }
    }

    /// The exit code of a script that fails before it starts its server, if no guess of the dry run has led to that.
    fn failure_before_server(
        &self,
        start: &StartCommand,
        run: &DryRun,
        diagnostics: &Diagnostics,
    ) -> Option<i32> {
        const NOT_FOUND: i32 = 127;
        let is_certain = self.image.has_redis
            && !self.image.has_unknown_changes
            && run.unknown_programs.is_empty()
            && run.calls.is_empty()
            && run.servers.is_empty();
        let code = run.exit_code.filter(|code| *code != 0 && is_certain)?;
        let is_run = |path: &str| start.argv.iter().any(|word| word.contains(program(path)));
        let scripts = start.files.iter().filter(|(path, _)| is_run(path)).map(|(_, text)| text);
        // Another job, such as a backup, may fail only because the simulation lacks its files.
        let is_server = start
            .argv
            .iter()
            .chain(scripts)
            .any(|text| text.contains("redis-server") || text.contains("valkey-server"));
        (is_server || code == NOT_FOUND && !diagnostics.has(DiagnosticCode::PathOutside))
            .then_some(code)
    }

    /// Reports the problems found in the dry run of a script.
    fn report_script_problems(
        &self,
        run: &DryRun,
        service: &ComposeService,
        diagnostics: &mut Diagnostics,
    ) {
        let at = command_place(service);
        let uses_redis =
            run.foreground.is_some() || !run.servers.is_empty() || !run.calls.is_empty();
        if run.exceeded_limit {
            diagnostics.add(at, DiagnosticCode::ScriptSpent, [("service", service.name.clone())]);
        }
        let command = ("command", shorten(&run.unknown_programs.join(", ")));
        let is_argument = |word: &&String| {
            word.starts_with("--")
                || word.rsplit_once(':').is_some_and(|it| it.1.parse::<u16>().is_ok())
        };
        if let Some(word) = run.unknown_programs.iter().find(is_argument).filter(|_| uses_redis)
            && !diagnostics.has(DiagnosticCode::ScriptLineEnds)
        {
            let args = vec![command, ("word", shorten(word))];
            return diagnostics.report(at, DiagnosticCode::CommandSplit, args);
        }
        // A script that fails in an unknown image may need that image's files.
        if run.unknown_programs.is_empty() && (uses_redis || !self.may_be_redis()) {
            return;
        }
        if uses_redis || self.image.has_redis {
            diagnostics.add(at, DiagnosticCode::CommandNotUnderstood, [command]);
        } else {
            self.report_unknown_image(service, diagnostics);
        }
    }

    /// Reports an unknown image, once for all services that use it.
    pub(super) fn report_unknown_image(
        &self,
        service: &ComposeService,
        diagnostics: &mut Diagnostics,
    ) {
        if self.image.has_redis || self.image.name.is_empty() {
            return;
        }
        let at = service.image.as_ref().map_or_else(|| command_place(service), |image| &image.at);
        diagnostics.add(at, DiagnosticCode::UnknownImage, [("image", shorten(&self.image.name))]);
    }

    fn server(&self, started: &StartedServer, start: &StartCommand) -> Launch {
        // Leave out unchanged mounted files. They are read from the project, so that diagnostics have their position.
        let is_new = |path: &String, text: &Arc<str>| {
            start.files.get(path).is_none_or(|old| **old != **text) || self.files.contains_key(path)
        };
        let mut files = started.files.clone();
        files.retain(|path, text| is_new(path, text));
        Launch::Server {
            args: started.argv[1..].to_vec(),
            folder: Some(started.folder.clone()),
            files: Arc::new(files),
        }
    }
}
