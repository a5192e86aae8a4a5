//! Runs the elements of an article and the buttons of its figures, and compares each still with what it should show.

use super::cluster::Cluster;
use super::elements::{Element, frame_options, unchecked_reason};
use super::markdown::is_option;
use super::site::{Markup, Site};
use super::{TestOptions, stills};
use slotlab_app::inspect;
use slotlab_app::{Session, view};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::figure::FigureMessage;
use std::ops::RangeInclusive;

/// The attributes that an element takes besides the options of a block.
const ELEMENT_ATTRIBUTES: &str =
    "home lesson start sketch timeout roles class classname id style hidden slot role tabindex";
const WIDGET_OPTIONS: &str = "figure task key masters lang theme title height";
/// The numbers of masters that the hashing widget takes.
const WIDGET_MASTERS: RangeInclusive<u32> = 1..=1000;

const SPLIT_TAG: &str = "Markdown shows this tag as text; check its quotes, and remove any empty line in it, \
    any line break before its `>`, and in a table any `|` without a backslash";

/// The result for the elements of an article. Each text has the index of its element's first line.
#[derive(Default)]
pub(super) struct Findings {
    pub(super) passed: usize,
    pub(super) unchecked: usize,
    pub(super) failures: Vec<(usize, String)>,
    pub(super) warnings: Vec<(usize, String)>,
}

pub(super) fn run(elements: &[Element], site: &Site<'_>, options: &TestOptions) -> Findings {
    let mut findings = Findings::default();
    for element in elements {
        if let Err(error) = check_markup(element, site.markup) {
            findings.count(element, Err(error));
        } else if let Some(reason) = unchecked_reason(element) {
            findings.skip(element, reason);
        } else if element.is_hash_widget {
            findings.count(element, check_widget(element));
        } else {
            findings.check_lab(element, site, options);
        }
    }
    findings
}

/// Fails if readers would not see the element, or the text after it.
fn check_markup(element: &Element, markup: Markup) -> Result<(), String> {
    let name = if element.is_hash_widget { "hash" } else { "lab" };
    if element.is_indented {
        Ok(())
    } else if element.is_split && !element.is_computed {
        Err(SPLIT_TAG.into())
    } else if !element.has_closing_tag && markup != Markup::Mdx {
        Err(format!("this element has no </slotlab-{name}>, so in HTML it hides what follows it"))
    } else {
        Ok(())
    }
}

fn check_widget(element: &Element) -> Result<(), String> {
    let is_widget_option = |name: &str| WIDGET_OPTIONS.split(' ').any(|it| it == name);
    if let Some(name) = unknown_attribute(element, is_widget_option) {
        return Err(format!("<slotlab-hash> has no attribute `{name}`"));
    }
    let is_count = |count| WIDGET_MASTERS.contains(&count) || count == 0 && element.is_figure();
    let is_valid = |it: &&String| it.trim().parse().is_ok_and(is_count);
    let invalid = element.attributes.get("masters").filter(|it| !is_valid(it));
    invalid.map_or(Ok(()), |it| Err(format!("masters=\"{it}\" is no number from 1 to 1000")))
}

fn unknown_attribute(element: &Element, is_option: impl Fn(&str) -> bool) -> Option<&String> {
    let is_known = |name: &str| {
        is_option(name)
            || ELEMENT_ATTRIBUTES.split(' ').any(|it| it == name)
            || ["data-", "aria-", "on", "@"].iter().any(|it| name.starts_with(it))
    };
    element.attributes.keys().find(|it| !is_known(it))
}

impl Findings {
    fn skip(&mut self, element: &Element, reason: &str) {
        self.unchecked += 1;
        self.warnings.push((element.line, format!("not checked: {reason}")));
    }

    fn count(&mut self, element: &Element, result: Result<(), String>) {
        match result {
            Ok(()) => self.passed += 1,
            Err(error) => self.failures.push((element.line, error)),
        }
    }

    fn check_lab(&mut self, element: &Element, site: &Site<'_>, options: &TestOptions) {
        let unknown = unknown_attribute(element, is_option);
        let mut attributes = frame_options(element, options);
        attributes.extend(options.server.clone().map(|server| ("server".into(), server)));
        let started = match unknown {
            Some(name) => Err(format!("<slotlab-lab> has no attribute `{name}`")),
            None => Cluster::start(&attributes, site),
        };
        let mut cluster = match started.and_then(|it| check_mistyped(&it.session, 0).map(|()| it)) {
            Ok(cluster) => cluster,
            Err(error) => return self.count(element, Err(error)),
        };
        self.passed += 1;
        for result in check_buttons(&mut cluster.session) {
            self.count(element, result);
        }
        match stills::check(element, site, options) {
            None => {}
            Some(stills::Verdict::Unchecked(reason)) => self.skip(element, reason),
            Some(stills::Verdict::Checked(result)) => self.count(element, result),
        }
    }
}

/// Fails if a line was mistyped after the first `known_count` such lines.
fn check_mistyped(session: &Session, known_count: usize) -> Result<(), String> {
    let line = inspect::mistyped_lines(session).into_iter().nth(known_count);
    line.map_or(Ok(()), |it| Err(format!("`{it}` is not a command or a fault that can run")))
}

/// A button passes if it works after the buttons before it. One that is refused there may also work at the beginning, or
/// after any one other button.
fn check_buttons(session: &mut Session) -> Vec<Result<(), String>> {
    let labels = view::of(session).figure.map(|it| it.buttons).unwrap_or_default();
    let in_order: Vec<_> = (0..labels.len())
        .map(|index| (press(session, index), slotlab_app::view::notice(session).is_some()))
        .collect();
    let check = |(index, (result, is_refused)): (usize, (Result<(), String>, bool))| {
        let Err(error) = result else { return Ok(()) };
        let mut earlier =
            [None].into_iter().chain((0..labels.len()).filter(|it| *it != index).map(Some));
        let works_after = |first: Option<usize>| {
            session.update(Message::Figure(FigureMessage::Restart));
            first.is_none_or(|it| press(session, it).is_ok()) && press(session, index).is_ok()
        };
        if is_refused && earlier.any(works_after) {
            return Ok(());
        }
        Err(format!(
            "the button \"{}\" does not work in any order that was tried: {error}",
            labels[index]
        ))
    };
    in_order.into_iter().enumerate().map(check).collect()
}

fn press(session: &mut Session, index: usize) -> Result<(), String> {
    slotlab_app::session::figure::skip_to_end(session);
    let known_count = inspect::mistyped_lines(session).len();
    session.update(Message::Figure(FigureMessage::Press(index)));
    slotlab_app::session::figure::skip_to_end(session);
    slotlab_app::view::notice(session).map_or_else(|| check_mistyped(session, known_count), Err)
}
