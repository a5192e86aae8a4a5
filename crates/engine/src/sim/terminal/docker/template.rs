//! Parses and renders the Go templates of Docker's `--format`, including fields, `range`, `if`, `with`, variables,
//! `index`, `json` and `println`.
//!
//! An unsupported construct or a missing field gives `None`, so that the caller can report "not simulated".

use super::json::Json;

/// The maximum number of actions in a template. It also bounds their nesting.
const MAX_ACTIONS: usize = 64;
/// The maximum number of actions that one rendering executes.
const MAX_STEPS: usize = 100_000;

/// A parsed `--format` template.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Template {
    /// Whether it begins with `table`, so that the output is aligned in columns with headings.
    pub table: bool,
    nodes: Vec<Node>,
    fields: Vec<String>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
enum Node {
    Text(String),
    Print(Vec<String>),
    /// `range`, `if` or `with`: its words, its body, and the body after `else`.
    Block(Vec<String>, Vec<Node>, Vec<Node>),
}

impl Template {
    /// Parses a template. `None` if it is unsupported, or uses a field that is not in `fields`.
    pub fn read(text: &str, fields: &[&str]) -> Option<Template> {
        let (table, text) = text.strip_prefix("table ").map_or((false, text), |rest| (true, rest));
        // A word alone is the name of a format, not a template.
        let mut template = Template::parse(text).filter(|_| text.contains("{{"))?;
        for node in &mut template.nodes {
            if let Node::Text(text) = node {
                *text = unescape(text);
            }
        }
        (template.table, template.fields) =
            (table, fields.iter().map(|field| (*field).to_owned()).collect());
        template.try_fill(|_| String::new()).map(|_| template)
    }

    /// Renders the template. `value_of` returns the value of each field.
    pub fn fill(&self, value_of: impl Fn(&str) -> String) -> String {
        self.try_fill(value_of).unwrap_or_default()
    }

    fn try_fill(&self, value_of: impl Fn(&str) -> String) -> Option<String> {
        self.render(&Json::Object(
            self.fields.iter().map(|field| (field.clone(), Json::Text(value_of(field)))).collect(),
        ))
    }

    pub(super) fn parse(text: &str) -> Option<Template> {
        if MAX_ACTIONS < text.matches("{{").count() {
            return None;
        }
        let (nodes, end) = nodes(&mut { text })?;
        end.is_empty().then_some(Template { table: false, nodes, fields: Vec::new() })
    }

    pub(super) fn render(&self, value: &Json) -> Option<String> {
        let mut renderer =
            Renderer { out: String::new(), variables: vec![("$".into(), value.clone())], steps: 0 };
        renderer.run(&self.nodes, value).map(|()| renderer.out)
    }
}

fn unescape(text: &str) -> String {
    text.replace("\\t", "\t").replace("\\n", "\n")
}

/// Parses nodes up to `else`, `end` or the end of the text. Also returns the terminator, which is empty at the end of
/// the text.
fn nodes(text: &mut &str) -> Option<(Vec<Node>, String)> {
    let mut all = Vec::new();
    while let Some((before, after)) = text.split_once("{{") {
        let (action, rest) = after.split_once("}}")?;
        all.push(Node::Text(
            if action.starts_with("- ") { before.trim_end() } else { before }.to_owned(),
        ));
        *text = if action.ends_with(" -") { rest.trim_start() } else { rest };
        let words = words(action.trim_start_matches("- ").trim_end_matches(" -"))?;
        match words.first()?.as_str() {
            "end" | "else" => return Some((all, words.concat())),
            "range" | "if" | "with" => {
                let (body, end) = nodes(text)?;
                let (otherwise, end) = if end == "else" { nodes(text)? } else { (Vec::new(), end) };
                all.push((end == "end").then_some(Node::Block(words, body, otherwise))?);
            }
            _ => all.push(Node::Print(words)),
        }
    }
    all.push(Node::Text(std::mem::take(text).to_owned()));
    Some((all, String::new()))
}

/// Splits an action into tokens. A string keeps its opening quote, and a field after `)` stays attached to it.
fn words(action: &str) -> Option<Vec<String>> {
    let (mut words, mut rest) = (Vec::new(), action.trim_start());
    while let Some(first) = rest.chars().next() {
        let start = first.len_utf8();
        let (length, skipped) = match first {
            '"' | '`' => (start + rest[start..].find(first)?, 1),
            '(' | '|' | ',' => (1, 0),
            _ => (
                rest[start..].find([' ', '(', ')', '|', ',']).map_or(rest.len(), |end| start + end),
                0,
            ),
        };
        words.push(rest[..length].replacen('`', "\"", 1));
        rest = rest[length + skipped..].trim_start();
    }
    (words.len() <= MAX_ACTIONS).then_some(words)
}

struct Renderer {
    out: String,
    variables: Vec<(String, Json)>,
    steps: usize,
}

impl Renderer {
    /// Renders `nodes`. `dot` is the value of `.` in the template.
    fn run(&mut self, nodes: &[Node], dot: &Json) -> Option<()> {
        for node in nodes {
            self.steps = Some(self.steps + 1)
                .filter(|steps| *steps < MAX_STEPS && self.out.len() < 1 << 20)?;
            match node {
                Node::Text(text) => self.out += text,
                Node::Print(words) => self.out += &self.pipeline(&mut &words[..], dot)?.plain()?,
                Node::Block(words, body, otherwise) => {
                    let declared = words.iter().position(|word| word == ":=");
                    let names: Vec<&String> = words[1..declared.unwrap_or(1)]
                        .iter()
                        .filter(|word| *word != ",")
                        .collect();
                    let value = self.pipeline(&mut &words[declared.unwrap_or(0) + 1..], dot)?;
                    match words[0].as_str() {
                        _ if !value.is_true() => self.run(otherwise, dot)?,
                        "range" => self.range(&names, &value, body)?,
                        keyword => {
                            self.variables
                                .extend(names.last().map(|name| ((*name).clone(), value.clone())));
                            self.run(body, if keyword == "with" { &value } else { dot })?;
                        }
                    }
                }
            }
        }
        Some(())
    }

    fn range(&mut self, names: &[&String], value: &Json, body: &[Node]) -> Option<()> {
        let items: Vec<(Json, &Json)> = match value {
            Json::List(items) => (0..).map(Json::Number).zip(items).collect(),
            Json::Object(fields) => {
                fields.iter().map(|(key, item)| (Json::Text(key.clone()), item)).collect()
            }
            _ => return None,
        };
        for (key, item) in items {
            let outer = self.variables.len();
            self.variables.extend(
                names
                    .iter()
                    .rev()
                    .zip([item.clone(), key])
                    .map(|(name, value)| ((*name).clone(), value)),
            );
            self.run(body, item)?;
            self.variables.truncate(outer);
        }
        Some(())
    }

    /// Evaluates the tokens up to `)` or their end.
    fn pipeline(&self, words: &mut &[String], dot: &Json) -> Option<Json> {
        let mut piped = None;
        loop {
            let name = words.first().filter(|word| word.starts_with(char::is_alphabetic));
            *words = &words[usize::from(name.is_some())..];
            let mut args = Vec::new();
            while words.first().is_some_and(|word| word != "|" && !word.starts_with(')')) {
                args.push(self.operand(words, dot)?);
            }
            args.extend(piped.take());
            let value = match name {
                Some(name) => function(name, &args)?,
                None => args.pop().filter(|_| args.is_empty())?,
            };
            match words.split_first() {
                Some((first, rest)) if first == "|" => (*words, piped) = (rest, Some(value)),
                _ => return Some(value),
            }
        }
    }

    fn operand(&self, words: &mut &[String], dot: &Json) -> Option<Json> {
        let word = words.split_off_first()?;
        let (base, path) = match word.chars().next()? {
            '"' => return Some(Json::Text(unescape(&word[1..]))),
            '.' => (dot.clone(), word.as_str()),
            '(' => (self.pipeline(words, dot)?, words.split_off_first()?.strip_prefix(')')?),
            '$' => {
                let (name, path) = word.split_at(word.find('.').unwrap_or(word.len()));
                (self.variables.iter().rfind(|(declared, _)| declared == name)?.1.clone(), path)
            }
            _ => return word.parse().ok().map(Json::Number),
        };
        path.split('.')
            .filter(|name| !name.is_empty())
            .try_fold(base, |value, name| value.get(name).cloned())
    }
}

/// Calls a template function such as `index` or `printf`. `None` if it or its arguments are unsupported.
fn function(name: &str, args: &[Json]) -> Option<Json> {
    let plain = |args: &[Json]| args.iter().map(Json::plain).collect::<Option<Vec<String>>>();
    Some(match (name, args) {
        ("json", [value]) => Json::Text(value.to_json(None)),
        ("index", [value, keys @ ..]) => {
            keys.iter().try_fold(value, |value, key| value.get(&key.plain()?))?.clone()
        }
        ("len", [Json::List(items)]) => Json::Number(items.len() as i64),
        ("len", [Json::Object(fields)]) => Json::Number(fields.len() as i64),
        ("eq" | "ne", [left, right]) => Json::Bool((left == right) == (name == "eq")),
        ("not", [value]) => Json::Bool(!value.is_true()),
        ("print", _) => Json::Text(plain(args)?.concat()),
        ("println", _) => Json::Text(plain(args)?.join(" ") + "\n"),
        ("printf", [Json::Text(format), values @ ..]) => {
            let format = format.replace("%v", "%s").replace("%d", "%s");
            let parts: Vec<&str> = format.split("%s").collect();
            let fits =
                parts.len() == values.len() + 1 && !parts.iter().any(|part| part.contains('%'));
            let filled = parts.iter().zip(plain(values)?.into_iter().chain([String::new()]));
            Json::Text(
                fits.then(|| filled.map(|(part, value)| format!("{part}{value}")).collect())?,
            )
        }
        ("split", [Json::Text(text), Json::Text(separator)]) => {
            Json::List(text.split(separator.as_str()).map(Json::from).collect())
        }
        ("slice", [Json::Text(text), Json::Number(from)]) => {
            text.get(usize::try_from(*from).ok()?..)?.into()
        }
        _ => return None,
    })
}
