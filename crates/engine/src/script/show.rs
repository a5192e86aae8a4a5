//! Read-only directives that print the log, a node's view of the cluster, or the packets in flight.

use crate::script::directive_args::DirectiveArgs;
use crate::script::fingerprint::fingerprint;
use crate::script::log_lines::line;
use crate::script::{Runner, ScriptError};
use crate::sim::{
    ContainerState, Entry, EntryKind, EntrySource, PacketInfo, Place, World, find_cause,
};
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::order::Arrange;

impl Runner {
    /// Formats the log entries up to the current time that have not been shown yet. If `words` is not empty, keeps only
    /// lines that contain one of them.
    pub(super) fn show_new(&mut self, words: &[String]) -> Result<String, ScriptError> {
        let shown = self.last_shown;
        let timeline = self.timeline_mut()?;
        let mut out = String::new();
        for entry in timeline.log().iter().filter(|entry| shown < Some(entry.id)) {
            if !is_printed(entry) {
                continue;
            }
            let text = line(timeline.world(), entry);
            if words.is_empty() || words.iter().any(|word| text.contains(word.as_str())) {
                out += &text;
                out.push('\n');
            }
        }
        let last = timeline.log().last().map(|entry| entry.id);
        self.last_shown = last;
        Ok(out)
    }

    pub(super) fn why(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let wanted = words.rest();
        let timeline = self.timeline_mut()?;
        let world = timeline.world();
        let is_match = |entry: &&Entry| {
            let text = line(world, entry);
            entry.logged().is_none() && wanted.iter().all(|word| text.contains(word.as_str()))
        };
        let found = timeline.log().iter().rfind(is_match).ok_or("the log has no such line")?;
        let mut out = String::new();
        let mut next = Some(found);
        let source_of = |id| world.container_of(id).map(EntrySource::Container);
        while let Some(entry) = next {
            out += &format!("{}\n", line(world, entry));
            if let Some(crate::sim::Cause::Packet { kind, from, .. }) = entry.cause {
                out += &format!("            because of {kind:?} from {}\n", place(world, from));
            }
            next = find_cause(timeline.log(), entry, &source_of);
        }
        Ok(out)
    }

    pub(super) fn log(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        const MAX: usize = 20;
        let wanted = words.rest();
        let timeline = self.timeline_mut()?;
        let lines = timeline
            .log()
            .iter()
            .filter(|entry| is_printed(entry))
            .map(|entry| line(timeline.world(), entry));
        let lines: Vec<String> =
            lines.filter(|text| wanted.iter().all(|word| text.contains(word.as_str()))).collect();
        let skipped = lines.len().saturating_sub(MAX);
        Ok(lines[skipped..].iter().map(|text| format!("{text}\n")).collect())
    }

    pub(super) fn output(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let world = timeline.world();
        let ix = words.container(world)?;
        words.expect_end()?;
        let job = world.job_of(ix).ok_or_else(|| format!("{} ran no redis-cli", world.name(ix)))?;
        let mut text = String::new();
        for entry in timeline.log().iter().filter(|entry| entry.source == EntrySource::Client(job))
        {
            match &entry.kind {
                EntryKind::Output(output) => text += &String::from_utf8_lossy(&output.bytes),
                EntryKind::Ended(code) => text += &format!("(exit code {code})\n"),
                _ => {}
            }
        }
        Ok(text)
    }

    /// The lines of a server's own log that have one of the words.
    pub(super) fn logs(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let ix = words.container(timeline.world())?;
        let wanted = words.rest();
        let mut out = String::new();
        for entry in
            timeline.log().iter().filter(|entry| entry.source == EntrySource::Container(ix))
        {
            let Some(line) = entry.logged().map(|line| line.format(entry.at)) else { continue };
            if wanted.is_empty() || wanted.iter().any(|word| line.contains(word.as_str())) {
                out += &format!("{line}\n");
            }
        }
        Ok(out)
    }

    pub(super) fn hash(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        words.expect_end()?;
        let timeline = self.timeline_mut()?;
        Ok(format!("{:016x}\n", fingerprint(timeline.world(), timeline.log())))
    }
}

/// Whether scripts print this entry. They omit their own actions, program output and the servers' own logs.
fn is_printed(entry: &Entry) -> bool {
    !matches!(entry.kind, EntryKind::Action(_) | EntryKind::Output(_) | EntryKind::Logged(_))
}

pub(super) fn nodes(world: &World, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
    let ix = words.container(world)?;
    words.expect_end()?;
    let node = world.node(ix).ok_or_else(|| format!("{} does not serve", world.name(ix)))?;
    let mut view = node.cluster().topology().nodes;
    view.arrange_by(|line| (line.address.port, line.id));
    let mut out = String::new();
    for row in &view {
        let master = row.master.map_or("-".into(), |id| world.name_of(id));
        let link = if row.connected { "connected" } else { "disconnected" };
        let slots = row.slots.to_string();
        let name = world.name_of(row.id);
        let (flags, epoch) = (row.flags, row.config_epoch);
        let text = format!("{name} {flags} {master} epoch {epoch} {link} {slots}");
        out += text.trim_end();
        out.push('\n');
    }
    Ok(out)
}

pub(super) fn info(world: &World, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
    let ix = words.container(world)?;
    words.expect_end()?;
    let mut world = world.clone();
    let client = world.open(ix);
    let Some(Reply::Verbatim(text) | Reply::Bulk(text)) = world.call(client, "CLUSTER INFO") else {
        return Err(format!("{} does not answer", world.name(ix)));
    };
    let text = String::from_utf8_lossy(&text).into_owned();
    let kept_lines = text.lines().filter(|line| !line.contains("messages"));
    Ok(kept_lines.map(|line| format!("{line}\n")).collect())
}

pub(super) fn truth(world: &World, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
    words.expect_end()?;
    Ok(world.container_ixs().map(|ix| truth_line(world, ix)).collect())
}

pub(super) fn packets(world: &World, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
    words.expect_end()?;
    Ok(world.packets().iter().map(|(info, _)| packet(world, info)).collect())
}

/// A container's actual state and, if it runs a node, that node's role, epoch and offset.
fn truth_line(world: &World, ix: slotlab_common::model::ContainerIx) -> String {
    let state = match world.state(ix) {
        ContainerState::Absent => "absent".into(),
        ContainerState::Created => "created".into(),
        ContainerState::Starting => "starting".into(),
        ContainerState::Loading => "loading".into(),
        ContainerState::Running => "running".into(),
        ContainerState::Asleep(_) => "asleep".into(),
        ContainerState::Paused => "paused".into(),
        ContainerState::Exited(code) => format!("exited ({code})"),
    };
    let Some(node) = world.node(ix) else { return format!("{} {state}\n", world.name(ix)) };
    let cluster = node.cluster();
    let role = match cluster.my_master() {
        Some(master) => format!("replica of {}", world.name_of(master)),
        None if cluster.is_replica() => "replica".into(),
        None => "master".into(),
    };
    let cluster_state = if cluster.state_ok() { "ok" } else { "fail" };
    let epoch = cluster.current_epoch();
    let (known, offset) = (cluster.known_count(), node.replication().offset());
    let name = world.name(ix);
    format!(
        "{name} {state}, {role}, epoch {epoch}, offset {offset}, knows {known}, sees {cluster_state}\n"
    )
}

/// Formats a packet as one line.
pub(super) fn packet(world: &World, info: &PacketInfo) -> String {
    let (from, to) = (place(world, info.from), place(world, info.to));
    format!("{:?} {from} -> {to}\n", info.kind)
}

fn place(world: &World, place: Place) -> String {
    match place {
        Place::Host => "host".into(),
        Place::Container(ix) => world.name(ix).to_owned(),
    }
}
