//! Reads the output of `--cluster create`: the step of each line, the draft and the final pairs.
//!
//! Colours and whatever stands before a line (a container's name, a timestamp) are ignored.

use super::plan::{Plan, PlannedNode};
use slotlab_client_tools::paste::without_colours;
use slotlab_common::primitives::{NodeId, Slot};
use slotlab_ui_protocol::messages::why::CREATE_LINES;

pub(crate) const MAX_LINES: usize = 5_000;
pub(crate) const MAX_NODES: usize = 300;
/// The step whose list of nodes is the plan, and the step that waits for the nodes to meet.
const PLAN_STEP: usize = 3;
const MEET_STEP: usize = 5;

/// Text that marks a line as belonging to the line or step before it.
const DETAILS: [&str; 8] = [
    "slots:",
    "replicates ",
    "additional replica",
    ">>> Check ",
    "Cluster bus ports must",
    "Remember that cluster bus",
    "redis-cli ",
    "Using ",
];
/// Text that marks a line as reporting a failure.
const FAILURES: [&str; 5] =
    ["[ERR]", "*** ", "Could not connect", "may be unreachable", "Invalid address"];

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Line {
    pub(crate) text: String,
    /// The index of the step that prints the line. `None` if create does not print such a line.
    pub(crate) step: Option<usize>,
    /// The nodes that it is about.
    pub(crate) nodes: Vec<usize>,
    pub(crate) is_failure: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Transcript {
    pub(crate) lines: Vec<Line>,
    pub(crate) plan: Plan,
    /// Whether it lists the nodes with their final masters.
    pub(crate) has_result: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TranscriptError {
    TooLong,
    NotCreate,
}

impl Transcript {
    pub(super) fn read(text: &str) -> Result<Transcript, TranscriptError> {
        if text.lines().nth(MAX_LINES).is_some()
            || slotlab_client_tools::paste::MAX_TEXT_BYTES < text.len()
        {
            return Err(TranscriptError::TooLong);
        }
        let text = without_colours(text).replace('\u{a0}', " ");
        let texts: Vec<&str> =
            text.split(['\n', '\r']).map(without_prefix).filter(|it| !it.is_empty()).collect();
        let mut reader = Reader::default();
        // The first list of nodes has the order of the arguments.
        for line in &texts {
            reader.step = step_of(line).unwrap_or(reader.step);
            let Some((id, address)) = node_heading(line) else { continue };
            let node = reader.identified(id, address);
            reader.transcript.has_result = true;
            if MAX_NODES <= node {
                return Err(TranscriptError::TooLong);
            }
        }
        reader.step = 0;
        texts.into_iter().for_each(|line| reader.read(line));
        let transcript = reader.finish();
        let is_create = |line: &Line| {
            line.is_failure || line.step.is_some_and(|it| (1..PLAN_STEP).contains(&it))
        };
        match transcript.lines.iter().any(is_create) {
            _ if MAX_NODES < transcript.plan.nodes.len() => Err(TranscriptError::TooLong),
            true => Ok(transcript),
            false => Err(TranscriptError::NotCreate),
        }
    }

    /// The first line that reports a failure.
    pub(crate) fn failure(&self) -> Option<&Line> {
        self.lines.iter().find(|line| line.is_failure)
    }

    /// The last step for which the output has a line.
    pub(crate) fn last_step(&self) -> usize {
        self.lines.iter().filter_map(|line| line.step).max().unwrap_or(0)
    }
}

/// Strips whatever precedes redis-cli's own text, such as a container name or a timestamp.
fn without_prefix(line: &str) -> &str {
    let line = line.trim_start_matches('\u{feff}').trim_end();
    let line =
        line.split_once('|').map_or(line, |(_, rest)| rest.strip_prefix(' ').unwrap_or(rest));
    let known_starts = CREATE_LINES.iter().filter_map(|(start, _)| line.find(start));
    let headings = ["M: ", "S: "].into_iter().filter_map(|start| line.find(start));
    let headings = headings.filter(|at| node_heading(&line[*at..]).is_some());
    &line[known_starts.chain(headings).min().unwrap_or(0)..]
}

/// The step that prints a line, if the line's beginning identifies it.
fn step_of(line: &str) -> Option<usize> {
    CREATE_LINES.iter().find(|(start, _)| line.starts_with(start)).map(|(_, step)| *step)
}

/// The id and the address in `M: <id> <address>`.
fn node_heading(line: &str) -> Option<(NodeId, &str)> {
    let mut words = line.strip_prefix("M: ").or(line.strip_prefix("S: "))?.split_whitespace();
    Some((words.next()?.parse().ok()?, words.next()?))
}

#[derive(Default)]
struct Reader {
    transcript: Transcript,
    step: usize,
    /// The node whose heading was read last.
    current: Option<usize>,
    /// The ranges of the `Master[i]` lines, each with its line.
    ranges: Vec<(usize, (u32, u32))>,
    /// The masters in the order of the "Adding replica" lines.
    drafted: Vec<usize>,
}

impl Reader {
    /// The index of the node with this address, which is added if it is new.
    fn node(&mut self, address: &str) -> usize {
        let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
        let nodes = &mut self.transcript.plan.nodes;
        nodes.iter().position(|node| node.host == host && node.port == port).unwrap_or_else(|| {
            nodes.push(PlannedNode::new(host, port, NodeId::ZERO));
            nodes.len() - 1
        })
    }

    /// The index of the node in an `M:` or `S:` heading, which is added if it is new. The final check is matched by id,
    /// because it lists a node by its IP address even if create was given a host name.
    fn identified(&mut self, id: NodeId, address: &str) -> usize {
        let known = self.transcript.plan.nodes.iter().position(|node| node.id == id);
        let node = known.filter(|_| MEET_STEP < self.step).unwrap_or_else(|| self.node(address));
        self.transcript.plan.nodes[node].id = id;
        node
    }

    fn read(&mut self, text: &str) {
        let marked_step = step_of(text);
        let heading = node_heading(text);
        self.step = marked_step.unwrap_or(self.step);
        if let Some((id, address)) = heading {
            (self.step, self.current) =
                (self.step.max(PLAN_STEP), Some(self.identified(id, address)));
        } else if marked_step.is_some() {
            self.current = None;
        }
        let is_failure = FAILURES.iter().any(|part| text.contains(part));
        let is_wait =
            self.step == MEET_STEP && text.trim().trim_matches('.').split(' ').count() == 1;
        let is_detail = is_wait || DETAILS.iter().any(|part| text.contains(part));
        let step = (marked_step.is_some() || heading.is_some() || is_failure || is_detail)
            .then_some(self.step);
        let nodes = if step.is_some() { self.take_values(text) } else { Vec::new() };
        self.transcript.lines.push(Line { text: text.to_owned(), step, nodes, is_failure });
    }

    /// Adds the values in a line to the plan, and returns the nodes that the line is about.
    fn take_values(&mut self, text: &str) -> Vec<usize> {
        let words: Vec<&str> = text.split_whitespace().collect();
        match (&words[..], self.current) {
            (["Adding", "replica", replica, "to", master], _) => {
                let (master, replica) = (self.node(master), self.node(replica));
                self.transcript.plan.nodes[replica].draft = Some(master);
                if !self.drafted.contains(&master) {
                    self.drafted.push(master);
                }
                return vec![replica, master];
            }
            ([_, "->", "Slots", first, "-", last], _) => {
                let line = self.transcript.lines.len();
                self.ranges.extend(range(first, last).map(|range| (line, range)));
            }
            ([.., "replicates", id], Some(node)) => {
                let nodes = &mut self.transcript.plan.nodes;
                let master = nodes.iter().position(|other| other.id.to_string() == *id);
                nodes[node].master = master.filter(|master| *master != node);
            }
            (_, Some(node)) => {
                let slots = words.iter().find_map(|word| word.strip_prefix("slots:"));
                let slots = slots.and_then(|it| it.trim_matches(['[', ']']).split_once('-'));
                let planned = &mut self.transcript.plan.nodes[node].slots;
                *planned = planned.or(slots.and_then(|(first, last)| range(first, last)));
            }
            _ => {}
        }
        self.current.into_iter().collect()
    }

    fn finish(self) -> Transcript {
        let Reader { mut transcript, ranges, drafted, .. } = self;
        let nodes = &mut transcript.plan.nodes;
        for (master, (_, range)) in drafted.into_iter().zip(&ranges) {
            nodes[master].slots.get_or_insert(*range);
        }
        for (line, range) in ranges {
            transcript.lines[line]
                .nodes
                .extend(nodes.iter().position(|node| node.slots == Some(range)));
        }
        transcript
    }
}

fn range(first: &str, last: &str) -> Option<(u32, u32)> {
    let (first, last) = (first.parse::<u16>().ok()?, last.parse::<u16>().ok()?);
    (first <= last && last < Slot::COUNT).then_some((first.into(), last.into()))
}
