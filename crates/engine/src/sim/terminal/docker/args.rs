//! Reads a `docker` or `docker compose` command line. A command or an option that is not in the table is not simulated.

use crate::sim::terminal::Failure;
use std::collections::BTreeMap;

/// Which command-line tool is invoked. It determines the syntax and the output.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DockerTool {
    /// `docker`
    Docker,
    /// `docker compose`
    Compose,
}

/// Commands and their options: `short,long`, with `=` if it has a value. Some have no effect on a simulated container.
const DOCKER: [(&str, &str); 26] = [
    ("cp", "q,quiet"),
    ("ps", "a,all q,quiet f,filter= format= no-trunc"),
    ("logs", "f,follow n,tail= t,timestamps"),
    ("exec", "i,interactive t,tty e,env= u,user= w,workdir= privileged"),
    ("kill", "s,signal="),
    ("stop", "t,time= timeout="),
    ("start", ""),
    ("restart", "t,time= timeout="),
    ("pause", ""),
    ("unpause", ""),
    ("rm", "f,force v,volumes"),
    ("prune", "f,force"),
    ("port", ""),
    ("inspect", "f,format= type="),
    ("run", RUN_OPTIONS),
    ("create", RUN_OPTIONS),
    ("build", "t,tag= f,file= build-arg= target= no-cache q,quiet platform= pull"),
    ("pull", "q,quiet platform="),
    ("version", ""),
    ("help", ""),
    ("network ls", "q,quiet format= no-trunc"),
    ("network create", "d,driver= subnet= gateway= attachable"),
    ("network inspect", "f,format="),
    ("network rm", "f,force"),
    ("network connect", ""),
    ("network disconnect", "f,force"),
];

const RUN_OPTIONS: &str = "d,detach i,interactive t,tty rm name= p,publish= v,volume= e,env= env-file= net= network= ip= network-alias= \
         h,hostname= restart= entrypoint= w,workdir= link= add-host= u,user= privileged ulimit= sysctl= m,memory= \
         cpus= l,label= log-driver= log-opt= cap-add= platform= pull= init expose=";

const COMPOSE: [(&str, &str); 20] = [
    ("ps", "a,all q,quiet filter= format= status= services no-trunc"),
    ("logs", "f,follow n,tail= t,timestamps no-color no-log-prefix"),
    ("exec", "i,interactive t,tty T,no-TTY e,env= u,user= w,workdir= index= privileged"),
    ("kill", "s,signal="),
    ("stop", "t,timeout="),
    ("start", ""),
    ("restart", "t,timeout="),
    ("pause", ""),
    ("unpause", ""),
    ("down", "v,volumes t,timeout= remove-orphans rmi="),
    ("rm", "f,force s,stop v,volumes"),
    ("port", "index="),
    (
        "up",
        "d,detach build no-build force-recreate no-recreate no-deps remove-orphans scale= wait pull= quiet-pull",
    ),
    ("scale", "no-deps"),
    (
        "run",
        "d,detach i,interactive t,tty T,no-TTY rm name= e,env= entrypoint= w,workdir= u,user= no-deps build",
    ),
    ("config", "q,quiet services"),
    ("build", "no-cache pull q,quiet"),
    ("pull", "q,quiet"),
    ("version", ""),
    ("help", ""),
];

/// The global options of Compose, which precede its command.
const COMPOSE_GLOBAL: &str =
    "f,file= p,project-name= profile= env-file= ansi= progress= compatibility";

/// A parsed `docker` or `docker compose` command line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Invocation {
    /// The program.
    pub tool: DockerTool,
    /// The command: `ps`, `network create`.
    pub verb: &'static str,
    /// The positional arguments.
    pub names: Vec<String>,
    /// The options and their values, by long name.
    options: Vec<(&'static str, String)>,
}

impl Invocation {
    /// Reads a command line, with the program's name.
    pub fn parse(argv: &[String]) -> Result<Invocation, Failure> {
        let (tool, rest) = match argv {
            [program, rest @ ..] if program.ends_with("docker-compose") => {
                (DockerTool::Compose, rest)
            }
            [_, compose, rest @ ..] if compose == "compose" => (DockerTool::Compose, rest),
            [_, group, rest @ ..] if group == "container" => (DockerTool::Docker, rest),
            _ => (DockerTool::Docker, argv.get(1..).unwrap_or_default()),
        };
        let mut call = Invocation { tool, verb: "", names: Vec::new(), options: Vec::new() };
        let is_info = rest
            .first()
            .is_some_and(|word| ["-v", "--version", "-h", "--help"].contains(&word.as_str()));
        let rest = if tool == DockerTool::Compose && !is_info {
            call.take_options(COMPOSE_GLOBAL, rest)?
        } else {
            rest
        };
        let length = if rest.first().is_some_and(|word| word == "network") { 2 } else { 1 };
        let (verb, mut rest) = rest.split_at(length.min(rest.len()));
        let verb = verb.join(" ");
        let verb = match verb.as_str() {
            "ls" | "list" if tool == DockerTool::Docker => "ps",
            "network list" => "network ls",
            "network remove" => "network rm",
            "-v" | "--version" => "version",
            "" | "-h" | "--help" => "help",
            other => other,
        };
        let table = if tool == DockerTool::Docker { &DOCKER[..] } else { &COMPOSE[..] };
        let known = table.iter().find(|(name, _)| *name == verb);
        let (verb, options) =
            known.ok_or_else(|| Failure::NotSimulated(format!("{}{verb}", call.title())))?;
        call.verb = verb;
        loop {
            rest = call.take_options(options, rest)?;
            // The arguments after a container or an image are the command to run in it.
            let count = if matches!(call.verb, "exec" | "run" | "create") {
                rest.len()
            } else {
                rest.len().min(1)
            };
            if count == 0 {
                return Ok(call);
            }
            call.names.extend_from_slice(&rest[..count]);
            rest = &rest[count..];
        }
    }

    /// Takes the options that `words` begin with, and returns the rest.
    fn take_options<'a>(
        &mut self,
        table: &'static str,
        mut words: &'a [String],
    ) -> Result<&'a [String], Failure> {
        while let [word, rest @ ..] = words
            && word.starts_with('-')
            && word != "-"
        {
            words = rest;
            let mut flags = &word[1..];
            while let Some(first) = flags.chars().next() {
                let (name, attached) = match flags.strip_prefix('-') {
                    Some(long) => long.split_at(long.find('=').unwrap_or(long.len())),
                    None => flags.split_at(first.len_utf8()),
                };
                let entry = table.split(' ').find(|entry| {
                    entry.trim_end_matches('=').split(',').any(|alias| alias == name)
                });
                let entry = entry.filter(|_| !name.is_empty());
                let entry = entry.ok_or_else(|| {
                    Failure::NotSimulated(format!("{} {word}", self.title().trim_end()))
                })?;
                let long = entry.trim_end_matches('=').rsplit(',').next().unwrap_or(entry);
                let value = match (attached.strip_prefix('='), entry.ends_with('=')) {
                    (Some(value), _) => value,
                    (None, false) => "true",
                    (None, true) if !attached.is_empty() => attached,
                    (None, true) => {
                        let value = words.first().ok_or_else(|| {
                            Failure::Error(format!("flag needs an argument: {word}"))
                        })?;
                        words = &words[1..];
                        value
                    }
                };
                self.options.push((long, value.to_owned()));
                flags =
                    if entry.ends_with('=') || attached.starts_with('=') { "" } else { attached };
            }
        }
        Ok(words)
    }

    /// The tool and command, such as `docker compose up`.
    pub fn title(&self) -> String {
        format!(
            "docker {}{}",
            if self.tool == DockerTool::Compose { "compose " } else { "" },
            self.verb
        )
    }

    /// What `version` prints.
    pub fn version(&self) -> &'static str {
        match self.tool {
            DockerTool::Docker => "Docker version 27.3.1, build ce12230\n",
            DockerTool::Compose => "Docker Compose version v2.29.7\n",
        }
    }

    /// Whether a switch is on.
    pub fn has(&self, option: &str) -> bool {
        self.value(option).is_some_and(|value| value != "false")
    }

    /// Whether it has no other options than these.
    pub fn has_only(&self, options: &[&str]) -> bool {
        self.options.iter().all(|(name, _)| options.contains(name))
    }

    /// The last value of an option.
    pub fn value(&self, option: &str) -> Option<&str> {
        self.values(option).pop()
    }

    /// All values of an option.
    pub fn values(&self, option: &str) -> Vec<&str> {
        self.options
            .iter()
            .filter(|(name, _)| *name == option)
            .map(|(_, value)| value.as_str())
            .collect()
    }

    /// The variables of `-e`; one without a value has that of the caller.
    pub(super) fn variables(&self, caller: &BTreeMap<String, String>) -> Vec<(String, String)> {
        let pairs = self
            .values("env")
            .into_iter()
            .filter_map(|pair| pair.split_once('=').or_else(|| Some((pair, caller.get(pair)?))));
        pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
    }

    /// Whether it is a `compose up` that follows the logs.
    pub fn is_attached_up(&self) -> bool {
        self.verb == "up" && !self.has("detach") && !self.has("wait")
    }

    /// Whether the real command waits longer, or changes servers in another way, than the simulated one.
    pub(super) fn is_approximated(&self) -> bool {
        match self.verb {
            "logs" => self.has("follow"),
            "up" => self.is_attached_up(),
            "create" => true,
            "restart" | "down" => self.value("time").or(self.value("timeout")) == Some("0"),
            "cp" => {
                !self.names.last().is_some_and(|to| to.contains(":/tmp") || to.ends_with(".sh"))
            }
            _ => false,
        }
    }

    /// The error that says this command is not simulated with `detail`.
    pub(super) fn unsupported(&self, detail: &str) -> Failure {
        Failure::NotSimulated(format!("{} {detail}", self.title()).trim_end().to_owned())
    }
}
