//! Tracks how the undisturbed run of a script changes settings and files, and records the first change whose real
//! effect a rehearsal cannot judge.

use super::changes::{ChangeTracker, Line};
use super::coverage::{
    depends_on_memory, first_unlisted_change, first_use_of_data, has_logins, is_covered,
    keeps_permissions,
};
use super::rewrite;
use super::snapshot::{NodeSnapshot, Settings, changed_directives};
use crate::analysis::preconditions::check_endpoints;
use crate::analysis::settings::is_per_node;
use crate::analysis::{Cluster, Error, Script};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::Config;
use slotlab_common::model::spec::{ContainerIx, Server};
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::World;
use slotlab_engine::sim::terminal::observed::ScriptView;
use slotlab_engine::sim::terminal::unmodelled::Unmodelled;
use std::sync::Arc;

/// A pseudo directive name that represents the ACL users.
pub(super) const USERS: &str = "ACL";

/// A program that the script has started.
#[derive(Clone, Copy)]
struct Call {
    started_at: Time,
    line: u32,
}

/// How far the script has run.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Position {
    calls: u64,
    has_ended: bool,
}

pub(super) struct Audit<'a> {
    cluster: &'a Cluster,
    script: &'a Script,
    /// By container: the nodes before the script, and at the last update.
    initial: Vec<Option<Arc<NodeSnapshot>>>,
    running: Vec<Option<Arc<NodeSnapshot>>>,
    /// By container: each server as it would start.
    starts: Vec<Option<Server>>,
    /// Each path that the script has written or removed, with its new text.
    edits: Vec<(String, Option<Arc<str>>)>,
    calls: Vec<Call>,
    /// Where the script was when the files were last compared.
    compared_at: Option<Position>,
    /// The last lines that changed a Compose file, and that rewrote a configuration file.
    definition_line: Option<u32>,
    rewrite_line: Option<u32>,
    /// Each changed setting, with the last line that changed it.
    pub(super) lines: Vec<(&'static str, u32)>,
    /// The last line after which a user's earlier password no longer works.
    pub(super) password_line: Option<u32>,
    /// The first change that cannot be judged, which prevents the script from passing.
    pub(super) unjudged_change: Option<Error>,
}

impl<'a> Audit<'a> {
    pub(super) fn new(
        cluster: &'a Cluster,
        script: &'a Script,
        world: &World,
        changes: &ChangeTracker,
    ) -> Audit<'a> {
        Audit {
            cluster,
            script,
            initial: changes.snapshots.clone(),
            running: changes.snapshots.clone(),
            starts: world.container_ixs().map(|ix| world.server(ix).cloned()).collect(),
            edits: Vec::new(),
            calls: Vec::new(),
            compared_at: None,
            definition_line: None,
            rewrite_line: None,
            lines: Vec::new(),
            password_line: None,
            unjudged_change: None,
        }
    }

    /// Compares the running nodes. Fails if a node's addresses or paths have changed, since no result holds then.
    pub(super) fn check_settings(
        &mut self,
        world: &World,
        changes: &ChangeTracker,
    ) -> Result<(), Error> {
        let (line, before) = (
            changes.key.line.number,
            std::mem::replace(&mut self.running, changes.snapshots.clone()),
        );
        for (ix, new) in world.container_ixs().zip(&changes.snapshots) {
            let Some(new) = new.as_ref().map(|it| &it.settings) else { continue };
            let Some(old) = settings_of(&before, ix) else {
                self.check_new_node(world, line, ix, &new.config);
                continue;
            };
            let names = changed_directives(&old.config, &new.config);
            if let Some(name) = names.iter().find(|it| is_per_node(it)) {
                return Err(self.error(world, "what-if-untried.setting", line, Some(ix), name));
            }
            self.rewrite_line =
                (old.rewritten != new.rewritten).then_some(line).or(self.rewrite_line);
            self.compare(world, ix, [old, new], &|_| line);
        }
        check_endpoints(self.cluster, world)
    }

    /// Checks the settings of a node that the script has added. Default values, and values that another node has, are
    /// accepted.
    fn check_new_node(&mut self, world: &World, line: u32, ix: ContainerIx, new: &Config) {
        let default = Config::default();
        let is_on_other_node =
            |name: &str| self.cluster.configs().any(|it| it.get(name) == new.get(name));
        let mut names = changed_directives(&default, new).into_iter();
        if let Some(name) = names
            .find(|it| !is_per_node(it) && !is_on_other_node(it) && !is_covered(it, &default, new))
        {
            self.note(world, message_of(name), line, Some(ix), name);
        }
    }

    /// Records the changed settings of a node. They are judged against the node before the script, so that a script may
    /// undo its own changes.
    fn compare(
        &mut self,
        world: &World,
        ix: ContainerIx,
        [old, new]: [&Settings; 2],
        line_of: &dyn Fn(&str) -> u32,
    ) {
        if old == new {
            return;
        }
        let initial = settings_of(&self.initial, ix).unwrap_or(old).clone();
        for name in changed_directives(&old.config, &new.config) {
            self.set_line(name, line_of(name));
            if initial.config.get(name) != new.config.get(name)
                && !is_covered(name, &initial.config, &new.config)
            {
                self.note(world, message_of(name), line_of(name), Some(ix), name);
            }
        }
        if old.users != new.users {
            if old.config.requirepass == new.config.requirepass {
                self.set_line(USERS, line_of("user"));
                let mut users = old.users.iter().filter(|it| it.enabled);
                if users.any(|old| !new.users.iter().any(|it| has_logins(old, it))) {
                    self.password_line = Some(line_of("user"));
                }
            } else {
                self.password_line = Some(line_of("requirepass"));
            }
            let mut users = initial.users.iter().filter(|it| it.enabled);
            if let Some(user) = users.find(|old| {
                !new.users.iter().any(|it| it.name == old.name && keeps_permissions(old, it))
            }) {
                let name = String::from_utf8_lossy(&user.name);
                self.note(world, "what-if-untried.user", line_of("user"), Some(ix), &name);
            }
        }
    }

    fn set_line(&mut self, name: &'static str, line: u32) {
        self.lines.retain(|(setting, _)| *setting != name);
        self.lines.push((name, line));
    }

    /// Compares the files. If nodes would now start differently, it returns the line and those nodes.
    pub(super) fn check_files(&mut self, world: &World) -> Option<(Line, Vec<ContainerIx>)> {
        let (script, progress) = (ScriptView::of(world)?, Script::progress(world));
        let now = Position { calls: progress.calls, has_ended: progress.end.is_some() };
        if self.compared_at.replace(now) == Some(now) {
            return None;
        }
        let (write, first_line) =
            (script.last_write(), self.calls.last().map_or(1, |call| call.line));
        self.calls.push(Call { started_at: world.now(), line: progress.line });
        let before = std::mem::replace(&mut self.edits, script.edits());
        if before == self.edits {
            return None;
        }
        // The shell runs several lines without a pause, and any of them may have written.
        let text = self.script;
        let line_of = |word: &str| {
            (first_line..write.line + 1)
                .rfind(|it| text.line(*it).contains(word))
                .unwrap_or(write.line)
        };
        let previous_setting = self.lines.last().copied();
        let nodes = self.compare_starts(world, script, &line_of);
        for (path, _) in self.edits.clone().iter().filter(|it| !before.contains(it)) {
            let line = line_of(path.rsplit('/').next().unwrap_or(path));
            let is_outside =
                !path.starts_with(&world.project_folder()) && !path.starts_with("/tmp/");
            let has_suffix = |suffixes: &[&str]| suffixes.iter().any(|it| path.ends_with(it));
            if has_suffix(&[".yml", ".yaml", ".env"]) {
                self.definition_line = Some(line);
            } else if has_suffix(&[".rdb", ".aof", ".manifest"])
                || is_outside
                    && nodes.is_empty()
                    && (has_suffix(&[".conf", ".acl"]) || path.starts_with("/etc/"))
            {
                let name = path.strip_prefix(&(world.project_folder() + "/")).unwrap_or(path);
                self.note(world, "what-if-untried.file", line, None, name);
            }
        }
        let number = self
            .lines
            .last()
            .filter(|it| Some(**it) != previous_setting)
            .map_or(write.line, |(_, line)| *line);
        (!nodes.is_empty()).then_some((Line { number, caller: write.caller }, nodes))
    }

    fn compare_starts(
        &mut self,
        world: &World,
        script: ScriptView<'_>,
        line_of: &dyn Fn(&str) -> u32,
    ) -> Vec<ContainerIx> {
        let servers: Vec<_> =
            world.container_ixs().filter(|ix| settings_of(&self.running, *ix).is_some()).collect();
        let added = world.container_ixs().skip(self.starts.len());
        self.starts.extend(added.map(|ix| world.server(ix).cloned()));
        let (mut nodes, line) = (Vec::new(), script.last_write().line);
        for (ix, start) in script.next_starts(&servers) {
            let Ok(new) = start.map_err(|reason| {
                self.note(world, "what-if-untried.setting", line, Some(ix), &reason)
            }) else {
                continue;
            };
            let Some(old) = self.starts[usize::from(ix.0)].replace(new.clone()) else { continue };
            if (&old.config, &old.config_error, &old.startup_error)
                == (&new.config, &new.config_error, &new.startup_error)
            {
                continue;
            }
            nodes.push(ix);
            if settings_of(&self.running, ix).is_some_and(|it| it.rewritten.is_some()) {
                self.note(world, "what-if-untried.rewritten", line, Some(ix), "");
            } else if new.config_error.is_none() {
                let [old, new] = [old, new].map(|it| Settings::at_start(&it.config));
                self.compare(world, ix, [&old, &new], line_of);
            }
        }
        nodes
    }

    /// Runs the final checks, after the script has ended.
    pub(super) fn finish(&mut self, world: &World) {
        let Some(script) = ScriptView::of(world) else { return };
        if let Some((line, effect)) = script.unmodelled() {
            let (id, node, name) = match effect {
                Unmodelled::AddressOrder(ix, other) => {
                    ("what-if-untried.address", Some(*ix), world.name(*other))
                }
                Unmodelled::ServiceKey(key) => ("what-if-untried.service", None, key.as_str()),
                Unmodelled::File(path) => ("what-if-untried.file", None, path.as_str()),
            };
            self.note(world, id, *line, node, name);
        }
        if let Some(line) = self.definition_line
            && let Some(ix) = script.outdated_server()
        {
            self.note(world, "what-if-untried.definition", line, Some(ix), world.name(ix));
        }
        if self.cluster.is_pasted() {
            self.check_unlisted(world);
        }
        if let Some(line) = self.rewrite_line.filter(|_| !self.cluster.is_pasted())
            && let Some((id, ix, name)) = rewrite::conflict(world, self.script)
        {
            self.note(world, id, line, Some(ix), name);
        }
    }

    /// Looks for changes to what a pasted listing does not show. Its copy lacks the real ACL users, and has defaults
    /// for the settings that were not pasted.
    fn check_unlisted(&mut self, world: &World) {
        let users = self.cluster.configs().flat_map(Config::users);
        let users = users.map(|it| String::from_utf8_lossy(&it.name).into_owned()).collect();
        let is_assumed = |name: &str| {
            self.lines.iter().all(|(setting, _)| *setting != name)
                && self.cluster.configs().all(|it| it.get(name) == Config::default().get(name))
        };
        if let Some((time, id, name)) = first_unlisted_change(world, users, &is_assumed)
            && let Some(line) = self.line_at(time)
        {
            self.note(world, id, line, None, &name);
        }
    }

    pub(super) fn has_rewritten(&self) -> bool {
        self.rewrite_line.is_some()
    }

    /// The first line that relies on data which a copy lacks.
    pub(super) fn data_line(&self, world: &World) -> Option<u32> {
        self.line_at(first_use_of_data(world)?)
    }

    /// The line of the last program that the script had started by `time`.
    pub(super) fn line_at(&self, time: Time) -> Option<u32> {
        self.calls.iter().rfind(|call| call.started_at <= time).map(|call| call.line)
    }

    /// Records a change that cannot be judged, unless one is recorded already. `id` names its message.
    fn note(&mut self, world: &World, id: &str, line: u32, node: Option<ContainerIx>, name: &str) {
        if self.unjudged_change.is_none() {
            self.unjudged_change = Some(self.error(world, id, line, node, name));
        }
    }

    fn error(
        &self,
        world: &World,
        id: &str,
        line: u32,
        node: Option<ContainerIx>,
        name: &str,
    ) -> Error {
        let node_name =
            node.map_or("", |ix| self.cluster.member(ix).map_or(world.name(ix), |it| &it.name));
        let name = self.script.secrets(&self.cluster.spec).mask(name);
        let args = [
            ("line", line.to_string().into()),
            ("node", node_name.into()),
            ("name", name.as_str().into()),
        ];
        let message = |lang| {
            let excess =
                node.filter(|_| name == "maxmemory").and_then(|ix| memory_excess(lang, world, ix));
            let advice_id = match id {
                "what-if-untried.address" => Some("what-if-untried.fix-addresses"),
                "what-if-untried.definition" | "what-if-untried.default" => None,
                _ => Some("what-if-untried"),
            };
            let parts = [Some(text(lang, id, &args)), excess, advice_id.map(|id| word(lang, id))];
            parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
        };
        Error::Script(Lang::ALL.map(message).into())
    }
}

fn settings_of(snapshots: &[Option<Arc<NodeSnapshot>>], ix: ContainerIx) -> Option<&Settings> {
    Some(&snapshots.get(usize::from(ix.0))?.as_ref()?.settings)
}

fn message_of(directive: &str) -> &'static str {
    if depends_on_memory(directive) { "what-if-untried.memory" } else { "what-if-untried.setting" }
}

/// A sentence, if a node's pasted `used_memory` is above its present limit.
fn memory_excess(lang: Lang, world: &World, ix: ContainerIx) -> Option<String> {
    let used = ListedServer::of(world.spec().container(ix)?).used_memory?;
    let limit = world.node(ix)?.config().number("maxmemory")?.unsigned_abs();
    let args = [("used", used), ("limit", limit)].map(|(name, bytes)| {
        (name, format!("{}.{}", bytes >> 20, (bytes % (1 << 20) * 10) >> 20).into())
    });
    (1..used).contains(&limit).then(|| text(lang, "what-if-untried.excess", &args))
}
