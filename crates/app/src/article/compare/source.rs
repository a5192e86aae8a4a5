//! Describes the command that produced an output: its text, the Redis commands that it sent, and its errors. The
//! comparison with an article uses this to decide what may vary.

/// Commands whose replies are lists without a fixed order.
pub(super) const SETS: &str = "keys,smembers,sunion,sinter,sdiff,hkeys,hvals,cluster getkeysinslot,pubsub channels,scan,sscan";
/// Commands whose replies are name-value pairs without a fixed order.
pub(super) const MAPS: &str = "hgetall,config get,hscan,zscan";
pub(super) const SCANS: &str = "scan,sscan,hscan,zscan";
const LISTENERS: &str = "subscribe,psubscribe,ssubscribe,monitor,blpop,brpop,blmove,blmpop,\
    brpoplpush,bzpopmin,bzpopmax,bzmpop,xread,xreadgroup";

/// A command of an article that has run, and what it did.
#[derive(Debug, Default)]
pub(crate) struct CommandInfo {
    /// The typed line.
    pub(crate) text: String,
    /// The first two words of each Redis command that it has sent, in lower case.
    pub(crate) commands: Vec<String>,
    /// Whether one of them reads or writes a key.
    pub(crate) has_keys: bool,
    /// The message of each failure.
    pub(crate) errors: Vec<String>,
    /// The printed lines that are notes from the simulator.
    pub(crate) notes: Vec<String>,
    /// Whether the simulator has skipped a program, whose output is therefore unknown.
    pub(crate) is_skipped: bool,
    /// Whether the article may leave out the start and the end without a mark.
    pub(crate) is_excerpt: bool,
    /// The command line's output without its final `head` or `tail`, if that was tried.
    pub(crate) untruncated: Vec<String>,
    /// Whether the article shows the table of `docker-compose ps` in version 1.
    pub(crate) is_v1_table: bool,
    /// The messages of each server, if the article shows log lines that the command does not print.
    pub(crate) server_logs: Vec<Vec<String>>,
    /// Whether the command is still running.
    pub(crate) is_running: bool,
}

impl CommandInfo {
    /// Whether it has sent one of these comma-separated commands.
    pub(super) fn sent(&self, names: &str) -> bool {
        self.commands.iter().any(|command| is_among(command, names))
    }

    /// Whether it has sent these commands and no others.
    pub(super) fn sent_only(&self, names: &str) -> bool {
        !self.commands.is_empty() && self.commands.iter().all(|command| is_among(command, names))
    }

    /// Whether the typed line has one of these comma-separated words.
    pub(crate) fn has_word(&self, names: &str) -> bool {
        let mut words = self.text.split([' ', '\n', ';', '|', '(', ')', '/']);
        words.any(|word| names.split(',').any(|name| name.eq_ignore_ascii_case(word)))
    }

    /// Whether it is meant to keep running: it listens, blocks, repeats or follows a log.
    pub(crate) fn is_endless(&self) -> bool {
        self.sent(LISTENERS)
            || self.has_word("logs,watch,-r,--stat,redis-server,valkey-server")
                && !self.has_word("--cluster,until")
            || self.has_word("run") && !self.text.contains("-cli") && !self.has_word("make")
            || ["while true", "while :", "while sleep"].iter().any(|it| self.text.contains(it))
    }

    /// Whether its output is the user's own data, such as keys and values.
    pub(super) fn prints_data(&self) -> bool {
        // For `docker compose up`, the Redis commands come from containers, and the output is their log.
        if self.text.contains("compose ") && !self.text.contains("-cli") && self.has_word("up") {
            return false;
        }
        self.has_keys
            || self.sent("keys,scan,randomkey,echo,subscribe,psubscribe,cluster getkeysinslot")
            || self.text.starts_with("echo ") && !self.text.contains(['|', ';', '&', '(', '`'])
    }

    pub(super) fn lists_nodes(&self) -> bool {
        self.sent("cluster nodes,cluster replicas,cluster slaves")
            || self.commands.is_empty() && self.text.contains(".conf")
    }

    pub(super) fn lists_containers(&self) -> bool {
        self.commands.is_empty()
            && self.has_word("docker,docker-compose")
            && (self.has_word("ps") || self.text.contains("container ls"))
            && !self.has_word("exec,inspect")
    }

    pub(super) fn is_call(&self) -> bool {
        self.text.contains("--cluster call")
    }

    /// Whether the items of its reply may come in another order.
    pub(super) fn is_reordered(&self) -> bool {
        self.lists_nodes()
            || [SETS, MAPS, "cluster slots,cluster shards,role"].iter().any(|it| self.sent_only(it))
    }

    /// Whether the command line expects `error` and does not print it: it tests for it, counts it or prints a part of
    /// it.
    pub(super) fn filters(&self, error: &str, printed: &[String]) -> bool {
        let filter = self.text.split_once('|').map_or("", |(_, rest)| rest).to_ascii_lowercase();
        let is_used = |word: &str| {
            filter.contains(&word.to_ascii_lowercase())
                || printed.iter().any(|it| it.contains(word))
        };
        let is_expected =
            ["$?", "||", "2>/", "2> /", "OK", "PONG"].iter().any(|it| self.text.contains(it))
                || error.split(' ').filter(|word| 2 < word.len()).any(is_used);
        is_expected && !printed.iter().any(|line| line.contains(error))
    }

    /// The typed line without its final `head` or `tail`, and whether that is `tail`.
    pub(crate) fn without_truncation(&self) -> Option<(&str, bool)> {
        let (rest, last) = self.text.rsplit_once('|')?;
        let name = last.split_whitespace().next().filter(|_| !last.contains([';', ')', '&']))?;
        ["head", "tail"].contains(&name).then_some((rest, name == "tail"))
    }
}

fn is_among(command: &str, names: &str) -> bool {
    names.split(',').any(|name| name == command || Some(name) == command.split(' ').next())
}
