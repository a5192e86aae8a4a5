//! Groups an article's code blocks into projects, each of which shares one simulated cluster, and enforces their size
//! limits.

use super::ReadError;
use super::block::{Block, BlockKind, link_waits, unprinted_command};
use super::commands::{Command, MAX_COMMANDS, check_output_limit, link_answers, link_clients};
use super::header::BlockOptions;
use crate::labs::opening::is_compose;
use slotlab_client_tools::compose::Files;
use slotlab_client_tools::shell::prompt::Pattern;
use slotlab_common::model::history::MAX_FILES;
use slotlab_common::primitives::quote::for_shell;
use slotlab_ui_protocol::messages::lab::EMPTY_LAB;

/// The maximum number of clusters in an article. `embed/blocks.js` has the same limit.
const MAX_CLUSTERS: usize = 50;
const MAX_TEXT_MB: usize = 1;

/// A command that prepares what a Compose file needs.
static PREPARATION: Pattern = Pattern::new(
    r"^(?:sudo )?(?:mkdir|cd|cp|touch|chmod|vim?|nano|cat|sed|echo|for|export|docker (?:network create|build|pull)) ",
);

/// A command that starts a server.
static SERVER_START: Pattern = Pattern::new(
    r"^(?:.*(?:[;&]|\bdo) )? *(?:sudo |nohup )?(?:\S*(?:redis|valkey)-server(?: +(?:--[a-uw-z]|[^- ])|$)|docker run (?:.* )?(?:-d|--detach) )",
);

/// The blocks of one cluster.
#[derive(Clone, Debug)]
pub struct Project {
    /// The options that the cluster starts with.
    pub options: BlockOptions,
    /// The blocks in the article's order. There is at least one.
    pub blocks: Vec<Block>,
}

/// Groups an article's blocks by cluster, as `embed/parts/block-clusters.js` does before an iframe exists.
pub fn group(blocks: &[Block], default_name: Option<&str>) -> Result<Vec<Project>, ReadError> {
    let mut clusters: Vec<(&str, Vec<Block>)> = Vec::new();
    let (mut previous, mut continued_index) = (None, None);
    for block in blocks {
        let own_name = block.options.get("cluster").map(String::as_str);
        let name = own_name.or(default_name).unwrap_or_default();
        let is_output = block.kind == BlockKind::Output;
        let implied_index = if is_output {
            previous
        } else {
            continued_index.filter(|_| !block.options.contains_key("topic"))
        };
        let index = implied_index
            .filter(|_| own_name.is_none() && !block.names_lab())
            .or_else(|| clusters.iter().position(|it| !name.is_empty() && it.0 == name))
            .unwrap_or(clusters.len());
        if index == MAX_CLUSTERS {
            return Err(ReadError::over_limit(block.line, "article", MAX_CLUSTERS, "clusters"));
        }
        if is_output && block.commands.is_empty() && previous != Some(index) {
            return Err(ReadError::at(block.line, "the previous live block has another cluster"));
        }
        if index == clusters.len() {
            clusters.push((name, Vec::new()));
        }
        clusters[index].1.push(block.clone());
        previous = Some(index);
        if !block.files.is_empty() || is_empty_lab(&block.options) {
            continued_index = previous;
        }
    }
    clusters.into_iter().map(|(_, blocks)| Project::new(blocks)).collect()
}

impl Project {
    pub(crate) fn new(blocks: Vec<Block>) -> Result<Project, ReadError> {
        let first = blocks.first().ok_or_else(|| ReadError::at(0, "there is no block"))?;
        let mut options = first.options.clone();
        if !first.files.is_empty() && !first.names_lab() {
            options.insert("lab".into(), EMPTY_LAB.into());
        }
        let (mut commands, mut files, mut bytes) = (0, 0, 0);
        for block in &blocks {
            block.commands.iter().try_for_each(check_output_limit)?;
            commands += block.commands.len();
            files += block.files.len();
            bytes += block.bytes;
            for (count, limit, unit) in [
                (commands, MAX_COMMANDS, "commands"),
                (files, MAX_FILES, "files"),
                (bytes.div_ceil(1 << 20), MAX_TEXT_MB, "MB of text"),
            ] {
                if limit < count {
                    return Err(ReadError::over_limit(block.line, "cluster", limit, unit));
                }
            }
        }
        let mut project = Project { options, blocks };
        project.add_implied_start();
        super::skipped::mark(&mut project.blocks, is_empty_lab(&project.options));
        link_answers(project.blocks.iter_mut().flat_map(|block| &mut block.commands));
        link_clients(project.blocks.iter_mut().flat_map(|block| &mut block.commands));
        link_waits(&mut project.blocks);
        if project.starts_servers() {
            super::host::mark_other_hosts(&mut project.blocks);
        }
        Ok(project)
    }

    /// The commands of all blocks.
    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.blocks.iter().flat_map(|block| &block.commands)
    }

    /// Whether the article starts servers of its own, rather than only using those of a lab.
    pub(crate) fn starts_servers(&self) -> bool {
        let mut lines = self.commands().flat_map(|it| it.text.lines());
        is_empty_lab(&self.options)
            || lines.any(|it| {
                (it.contains("-server") || it.contains(" run ")) && SERVER_START.is_match(it)
            })
    }

    /// Inserts `docker compose up -d` if needed: many articles print a Compose file and say only in prose to start it.
    fn add_implied_start(&mut self) {
        let files = || self.blocks.iter().flat_map(|block| &block.files);
        let Some(path) = files().find(|file| is_compose(&file.text)).map(|it| &it.path) else {
            return;
        };
        let has_up =
            |line: &str| line.contains("compose") && line.split([' ', ';']).any(|it| it == "up");
        let is_start_command =
            |it: &Command| has_up(&it.text) || it.text.starts_with("redis-server ");
        let has_script =
            files().flat_map(|file| file.text.lines()).any(|it| !it.contains('#') && has_up(it));
        if !is_empty_lab(&self.options) || has_script || self.commands().any(is_start_command) {
            return;
        }
        let text = match Files::new().with(path, "").compose_file() {
            Some(_) => "docker compose up -d".to_owned(),
            None => format!("docker compose -f {} up -d", for_shell(path)),
        };
        let needs_servers =
            |it: &Command| !PREPARATION.is_match(&it.text) || it.text.contains("-cli");
        let Some((at, block)) = self
            .blocks
            .iter_mut()
            .find_map(|it| Some((it.commands.iter().position(needs_servers)?, it)))
        else {
            return;
        };
        block.commands.insert(at, unprinted_command(text, block.line));
    }
}

pub(super) fn is_empty_lab(options: &BlockOptions) -> bool {
    options.get("lab").is_some_and(|lab| lab == EMPTY_LAB)
}
