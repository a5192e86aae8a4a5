//! Draws the run's other branches of history below the timeline.
//!
//! Each is a thin line that starts where it diverges from the current branch, with its own marks. Only the most recent
//! ones are drawn. The others can be reached by cycling through them or from a list. A branch keeps its number,
//! whichever one is current.

use std::cell::LazyCell;

use super::marks;
use super::run_names::Names;
use crate::Session;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, seconds, text};
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::timeline::BranchView;
use slotlab_ui_protocol::view::branches::{BranchChoice, BranchesLabel, OtherBranch};
use slotlab_ui_protocol::view::marks::TrackMark;
use slotlab_ui_protocol::view::timeline::TimelineView;
/// The y coordinate of the first other branch, in pixels. It leaves room for the row of an application's writes.
const FIRST_BRANCH_Y: f64 = 84.0;
/// The distance between two branch lines, in pixels.
const BRANCH_SPACING: f64 = 26.0;
/// The maximum number of other branches that are drawn.
pub const MAX_BRANCHES: usize = 3;
/// The minimum length of a branch line, in pixels.
const MIN_BRANCH_LENGTH: f64 = 12.0;

/// The other branches that are drawn: the last ones made, in the order they were made.
pub fn drawn_branches(run: &Run) -> Vec<BranchView> {
    let here = run.timeline().current_branch();
    let mut others: Vec<BranchView> =
        run.branch_views().filter(|branch| branch.id != here).collect();
    others.drain(..others.len().saturating_sub(MAX_BRANCHES));
    others
}

/// Builds the label beside the track, with the list of all branches. It is empty if there is only one.
pub fn label(session: &Session, run: &Run) -> BranchesLabel {
    let branches: Vec<BranchView> = run.branch_views().collect();
    let current = run.timeline().current_branch();
    let Some(current_index) =
        branches.iter().position(|branch| branch.id == current).filter(|_| 1 < branches.len())
    else {
        return BranchesLabel::default();
    };
    let names = Names::new(session.page.lang, run);
    let choice = |branch: &BranchView| BranchChoice {
        branch: branch.id,
        name: names.of_branch(branch.id),
        until: seconds(run.zero(), branch.horizon),
        is_current: branch.id == current,
    };
    let mut all: Vec<BranchChoice> = branches.iter().map(choice).collect();
    all.arrange_by(|choice| run.number_of(choice.branch));
    BranchesLabel {
        text: text(session.page.lang, "run-number", &[("number", run.number_of(current).into())]),
        all,
        next: Some(branches[(current_index + 1) % branches.len()].id),
    }
}

/// Lays out the other branches on the track.
pub fn draw(view: &TimelineView, session: &Session, run: &Run) -> Vec<OtherBranch> {
    let names = LazyCell::new(|| Names::new(session.page.lang, run));
    let branches = drawn_branches(run).into_iter().enumerate();
    branches
        .filter_map(|(row, branch)| {
            draw_branch(view, session, run, row, &branch, names.of_branch(branch.id))
        })
        .collect()
}

fn draw_branch(
    view: &TimelineView,
    session: &Session,
    run: &Run,
    row: usize,
    branch: &BranchView,
    name: String,
) -> Option<OtherBranch> {
    let forked_at = run.timeline().fork_time(run.timeline().current_branch(), branch.id)?;
    let y = FIRST_BRANCH_Y + BRANCH_SPACING * row as f64;
    let ends =
        (view.x(forked_at), view.x(branch.horizon).max(view.x(forked_at) + MIN_BRANCH_LENGTH));
    let marks = marks::marks(
        view,
        session.page.lang,
        run,
        run.all_branch_data.get(branch.id.0)?,
        forked_at,
    );
    let samples = run.timeline().availability_of(branch.id);
    let mut disruptions = marks::disruptions(view, samples, branch.horizon);
    disruptions.retain_mut(|window| {
        window.from = window.from.max(ends.0);
        window.from < window.to
    });
    let args = [("name", Arg::from(name.as_str())), ("at", seconds(run.zero(), forked_at).into())];
    let aria_label = text(session.page.lang, "run-spoken", &args);
    let NameLabel { name, at: name_x, anchor, extent: click_range } =
        place_name(name, ends, &marks, view.width);
    let is_fork_visible = view.shows(forked_at);
    Some(OtherBranch {
        id: branch.id,
        y,
        ends,
        is_fork_visible,
        disruptions,
        marks,
        click_range,
        name,
        name_x,
        anchor,
        aria_label,
    })
}

/// The text and position of a branch's name on the track.
struct NameLabel {
    name: String,
    at: f64,
    anchor: &'static str,
    extent: (f64, f64),
}

/// The margin around a name and around a mark, in pixels.
const GAP: f64 = 12.0;

/// Places a branch's name after its end, before its start, or between two of its marks: in the first of these places
/// where it fits, or else in the widest, where it is truncated.
fn place_name(name: String, (from, to): (f64, f64), marks: &[TrackMark], width: f64) -> NameLabel {
    let after_end = (to + GAP, width - GAP);
    let before_start = (GAP, from - GAP);
    let edges: Vec<f64> = [from + MIN_BRANCH_LENGTH]
        .into_iter()
        .chain(marks.iter().map(|m| m.x))
        .chain([to])
        .collect();
    let between = edges.windows(2).map(|pair| (pair[0] + GAP, pair[1] - GAP));
    let gaps: Vec<(f64, f64)> = [after_end, before_start].into_iter().chain(between).collect();
    let room = |gap: &(f64, f64)| gap.1 - gap.0;
    let needed = width_of(&name);
    let widest = gaps.iter().max_by(|a, b| room(a).total_cmp(&room(b)));
    let gap = gaps.iter().find(|gap| needed <= room(gap)).or(widest).unwrap_or(&after_end);
    let (name, name_width) = fit(name, room(gap));
    let extent = (from.min(gap.0), to.max(gap.0 + name_width));
    if *gap == before_start {
        NameLabel { name, at: gap.1, anchor: "end", extent: (gap.1 - name_width, to) }
    } else {
        NameLabel { name, at: gap.0, anchor: "", extent }
    }
}

/// How wide a text is, in pixels, at the size of the stage's labels.
fn width_of(text: &str) -> f64 {
    text.chars().map(|c| if c.is_ascii() { 6.6 } else { 12.0 }).sum()
}

/// As much of `text` as fits, and how wide that is, in pixels.
fn fit(text: String, room: f64) -> (String, f64) {
    let text_width = width_of(&text);
    if text_width <= room {
        return (text, text_width);
    }
    let mut shortened = String::new();
    for c in text.chars() {
        if room < width_of(&shortened) + 24.0 {
            break;
        }
        shortened.push(c);
    }
    let shortened = format!("{}…", shortened.trim_end());
    let text_width = width_of(&shortened);
    (shortened, text_width)
}
