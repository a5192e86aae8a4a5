//! Finds the `redis-cluster` code blocks of a Markdown file.

use super::Problem;
use super::block::{Block, Command};
use super::grammar::{is, plain_line};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag};
use regex_lite::Regex;
use std::sync::LazyLock;

static FENCE: LazyLock<Regex> = LazyLock::new(|| regex(r"^(?:\{ *\.)?redis-cluster"));
static MISSPELLED_FENCE: LazyLock<Regex> =
    LazyLock::new(|| regex(r"(?i)^redis[-_]?cluster(?:\s|$)"));
static NESTED_FENCE: LazyLock<Regex> = LazyLock::new(|| regex(r"(?m)^ *(?:```|~~~)"));
static HTML_BLOCK: LazyLock<Regex> = LazyLock::new(|| {
    regex(
        r"<(?:pre|code)\b[^>]*(?:redis-cluster|>\s*#\s*redis-cluster)|^\s*(?:```|~~~)+redis-cluster",
    )
});
static DEFAULT_CLUSTER: LazyLock<Regex> =
    LazyLock::new(|| regex(r#"\bdata-cluster=["']?([^"'\s>]+)"#));
/// A line that opens or closes a `highlight` tag of Jekyll or Hugo, with its margin and language.
static HIGHLIGHT_TAG: LazyLock<Regex> = LazyLock::new(|| {
    regex(
        r#"(?m)^([ >]*)\{(?:%-?|\{[<%]) *(?:highlight +"?([\w-]+)|(?:end|/ *)highlight)[^}\n]*\}+ *$"#,
    )
});
/// Jekyll needs these around `{{.Names}}`, and removes them.
static RAW_TAG: LazyLock<Regex> = LazyLock::new(|| regex(r"\{%-? *(?:end)?raw *-?%\}"));

/// The text with `highlight` tags as fences. Every line keeps its number.
fn without_template_tags(text: &str) -> Result<String, Problem> {
    let text = RAW_TAG.replace_all(text, "");
    let mut tags = HIGHLIGHT_TAG.captures_iter(&text);
    while let Some(open) = tags.next() {
        if open.get(2).is_none() || tags.next().is_none_or(|close| close.get(2).is_some()) {
            let line = text[..open.get(0).map_or(0, |it| it.start())].matches('\n').count();
            return Err(Problem::at(
                line,
                "put each of this block's highlight tags on a line of its own".into(),
            ));
        }
    }
    Ok(HIGHLIGHT_TAG.replace_all(&text, "$1~~~$2").into_owned())
}

fn regex(source: &str) -> Regex {
    Regex::new(source).expect("the pattern is valid")
}

#[derive(Default)]
pub(super) struct Document {
    pub(super) blocks: Vec<Block>,
    /// The `data-cluster` attribute of its script tag.
    pub(super) default_cluster: Option<String>,
    /// The languages of its other code blocks.
    pub(super) languages: Vec<String>,
}

impl Document {
    /// Reads a text whose lines end with `\n`.
    pub(super) fn read(text: &str) -> Result<Document, Problem> {
        let mut document = Document::default();
        document.scan(&without_template_tags(text)?, 0, true)?;
        for block in &document.blocks {
            if let Some(name) = block.options.keys().find(|name| !is("optionName", name)) {
                return Err(Problem::at(block.line, format!("a block has no option `{name}`")));
            }
        }
        Ok(document)
    }

    pub(super) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.blocks.iter().flat_map(|block| &block.commands)
    }

    fn scan(&mut self, text: &str, offset: usize, is_outermost: bool) -> Result<(), Problem> {
        let ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
        let mut events = Parser::new(text).into_offset_iter();
        while let Some((event, range)) = events.next() {
            let line = offset + ends.partition_point(|end| *end < range.start);
            match event {
                Event::Start(Tag::CodeBlock(kind)) => {
                    let mut code = String::new();
                    while let Some((Event::Text(piece), _)) = events.next() {
                        code.push_str(&piece);
                    }
                    match kind {
                        CodeBlockKind::Fenced(info) => self.add(&info, &code, line + 1)?,
                        // MkDocs indents the content of its notes and tabs.
                        CodeBlockKind::Indented if is_outermost && NESTED_FENCE.is_match(&code) => {
                            self.scan(&code, line, false)?;
                        }
                        CodeBlockKind::Indented => self.add("", &code, line)?,
                    }
                }
                Event::Start(Tag::HtmlBlock) if text[range].trim_start().starts_with("<!--") => {
                    events.find(|(event, _)| matches!(event, Event::End(_)));
                }
                Event::Html(html) | Event::InlineHtml(html) => self.read_html(&html, line)?,
                _ => {}
            }
        }
        Ok(())
    }

    fn add(&mut self, info: &str, code: &str, line: usize) -> Result<(), Problem> {
        let (info, block) = (plain_line(info), Block::read(code, line));
        if block.has_header || FENCE.is_match(info.trim_start()) {
            self.blocks.push(block);
        } else if MISSPELLED_FENCE.is_match(&info) {
            return Err(Problem::at(
                line - 1,
                format!("write `redis-cluster` instead of `{info}`"),
            ));
        } else {
            self.languages.push(info);
        }
        Ok(())
    }

    fn read_html(&mut self, html: &str, line: usize) -> Result<(), Problem> {
        if HTML_BLOCK.is_match(html) {
            let advice = "write it as ```redis-cluster, after an empty line";
            return Err(Problem::at(line, format!("a block in HTML cannot be tested: {advice}")));
        }
        if let Some(found) = DEFAULT_CLUSTER.captures(html) {
            self.default_cluster = Some(found[1].to_owned());
        }
        Ok(())
    }
}
