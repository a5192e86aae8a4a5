//! Finds the files and variables that a run reads, and leaves out the others.
//!
//! The search starts at the typed lines, the containers' commands and the files that Compose looks for. What is kept of
//! one text may name further files and variables, so it repeats until nothing new is named. Text that is only printed,
//! as by `cat`, does not count as read. The lines of the built-in labs are public, and always stay.

use super::content::{Content, Item, Texts};
use super::names::{file_name, is_yaml, references};
use super::report::mask_unknown_directive;
use slotlab_client_tools::compose::inputs::{self, IMAGE_SCRIPTS, ServiceInputs};
use slotlab_client_tools::compose::{Files, labs};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::split_encoding;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::glob;
use std::cell::OnceCell;
use std::collections::BTreeSet;

/// Files that are read without being named.
const IMPLICIT_FILES: &str = ".env lab.json nodes.conf supervisord.conf compose.yaml compose.yml \
    docker-compose.yaml docker-compose.yml compose.override.yaml compose.override.yml \
    docker-compose.override.yaml docker-compose.override.yml";
/// Variables that Slotlab, Compose, redis-cli and the shell read.
const IMPLICIT_VARIABLES: &str = "SLOTLAB_* COMPOSE_* REDISCLI_* VALKEY_EXTRA_FLAGS DOCKER_HOST \
    HOME IFS LC_ALL OLDPWD OPTIND PATH PWD RANDOM SECONDS SHELL TZ";
/// How the lines of a configuration file begin that name a file to read.
const FILE_DIRECTIVES: [&str; 4] = ["include", "aclfile", "cluster-config-file", "command"];

/// Names, and patterns with `*` for those that a script computes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Names {
    exact: BTreeSet<String>,
    patterns: BTreeSet<String>,
}

impl Names {
    pub(super) fn add(&mut self, name: &str) {
        let set = if name.contains('*') { &mut self.patterns } else { &mut self.exact };
        if !set.contains(name) && !name.trim_matches(['*', '.', '/']).is_empty() {
            set.insert(name.into());
        }
    }
    pub(super) fn has(&self, name: &str) -> bool {
        self.exact.contains(name)
            || self.patterns.iter().any(|it| glob::matches(it.as_bytes(), name.as_bytes()))
    }
    fn len(&self) -> usize {
        self.exact.len() + self.patterns.len()
    }
}

/// What a run reads.
#[derive(Default)]
pub(super) struct Usage {
    pub(super) variables: Names,
    /// File names without their folder, and keys such as `secrets/name`.
    pub(super) files: Names,
    pub(super) env_files: Names,
    /// The files that a shell runs.
    pub(super) scripts: Names,
    /// The functions and files that a script may call.
    pub(super) programs: Names,
    pub(super) services: Vec<ServiceInputs>,
    /// What each state of the project's files defines.
    pub(super) specs: Vec<Spec>,
    /// The variables that are set anywhere.
    pub(super) defined: Names,
    /// The values that were left out.
    pub(super) dropped: BTreeSet<String>,
    /// The variables that `echo` refers to, and those that anything else does.
    pub(super) references: [Names; 2],
    /// The values that a script only prints.
    pub(super) printed: BTreeSet<String>,
    root: String,
    lang: String,
    public_lines: OnceCell<BTreeSet<String>>,
}

impl Usage {
    /// Removes what is not read.
    pub(super) fn apply(content: &mut Content) -> Usage {
        let (root, lang) = (content.root(), content.lang().into());
        let mut usage = Usage { root, lang, ..Usage::default() };
        IMPLICIT_FILES.split(' ').for_each(|it| usage.files.add(it));
        IMPLICIT_VARIABLES.split(' ').for_each(|it| usage.variables.add(it));
        for script in IMAGE_SCRIPTS {
            let settings = references(script).filter(|it| !it.contains(char::is_lowercase));
            settings.for_each(|it| usage.variables.add(it));
            usage.note_files(script);
        }
        // Compose runs on the host.
        content.unmount(is_yaml);
        let (projects, mut read_projects) = (content.projects(), BTreeSet::new());
        loop {
            let before = usage.count();
            usage.read_projects(&projects, &mut read_projects);
            content.visit(&mut |item| usage.reduce(item, false));
            if usage.count() == before {
                break;
            }
        }
        (usage.dropped, usage.printed) = Default::default();
        content.visit(&mut |item| usage.reduce(item, true));
        usage
    }

    fn count(&self) -> usize {
        let names = [&self.variables, &self.files, &self.env_files, &self.scripts, &self.programs];
        names.map(Names::len).iter().sum::<usize>() + self.services.len()
    }

    /// Reads the default project of each state, and that of each other Compose file that is named.
    fn read_projects(&mut self, projects: &[Files], done: &mut BTreeSet<(usize, String)>) {
        for (index, files) in projects.iter().enumerate() {
            for (path, _) in files.iter().filter(|it| is_yaml(it.0)) {
                if self.is_read(path) && done.insert((index, path.into())) {
                    self.read_project(files, path);
                }
            }
        }
        for (target, source) in
            self.services.iter().filter(|it| it.is_simulated).flat_map(|it| &it.mounts)
        {
            let is_folder_read = self.files.has(&format!("{}/?", file_name(target)));
            if self.files.has(file_name(target)) {
                self.files.add(file_name(source));
            } else if is_folder_read {
                self.files.add(&format!("{}/*", file_name(source)));
            }
        }
    }

    #[inline(never)]
    fn read_project(&mut self, files: &Files, path: &str) {
        let is_default = files.compose_file().is_some_and(|it| it.0 == path);
        let (spec, services) = inputs::read(files, (!is_default).then_some(path));
        for path in services.iter().flat_map(|it| &it.env_files) {
            self.env_files.add(file_name(path));
        }
        self.services.extend(services);
        self.specs.extend(spec);
    }

    /// Notes what the part of an item that is read names. If `is_final`, only that part stays.
    fn reduce(&mut self, item: Item<'_>, is_final: bool) {
        let keep = |text: &mut String, reduced: String| {
            if is_final {
                *text = reduced;
            }
        };
        match item {
            Item::Files(files) => {
                let reduced = self.reduce_files(files);
                if is_final {
                    *files = reduced;
                }
            }
            Item::Line(line) => {
                let reduced = self.reduce_line(line);
                keep(line, reduced);
            }
            Item::Argv(words) => {
                for index in 0..words.len() {
                    let before = words[..index].last().map_or("", String::as_str);
                    let reduced = self.reduce_argument(before, &words[index]);
                    keep(&mut words[index], reduced);
                }
            }
            Item::Variables(variables) => {
                variables.retain(|name, value| self.keeps_variable(name, value) || !is_final);
            }
            Item::Input(_) | Item::Command(_) | Item::Password(_) | Item::Server(_) => {}
        }
    }

    /// Whether a variable is read. Its value may then name more.
    pub(super) fn keeps_variable(&mut self, name: &str, value: &str) -> bool {
        self.defined.add(name);
        let is_read = self.variables.has(name) || self.variables.has(&redis_name(name));
        let plain = || value.trim_matches(['"', '\'', ' ', '\n']).to_owned();
        if self.references.each_ref().map(|it| it.has(name)) == [true, false] {
            self.printed.insert(plain());
        }
        if !is_read {
            self.dropped.insert(plain());
        } else if !name.starts_with("SLOTLAB_") {
            self.note_variables(value);
            self.note_files(value);
        }
        is_read
    }

    fn is_read(&self, path: &str) -> bool {
        let in_folder = path.rsplitn(3, '/').nth(2).map_or(path, |it| &path[it.len() + 1..]);
        self.files.has(file_name(path)) || self.files.has(in_folder)
    }

    #[inline(never)]
    fn reduce_files(&mut self, files: &Texts) -> Texts {
        let mut kept = Texts::new();
        for (path, text) in files {
            self.programs.add(file_name(path));
            let body = split_encoding(text).1;
            let reduced = self
                .reduce_file(path.trim_start_matches(&self.root).trim_start_matches("./"), body);
            let reduced = reduced.map(|it| text[..text.len() - body.len()].to_owned() + &it);
            // Docker would put a folder in the place of a mounted file that is missing.
            let mounts =
                self.services.iter().filter(|it| it.is_simulated).flat_map(|it| &it.mounts);
            let is_mounted = mounts.map(|it| file_name(&it.1)).any(|it| it == file_name(path));
            kept.extend(reduced.or(is_mounted.then(String::new)).map(|it| (path.clone(), it)));
        }
        kept
    }

    fn reduce_file(&mut self, path: &str, text: &str) -> Option<String> {
        let name = file_name(path).to_ascii_lowercase();
        let built = self
            .services
            .iter()
            .filter(|it| it.dockerfile.as_ref().is_some_and(|it| it.eq_ignore_ascii_case(path)));
        if let Some(is_simulated) = built.map(|it| it.is_simulated).max() {
            return Some(self.reduce_dockerfile(text, is_simulated));
        }
        if !self.is_read(path) {
            return None;
        }
        let first_line = text.lines().next().unwrap_or_default();
        let is_env = name.ends_with(".env")
            || name.starts_with(".env.")
            || self.env_files.has(file_name(path));
        Some(match name.rsplit('.').next().unwrap_or_default() {
            _ if is_yaml(path) => self.reduce_compose_file(text),
            _ if is_env => self.reduce_env_file(text),
            // Another interpreter, and TLS, are not simulated.
            _ if first_line.starts_with("#!") && !first_line.contains("sh") => {
                format!("{first_line}\n")
            }
            _ if text.contains("-----BEGIN ") && !first_line.starts_with("#!") => String::new(),
            "sh" | "bash" => self.reduce_script(text),
            _ if first_line.starts_with("#!") || self.scripts.has(file_name(path)) => {
                self.reduce_script(text)
            }
            _ if name.contains("dockerfile") => self.reduce_dockerfile(text, true),
            "makefile" | "gnumakefile" | "mk" => self.reduce_makefile(text),
            "json" => {
                self.note_files(text);
                text.into()
            }
            "acl" | "template" | "tmpl" | "tpl" => self.reduce_conf(text),
            _ if name.contains("conf") => self.reduce_conf(text),
            _ => {
                self.note_variables(text);
                text.into()
            }
        })
    }

    fn reduce_env_file(&mut self, text: &str) -> String {
        let mut kept = String::new();
        for (name, statement) in inputs::assignments(text) {
            let value = statement.split_once(['=', ':']).map_or("", |it| it.1);
            let quote = value.trim_start().chars().next().filter(|it| "\"'".contains(*it));
            let after_quotes = quote.and_then(|it| Some(value.find(it)? + 1)).map_or(0, |start| {
                start + value[start..].find(quote.unwrap_or_default()).unwrap_or_default()
            });
            let end = value[after_quotes..].find(" #").map_or(value.len(), |at| after_quotes + at);
            if self.keeps_variable(&name, &value[..end]) {
                kept.extend([
                    statement[..statement.len() - value.len() + end].trim_end_matches('\n'),
                    "\n",
                ]);
            }
        }
        kept
    }

    /// A comment stays if it is a valid directive, because a script may take its `#` away.
    pub(super) fn reduce_conf(&mut self, text: &str) -> String {
        let mut kept = String::new();
        for line in text.split_inclusive('\n') {
            let words: Vec<&str> =
                line.trim_start().trim_start_matches('#').split_whitespace().collect();
            if line.trim_start().starts_with('#') {
                let is_directive = matches!(words[..], [name, value] if Config::default().apply(name, &[value]).is_ok());
                kept += if is_directive || self.is_public(line) { line } else { "" };
            } else if !(words.is_empty() && kept.ends_with("\n\n")) {
                self.note_variables(line);
                if FILE_DIRECTIVES
                    .iter()
                    .any(|it| line.trim_start().to_ascii_lowercase().starts_with(it))
                {
                    self.note_files(line);
                }
                kept += &mask_unknown_directive(line);
            }
        }
        kept
    }

    /// Whether a built-in lab has this line.
    pub(super) fn is_public(&self, line: &str) -> bool {
        let lines = self.public_lines.get_or_init(|| {
            let mut lines = BTreeSet::new();
            for files in labs::LABS.iter().map(|lab| lab.files_in(Lang::of_tag(&self.lang))) {
                lines.extend(
                    files.iter().flat_map(|it| it.1.lines()).map(|it| it.trim().to_owned()),
                );
            }
            lines
        });
        lines.contains(line.trim())
    }
}

/// The name in the scripts of Redis's images that a variable of Valkey's images has.
pub(super) fn redis_name(variable: &str) -> String {
    variable.replacen("VALKEY_PRIMARY_", "REDIS_MASTER_", 1).replacen("VALKEY_", "REDIS_", 1)
}
