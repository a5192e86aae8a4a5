//! Runs an article's code blocks against one simulated cluster, for `slotlab test` and for the embed requests `article`
//! and `block`.
//!
//! The node ids, replica pairs and addresses in the article's printed output become one recorded action, which fixes
//! only the choices that real servers leave to chance.

use super::block::delay::Delay;
use super::block::execution::interrupt;
use super::block::{BlockCommand, BlockReply, Refusals, RunningCommand};
use crate::Session;
use crate::article::block::{BlockKind, push_block};
use crate::article::project::Project;
use crate::article::quoted::quoted_lines;
use crate::article::wait::{Timing, sleep_us};
use crate::article::{Command, ReadError, container_names, files, pins};
use crate::simulation::console::queue::is_question;
use crate::simulation::console::view::bytes_note;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Millis;

/// The maximum number of notes per command. Notes are not collapsed as output is, and the first few explain the rest.
const MAX_NOTES: usize = 5;

/// The blocks of a cluster, and the progress of the one that runs.
#[derive(Debug)]
pub struct BlockRunner {
    project: Project,
    refusals: Refusals,
    /// Whether the last command ended at a question. The reader may answer it until the next command starts.
    has_question: bool,
    /// Whether a join must settle before the next command.
    has_join: bool,
    index: usize,
    commands: Vec<Command>,
    progress: Progress,
    results: Vec<Result<BlockReply, String>>,
}

/// How far the current command has got.
#[derive(Debug)]
enum Progress {
    NotStarted,
    Delayed(Delay),
    /// It runs, after a delay of this length.
    Running(Box<RunningCommand>, Millis),
}

#[derive(Debug, Deserialize)]
pub(super) struct ArticleRequest {
    blocks: Vec<String>,
    /// Whether the frame replays a run that has the article's ids and pairs already.
    #[serde(default)]
    resumed: bool,
}

#[derive(Debug, Deserialize)]
pub(super) struct RunBlockRequest {
    pub(super) index: usize,
    /// The reader's edit.
    pub(super) text: Option<String>,
}

#[derive(Serialize)]
pub(super) struct ArticleReply {
    id: u64,
    blocks: Vec<BlockSummary>,
}

#[derive(Serialize)]
struct BlockSummary {
    kind: &'static str,
    editable: String,
}

#[derive(Serialize)]
pub(super) struct RunBlockReply {
    id: u64,
    commands: Vec<CommandResult>,
}

#[derive(Serialize)]
struct CommandResult {
    prompt: String,
    text: String,
    lines: Vec<String>,
    /// Notes with the decoded text of values that redis-cli printed as escaped bytes.
    notes: Vec<String>,
    /// The indices of the lines that the article shows.
    quoted: Vec<usize>,
    failed: bool,
    #[serde(rename = "open")]
    is_running: bool,
    waited: u64,
}

impl ArticleRequest {
    #[inline(never)]
    pub(super) fn open(
        self,
        id: u64,
        session: &mut Session,
    ) -> Result<(BlockRunner, ArticleReply), String> {
        let (mut blocks, mut starts, mut line) = (Vec::new(), Vec::new(), 0);
        let read = self.blocks.iter().try_for_each(|text| {
            starts.push(line);
            push_block(&mut blocks, text, line).map(|()| line += text.split('\n').count())
        });
        let project =
            read.and_then(|()| Project::new(blocks)).map_err(|ReadError { line, message }| {
                starts.retain(|start| *start <= line);
                format!(
                    "block {}, line {}: {message}",
                    starts.len(),
                    line + 1 - starts.last().unwrap_or(&0)
                )
            })?;
        let summaries = project.blocks.iter().map(|block| BlockSummary {
            kind: match block.kind {
                BlockKind::Commands => "commands",
                BlockKind::File(_) => "file",
                BlockKind::Output => "output",
            },
            editable: block.editable(),
        });
        let reply = ArticleReply { id, blocks: summaries.collect() };
        let runner = BlockRunner::new(project);
        if !self.resumed {
            runner.prepare(session)?;
        }
        Ok((runner, reply))
    }
}

impl BlockRunner {
    /// A runner that has run nothing yet.
    pub fn new(project: Project) -> BlockRunner {
        let starts_servers = project.starts_servers();
        let refusals = Refusals {
            stopped_node: starts_servers,
            unknown_node: starts_servers || project.options.contains_key("src"),
        };
        BlockRunner {
            project,
            refusals,
            has_question: false,
            has_join: false,
            index: 0,
            commands: Vec::new(),
            progress: Progress::NotStarted,
            results: Vec::new(),
        }
    }

    /// Gives the cluster its name, and the node ids and pairs of the article's output. Call it before the first block.
    pub fn prepare(&self, session: &mut Session) -> Result<(), String> {
        files::name_project(session, &self.project);
        let commands = self.project.commands().filter(|it| it.skip_reason.is_none());
        pins::apply(session, &commands.collect::<Vec<_>>())
    }

    /// Starts a block, or a reader's `edit` of its commands.
    #[inline(never)]
    pub fn start(
        &mut self,
        session: &mut Session,
        index: usize,
        edit: Option<&str>,
    ) -> Result<(), String> {
        let block = self.project.blocks.get(index).ok_or("there is no such block")?;
        self.commands = match (&block.kind, edit) {
            (BlockKind::File(_), Some(_)) => {
                return Err("send an edited file with `article`".into());
            }
            (_, None) => block.commands.clone(),
            (_, Some(edit)) => block
                .edited_commands(edit)
                .map_err(|it| format!("line {}: {}", it.line + 1, it.message))?,
        };
        self.index = index;
        files::write(session, &self.project, index);
        Ok(())
    }

    /// Continues the block. When it has ended, returns each command's reply, or the reason why it could not start.
    pub fn poll(&mut self, session: &mut Session) -> Option<Vec<Result<BlockReply, String>>> {
        while let Some(command) = self.commands.get(self.results.len()) {
            let next = match &mut self.progress {
                Progress::NotStarted => {
                    if std::mem::take(&mut self.has_question)
                        && session.run.as_ref().is_some_and(is_question)
                    {
                        interrupt(session);
                    }
                    let stated_wait = match command.timing {
                        Timing::Stated(length) => length,
                        Timing::Searched { .. } => Millis(0),
                    };
                    // A join continues during a `sleep`, so do not wait for it first.
                    let awaits_join =
                        sleep_us(&command.text).is_none() && std::mem::take(&mut self.has_join);
                    if stated_wait.0 == 0 && !awaits_join {
                        self.start_command(session, command.clone(), stated_wait)
                    } else {
                        Delay::start(session, stated_wait, awaits_join).map(Progress::Delayed)
                    }
                }
                Progress::Delayed(delay) => {
                    let length = delay.poll(session)?;
                    self.start_command(session, command.clone(), length)
                }
                Progress::Running(running, delay) => {
                    let mut reply = running.poll(0, session)?;
                    reply.waited_ms += delay.0;
                    self.has_join |= reply.has_join;
                    self.has_question = reply.unanswered.is_some();
                    self.results.push(Ok(reply));
                    Ok(Progress::NotStarted)
                }
            };
            self.progress = next.unwrap_or_else(|error| {
                self.results.push(Err(error));
                Progress::NotStarted
            });
        }
        Some(std::mem::take(&mut self.results))
    }

    fn start_command(
        &self,
        session: &mut Session,
        mut command: Command,
        delay: Millis,
    ) -> Result<Progress, String> {
        files::provide(session, &self.project, self.index, &command);
        // The prose between two blocks may say to wait and to try again.
        let mut earlier = self.project.blocks[..self.index].iter().flat_map(|it| &it.commands);
        if self.results.is_empty()
            && command.timing == Timing::default()
            && earlier
                .rfind(|it| it.text == command.text)
                .is_some_and(|it| it.output.last() != command.output.last())
            && !command.output.is_empty()
        {
            command.timing = Timing::Searched { expiry_limit: Millis(u64::MAX) };
        }
        if let Some(run) = &session.run {
            container_names::translate(&mut command, &self.project, run.world().spec());
        }
        let running = BlockCommand::of(&command, self.refusals).start(session)?;
        Ok(Progress::Running(Box::new(running), delay))
    }

    /// [`BlockRunner::poll`] for request `id`.
    pub(super) fn poll_request(&mut self, id: u64, session: &mut Session) -> Option<RunBlockReply> {
        let results = self.poll(session)?;
        let commands = self.commands.drain(..).zip(results).map(
            |(Command { prompt, text, output, .. }, result)| {
                let (lines, failed, open, waited) = match result {
                    Ok(reply) => (reply.lines, reply.failed, reply.is_running, reply.waited_ms),
                    Err(error) => (vec![error], true, false, 0),
                };
                let notes = lines.iter().filter_map(|it| bytes_note(session.page.lang, it));
                let notes = notes.take(MAX_NOTES).collect();
                let quoted = quoted_lines(&output, &lines);
                CommandResult {
                    prompt,
                    text,
                    lines,
                    notes,
                    quoted,
                    failed,
                    is_running: open,
                    waited,
                }
            },
        );
        Some(RunBlockReply { id, commands: commands.collect() })
    }
}
