//! Finds the `<slotlab-lab>` and `<slotlab-hash>` elements of an article, outside its code and comments.

use super::TestOptions;
use super::fences;
use super::markdown::is_option;
use super::site::Markup;
use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag};
use regex_lite::{Captures, Regex};
use slotlab_app::article::header::BlockOptions;
use std::ops::Range;
use std::sync::LazyLock;

/// The attributes of a tag, whose quoted values may contain `>`. As in a browser, a quote only counts after `=`.
const ATTRIBUTES: &str = r#"((?:=\s*"[^"]*"|=\s*'[^']*'|[^>])*)"#;

static OPENING: LazyLock<Regex> =
    LazyLock::new(|| regex(&format!(r"(?i)<slotlab-(lab|hash)\b{ATTRIBUTES}>")));
pub(super) static IMAGE: LazyLock<Regex> =
    LazyLock::new(|| regex(&format!(r"(?i)<img\b{ATTRIBUTES}>")));
pub(super) static CLOSING: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)</slotlab-lab\s*>"));
static WIDGET_CLOSING: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)</slotlab-hash\s*>"));
static ATTRIBUTE: LazyLock<Regex> =
    LazyLock::new(|| regex(r#"([^\s=/"']+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+)))?"#));
/// The places in which a tag is only text: front matter, comments, raw text, samples, and attributes of other tags.
static LITERAL: LazyLock<Regex> = LazyLock::new(|| {
    let ranges = r"\A---\n.*?\n---\n|<!--.*?-->|<script\b.*?</script>|<textarea\b.*?</textarea>";
    regex(&format!(
        r#"(?is){ranges}|\{{% highlight.*?endhighlight|\\<slotlab-|=\s*["'`{{]+<slotlab-"#
    ))
});
static EMPTY_SCRIPT: LazyLock<Regex> = LazyLock::new(|| regex(r"(?i)<script\b[^>]*/>"));
static BLOCK_QUOTE_MARKER: LazyLock<Regex> = LazyLock::new(|| regex(r"(\n[ \t]*)>"));
static ENTITY: LazyLock<Regex> = LazyLock::new(|| regex(r"&(#?\w+);"));

fn regex(source: &str) -> Regex {
    Regex::new(source).expect("the pattern is valid")
}

pub(super) struct Element {
    /// The index of its first line.
    pub(super) line: usize,
    /// The number of `<slotlab-lab>` elements that end before it in that line.
    pub(super) earlier_in_line: usize,
    pub(super) is_hash_widget: bool,
    pub(super) attributes: BlockOptions,
    /// Whether a template or a framework computes an attribute.
    pub(super) is_computed: bool,
    pub(super) has_closing_tag: bool,
    /// Whether Markdown takes the opening tag for text, usually because a paragraph or a table cell ends inside it.
    pub(super) is_split: bool,
    /// Whether Markdown shows it as code, unless the indentation belongs to an extension such as a note.
    pub(super) is_indented: bool,
    has_comment: bool,
    /// The attributes of its child `<img>`.
    pub(super) image: Option<BlockOptions>,
}

impl Element {
    pub(super) fn is_figure(&self) -> bool {
        self.attributes.get("figure").is_some_and(|it| !["no", "false"].contains(&it.as_str()))
    }
}

/// The parts of a text that Markdown treats in a way of its own, as byte ranges.
#[derive(Default)]
struct Structure {
    code_spans: Vec<Range<usize>>,
    indented: Vec<Range<usize>>,
    quotations: Vec<Range<usize>>,
    tables: Vec<Range<usize>>,
    html: Vec<Range<usize>>,
}

impl Structure {
    fn of(text: &str, markup: Markup) -> Structure {
        let mut structure = Structure::default();
        for (event, range) in Parser::new_ext(text, Options::ENABLE_TABLES).into_offset_iter() {
            let ranges = match event {
                Event::Code(_) => &mut structure.code_spans,
                _ if markup == Markup::Html => continue,
                Event::Start(Tag::CodeBlock(CodeBlockKind::Indented))
                    if markup == Markup::Markdown =>
                {
                    &mut structure.indented
                }
                Event::Start(Tag::BlockQuote(_)) => &mut structure.quotations,
                Event::Start(Tag::Table(_)) => &mut structure.tables,
                Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_) => &mut structure.html,
                _ => continue,
            };
            ranges.push(range);
        }
        structure
    }

    /// The text with spaces in place of what only looks like the start or the end of a tag. Every byte keeps its place.
    fn visible(&self, mut text: String, markup: Markup) -> String {
        for range in &self.code_spans {
            let hidden = text[range.clone()].replace('<', " ");
            text.replace_range(range.clone(), &hidden);
        }
        for range in &self.quotations {
            let hidden = BLOCK_QUOTE_MARKER.replace_all(&text[range.clone()], "$1 ").into_owned();
            text.replace_range(range.clone(), &hidden);
        }
        if markup == Markup::Mdx {
            text = EMPTY_SCRIPT
                .replace_all(&text, |it: &Captures<'_>| it[0].replace('<', " "))
                .into_owned();
        }
        LITERAL
            .replace_all(&text, |it: &Captures<'_>| it[0].replace("<slotlab-", " slotlab-"))
            .into_owned()
    }
}

pub(super) fn find(text: &str, markup: Markup) -> Vec<Element> {
    let (_, text) = fences::extract(text);
    let structure = Structure::of(&text, markup);
    let text = structure.visible(text, markup);
    let line_ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
    let openings: Vec<_> = OPENING.captures_iter(&text).collect();
    let span = |it: &Captures<'_>| it.get(0).map_or(0..0, |it| it.range());
    let element = |(index, opening): (usize, &Captures<'_>)| {
        let (tag, next) = (span(opening), openings.get(index + 1).map(span));
        let rest = &text[tag.end..next.map_or(text.len(), |it| it.start)];
        let is_hash_widget = opening[1].eq_ignore_ascii_case("hash");
        let closing = if is_hash_widget { &WIDGET_CLOSING } else { &CLOSING };
        let inside = closing.find(rest).map(|it| &rest[..it.start()]);
        let line = line_ends.partition_point(|end| *end < tag.start);
        let line_start = line.checked_sub(1).map_or(0, |it| line_ends[it]);
        let is_computed = |it: Captures<'_>| {
            it[1].starts_with([':', '{'])
                || it.get(4).is_some_and(|it| it.as_str().starts_with('{'))
                || it[0].contains("{{")
                || it[0].contains("{%")
        };
        let is_in = |ranges: &[Range<usize>]| {
            ranges.iter().any(|it| it.start <= tag.start && tag.end <= it.end)
        };
        // In a row of a Markdown table, a bar is escaped.
        let source = if is_in(&structure.tables) {
            opening[2].replace(r"\|", "|")
        } else {
            opening[2].to_owned()
        };
        Element {
            line,
            earlier_in_line: CLOSING.find_iter(&text[line_start..tag.start]).count(),
            is_hash_widget,
            attributes: attributes(&source),
            is_indented: structure.indented.iter().any(|it| it.contains(&tag.start)),
            is_split: markup == Markup::Markdown && !is_in(&structure.html),
            has_comment: inside.is_some_and(|it| it.contains("<!--")),
            is_computed: ATTRIBUTE.captures_iter(&opening[2]).any(is_computed),
            has_closing_tag: inside.is_some(),
            image: inside.and_then(|it| IMAGE.captures(it)).map(|it| attributes(&it[1])),
        }
    };
    openings.iter().enumerate().map(element).collect()
}

fn attributes(text: &str) -> BlockOptions {
    let mut parsed = BlockOptions::new();
    for found in ATTRIBUTE.captures_iter(text) {
        let value = (2..=4).find_map(|it| found.get(it)).map_or("", |it| it.as_str());
        // As in a browser, the first of two attributes with one name counts.
        parsed.entry(found[1].to_ascii_lowercase()).or_insert_with(|| decode(value));
    }
    parsed
}

/// Replaces the character references. Markdown has those of HTML.
pub(super) fn decode(value: &str) -> String {
    let replace = |found: &Captures<'_>| {
        let text = |event| if let Event::Text(it) = event { Some(it.into_string()) } else { None };
        Parser::new(&found[0]).filter_map(text).collect::<String>()
    };
    ENTITY.replace_all(value, replace).into_owned()
}

pub(super) fn unchecked_reason(element: &Element) -> Option<&'static str> {
    let is_remote = |it: &String| it.contains("://") || it.starts_with("//");
    let attribute = |name: &str| element.attributes.get(name);
    if element.is_computed {
        Some("a template computes an attribute of this element")
    } else if element.is_indented {
        Some("this element is indented like a code sample")
    } else if element.has_comment {
        Some("this element contains a comment")
    } else if attribute("lesson").is_some() {
        Some("this element opens a lesson")
    } else if attribute("src").or(attribute("lab")).is_some_and(is_remote) {
        Some("this element loads a file from another site")
    } else {
        None
    }
}

/// The options with which `embed.js` starts the element's frame.
pub(super) fn frame_options(element: &Element, options: &TestOptions) -> BlockOptions {
    let mut frame = element.attributes.clone();
    if let Some(key) = frame.remove("data-key") {
        frame.insert("key".into(), key);
    }
    frame.retain(|name, _| is_option(name) || name == "roles");
    frame.entry("lang".into()).or_insert_with(|| options.lang.tag().into());
    frame
}
