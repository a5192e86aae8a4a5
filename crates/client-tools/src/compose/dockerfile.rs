//! Simulates building a service's image from its Dockerfile (`build:`).
//!
//! It supports FROM, ARG, ENV, COPY, ADD, WORKDIR, ENTRYPOINT and CMD in all stages. RUN is executed by
//! [`crate::shell`] on in-memory files. Package installations are assumed to succeed, and downloads are not simulated.
//! Running an unknown program sets the image's `has_unknown_changes`, and is reported once.

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::env::{Env, shorten};
use super::host_paths::is_absolute;
use super::image_contents::{self, ImageContents};
use super::model::Build;
use crate::shell::{Pause, ScriptRun, Syscall, SyscallResult};
use slotlab_common::model::files::{Files, normalize_path};
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::from_json;
use std::collections::BTreeSet;

/// The limit on build stages, and on the system calls of one RUN.
const MAX_STEPS: usize = 100;
/// The limit on the total size of an image's text files, in bytes.
const MAX_IMAGE_BYTES: usize = 4 << 20;

/// Directories assumed to exist in every image. A file copied to one of these paths goes inside it.
const STANDARD_DIRS: [&str; 8] =
    ["/", "/data", "/etc", "/tmp", "/opt", "/usr/bin", "/usr/local/bin", "/usr/local/etc"];

/// Finds an image that the project builds itself.
pub(super) type ImageLookup<'a> = dyn Fn(&str, &mut Diagnostics) -> Option<ImageContents> + 'a;

/// Builds the image. `caller` supplies the build arguments that the Compose file lists without a value.
pub(super) fn build(
    build: &Build,
    files: &Files,
    caller: &Env,
    images: &ImageLookup,
    diagnostics: &mut Diagnostics,
) -> ImageContents {
    let Some((at, text)) = source(build, files, diagnostics) else {
        return ImageContents {
            has_unknown_changes: true,
            folder: "/".into(),
            ..ImageContents::default()
        };
    };
    // Discard diagnostics for an application's image: it does not affect the cluster, and its sources are often
    // missing.
    let mut discarded = Diagnostics::default();
    let mentions_redis =
        ["redis", "valkey", "keydb"].iter().any(|name| text.to_lowercase().contains(name));
    let value = |(name, value): &(String, Option<String>)| {
        Some((name.clone(), value.as_deref().or(caller.get(name))?.to_owned()))
    };
    let mut builder = Builder {
        args: build.args.iter().filter_map(value).collect(),
        context: format!("./{}", normalize_path(&build.context.value).unwrap_or_default()),
        files,
        images,
        diagnostics: if mentions_redis { diagnostics } else { &mut discarded },
        stages: Vec::new(),
        globals: Env::default(),
        env: Env::default(),
        has_command: false,
        folders: BTreeSet::new(),
    };
    for (line, instruction, rest) in instructions(text) {
        let at = at.line(at.line.max(1) + line);
        builder.step(&instruction, &rest, &at);
        if MAX_STEPS < builder.stages.len() {
            builder.diagnostics.add_limit(&at, "stages", MAX_STEPS);
            break;
        }
    }
    let wanted = build.target.as_deref();
    let target_stage =
        wanted.and_then(|name| builder.stages.iter().position(|(stage, _)| stage == name));
    let last = target_stage.or(builder.stages.len().checked_sub(1));
    let image = last.map(|at| builder.stages.swap_remove(at).1).unwrap_or_default();
    ImageContents {
        has_unknown_changes: image.has_unknown_changes && (mentions_redis || image.has_redis),
        ..image
    }
}

/// The Dockerfile's text and where it begins.
fn source<'a>(
    build: &'a Build,
    files: &'a Files,
    diagnostics: &mut Diagnostics,
) -> Option<(FilePlace, &'a str)> {
    if let Some(inline) = &build.inline {
        return Some((inline.at.clone(), &inline.value));
    }
    let name = build.dockerfile.as_deref().unwrap_or("Dockerfile");
    let is_elsewhere =
        normalize_path(&build.context.value).is_none() || is_absolute(&build.context.value);
    let path = if is_elsewhere {
        format!("{}/{name}", build.context.value)
    } else {
        format!("./{}/{name}", build.context.value)
    };
    // Docker falls back to the name in lower case.
    let lower = path.strip_suffix("/Dockerfile").map(|folder| format!("{folder}/dockerfile"));
    let found = files.get_key_value(&path).or_else(|| files.get_key_value(&lower?));
    if found.is_none() {
        let file = if is_elsewhere { path } else { normalize_path(&path).unwrap_or(path) };
        diagnostics.add(
            &build.context.at,
            DiagnosticCode::SourceMissing,
            [("key", "build".into()), ("file", file)],
        );
    }
    found.map(|(path, text)| (FilePlace::file(path).line(1), text))
}

/// Splits a Dockerfile into instructions: line number from 0, keyword and arguments. A here-document is appended to the
/// arguments.
fn instructions(text: &str) -> Vec<(u32, String, String)> {
    let mut parsed = Vec::new();
    let mut lines = (0..).zip(text.lines());
    while let Some((number, line)) = lines.next() {
        let mut whole = line.trim().to_owned();
        if whole.is_empty() || whole.starts_with('#') {
            continue;
        }
        while let Some(start) = whole.strip_suffix('\\') {
            let Some((_, next)) = lines.next() else { break };
            let next = next.trim();
            whole =
                if next.starts_with('#') { format!("{start}\\") } else { format!("{start}{next}") };
        }
        let delimiter = whole.split_once("<<").map(|(_, delimiter)| {
            let delimiter: String = delimiter
                .trim_start_matches('-')
                .chars()
                .take_while(|c| !c.is_whitespace())
                .collect();
            delimiter.trim_matches(['"', '\'']).to_owned()
        });
        if let Some(delimiter) = delimiter.filter(|delimiter| !delimiter.is_empty()) {
            for (_, line) in lines.by_ref().take_while(|(_, line)| line.trim() != delimiter) {
                whole += "\n";
                whole += line;
            }
            whole += &format!("\n{delimiter}\n");
        }
        let (name, rest) = whole.split_once(char::is_whitespace).unwrap_or((&whole, ""));
        parsed.push((number, name.to_uppercase(), rest.trim_start().to_owned()));
    }
    parsed
}

struct Builder<'a> {
    args: Vec<(String, String)>,
    context: String,
    files: &'a Files,
    images: &'a ImageLookup<'a>,
    diagnostics: &'a mut Diagnostics,
    stages: Vec<(String, ImageContents)>,
    /// ARGs before the first FROM.
    globals: Env,
    /// ARG and ENV of the stage.
    env: Env,
    /// Whether the stage has a CMD of its own.
    has_command: bool,
    /// The folders that RUN has made.
    folders: BTreeSet<String>,
}

impl Builder<'_> {
    fn step(&mut self, instruction: &str, rest: &str, at: &FilePlace) {
        match instruction {
            "FROM" => return self.from(rest, at),
            "ARG" => return self.argument(rest, at),
            _ => {}
        }
        let raw = rest;
        let rest = self.env.interpolate(rest, at, &mut Diagnostics::default());
        let Some((_, stage)) = self.stages.last_mut() else { return };
        match instruction {
            "ENV" => {
                let pairs = match rest.split_once(char::is_whitespace) {
                    Some((name, value)) if !name.contains('=') => {
                        vec![(name.to_owned(), value.trim().to_owned())]
                    }
                    _ => {
                        let words = super::split::words(&rest).unwrap_or_default();
                        let pair = |word: String| {
                            word.split_once('=').map(|(a, b)| (a.to_owned(), b.to_owned()))
                        };
                        words.into_iter().filter_map(pair).collect()
                    }
                };
                for (name, value) in pairs {
                    self.env.set(&name, value.clone());
                    stage.variables.insert(name, value);
                }
            }
            "WORKDIR" => {
                let path = rest.trim_matches('"');
                stage.folder = absolute_path(&stage.folder, path);
            }
            "ENTRYPOINT" => {
                stage.entrypoint = words(raw);
                // The base image's CMD was meant for its own entrypoint.
                if !self.has_command {
                    stage.command.clear();
                }
            }
            "CMD" => (stage.command, self.has_command) = (words(raw), true),
            "COPY" | "ADD" => self.copy(&rest, at),
            "RUN" => self.run(raw, at),
            _ => {}
        }
    }

    fn from(&mut self, rest: &str, at: &FilePlace) {
        let rest = self.globals.interpolate(rest, at, &mut Diagnostics::default());
        let mut words = rest.split_whitespace().filter(|word| !word.starts_with("--"));
        let image = words.next().unwrap_or_default().to_owned();
        let name = words.nth(1).unwrap_or_default().to_owned();
        let earlier = self.stages.iter().find(|(stage, _)| *stage == image && !image.is_empty());
        let stage = earlier
            .map(|(_, stage)| stage.clone())
            .or_else(|| (self.images)(&image, self.diagnostics));
        let stage = stage.unwrap_or_else(|| image_contents::of(&image));
        (self.env, self.has_command) = (Env::default(), false);
        for (name, value) in &stage.variables {
            self.env.set(name, value.clone());
        }
        let name = if name.is_empty() { self.stages.len().to_string() } else { name };
        self.stages.push((name, stage));
    }

    fn argument(&mut self, rest: &str, at: &FilePlace) {
        let (name, default) =
            rest.split_once('=').map_or((rest.trim(), None), |(name, value)| (name, Some(value)));
        let given =
            self.args.iter().find(|(other, _)| other == name).map(|(_, value)| value.clone());
        let global = || self.globals.get(name).map(str::to_owned);
        let default = default.map(|text| text.trim_matches(['"', '\'']).to_owned());
        let Some(value) = given.or(default).or_else(global) else { return };
        let into = if self.stages.is_empty() { &mut self.globals } else { &mut self.env };
        let value = into.interpolate(&value, at, &mut Diagnostics::default());
        into.set(name, value);
    }

    fn copy(&mut self, rest: &str, at: &FilePlace) {
        let (line, body) = rest.split_once('\n').unwrap_or((rest, ""));
        let mut words: Vec<String> = if line.trim_start().starts_with('[') {
            from_json(line.trim()).unwrap_or_default()
        } else {
            super::split::words(line).unwrap_or_default()
        };
        let from = words.iter().find_map(|word| word.strip_prefix("--from=")).map(str::to_owned);
        words.retain(|word| !word.starts_with("--"));
        let Some(to) = words.pop() else { return };
        let Some((_, stage)) = self.stages.last() else { return };
        let (ends_like_folder, has_many_sources) =
            (to.ends_with('/') || to == ".", 1 < words.len());
        let to = absolute_path(&stage.folder, &to);
        let below = format!("{to}/");
        let folder = ends_like_folder
            || to == stage.folder
            || STANDARD_DIRS.contains(&to.as_str())
            || self.folders.iter().any(|made| *made == to || made.starts_with(&below))
            || stage.files.keys().any(|path| path.starts_with(&below));
        let mut copied: Vec<(String, String)> = Vec::new();
        for source in &words {
            if let Some(end) = source.strip_prefix("<<") {
                let text = body
                    .trim_end()
                    .strip_suffix(end.trim_matches(['"', '\'', '-']))
                    .unwrap_or(body);
                copied.push((to.clone(), text.to_owned()));
                continue;
            }
            let matches = self.sources(source, from.as_deref());
            if matches.is_empty() && from.is_none() && !source.contains("://") {
                let path = format!("{}/{source}", self.context);
                let args =
                    [("key", "COPY".into()), ("file", normalize_path(&path).unwrap_or(path))];
                self.diagnostics.add(at, DiagnosticCode::SourceMissing, args);
            }
            for (rest, text) in matches {
                let name = source.rsplit('/').next().unwrap_or(source);
                let path = match rest.as_str() {
                    "" if folder || has_many_sources => format!("{to}/{name}"),
                    "" => to.clone(),
                    rest => format!("{to}/{rest}"),
                };
                copied.push((path.replace("//", "/"), text));
            }
        }
        let Some((_, stage)) = self.stages.last_mut() else { return };
        let mut size: usize = stage.files.values().map(String::len).sum();
        for (path, text) in copied {
            size += text.len();
            if size < MAX_IMAGE_BYTES {
                stage.files.insert(path, text);
            } else {
                self.diagnostics.add_limit(at, "image-bytes", MAX_IMAGE_BYTES);
            }
        }
    }

    /// The files that a COPY source matches, with paths relative to the source. A single file has an empty path.
    fn sources(&self, source: &str, from: Option<&str>) -> Vec<(String, String)> {
        if let Some(from) = from {
            let stage = self.stages.iter().find(|(name, _)| name == from);
            let Some((_, stage)) = stage else { return Vec::new() };
            let source = source.trim_end_matches('/');
            let below = |path: &String| {
                let rest = path.strip_prefix(source)?;
                (rest.is_empty() || rest.starts_with('/'))
                    .then(|| rest.trim_start_matches('/').to_owned())
            };
            return stage
                .files
                .iter()
                .filter_map(|(path, text)| Some((below(path)?, text.clone())))
                .collect();
        }
        let Some(path) =
            normalize_path(&format!("{}/{}", self.context, source.trim_start_matches('/')))
        else {
            return Vec::new();
        };
        if let Some(text) = self.files.get(&path) {
            return vec![(String::new(), text.to_owned())];
        }
        let (folder, last) = path.rsplit_once('/').unwrap_or(("", &path));
        if let Some((before, after)) = last.split_once('*') {
            let prefix = if folder.is_empty() { String::new() } else { format!("{folder}/") };
            let fits = |name: &&str| {
                !name.contains('/') && name.starts_with(before) && name.ends_with(after)
            };
            let all = self
                .files
                .iter()
                .filter_map(|(path, text)| Some((path.strip_prefix(&*prefix)?, text)));
            return all
                .filter(|(name, _)| fits(name))
                .map(|(name, text)| (name.to_owned(), text.to_owned()))
                .collect();
        }
        let prefix = if path.is_empty() { String::new() } else { format!("{path}/") };
        let all = self.files.iter();
        all.filter_map(|(path, text)| {
            Some((path.strip_prefix(&*prefix)?.to_owned(), text.to_owned()))
        })
        .collect()
    }

    fn run(&mut self, rest: &str, at: &FilePlace) {
        let Some((_, stage)) = self.stages.last_mut() else { return };
        let rest = rest
            .split_whitespace()
            .take_while(|word| word.starts_with("--"))
            .fold(rest, |rest, flag| rest.trim_start().strip_prefix(flag).unwrap_or(rest));
        let argv = match rest.trim_start().strip_prefix("<<") {
            // The whole document is the script.
            Some(document) => {
                let (_, body) = document.split_once('\n').unwrap_or(("", ""));
                let body = body.trim_end().rsplit_once('\n').map_or("", |(body, _)| body);
                vec!["sh".to_owned(), "-c".to_owned(), body.to_owned()]
            }
            None => words(rest),
        };
        let mut variables = self.env.all();
        variables.extend(stage.variables.clone());
        let start = StartCommand {
            argv,
            variables,
            folder: stage.folder.clone(),
            files: stage.files.clone(),
            hostname: "buildkitsandbox".into(),
            ..StartCommand::default()
        };
        let mut run = ScriptRun::new(start).into_dry_run();
        let (mut unknown, mut has_ended) = (None, false);
        for _ in 0..MAX_STEPS {
            match run.resume() {
                Pause::Syscall(Syscall::Unknown(name)) => {
                    unknown.get_or_insert(name);
                    run.answer(SyscallResult::success(""));
                }
                Pause::Syscall(Syscall::Resolve(_)) => run.answer(SyscallResult::Resolved(None)),
                Pause::Syscall(Syscall::Cli { .. }) => run.answer(SyscallResult::success("")),
                Pause::Syscall(_) => run.answer(SyscallResult::Done(true)),
                Pause::Ended(_) => {
                    has_ended = true;
                    break;
                }
                Pause::LimitExceeded => break,
            }
        }
        stage.files =
            run.files().iter().map(|(path, text)| (path.clone(), text.to_string())).collect();
        self.folders.extend(run.session().folders().iter().cloned());
        if !has_ended {
            stage.has_unknown_changes = true;
            self.diagnostics.add(at, DiagnosticCode::ScriptSpent, [("service", "RUN".into())]);
        }
        if let Some(name) = unknown {
            stage.has_unknown_changes = true;
            self.diagnostics.add_once(
                at,
                DiagnosticCode::BuildUnknown,
                [("command", shorten(&name))],
            );
        }
    }
}

/// Converts the exec form (`["a", "b"]`) or the shell form of an instruction to an argv.
fn words(text: &str) -> Vec<String> {
    let listed = text.trim_start().starts_with('[').then(|| from_json(text.trim()).ok()).flatten();
    listed.unwrap_or_else(|| vec!["/bin/sh".into(), "-c".into(), text.to_owned()])
}

/// Resolves `path` against `folder` to an absolute path.
fn absolute_path(folder: &str, path: &str) -> String {
    let joined = if path.starts_with('/') { path.to_owned() } else { format!("{folder}/{path}") };
    format!("/{}", normalize_path(joined.trim_start_matches('/')).unwrap_or_default())
}
