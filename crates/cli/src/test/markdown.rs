//! Finds the `redis-cluster` code blocks of a Markdown file.

use super::Problem;
use super::fences::{self, Fence};
use pulldown_cmark::{Event, Parser, Tag};
use regex_lite::Regex;
use slotlab_app::article::block::{Block, push_block};
use slotlab_app::article::header::Header;
use slotlab_app::article::{Command, plain_line};
use std::sync::LazyLock;

const GRAMMAR: &str = include_str!(concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/",
    env!("SLOTLAB_ASSETS"),
    "/embed/parts/block-grammar.js"
));
const MAX_NESTING: usize = 8;

static NEAR_HEADER: LazyLock<Regex> = LazyLock::new(|| shared_pattern("nearHeader: /"));
static OPTION_NAME: LazyLock<Regex> = LazyLock::new(|| shared_pattern("optionName: /"));
static FENCE: LazyLock<Regex> =
    LazyLock::new(|| regex(r"^(?:\{ *\.|\{code-block\} +)?redis-cluster(?:$|[^\w.-])"));
static FENCE_OPTION: LazyLock<Regex> = LazyLock::new(|| regex(r" (?:lab|cluster|server)="));
/// Fences whose content is Markdown: those of Docusaurus, and MyST's directives.
static CONTAINER: LazyLock<Regex> =
    LazyLock::new(|| regex(r"^(?:mdx-code-block|\{(?:tab|note|tip|warning|admonition|dropdown))"));
static MISSPELLED_FENCE: LazyLock<Regex> =
    LazyLock::new(|| regex(r"(?i)^r[edis]{3,5}[-_]?c[luster]{4,7}(?:\s|$)"));
static HTML_BLOCK: LazyLock<Regex> = LazyLock::new(|| {
    regex(r"<(?:pre|code)\b[^>]*(?:redis-cluster|>\s*#\s*redis-cluster\s*(?:$|[\w-]+=))")
});
static DEFAULT_CLUSTER: LazyLock<Regex> =
    LazyLock::new(|| regex(r#"\bdata-cluster=["']?([^"'\s>]+)"#));
/// A line that opens or closes a `highlight` tag of Jekyll or Hugo, with its margin and language.
static HIGHLIGHT_TAG: LazyLock<Regex> = LazyLock::new(|| {
    regex(
        r#"(?m)^([ >]*)\{(?:%-?|\{[<%]) *(?:highlight +"?([\w-]+)|(?:end|/ *)highlight)[^}\n]*\}+ *$"#,
    )
});
/// Jekyll's `raw` tags, which it needs around text such as `{{.Names}}` and removes from the page.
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

pub(super) fn is_option(name: &str) -> bool {
    OPTION_NAME.is_match(name)
}

fn regex(source: &str) -> Regex {
    Regex::new(source).expect("the pattern is valid")
}

/// A pattern that the article's script uses too.
fn shared_pattern(start: &str) -> Regex {
    let source =
        GRAMMAR.lines().find_map(|line| line.trim().strip_prefix(start)?.strip_suffix("/,"));
    regex(source.expect("the grammar has the pattern"))
}

#[derive(Default)]
pub(super) struct Document {
    pub(super) blocks: Vec<Block>,
    /// The `data-cluster` attribute of its script tag.
    pub(super) default_cluster: Option<String>,
    /// The languages of its other code blocks.
    pub(super) languages: Vec<String>,
    /// The indices of the lines of live blocks that have `{{`.
    template_lines: Vec<usize>,
}

impl Document {
    /// Reads a text whose lines end with `\n`.
    pub(super) fn read(text: &str) -> Result<Document, Problem> {
        let mut document = Document::default();
        document.scan(&without_template_tags(text)?, 0, 0)?;
        for block in &document.blocks {
            if let Some(name) = block.options.keys().find(|name| !is_option(name)) {
                return Err(Problem::at(block.line, format!("a block has no option `{name}`")));
            }
        }
        Ok(document)
    }

    pub(super) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.blocks.iter().flat_map(|block| &block.commands)
    }

    /// Warnings for the lines of live blocks in `text` from which Jekyll would remove `{{ }}`.
    pub(super) fn liquid_warnings(&self, text: &str) -> Vec<(usize, String)> {
        const ADVICE: &str =
            "Jekyll removes {{ }}: put {% raw %} before the block and {% endraw %} after it";
        let (mut warnings, mut is_raw) = (Vec::new(), text.contains("\nrender_with_liquid: false"));
        for (index, line) in text.lines().enumerate() {
            let is_raw_after = |text| {
                RAW_TAG.find_iter(text).last().map_or(is_raw, |it| !it.as_str().contains("end"))
            };
            let is_exposed = line.split_once("{{").is_some_and(|(before, _)| !is_raw_after(before));
            is_raw = is_raw_after(line);
            if is_exposed && self.template_lines.binary_search(&index).is_ok() {
                warnings.push((index, ADVICE.to_owned()));
            }
        }
        warnings
    }

    fn scan(&mut self, text: &str, offset: usize, depth: usize) -> Result<(), Problem> {
        let (mut code_blocks, text) = fences::extract(text);
        let line_ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
        let mut events = Parser::new(&text).into_offset_iter();
        while let Some((event, range)) = events.next() {
            let line = line_ends.partition_point(|end| *end < range.start);
            match event {
                Event::Start(Tag::CodeBlock(_)) => {
                    let mut code = String::new();
                    while let Some((Event::Text(piece), _)) = events.next() {
                        code.push_str(&piece);
                    }
                    code_blocks.push(Fence { info: String::new(), code, line });
                }
                Event::Html(html) | Event::InlineHtml(html) => {
                    self.read_html(&html, offset + line)?
                }
                _ => {}
            }
        }
        code_blocks.sort_by_key(|it| it.line);
        for Fence { info, code, line } in code_blocks {
            if CONTAINER.is_match(&info) && depth < MAX_NESTING {
                self.scan(&code, offset + line, depth + 1)?;
            } else {
                self.add(plain_line(&info), &code, offset + line)?;
            }
        }
        Ok(())
    }

    fn add(&mut self, info: String, code: &str, line: usize) -> Result<(), Problem> {
        let lines = || (line..).zip(code.lines().map(plain_line)).filter(|it| !it.1.is_empty());
        let has_header = lines().next().is_some_and(|(_, it)| Header::read(&it).is_some());
        // Markdown and HTML about live blocks have markers below their first line.
        let mut unquoted =
            lines().take_while(|(_, it)| !["```", "~~~", "<"].iter().any(|sign| it.contains(sign)));
        if !has_header
            && let Some((line, text)) =
                unquoted.find(|(_, it)| it.contains(['#', '=']) && NEAR_HEADER.is_match(it))
        {
            let advice =
                "write `# redis-cluster`, then `output` or name=value, in the block's first line";
            return Err(Problem::at(line, format!("`{}` marks nothing: {advice}", text.trim())));
        }
        if has_header || FENCE.is_match(&info) {
            push_block(&mut self.blocks, code, line)?;
            self.template_lines.extend(lines().filter(|it| it.1.contains("{{")).map(|it| it.0));
            if let Some(block) = self.blocks.last_mut().filter(|_| FENCE_OPTION.is_match(&info)) {
                block.warnings.push((
                    line - 1,
                    "options count only after `# redis-cluster`, in the next line".into(),
                ));
            }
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
