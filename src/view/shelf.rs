//! The lab that is open, and the list of all labs: ready ones and one's own.

use super::clock::seconds;
use crate::compose::labs::{LABS, ReadyLab};
use crate::say::{Lang, text, word};
use crate::session::Session;
use crate::session::kept_lab::{KeptRun, Lab};
use crate::session::spot::{LabId, Spot};
use crate::words::Time;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// The lab button and its list.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ShelfMenu {
    /// The name of the open lab.
    pub name: String,
    /// The list, if it is open.
    pub list: Option<LabListing>,
}

/// All labs.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LabListing {
    /// Ready labs.
    pub ready: Vec<Ready>,
    /// The learner's own, the last one first.
    pub mine: Vec<Mine>,
    /// Those that were deleted, in the same order.
    pub gone: Vec<Mine>,
}

/// A ready lab.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Ready {
    /// Its name in the code.
    #[serde(with = "token")]
    pub name: Token,
    /// Its title.
    pub title: String,
    /// What one learns there, in a line.
    pub learn: String,
}

/// A lab of the learner's.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Mine {
    /// Its number.
    pub id: LabId,
    /// Its name.
    pub title: String,
    /// When and how far: `5 minutes ago, 34.2 s, 3 actions`.
    pub says: String,
    /// Whether it is open.
    pub open: bool,
    /// Runs of it that were booted over, the last one first, in the same words.
    pub earlier: Vec<(Spot, String)>,
}

/// The labs of a session.
pub fn draw(session: &Session) -> ShelfMenu {
    let (lang, open) = (session.page.lang, session.shelf.open());
    let name = session.shelf.get(open.lab).map(|lab| lab.title(lang)).unwrap_or_default();
    let list = session.shelf.listed.then(|| LabListing {
        ready: LABS.iter().map(|project| ready(lang, project)).collect(),
        mine: session.shelf.used().iter().map(|(id, lab)| mine(session, *id, lab)).collect(),
        gone: session.bin.labs().iter().map(|(id, lab)| mine(session, *id, lab)).collect(),
    });
    ShelfMenu { name, list }
}

fn ready(lang: Lang, project: &ReadyLab) -> Ready {
    let learn = match project.name {
        "tutorial-6" => "learn-tutorial-6",
        "three-hosts" => "learn-three-hosts",
        "bus-port-forgotten" => "learn-bus-port-forgotten",
        "by-hand" => "learn-by-hand",
        "three-masters" => "learn-three-masters",
        _ => "learn-other",
    };
    Ready { name: project.name, title: word(lang, project.title), learn: word(lang, learn) }
}

fn mine(session: &Session, id: LabId, lab: &Lab) -> Mine {
    let lang = session.page.lang;
    let told = |run: &KeptRun| run_says(lang, run, session.shelf.date());
    let mut runs = lab.runs.iter().rev();
    let last = runs.next();
    let says = last.map_or_else(|| ago(lang, lab.date, session.shelf.date()), told);
    let spot = |run: &KeptRun| Spot { lab: id, run: run.nth };
    Mine {
        id,
        title: lab.title(lang),
        says,
        open: session.shelf.open().lab == id,
        earlier: runs.map(|run| (spot(run), told(run))).collect(),
    }
}

fn run_says(lang: Lang, run: &KeptRun, now: u64) -> String {
    // The clock as the page shows it: before its zero it has a minus.
    let zero = Time(u64::MAX / 2);
    let clock = seconds(zero, Time(zero.0.saturating_add_signed(run.clock)));
    let id = if run.stopped { "lab-run-stopped" } else { "lab-run" };
    let args = [
        ("ago", ago(lang, run.date, now).into()),
        ("at", clock.into()),
        ("count", run.acts.into()),
    ];
    text(lang, id, &args)
}

/// How long ago a date was.
fn ago(lang: Lang, date: u64, now: u64) -> String {
    let minutes = now.saturating_sub(date) / 60_000;
    let (id, count) = match minutes {
        0 => ("ago-now", 0),
        1..60 => ("ago-minutes", minutes),
        60..1440 => ("ago-hours", minutes / 60),
        _ => ("ago-days", minutes / 1440),
    };
    text(lang, id, &[("count", count.into())])
}
