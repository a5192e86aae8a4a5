//! `slotlab stills`: writes the still of each figure of an article, and adds its `<img>` to the element.
//!
//! `slotlab test` compares stills by their texts and their coordinates, because a browser and this program write the
//! same drawing with different bytes.

use super::cluster::Cluster;
use super::elements::{self, CLOSING, Element, IMAGE, decode, frame_options, unchecked_reason};
use super::site::Site;
use super::{MAX_FILE_BYTES, Problem, TestOptions, normalize, update};
use crate::{output, text_file};
use regex_lite::Regex;
use slotlab_common::i18n::Lang;
use slotlab_ui_stage::still;
use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::LazyLock;

static CONTENT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#">([^<>]+)</(?:text|tspan|textPath|desc)>| (?:d|x|y)="([^"]*)""#)
        .expect("the pattern is valid")
});
/// The beginning of a file that this module or the dialog has written, with its language and its description.
static HEADER: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"(?s)<svg [^>]* lang="(\w+)">\s*<desc>([^<]*)</desc>.*<g id="narrow""#)
        .expect("the pattern is valid")
});

pub(super) enum Verdict {
    Unchecked(&'static str),
    Checked(Result<(), String>),
}

/// A still, as it should be.
struct Drawing {
    svg: String,
    description: String,
}

/// Draws the element as a figure. Unless it or `--korean` names a language, it keeps that of its `old` still.
fn draw(
    element: &Element,
    site: &Site<'_>,
    options: &TestOptions,
    old: &str,
) -> Result<Drawing, String> {
    let mut attributes = frame_options(element, options);
    attributes.insert("figure".into(), String::new());
    let has_language = element.attributes.contains_key("lang") || options.lang == Lang::Ko;
    if let Some(header) = HEADER.captures(old).filter(|_| !has_language) {
        attributes.insert("lang".into(), header[1].into());
    }
    let mut cluster = Cluster::start(&attributes, site)?;
    let frames = slotlab_app::view::animation::still(&mut cluster.session, String::new())
        .ok_or("nothing runs in this element")?;
    let description = frames.still.as_ref().map(|it| it.description.clone()).unwrap_or_default();
    Ok(Drawing { svg: still::render_frames(&frames).svg(), description })
}

/// The texts and coordinates of an SVG, sorted, by which two stills are compared.
fn content(svg: &str) -> Vec<String> {
    let mut all: Vec<_> = CONTENT
        .captures_iter(svg)
        .filter_map(|it| {
            it.get(1).map(|it| decode(it.as_str())).or(it.get(2).map(|it| rounded(it.as_str())))
        })
        .collect();
    all.sort();
    all
}

/// The last digits of a coordinate differ between a browser's sine and this program's.
fn rounded(attribute: &str) -> String {
    // The offset keeps round numbers such as 0.125 away from the boundary between two results.
    attribute.parse::<f64>().map_or_else(|_| attribute.into(), |it| format!("{:.2}", it + 1e-6))
}

fn read(path: &Path) -> String {
    String::from_utf8_lossy(&fs::read(path).unwrap_or_default()).into_owned()
}

/// Checks the element's still. `None` if it has none.
pub(super) fn check(element: &Element, site: &Site<'_>, options: &TestOptions) -> Option<Verdict> {
    const ADVICE: &str = "run `slotlab stills` on this article";
    let image = element.image.as_ref()?;
    let source = image.get("src").map_or("", String::as_str);
    let Ok(path) = site.image_path(source) else {
        return Some(Verdict::Unchecked("the still is no file beside the article or below --root"));
    };
    let old = read(&path);
    if path.is_file() && !HEADER.is_match(&old) {
        return Some(Verdict::Unchecked("the still was not written by Slotlab"));
    }
    Some(Verdict::Checked(draw(element, site, options, &old).and_then(|new| {
        if !path.is_file() {
            Err(format!("the still {source} was not found; {ADVICE}"))
        } else if content(&old) != content(&new.svg) {
            Err(format!("the still {source} no longer matches its figure; {ADVICE}"))
        } else if image.get("alt").is_none_or(|it| it.trim().is_empty()) {
            Err(format!("the still {source} has no alternative text; {ADVICE}"))
        } else {
            Ok(())
        }
    })))
}

/// Writes the stills of the files.
pub(crate) fn run(options: &TestOptions) -> ExitCode {
    let (mut code, mut earlier) = (ExitCode::SUCCESS, Vec::new());
    for path in &options.files {
        match write_all(path, options, &mut earlier) {
            Ok(report) => _ = writeln!(std::io::stdout(), "{report}"),
            Err(problem) => {
                problem.report(path);
                code = ExitCode::from(2);
            }
        }
    }
    code
}

/// Nothing is written unless every figure can be drawn. `earlier` has the stills of the articles before this one.
fn write_all(
    path: &Path,
    options: &TestOptions,
    earlier: &mut Vec<(PathBuf, String)>,
) -> Result<String, Problem> {
    let text = normalize(&text_file::read(path, MAX_FILE_BYTES).map_err(Problem::new)?);
    let site = Site::of(path, options.root.as_deref());
    let all_elements = elements::find(&text, site.markup);
    let is_wanted = |it: &&Element| !it.is_hash_widget && (it.is_figure() || it.image.is_some());
    let mut used_sources: Vec<String> =
        all_elements.iter().filter_map(|it| it.image.as_ref()?.get("src").cloned()).collect();
    let (mut files, mut images, mut report) = (Vec::new(), Vec::new(), String::new());
    for element in all_elements.iter().filter(is_wanted) {
        let location = format!("{}:{}", path.display(), element.line + 1);
        let problem = |it| Problem::at(element.line, it);
        let attribute =
            |name: &str| element.image.as_ref()?.get(name).filter(|it| !it.trim().is_empty());
        let source = attribute("src").cloned().unwrap_or_else(|| site.new_image(&used_sources));
        let file = site.image_path(&source).map_err(problem)?;
        let old = read(&file);
        let is_foreign = file.is_file() && !HEADER.is_match(&old)
            || file.extension().is_none_or(|it| it != "svg");
        let reason = unchecked_reason(element)
            .or(is_foreign.then_some("its picture is not one of Slotlab's stills"));
        if let Some(reason) = reason {
            report += &format!("{location}: warning: not written: {reason}\n");
            continue;
        }
        if !element.has_closing_tag {
            return Err(problem("end this element with </slotlab-lab>".into()));
        }
        let new = draw(element, &site, options, &old).map_err(problem)?;
        if files.iter().chain(&*earlier).any(|(other, svg)| *other == file && *svg != new.svg) {
            return Err(problem(format!(
                "another figure has the still {source} too; remove this <img>, or name another file"
            )));
        }
        // An alternative text that the author has written stays.
        let old_description = HEADER.captures(&old).map(|it| decode(&it[2]));
        let is_same = |a: &str, b: &str| a.split_whitespace().eq(b.split_whitespace());
        let is_outdated = |it: &String| {
            old_description.iter().any(|old| is_same(it, old)) && !is_same(it, &new.description)
        };
        if old_description.is_none()
            && attribute("alt").is_some_and(|it| !is_same(it, &new.description))
        {
            report += &format!(
                "{location}: warning: the alternative text was kept; check that it is true\n"
            );
        }
        if attribute("src").is_none() || attribute("alt").is_none_or(is_outdated) {
            let alt =
                attribute("alt").filter(|_| attribute("src").is_none()).unwrap_or(&new.description);
            images.push((element, slotlab_app::view::embed_snippets::still_image(&source, alt)));
        }
        report += &format!("{location}: {}\n", file.display());
        files.push((file, new.svg));
        used_sources.push(source);
    }
    if report.is_empty() {
        return Err(Problem::new("it has no <slotlab-lab figure>"));
    }
    save(path, &text, &files, &images)?;
    let report = format!("{report}{}: {} written", path.display(), files.len());
    earlier.append(&mut files);
    Ok(report)
}

/// Writes the stills, and then the article with its new `images`.
fn save(
    path: &Path,
    text: &str,
    files: &[(PathBuf, String)],
    images: &[(&Element, String)],
) -> Result<(), Problem> {
    let article = (!images.is_empty())
        .then(|| update::original_text(path, text, "adding a still"))
        .transpose()?;
    // A file that exists is a still that the article names.
    let (existing, new): (BTreeMap<_, _>, _) =
        files.iter().cloned().partition(|(file, _)| file.is_file());
    output::write_new(new).map_err(Problem::new)?;
    existing
        .iter()
        .try_for_each(|(file, svg)| output::write_named(file, svg))
        .map_err(Problem::new)?;
    if let Some(mut article) = article {
        images.iter().rev().for_each(|(element, image)| put_image(&mut article, element, image));
        output::update_named(path, &article)
            .map_err(|error| Problem::new(format!("not updated: {error}")))?;
    }
    Ok(())
}

/// Replaces the element's `<img>`, or adds one before its closing tag.
fn put_image(article: &mut String, element: &Element, image: &str) {
    let mut start: usize = article.split_inclusive('\n').take(element.line).map(str::len).sum();
    for _ in 0..element.earlier_in_line {
        let Some(earlier) = CLOSING.find_at(article, start) else { return };
        start = earlier.end();
    }
    let Some(closing) = CLOSING.find_at(article, start) else { return };
    let end = closing.start();
    let old = IMAGE.find_iter(&article[start..end]).last().filter(|_| element.image.is_some());
    let range = old.map_or(end..end, |it| start + it.start()..start + it.end());
    article.replace_range(range, image);
}
