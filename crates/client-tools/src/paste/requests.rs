//! Finds the commands in a pasted text, to tell which server each view came from and which requests got no answer.

use super::address_map::is_local;
use super::nodes::is_link_state;
use super::note::{PasteNote, shortened};
use super::origin::Origin;
use super::{ParsedPaste, PasteSource, PastedView};
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::NodeId;
use std::collections::BTreeMap;

/// The commands and headings of a text.
pub(super) struct Requests<'a> {
    all: Vec<Request<'a>>,
    /// Whether each heading stands between a node's view and its `INFO`, and not above both.
    are_headings_below: bool,
}

struct Request<'a> {
    /// Its line, from 1.
    line: u32,
    origin: Origin,
    /// None for a heading.
    command: Option<&'a str>,
    /// The first line of the output; empty if there is none.
    output: &'a str,
    /// Why redis-cli could not connect; empty if it does not say.
    error: &'a str,
}

impl<'a> Requests<'a> {
    pub(super) fn read(lines: &[&'a str], pasted: &ParsedPaste) -> Requests<'a> {
        let mut all: Vec<Request<'a>> = Vec::new();
        for (line, text) in (1..).zip(lines.iter().map(|it| it.trim())) {
            if let Some(origin) = Origin::of_command(text) {
                all.push(Request { line, origin, command: Some(text), output: "", error: "" });
            } else if let Some(origin) = Origin::of_heading(text) {
                all.push(Request { line, origin, command: None, output: "", error: "" });
            } else if let Some(last) = all.last_mut().filter(|it| it.output.is_empty()) {
                if is_connection_error(text) {
                    last.error = text;
                } else if !text.starts_with("Warning: Using a password") {
                    last.output = text;
                }
            }
        }
        let mut requests = Requests { all, are_headings_below: false };
        requests.are_headings_below = pasted.views.iter().all(|view| {
            let next = requests.around(view).1.first();
            next.is_some_and(|it| it.command.is_none() && it.output == "# Server")
        }) && 1 < pasted.views.len();
        requests
    }

    /// The requests above the first line of a view, and those below it.
    fn around(&self, view: &PastedView) -> (&[Request<'a>], &[Request<'a>]) {
        self.all.split_at(self.all.partition_point(|it| it.line <= view.line))
    }

    /// Where each node was asked for its view.
    pub(super) fn origins(&self, pasted: &ParsedPaste) -> BTreeMap<NodeId, Origin> {
        let mut origins = BTreeMap::new();
        for (index, view) in pasted.views.iter().enumerate() {
            let is_entry =
                |it: &&NodeLine| view.source == PasteSource::Check && is_local(&it.address.ip);
            let node =
                view.reporting_node().or_else(|| view.topology.nodes.first().filter(is_entry));
            let origin = self.of_view(&pasted.views, index).map(|it| it.origin.clone());
            origins.extend(node.map(|node| node.id).zip(origin));
        }
        origins
    }

    fn of_view(&self, views: &[PastedView], index: usize) -> Option<&Request<'a>> {
        let (above, below) = self.around(&views[index]);
        let start = index.checked_sub(1).map_or(0, |previous| views[previous].line);
        let end = views.get(index + 1).map_or(u32::MAX, |next| next.line);
        if self.are_headings_below {
            return below.first().filter(|it| it.line < end);
        }
        let mut candidates = above.iter().rev().take_while(|it| start < it.line);
        candidates.find(|it| it.command.is_some() || is_view(it.output))
    }

    /// Whether a view went through a program such as `grep`, and so may lack nodes.
    pub(super) fn is_filtered(&self, view: &PastedView) -> bool {
        let command = self.around(view).0.last().and_then(|it| it.command?.split_once("-cli "));
        command.is_some_and(|(_, arguments)| arguments.contains('|'))
    }

    /// The servers that were asked and did not answer, and whether each refused the connection.
    pub(super) fn unanswered(&self) -> Vec<(Origin, bool)> {
        let is_silent = |it: &&Request<'_>| {
            it.output.is_empty() || self.are_headings_below && is_view(it.output)
        };
        let silent = self.all.iter().filter(is_silent);
        silent.map(|it| (it.origin.clone(), it.error.ends_with("Connection refused"))).collect()
    }

    /// Quotes the first request that failed for want of a password, or for any reason if no node has answered.
    pub(super) fn failure(&self, pasted: &ParsedPaste) -> Option<PasteNote> {
        const MAX_QUOTED_BYTES: usize = 120;
        self.all.iter().filter(|it| it.command.is_none()).find_map(|request| {
            let reply = [request.output, request.error].into_iter().find(|it| !it.is_empty())?;
            let is_failure = ["NOAUTH", "WRONGPASS", "DENIED"].iter().any(|it| reply.contains(it))
                || pasted.views.is_empty()
                    && (request.output.is_empty() || reply.contains("not found"));
            let args = [("reply", shortened(reply, MAX_QUOTED_BYTES))];
            is_failure.then(|| PasteNote::new(request.line, "paste-request-failed", args))
        })
    }
}

/// Empties the headings of the collecting command, and the errors of the servers that it could not reach.
pub(super) fn clear(lines: &mut [&str]) {
    let mut is_below_heading = false;
    for line in lines.iter_mut().filter(|line| !line.trim().is_empty()) {
        let text = line.trim();
        is_below_heading = text.starts_with("== ") && Origin::of_heading(text).is_some()
            || is_below_heading && is_connection_error(text);
        if is_below_heading {
            *line = "";
        }
    }
}

fn is_connection_error(line: &str) -> bool {
    line.starts_with("Could not connect to ")
}

fn is_view(line: &str) -> bool {
    line.split_whitespace().any(is_link_state)
}
