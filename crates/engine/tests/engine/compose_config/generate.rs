//! Generates random Compose projects from a seed, with variables in every notation and services merged from several
//! places.

use slotlab_client_tools::compose::Files;
use slotlab_common::primitives::{Rng, Seed};
use std::collections::BTreeMap;
use std::fmt::{self, Write};

pub(super) struct Project {
    pub(super) files: Files,
    /// The environment variables with which Compose is run.
    pub(super) variables: BTreeMap<String, String>,
}

impl fmt::Display for Project {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{:?}", self.variables)?;
        self.files.iter().try_for_each(|(path, text)| write!(out, "--- {path}\n{text}"))
    }
}

const NAMES: [&str; 4] = ["VA", "VB", "VC", "VD"];
/// `@` stands for the name of a variable.
const REFERENCES: [&str; 12] = [
    "$@",
    "${@}",
    "${@:-d}",
    "${@-d}",
    "${@:+p}",
    "${@+p}",
    "${@:-${@:-n}}",
    "$$@",
    "x${@}y",
    "${@:-a b}",
    "plain",
    "7",
];
/// `%` stands for a reference.
const ENV_VALUES: [&str; 16] = [
    "%",
    "% # note",
    "%#x",
    "\"%\"",
    "'%'",
    "\"a\\tb %\"",
    "'a\\tb'",
    "\"say \\\"%\\\"\"",
    "",
    " padded ",
    "\"two\nlines\"",
    "a=b",
    "\"%\" # note",
    "\"\\$@\"",
    "pa$$word",
    "it's",
];
const ENV_LINES: [&str; 6] = ["@=~", "@=~", "export @=~", "@ = ~", "@: ~", "# @=%"];
const YAML_VALUES: [&str; 8] = ["%", "\"%\"", "'% z'", "", "\"\"", "1.50", "true", "\"a\\tb\""];
const COMMANDS: [&str; 11] = [
    "echo %",
    "echo \"% b\" 'c d' e\\ f",
    "[echo, \"%\", \"a b\"]",
    ">\n      echo a\n      \"%\"",
    "|\n      echo 'a\n      b' %",
    "\n      - echo\n      - \"%\"",
    "echo a && echo %",
    "sh -c \"echo %; echo \\\"b\\\"\"",
    "echo \"\" '' %",
    "echo \"a\\nb\" 'c\\d'",
    "echo --save=\"\" a#b",
];
/// `#` stands for the first three digits of a port that nothing else uses.
const PORTS: [&str; 8] = [
    "\"#1:6379\"",
    "#2:6379",
    "\"127.0.0.1:#3:6380\"",
    "\"#4-#5:7000-7001\"",
    "\"#6:6379/tcp\"",
    "{target: 6381, published: #7}",
    "{target: 6382, published: \"#8\", host_ip: 127.0.0.1}",
    "\"${PORT:-#9}:6383\"",
];
const RESTARTS: [&str; 6] =
    ["always", "\"no\"", "unless-stopped", "on-failure", "on-failure:3", "${RESTART:-always}"];

struct Generator(Rng);

impl Generator {
    fn chance(&mut self, one_in: u64) -> bool {
        self.0.below(one_in) == 0
    }

    fn pick(&mut self, all: &[&'static str]) -> &'static str {
        all[self.0.below(all.len() as u64) as usize]
    }

    /// One of the templates, filled in.
    fn fill(&mut self, templates: &[&'static str]) -> String {
        let template = self.pick(templates);
        let part = |letter| match letter {
            '@' => self.pick(&NAMES).to_owned(),
            '%' if self.chance(100) => self.fill(&["${@:?needed}", "${@?needed}", "${@"]),
            '%' => self.fill(&REFERENCES),
            '~' => self.fill(&ENV_VALUES),
            other => other.to_string(),
        };
        template.chars().map(part).collect()
    }

    fn env_file(&mut self) -> String {
        let text: String = (0..self.0.below(5)).map(|_| self.fill(&ENV_LINES) + "\n").collect();
        if self.chance(5) { text.replace('\n', "\r\n") } else { text }
    }

    fn environment(&mut self) -> String {
        let (is_list, first) = (self.chance(2), self.0.below(4) as usize);
        let entry = |name: &&str| {
            if is_list {
                format!("\n      - {name}{}", self.fill(&["=%", "=%", "", "=", "=\"%\""]))
            } else {
                format!("\n      {name}: {}", self.fill(&YAML_VALUES))
            }
        };
        NAMES[first..].iter().map(entry).collect()
    }

    fn ports(&mut self, prefix: u32) -> String {
        let first = self.0.below(PORTS.len() as u64) as usize;
        let chosen = PORTS[first..].iter().step_by(3);
        chosen.map(|port| format!("\n      - {}", port.replace('#', &prefix.to_string()))).collect()
    }

    /// Random keys of a service. `ports` is the prefix of its port numbers, and `tags` allows the merge tags `!reset`
    /// and `!override`.
    fn keys(&mut self, ports: Option<u32>, tags: bool) -> String {
        let mut keys = vec![
            ("environment", self.environment()),
            (
                "env_file",
                self.pick(&[
                    "one.env",
                    "[one.env, two.env]",
                    "[{path: none.env, required: false}]",
                ])
                .into(),
            ),
            ("restart", self.pick(&RESTARTS).into()),
            ("depends_on", self.pick(&["[redis]", "{redis: {condition: service_started}}"]).into()),
        ];
        keys.extend(ports.map(|prefix| ("ports", self.ports(prefix))));
        let mut text = String::new();
        for (key, value) in keys {
            _ = match self.0.below(8) {
                0 if tags => writeln!(text, "    {key}: !reset null"),
                1 if tags => writeln!(text, "    {key}: !override {value}"),
                0..=4 => writeln!(text, "    {key}: {value}"),
                _ => Ok(()),
            };
        }
        text
    }

    fn service(&mut self, name: &str, ports: Option<u32>) -> String {
        let base = match ports {
            Some(_) => self.pick(&[
                "",
                "    <<: *shared\n",
                "    extends: {file: base.yaml, service: base}\n",
            ]),
            None => self.pick(&[
                "    scale: 2\n",
                "    deploy: {replicas: \"${COUNT:-3}\"}\n",
                "    profiles: [extra]\n",
            ]),
        };
        let (keys, command) = (self.keys(ports, base.contains("extends")), self.fill(&COMMANDS));
        let named = if ports.is_some() && self.chance(3) {
            format!("    container_name: ${{PREFIX:-my}}-{name}\n")
        } else {
            String::new()
        };
        format!("  {name}:\n    image: redis:7.0\n{base}{named}{keys}    command: {command}\n")
    }
}

pub(super) fn project(seed: u64) -> Project {
    let mut from = Generator(Rng::new(Seed(seed), 0));
    let mut files = Files::new();
    for path in [".env", "one.env", "two.env"] {
        files.insert(path, from.env_file());
    }
    let shared = format!("x-shared: &shared\n    image: redis\n{}", from.keys(None, false));
    let redis = "  redis:\n    image: redis:7.0\n    command: redis-server\n";
    let services =
        [from.service("a", Some(710)), from.service("b", Some(720)), from.service("c", None)]
            .concat();
    files.insert("compose.yaml", format!("name: shop\n{shared}services:\n{redis}{services}"));
    files.insert(
        "base.yaml",
        format!("services:\n  base:\n    image: redis\n{}", from.keys(None, false)),
    );
    if from.chance(2) {
        let prefix = if from.chance(2) { 710 } else { 730 };
        let command = if from.chance(2) {
            format!("    command: {}\n", from.fill(&COMMANDS))
        } else {
            String::new()
        };
        let keys = from.keys(Some(prefix), true);
        files.insert(
            "compose.override.yaml",
            format!("services:\n  a:\n    image: redis:7.0\n{keys}{command}"),
        );
    }
    let all = [
        ("VA", "shell"),
        ("VB", ""),
        ("PREFIX", "our"),
        ("COUNT", "2"),
        ("RESTART", "on-failure"),
        ("COMPOSE_PROFILES", "extra"),
    ];
    let variables = all
        .into_iter()
        .filter(|_| from.chance(3))
        .map(|(name, value)| (name.into(), value.into()))
        .collect();
    Project { files, variables }
}
