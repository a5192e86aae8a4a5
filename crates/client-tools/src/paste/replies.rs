//! Extracts the replies to `INFO` and `CONFIG GET` from pasted text, each with the server that it came from.

use super::directives::{self, Pair};
use super::origin::Origin;
use super::words;
use slotlab_common::model::Config;

/// The beginnings of the directives that can change a verdict.
const RELEVANT: &str = "aclfile appendfsync appendonly client-output- cluster-allow- cluster-manual- \
    cluster-migration- cluster-node- cluster-preferred- cluster-replica- cluster-require- masterauth masteruser maxmemory \
    maxclients min-replicas- repl- replica-ignore- replica-read- replica-serve- requirepass save shutdown- \
    stop-writes- timeout tls-cluster tls-replication";
/// The fields of `INFO` that are kept, and the directives that describe a server without being set on its copy.
const FIELDS: [&str; 20] = [
    "aof_last_write_status",
    "cluster-announce-bus-port",
    "cluster-announce-ip",
    "cluster-announce-port",
    "cluster-port",
    "cluster_state",
    "connected_slaves",
    "db0",
    "master_host",
    "master_link_down_since_seconds",
    "master_link_status",
    "master_port",
    "paused_actions",
    "process_supervised",
    "rdb_last_bgsave_status",
    "role",
    "slave0",
    "slave_repl_offset",
    "tcp_port",
    "used_memory",
];
/// Three for each node of the largest cluster. The lines of further ones count as unread.
const MAX_REPLIES: usize = 3000;

/// The `INFO` fields and settings that one server returned.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Reply {
    pub(super) origin: Origin,
    /// Whether it follows another reply without a command or heading between them.
    pub(super) is_from_loop: bool,
    /// The indices of the lines at which its parts begin.
    lines: Vec<usize>,
    fields: Vec<(&'static str, String)>,
    /// A directive has no value if the text only suggests that it is not the default.
    pub(super) settings: Vec<(&'static str, Option<String>)>,
}

impl Reply {
    /// Keeps only the settings, and returns the indices of its lines.
    pub(super) fn remove_fields(&mut self) -> Vec<usize> {
        self.fields.clear();
        std::mem::take(&mut self.lines)
    }

    pub(super) fn field(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|it| it.0 == name).map(|it| it.1.as_str())
    }

    pub(super) fn number(&self, name: &str) -> Option<u64> {
        self.field(name)?.parse().ok()
    }

    /// One value of a field such as `db0:keys=5,expires=0`.
    pub(super) fn part(&self, name: &str, prefix: &str) -> Option<&str> {
        self.field(name)?.split(',').find_map(|it| it.strip_prefix(prefix))
    }

    pub(super) fn setting(&self, name: &str) -> Option<&str> {
        self.settings.iter().filter(|it| it.0 == name).find_map(|it| it.1.as_deref())
    }
}

/// Reads the replies, and empties their lines.
pub(super) fn take(lines: &mut [&str]) -> Vec<Reply> {
    let has_info = lines.iter().any(|line| {
        let name = line.trim().split_once(':').map_or("", |it| it.0);
        let starts =
            ["aof_", "cluster_", "maxmemory", "min_slaves", "rdb_", "redis_version", "valkey_v"];
        is_title(line.trim())
            || FIELDS.contains(&name)
            || starts.iter().any(|it| name.starts_with(it))
    });
    let (mut reader, mut at) = (Reader { has_info, ..Reader::default() }, 0);
    let mut heading = None;
    while at < lines.len() && reader.replies.len() < MAX_REPLIES {
        let line = lines[at];
        // `--cluster call` puts the address before each reply.
        let called = line
            .trim_start()
            .split_once(": ")
            .filter(|it| !it.0.contains(' ') && words::is_address(it.0));
        if let Some((address, rest)) = called {
            reader.begin(Origin::at(address));
            lines[at] = rest;
        }
        let len = reader.read(&lines[at..]);
        lines[at] = line;
        if 0 < len {
            reader.current.lines.push(at);
            lines[heading.take().unwrap_or(at)..at + len].fill("");
        } else if !line.trim().is_empty() {
            let origin = Origin::of_heading(line.trim());
            heading = origin.is_some().then_some(at);
            origin.into_iter().for_each(|origin| reader.begin(origin));
        }
        at += len.max(1);
    }
    reader.begin(Origin::default());
    reader.replies
}

#[derive(Default)]
struct Reader {
    replies: Vec<Reply>,
    current: Reply,
    has_info: bool,
    is_in_info: bool,
    is_after_config_get: bool,
    is_resp3: bool,
    /// Whether the current reply has `cluster_state:ok`.
    is_state_ok: bool,
}

impl Reader {
    fn begin(&mut self, origin: Origin) {
        self.is_state_ok = false;
        let last = std::mem::replace(&mut self.current, Reply { origin, ..Reply::default() });
        if !last.fields.is_empty() || !last.settings.is_empty() {
            self.replies.push(last);
        }
    }

    fn continue_loop(&mut self) {
        self.begin(self.current.origin.clone());
        self.current.is_from_loop = true;
    }

    /// Reads the output that begins at the first line. Returns the number of lines consumed.
    fn read(&mut self, lines: &[&str]) -> usize {
        let line = lines[0].trim();
        if line.is_empty() {
            return 0;
        }
        let was_in_info = std::mem::take(&mut self.is_in_info);
        if let Some(origin) = Origin::of_command(line) {
            self.command(origin, line);
            return 0;
        }
        if line.starts_with("$ ") {
            self.begin(Origin::default());
        }
        if line.ends_with("connected") || line.contains("connected ") {
            return 0;
        }
        words::of(line).iter().for_each(|word| self.info_field(word.text.trim_end_matches("\\r")));
        let is_quoted_info = line.starts_with("\"# ") && line.contains("\\r\\n");
        if is_quoted_info || is_title(line) || self.has_info && is_info(line, was_in_info) {
            self.is_in_info = true;
            return 1;
        }
        if self.is_resp3
            && let Some((name, value)) = directives::unquoted(line)
        {
            self.setting(name, Some(value));
            return 1;
        }
        let options = || Some((directives::options(line)?, 1));
        if let Some((pairs, len)) =
            directives::reply(lines, self.is_after_config_get).or_else(options)
        {
            pairs.iter().for_each(|(name, value)| self.setting(name, Some(value)));
            return len;
        }
        if let Some(pair) = directives::conf_line(line) {
            self.conf_line(pair);
            return 1;
        }
        let notices = ["Warning: Using a password", "Defaulted container", ">>> Calling"];
        if line == "OK" || notices.iter().any(|it| line.starts_with(it)) {
            return 1;
        }
        self.mention(directives::mentioned(line));
        usize::from(self.is_after_config_get && line.starts_with("(empty "))
    }

    fn command(&mut self, origin: Origin, line: &str) {
        self.begin(origin);
        self.is_after_config_get = line.to_ascii_lowercase().contains("config get");
        self.is_resp3 = self.is_after_config_get && line.contains(" -3 ");
        // A `CONFIG SET` may have failed, and says nothing of other nodes or of the next restart.
        for (name, _) in directives::assigned(line).unwrap_or_default() {
            let name = directives::known(&name).map_or("", |it| it.name);
            let earlier = self.replies.iter_mut().filter(|it| it.origin == self.current.origin);
            earlier.for_each(|reply| reply.settings.retain(|it| it.0 != name));
            self.setting(name, None);
        }
    }

    fn mention(&mut self, pairs: Vec<Pair>) {
        // In a sentence, "timeout" is the node timeout or a client's.
        for (name, value) in pairs.into_iter().filter(|it| it.0 != "timeout") {
            if Config::default().get(&name) != Some(value) {
                self.setting(&name, None);
            }
        }
    }

    /// In a file, the lines of these two directives add up.
    fn conf_line(&mut self, (name, value): Pair) {
        let adds_up = ["save", "client-output-buffer-limit"].contains(&&*name);
        match self.current.settings.last_mut().filter(|it| adds_up && it.0 == name) {
            Some((_, Some(sum))) if value.is_empty() || sum.is_empty() => *sum = value,
            Some((_, Some(sum))) => sum.extend([" ", &value]),
            _ => self.setting(&name, Some(&value)),
        }
    }

    fn info_field(&mut self, word: &str) {
        match word.split_once(':') {
            Some(("aof_enabled", "0")) => self.setting("appendonly", Some("no")),
            Some(("aof_enabled", "1")) => self.setting("appendonly", Some("yes")),
            Some((
                name @ ("maxclients" | "maxmemory" | "maxmemory_policy" | "repl_backlog_size"),
                value,
            )) => {
                self.setting(&name.replace('_', "-"), Some(value));
            }
            Some((name @ "cluster_state", state)) => {
                self.field(name, state);
                self.is_state_ok = state == "ok";
            }
            Some(("cluster_slots_assigned", "16384") | ("cluster_slots_fail", "0")) => {}
            Some(("cluster_slots_assigned" | "cluster_slots_fail", count))
                if self.is_state_ok && count.parse::<u16>().is_ok() =>
            {
                self.setting("cluster-require-full-coverage", Some("no"));
            }
            // A server prints it only if that setting is on.
            Some(("min_slaves_good_slaves", _)) => self.setting("min-replicas-to-write", None),
            Some((name, value)) => self.field(name, value),
            None => {}
        }
    }

    /// A field that comes again begins the next reply of a loop.
    fn field(&mut self, name: &str, value: &str) {
        let Some(name) = FIELDS.into_iter().find(|it| *it == name) else { return };
        if self.current.field(name).is_some() {
            self.continue_loop();
        }
        self.current.fields.push((name, value.into()));
    }

    fn setting(&mut self, name: &str, value: Option<&str>) {
        let Some(name) = directives::known(name).map(|it| it.name) else { return };
        let value = value.filter(|it| directives::is_valid(name, it));
        if let Some(value) = value {
            self.field(if name == "supervised" { "process_supervised" } else { name }, value);
        }
        let setting = (name, value.map(String::from));
        // `CONFIG GET *` repeats a directive under its old name.
        if RELEVANT.split(' ').any(|it| name.starts_with(it))
            && !self.current.settings.contains(&setting)
        {
            if value.is_some() && self.current.setting(name).is_some() {
                self.continue_loop();
            }
            self.current.settings.push(setting);
        }
    }
}

/// `# Replication`, `# Scripting Engines`, or a module's `# search_index`.
fn is_title(line: &str) -> bool {
    line.strip_prefix("# ").is_some_and(|title| {
        title.split(' ').count() <= 2
            && title.chars().all(|c| c.is_alphabetic() || "_ ".contains(c))
    })
}

/// `connected_slaves:1`; after such a line also `os:Linux 6.1.0 x86_64`.
fn is_info(line: &str, follows_info: bool) -> bool {
    let Some((key, value)) = line.split_once(':') else { return false };
    let plain = ["role", "slave", "db", "hz", "loading", "maxclients", "maxmemory"];
    let is_typical = key.contains('_') || plain.contains(&key.trim_end_matches(char::is_numeric));
    key.starts_with(|c: char| c.is_ascii_alphabetic())
        && key.chars().all(|c| c.is_ascii_alphanumeric() || "_|.-".contains(c))
        && (is_typical || !key.contains(['.', '-']))
        && !value.starts_with(' ')
        && (follows_info || is_typical && !value.contains([' ', '@']))
}
