//! Normalises a line of output to the part that two real runs have in common, so that an article's lines can be
//! compared with the simulation's.

use super::notation::{self, ANY_TEXT, is_number, split_numbering, without_hex, without_numbers};
use super::source::{CommandInfo, SCANS};
use super::{info, tools};

/// Commands whose replies contain only numbers that vary: times, sizes or counters.
const MEASUREMENTS: &str = "time,lastsave,client id,memory usage,object idletime,cluster myshardid";
/// Commands whose replies contain some numbers that vary.
const REPORTS: &str = "client list,client info,cluster links,cluster bumpepoch,debug object,hello,\
    expiretime,pexpiretime,memory stats";
/// How many seconds lower than the article's a printed TTL may be, because the simulation may have waited longer.
const TTL_TOLERANCE_S: u64 = 5;
/// An article's TTL that is lower than the printed one by more than this many seconds gets a warning.
const TTL_PAUSE_S: u64 = 30;
/// A longer line is replaced as a whole, because each kept word needs another comparison.
const MAX_CORRECTED_BYTES: usize = 2000;

/// The consequence of a line having no match in the other output.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum Presence {
    #[default]
    Required,
    Optional,
    /// The article gets a warning.
    Unchecked,
    /// The line is an omission mark, which matches any number of lines.
    Omission,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Line {
    /// Its index in the output. An implied omission has none.
    pub(super) index: Option<usize>,
    pub(super) text: String,
    pub(super) presence: Presence,
    /// The normalised text, which must be equal.
    pub(super) key: String,
    /// The node whose reply to `--cluster call` it is part of.
    pub(super) node: Option<String>,
    /// The text that only causes a warning if it differs.
    detail: String,
    /// The text without prefixes and padding.
    plain: String,
    /// Its alternative keys, for the cases in which its end is a comment.
    other_keys: Vec<String>,
    /// Its interpretations that contain wildcards.
    patterns: Vec<String>,
    /// A time to live, in seconds.
    ttl: Option<u64>,
}

impl Line {
    pub(super) fn omission() -> Line {
        Line { presence: Presence::Omission, ..Line::default() }
    }

    /// Whether this line of an article matches a printed one.
    pub(super) fn matches(&self, printed: &Line) -> bool {
        let fits = |pattern: &String| {
            let forms = [&printed.key, &printed.plain, printed.text.trim()];
            forms.iter().any(|it| notation::matches_wildcards(pattern, it))
        };
        let is_equal = self.key == printed.key || self.other_keys.contains(&printed.key);
        let is_in_time = |(shown, left): (u64, u64)| shown.saturating_sub(TTL_TOLERANCE_S) <= left;
        (is_equal || self.patterns.iter().any(fits))
            && (self.node.is_none() || self.node == printed.node)
            && self.ttl.zip(printed.ttl).is_none_or(is_in_time)
    }

    pub(super) fn has_same_numbering(&self, printed: &Line) -> bool {
        let [numbering, printed_numbering] =
            [self, printed].map(|it| split_numbering(&it.text).0.split_whitespace());
        numbering.clone().next().is_none() && self.has_wildcards()
            || numbering.eq(printed_numbering)
    }

    pub(super) fn has_detail_of(&self, printed: &Line) -> bool {
        let is_recent = |(shown, left): (u64, u64)| left.saturating_sub(TTL_PAUSE_S) <= shown;
        (self.detail.is_empty() || self.detail == printed.detail || self.text.contains(ANY_TEXT))
            && self.ttl.zip(printed.ttl).is_none_or(is_recent)
    }

    pub(super) fn has_wildcards(&self) -> bool {
        !self.patterns.is_empty()
    }

    /// The item of a reply, as redis-cli prints it into a pipe.
    pub(super) fn value(&self) -> &str {
        notation::without_trailing_comment(&self.plain)
            .trim_start_matches("(integer) ")
            .trim_matches('"')
    }
}

/// The form of a command's output.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OutputKind {
    Data,
    Ttl { per_second: u64 },
    Stream,
    Random,
    Measurement,
    Report,
    Role,
    Shards,
    Containers,
    Processes,
    Other,
}

/// Normalises both outputs of a command: the article's and the printed one.
pub(super) struct LineNormalizer<'a> {
    source: &'a CommandInfo,
    printed: &'a [String],
    output_kind: OutputKind,
    ids: Vec<&'a str>,
    has_info: bool,
    has_nodes: bool,
}

impl<'a> LineNormalizer<'a> {
    pub(super) fn new(source: &'a CommandInfo, printed: &'a [String]) -> LineNormalizer<'a> {
        let is_program = |names| source.commands.is_empty() && source.has_word(names);
        let has_cursor =
            printed.first().is_some_and(|it| it.starts_with("1) ") && it != "1) \"0\"");
        let is_pid = source.text.ends_with(".pid") && is_program("cat");
        let forms = [
            (
                source.sent("ttl") && source.sent_only("ttl,get,set,setex"),
                OutputKind::Ttl { per_second: 1 },
            ),
            (source.sent_only("pttl"), OutputKind::Ttl { per_second: 1000 }),
            (source.sent_only("xadd,xrange,xrevrange,xread,xreadgroup"), OutputKind::Stream),
            (
                source.sent_only("randomkey,srandmember,spop,hrandfield,zrandmember"),
                OutputKind::Random,
            ),
            (source.sent_only(SCANS) && has_cursor, OutputKind::Random),
            (source.sent_only(MEASUREMENTS) || is_pid, OutputKind::Measurement),
            (source.sent_only(REPORTS), OutputKind::Report),
            (source.prints_data(), OutputKind::Data),
            (source.sent("role"), OutputKind::Role),
            (source.sent("cluster shards"), OutputKind::Shards),
            (source.has_word("wc,-c"), OutputKind::Other),
            (is_program("pgrep,pidof"), OutputKind::Measurement),
            (source.lists_containers(), OutputKind::Containers),
            (is_program("ps") && !source.has_word("inspect"), OutputKind::Processes),
        ];
        let output_kind =
            forms.iter().find(|(applies, _)| *applies).map_or(OutputKind::Other, |it| it.1);
        let has_ids = !source.prints_data();
        let ids = notation::ids_in(printed.iter().chain(&source.untruncated).filter(|_| has_ids));
        let (has_info, has_nodes) = (source.sent("info,cluster info"), source.lists_nodes());
        LineNormalizer { source, printed, output_kind, ids, has_info, has_nodes }
    }

    /// Normalises the article's lines.
    pub(super) fn article(&self, shown: &[String]) -> Vec<Line> {
        let (mut lines, simulated) = (self.lines(shown), self.lines(self.printed));
        let is_unknown = self.source.is_skipped || self.describes_machine();
        let mut is_node_known = true;
        for line in &mut lines {
            let is_value =
                self.output_kind == OutputKind::Data && self.printed.contains(&line.text);
            if !is_value && notation::is_omission(tools::without_log_prefix(&line.text)) {
                *line = Line { index: line.index, ..Line::omission() };
                is_node_known = false;
                continue;
            }
            is_node_known |= self.split_node(&line.text).is_some();
            line.node.take_if(|_| !is_node_known);
            // If the command prints a single line about the machine, the article's next line may be a mistyped command,
            // so check it.
            let may_differ = self.source.is_skipped
                || is_unknown && (self.printed.len() != 1 || line.index == Some(0));
            let is_printed = || simulated.iter().any(|it| line.matches(it));
            if notation::is_comment(&line.text) {
                line.presence = Presence::Optional;
            } else if line.presence == Presence::Unchecked && is_printed() {
                // Progress and log lines may be interleaved or repeated. `log_order` checks the order of events.
                line.presence = Presence::Optional;
            } else if line.presence == Presence::Unchecked && self.is_definitely_wrong(line) {
                line.presence = Presence::Required;
            } else if line.presence == Presence::Required
                && (may_differ || self.lacks_field(line, shown))
            {
                // A node lists only the kinds of messages that it has counted.
                let is_counter = line.key.starts_with("cluster_stats_messages_");
                line.presence = if is_counter { Presence::Optional } else { Presence::Unchecked };
            }
        }
        let last = shown.iter().rfind(|it| !it.trim().is_empty());
        if self.source.is_excerpt || is_unknown {
            lines.insert(0, Line::omission());
        }
        if self.source.is_excerpt || is_unknown || last.is_some_and(|it| tools::is_confirmation(it))
        {
            lines.push(Line::omission());
        }
        lines
    }

    /// Normalises the printed lines. An article may quote only some fields of `INFO`, but not only some entries of a
    /// list.
    pub(super) fn printed(&self, printed: &[String], shown: &[String]) -> Vec<Line> {
        let shows = |start| shown.iter().any(|it| it.trim_start().starts_with(start));
        let is_selection = self.source.text.contains('|') || 1 < self.source.commands.len();
        let mut lines = self.lines(printed);
        for line in &mut lines {
            let is_minor = |(name, _)| {
                !(is_selection && info::is_common(name)
                    || info::is_entry(name, "slave") && shows("slave")
                    || info::is_entry(name, "db") && shows("# Keyspace"))
            };
            let is_optional_info =
                line.key.starts_with("# ") || info::field(&line.key).is_some_and(is_minor);
            if self.has_info && is_optional_info || self.source.notes.contains(&line.text) {
                line.presence = Presence::Optional;
            }
        }
        lines
    }

    /// The correction for a wrong line: the printed line, with the prefix, the varying values and the comment of the
    /// article's.
    pub(super) fn corrected(&self, shown: &Line, printed: &Line) -> String {
        let comment_cuts = notation::before_comments(&shown.text);
        let old = comment_cuts.get(notation::before_comments(&printed.text).len());
        let (old, comment) = shown.text.split_at(old.map_or(shown.text.len(), |it| it.len()));
        let (prefix, old) = old.split_at(old.len() - self.without_prefix(old).len());
        let new =
            if prefix.is_empty() { &printed.text } else { self.without_prefix(&printed.text) };
        let separator = if self.has_info { ',' } else { ' ' };
        let mut words: Vec<&str> = new.split_inclusive(separator).collect();
        let matches_printed = |text: &str| {
            let line = self.line(text, "");
            line.matches(printed) && line.has_same_numbering(printed)
        };
        let is_short = old.len().max(new.len()) <= MAX_CORRECTED_BYTES;
        let count = if is_short { words.len().min(100) } else { 0 };
        for (at, word) in old.split_inclusive(separator).enumerate().take(count) {
            let printed_word = std::mem::replace(&mut words[at], word);
            if word.trim().is_empty()
                || printed_word.trim().is_empty()
                || !matches_printed(&words.concat())
            {
                words[at] = printed_word;
            }
        }
        let text = format!("{prefix}{}", words.concat());
        let mark = if comment.is_empty() || matches_printed(&format!("{text}{comment}")) {
            ""
        } else {
            " #"
        };
        format!("{text}{mark}{comment}")
    }

    fn describes_machine(&self) -> bool {
        let words: Vec<&str> = self.source.text.split_whitespace().collect();
        matches!(words[..], ["date" | "pwd"] | [_, "-v" | "--version"] | ["docker", .., "version"])
    }

    /// Whether a line that was not printed is wrong, rather than merely unconfirmed.
    fn is_definitely_wrong(&self, line: &Line) -> bool {
        if self.output_kind == OutputKind::Random {
            return !self.printed.iter().any(|it| it.ends_with('"'));
        }
        // A server in the background prints no log.
        tools::is_log_event(&line.plain) && !self.source.has_word("redis-server,valkey-server")
    }

    /// Whether a line is a field of `INFO` that another version may have.
    fn lacks_field(&self, line: &Line, shown: &[String]) -> bool {
        let Some((name, _)) = info::field(&line.plain).filter(|_| self.has_info) else {
            return false;
        };
        let mut names = self.printed.iter().filter_map(|it| Some(info::field(it)?.0)).peekable();
        let is_possible = if name.starts_with("cluster_") || !self.source.sent("info") {
            info::is_versioned_cluster_field(name) && self.source.sent("cluster info")
        } else {
            // Without any field, the section or the pattern is mistyped.
            !info::is_common(name) && (names.peek().is_some() || self.source.text.contains(name))
        };
        let is_meant = |real: &str| {
            real == name
                || info::is_misspelling(name, real)
                    && !shown.iter().any(|it| info::field(it.trim()).is_some_and(|it| it.0 == real))
        };
        is_possible && (name.starts_with("cluster_stats_messages_") || !names.any(is_meant))
    }

    fn lines(&self, texts: &[String]) -> Vec<Line> {
        let (mut lines, mut previous, mut node) = (Vec::new(), String::new(), None);
        for (index, text) in texts.iter().enumerate() {
            let line = self.line(text, &previous);
            if !line.plain.is_empty() && !notation::is_comment(text) {
                previous = line.value().to_owned();
            }
            node = line.node.clone().or(node.filter(|_| !text.trim_start().starts_with(ANY_TEXT)));
            lines.push(Line { index: Some(index), node: node.clone(), ..line });
        }
        lines
    }

    /// Normalises a line, with all its interpretations. `previous` is the value on the line before it.
    fn line(&self, text: &str, previous: &str) -> Line {
        let mut line = self.interpret(text, previous);
        let shorter = notation::before_comments(text).into_iter().rev();
        let mut forms = vec![line.key.clone(), line.plain.clone()];
        for other in shorter.map(|it| self.interpret(it, previous)) {
            forms.extend([other.key.clone(), other.plain]);
            line.other_keys.push(other.key);
            if tools::log_message(&line.plain).is_none() {
                (line.detail, line.ttl) = (other.detail, other.ttl);
            }
        }
        // After an omission, any number may be an offset.
        if matches!(self.output_kind, OutputKind::Role | OutputKind::Shards)
            && notation::is_omission(previous)
            && is_number(line.value())
        {
            line.other_keys.push(without_numbers(&line.plain));
        }
        for form in forms {
            let is_value = self.output_kind == OutputKind::Data
                && !form.starts_with("(error)")
                && !form.starts_with("->");
            // Compose 1 shortens commands with dots, which must not match a state.
            let pattern = if is_value || self.source.is_v1_table {
                form
            } else {
                notation::with_wildcards(&form)
            };
            line.patterns.extend(pattern.contains(ANY_TEXT).then_some(pattern));
        }
        line
    }

    fn without_prefix<'t>(&self, text: &'t str) -> &'t str {
        let is_log = self.output_kind == OutputKind::Other && self.source.has_word("logs,up");
        if is_log { tools::without_log_prefix(text) } else { text }
    }

    /// The address before a reply to `--cluster call`, and the reply.
    fn split_node<'t>(&self, text: &'t str) -> Option<(&'t str, &'t str)> {
        let (first, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
        let (_, port) = first.strip_suffix(':')?.rsplit_once(':')?;
        (is_number(port) && !first.contains(ANY_TEXT) && self.source.is_call())
            .then_some((first, rest))
    }

    /// Normalises one reading of a line: sets its key, its detail and whether it may be absent.
    fn interpret(&self, text: &str, previous: &str) -> Line {
        let (node, rest) = self.split_node(text).unzip();
        let item = split_numbering(rest.unwrap_or(self.without_prefix(text))).1.trim();
        // In a quoted value every space counts.
        let words: Vec<&str> =
            if item.ends_with('"') { vec![item] } else { item.split_whitespace().collect() };
        let mut plain = notation::expand_ids(&words.join(" "), &self.ids);
        // On macOS, `localhost` is the IPv6 address.
        if self.output_kind != OutputKind::Data || item.starts_with(['-', '(']) {
            plain = format!(" {plain}").replace(" ::1:", " 127.0.0.1:").split_off(1);
        }
        let (text, node) = (text.to_owned(), node.map(str::to_owned));
        let mut line = Line { text, key: plain.clone(), plain, node, ..Line::default() };
        if item.is_empty() && rest.is_none() || tools::is_cli_notice(item) {
            line.presence = Presence::Optional;
        } else if item.starts_with("(error) ") || item.starts_with("ERR ") {
            // Before Redis 7, the arguments had backticks and commas.
            line.key = line.key.replace('`', "'").replace("',", "'");
        } else if ["(empty list or set)", "(empty array)"].contains(&item) {
            line.key = "(empty array)".to_owned();
            // Redis 7 adds an empty array to each node of `CLUSTER SLOTS`.
            if line.text.contains("4) ") && self.source.sent("cluster slots") {
                line.presence = Presence::Optional;
            }
        } else if let Some((name, value)) = info::field(&line.plain).filter(|_| self.has_info) {
            (line.key, line.detail) = info::comparison_key(name, value);
        } else if !item.starts_with("-> ") && !item.starts_with("Could not connect") {
            self.mask(&mut line, previous);
        }
        line
    }

    /// Removes from the line's key what varies between runs for this kind of output, such as offsets or ids.
    fn mask(&self, line: &mut Line, previous: &str) {
        let (plain, number) = (line.plain.clone(), line.value().parse::<u64>().ok());
        let is_offset = match self.output_kind {
            OutputKind::Role => is_number(previous) || ["master", "connected"].contains(&previous),
            _ => previous == "replication-offset",
        };
        match self.output_kind {
            OutputKind::Ttl { per_second }
                if number.is_some() && (plain.starts_with('(') || !self.source.sent("get")) =>
            {
                (line.key, line.ttl) = (without_numbers(&plain), number.map(|it| it / per_second));
            }
            OutputKind::Role | OutputKind::Shards if is_offset && number.is_some() => {
                line.key = without_numbers(&plain);
            }
            // An entry's id is its first item, unlike a field's value.
            OutputKind::Stream if line.text.contains("1) \"") || !line.text.contains(") ") => {
                if without_numbers(line.value()) == "0-0" {
                    line.key = without_hex(&plain, &[13]);
                }
            }
            OutputKind::Random if plain.ends_with('"') => line.presence = Presence::Unchecked,
            OutputKind::Measurement => line.key = without_numbers(&without_hex(&plain, &[40])),
            OutputKind::Report => (line.key, line.detail) = (without_numbers(&plain), plain),
            OutputKind::Containers if self.source.is_v1_table && !tools::is_progress(&plain) => {
                match tools::compose_row(&plain) {
                    Some(row) => line.key = row,
                    None => line.presence = Presence::Optional,
                }
            }
            OutputKind::Containers if !tools::is_progress(&plain) => {
                (line.key, line.detail) = tools::container_row(&plain);
            }
            OutputKind::Processes => match tools::process_row(&plain) {
                Some(row) => line.key = row.to_owned(),
                None if plain.contains("grep ") => line.presence = Presence::Optional,
                None => line.presence = Presence::Unchecked,
            },
            OutputKind::Other | OutputKind::Containers => self.mask_program(line, &plain, previous),
            OutputKind::Data if self.has_nodes && plain.contains("connected") => {
                (line.key, line.detail) = tools::node_line(&plain);
            }
            OutputKind::Data
            | OutputKind::Ttl { .. }
            | OutputKind::Stream
            | OutputKind::Random
            | OutputKind::Role
            | OutputKind::Shards => {}
        }
    }

    fn mask_program(&self, line: &mut Line, plain: &str, previous: &str) {
        if let Some(key) = tools::log_message(plain).or_else(|| tools::compose_subject(plain)) {
            (line.key, line.presence) = (key, Presence::Unchecked);
            line.detail = tools::split_container(&line.text).0.replace('_', "-");
        } else if tools::is_progress(plain) || plain == "yes" && tools::is_confirmation(previous) {
            line.presence = Presence::Optional;
        } else if tools::is_confirmation(plain) && plain.ends_with(['s', ':', '?']) {
            (line.key, line.presence) =
                (plain.trim_end_matches("yes").trim().to_owned(), Presence::Optional);
        } else if previous == "dir" && self.source.sent("config get") {
            line.detail = std::mem::take(&mut line.key);
        } else {
            line.key = tools::other_line(
                plain,
                self.source.commands.is_empty() && self.source.text.contains("docker"),
            );
            if self.has_nodes {
                (line.key, line.detail) = tools::node_line(&line.key);
            }
        }
    }
}
