//! Programs that only start Redis's own: Redis Stack's launcher, supervisord and redis-trib.rb.

use super::program_name::{is_replaced, program};
use super::run::Shell;
use crate::shell::replay_log::{ShellFlow, Syscall};

/// Where supervisord looks for its configuration.
const SUPERVISOR_FILES: [&str; 3] =
    ["supervisord.conf", "/etc/supervisord.conf", "/etc/supervisor/supervisord.conf"];

impl Shell<'_> {
    /// Runs a launcher; false if `name` is none.
    pub(super) fn launch(&mut self, name: &str, words: &[String]) -> ShellFlow<bool> {
        match name {
            "redis-stack-server" => {
                let defaults = ["--protected-mode", "no"].map(str::to_owned);
                self.call(&[&["redis-server".to_owned()], words, &defaults].concat())?;
            }
            "ruby" if words.first().is_some_and(|script| is_replaced(program(script))) => {
                self.call(words)?
            }
            _ if is_replaced(name) => self.call(&cluster_command(words))?,
            "gem" if !self.interactive => self.state.status = 0,
            "supervisord" => return self.supervise(words),
            "dos2unix" => {
                for path in words.iter().filter(|word| !word.starts_with('-')) {
                    let Some(text) = self.state.read(path) else { continue };
                    self.charge_steps(text.len() / 64)?;
                    self.state.write(path, &text.replace("\r\n", "\n"), false);
                }
                self.state.status = 0;
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Starts the programs of supervisord's configuration; false if there is none. It does not restart them.
    fn supervise(&mut self, words: &[String]) -> ShellFlow<bool> {
        let config_option =
            words.windows(2).find(|two| two[0] == "-c" || two[0] == "--configuration");
        let mut paths =
            config_option.map(|two| two[1].as_str()).into_iter().chain(SUPERVISOR_FILES);
        let main = paths.find_map(|path| self.state.read(path)).unwrap_or_default();
        let is_included = |path: &str| {
            path.starts_with("/etc/supervisor/conf.d/") || path.starts_with("/etc/supervisord.d/")
        };
        let included =
            self.state.files.iter().filter(|(path, text)| is_included(path) && **text != main);
        let text = included.fold(main.to_string(), |all, (_, text)| all + "\n" + text);
        self.charge_steps(text.len() / 64)?;
        let commands = supervised_commands(&text);
        for (command, restarts) in &commands {
            let servers = self.state.servers;
            self.eval(command)?;
            self.replay_log.has_supervisor |= *restarts && servers < self.state.servers;
        }
        let is_foreground = words.iter().any(|word| word == "-n" || word == "--nodaemon")
            || text.replace(' ', "").contains("\nnodaemon=true");
        if is_foreground && !commands.is_empty() {
            self.syscall(Syscall::BlockForever)?;
        }
        Ok(!commands.is_empty())
    }
}

/// The `command` of each `[program:NAME]`, as a shell line for the background, and whether it is restarted after a crash.
fn supervised_commands(text: &str) -> Vec<(String, bool)> {
    let command = |section: &str| {
        let value = |key: &str| {
            let mut pairs = section.lines().filter_map(|line| line.split_once('='));
            pairs
                .find(|(name, _)| name.trim() == key)
                .map(|(_, value)| value.split(" ;").next().unwrap_or(value).trim())
        };
        let command = value("command")
            .filter(|_| section.starts_with("program:") && value("autostart") != Some("false"))?;
        let autorestart = value("autorestart").unwrap_or_default().to_ascii_lowercase();
        let restarts = !["false", "no", "off", "0"].contains(&autorestart.as_str());
        Some((format!("(cd {}; {command}) &", value("directory").unwrap_or(".")), restarts))
    };
    format!("\n{text}").split("\n[").filter_map(command).collect()
}

/// The `redis-cli --cluster` command that replaced a command of redis-trib.rb.
fn cluster_command(words: &[String]) -> Vec<String> {
    let renamed = |word: &String| {
        word.strip_prefix("--").map_or_else(|| word.clone(), |name| format!("--cluster-{name}"))
    };
    ["redis-cli", "--cluster"]
        .map(str::to_owned)
        .into_iter()
        .chain(words.iter().map(renamed))
        .collect()
}
