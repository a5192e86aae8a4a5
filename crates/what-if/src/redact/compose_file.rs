//! Keeps the part of a Compose file that the simulation reads.

use super::conf_text::MASK;
use super::names::file_name;
use super::usage::Usage;
use slotlab_client_tools::compose::inputs::rewrite;
use std::collections::BTreeSet;

/// The keys that place a container in the project. They stay for every service.
const LAYOUT_KEYS: &str = "image platform container_name hostname network_mode networks ports \
    expose links extra_hosts depends_on restart scale profiles";
/// The further keys of a simulated service that stay as they are.
const CONTAINER_KEYS: &str = "working_dir tty stdin_open volumes volumes_from tmpfs configs secrets \
    read_only ulimits stop_signal stop_grace_period init user privileged cap_add sysctls mem_limit cpus";

impl Usage {
    /// A file from which nothing has to go keeps its layout.
    pub(super) fn reduce_compose_file(&mut self, text: &str) -> String {
        let (mut before, mut values, mut kept_values) =
            (String::new(), BTreeSet::new(), BTreeSet::new());
        let reduced = rewrite(text, &mut |path, value| {
            let kept = self.reduce_value(path, &before, value);
            kept.iter().for_each(|it| self.note_variables(it));
            values.extend((!value.is_empty()).then(|| value.to_owned()));
            kept_values.extend(kept.clone());
            value.clone_into(&mut before);
            kept
        });
        let may_have_comment = |line: &str| {
            line.trim_start().starts_with('#') || line.contains(" #") || line.contains("\t#")
        };
        let has_comment = text.lines().any(|line| may_have_comment(line) && !self.is_public(line));
        // The values under an `x-` key stay with the services that use them.
        let is_public = |value: &String| {
            let lines = || text.lines().filter(|line| line.contains(value));
            lines().next().is_some() && lines().all(|line| self.is_public(line))
        };
        let has_loss = reduced.is_empty() || !values.difference(&kept_values).all(is_public);
        if has_loss || has_comment { reduced } else { text.into() }
    }

    /// `before` is the value that precedes it in the file.
    fn reduce_value(&mut self, path: &[&str], before: &str, value: &str) -> Option<String> {
        match *path {
            ["services", name, ref path @ ..] => {
                return self.reduce_service(name, path, before, value);
            }
            ["include", .., "env_file"] | ["include", .., "env_file", _] => {
                self.env_files.add(file_name(value));
                self.note_files(value);
            }
            ["include" | "x-slotlab-create-output", ..] => self.note_files(value),
            ["configs" | "secrets", name, "content"] => {
                return Some(if self.files.has(name) {
                    self.reduce_inline_file(value)
                } else {
                    String::new()
                });
            }
            ["configs" | "secrets", name, "environment"] if self.files.has(name) => {
                self.variables.add(value)
            }
            ["volumes", _, "driver_opts", "type" | "device"] if value == "tmpfs" => {}
            ["version" | "name"]
            | ["networks" | "volumes" | "configs" | "secrets", _]
            | [
                "networks" | "volumes" | "configs" | "secrets",
                _,
                "name" | "external" | "driver",
                ..,
            ]
            | ["configs" | "secrets", _, "file" | "environment"]
            | ["networks", _, "ipam" | "internal" | "attachable" | "enable_ipv6", ..]
            | ["networks", _, "driver_opts", "ipvlan_mode" | "parent"] => {}
            _ => return None,
        }
        Some(value.into())
    }

    fn reduce_inline_file(&mut self, text: &str) -> String {
        if text.starts_with("#!") || text.contains("-cli ") {
            self.reduce_script(text)
        } else {
            self.reduce_conf(text)
        }
    }

    fn reduce_service(
        &mut self,
        name: &str,
        path: &[&str],
        before: &str,
        value: &str,
    ) -> Option<String> {
        // A service that is not known here may be the base of another.
        let known = self.services.iter().filter(|it| it.name == name);
        let is_simulated =
            known.map(|it| it.is_simulated).max().unwrap_or(!self.services.is_empty());
        let is_in = |keys: &str| keys.split(' ').any(|it| Some(&it) == path.first());
        match *path {
            [] | ["build"] | ["build", "context" | "dockerfile" | "target"] => {}
            ["deploy", "replicas" | "mode" | "restart_policy" | "resources", ..] => {}
            ["build", "dockerfile_inline"] => {
                return Some(self.reduce_dockerfile(value, is_simulated));
            }
            ["environment", _] if !is_simulated => return None,
            ["environment", key] | ["build", "args", key] => {
                let (name, value) = if key.is_empty() {
                    value.split_once('=').unwrap_or((value, ""))
                } else {
                    (key, value)
                };
                if !self.keeps_variable(name, value) {
                    return None;
                }
            }
            ["extends", ..] => self.note_files(value),
            // Only the interval is simulated, but Compose requires a test.
            ["healthcheck", "test", ..] if !is_simulated => {
                let is_keyword = ["CMD", "CMD-SHELL", "NONE"].contains(&value);
                return Some(if is_keyword { value } else { "true" }.into());
            }
            ["healthcheck", "test"] => return Some(self.reduce_script(value)),
            ["healthcheck", "test", _] if before == "CMD-SHELL" => {
                return Some(self.reduce_script(value));
            }
            ["healthcheck", "test", _] if !is_part_of_ping(before, value) => {
                return Some(MASK.into());
            }
            ["healthcheck", ..] => {}
            _ if is_in(LAYOUT_KEYS) => {}
            _ if !is_simulated => return None,
            ["command" | "entrypoint"] | ["post_start" | "pre_stop", _, "command"] => {
                return Some(self.reduce_command(value));
            }
            ["command" | "entrypoint", _] | ["post_start" | "pre_stop", _, "command", _] => {
                return Some(self.reduce_argument(before, value));
            }
            ["env_file", ..] => {
                self.env_files.add(file_name(value));
                self.note_files(value);
            }
            _ if is_in(CONTAINER_KEYS) => {}
            _ => return None,
        }
        Some(value.into())
    }
}

/// Whether a word of a health check is one that a call of redis-cli usually has, other than a literal password.
fn is_part_of_ping(before: &str, word: &str) -> bool {
    const WORDS: &str = "CMD CMD-SHELL NONE redis-cli valkey-cli ping PING cluster info";
    word.starts_with('$')
        || word.starts_with('-') && !word.contains('=')
        || ["-h", "-p"].contains(&before)
        || WORDS.split(' ').any(|it| it == word)
}
