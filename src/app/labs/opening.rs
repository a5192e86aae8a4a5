//! Opening: a lab, a run of it, a recording from elsewhere. What was open before gives way, and is kept.
//!
//! A run that is not there whole is played again, in pieces, while the one before stays on the page; that
//! one is still there if it cannot be played. What is come back to stands still.

use super::editor::Workbench;
use super::ids::Spot;
use super::store::Away;
use crate::app::effects::{Visit, Wish};
use crate::app::narration::current_story::ToldStory;
use crate::app::playback::zoom::Lens;
use crate::app::run::replay::Replay;
use crate::app::run::{Run, replay};
use crate::app::storage::lab_format::{KeptRun, Lab};
use crate::app::undo::history::Transition;
use crate::app::undo::user_action::Deed;
use crate::app::{Notice, Session};
use crate::compose::labs::{self, LABS, ReadyLab};
use crate::compose::{Files, print};
use crate::paste;
use crate::paste::PasteSource;
use crate::shapes::Spec;
use crate::teach::assignment::ASSIGNMENT;
use crate::teach::hand_in::HAND_IN;
use crate::teach::{EXERCISE, Handout, Homework};
use crate::timeline::link::MARK;
use crate::timeline::{Flaw, Recording, Setting};

/// A recording that is being opened.
#[derive(Debug)]
pub enum Opening {
    /// It is played.
    Playing(Box<Playing>),
    /// It cannot be.
    Failed(Flaw),
}

/// A recording that is being played.
#[derive(Debug)]
pub struct Playing {
    /// How far it is.
    pub replay: Replay,
    /// How long it has taken on the wall, in microseconds.
    pub waited: u64,
    whose: Whose,
}

#[derive(Debug)]
pub(crate) enum Whose {
    /// Somebody's who told it, in this text.
    Theirs { text: String, setting: Option<Box<Setting>> },
    /// The learner's own, which begins: a cluster that was pasted, with its files.
    Pasted(Files),
    /// The learner's own, as it was kept.
    Mine { spot: Spot, told: Box<KeptRun> },
}

/// Pieces of a run that are played before the page is drawn for the first time.
const AT_ONCE: usize = 120;

impl Session {
    /// Builds what the files say and starts it; the run before is kept. Without files the run that is open
    /// begins anew.
    pub(crate) fn boot(&mut self) {
        let (spec, warnings) = match self.bench.spec() {
            Some(spec) => (Some(spec.clone()), print::warnings(self.bench.reading(), &spec)),
            None if self.bench.files().is_empty() => (self.own_spec(), Vec::new()),
            None => (None, Vec::new()),
        };
        let Some(spec) = spec else {
            (self.menu, self.notice) = (None, Some(Notice::NothingToRun));
            return;
        };
        let spot = self.shelf.next_run();
        let before = self.leave();
        self.enter(spot, Run::new(&spec, self.seed, warnings));
        self.playback.playing = true;
        if let Some(before) = before {
            self.did(Deed::Booted, Transition::Spot(before));
        }
        self.wish(Wish::Address(Visit::Same, spot.lab.0));
    }

    fn own_spec(&self) -> Option<Spec> {
        self.run.as_ref().map(|run| run.world().spec().clone())
    }

    /// A ready lab, as a new one of the learner's.
    pub(crate) fn open_lab(&mut self, name: &str) {
        let Some(project) = labs::find(name) else { return };
        self.wish(Wish::Focus("stage"));
        let before = self.begin(project);
        self.opened(before);
    }

    /// Files from elsewhere, as a new lab that is booted.
    pub(crate) fn open_files(&mut self, files: Files) {
        let files = self.with_loose(files);
        let before = self.leave();
        self.new_lab(files);
        self.boot();
        self.opened(before);
    }

    /// Begins a ready lab where a visit begins: its cluster is whole, and time waits for the learner.
    pub(crate) fn begin(&mut self, project: &ReadyLab) -> Option<Spot> {
        let before = self.leave();
        self.new_lab(project.files_in(self.page.lang));
        self.start_whole(self.shelf.open());
        before
    }

    /// A new lab has these files, and its place on the shelf.
    pub(crate) fn new_lab(&mut self, files: Files) {
        let ready = labs::ready(&files).map(|ready| ready.name.to_owned()).unwrap_or_default();
        let mut lab = Lab { ready, files: files.clone(), ..Lab::default() };
        let id = self.shelf.number();
        lab.nth = self.shelf.namesakes(id, &lab);
        self.shelf.put(id, Some(lab));
        self.shelf.spot = Spot { lab: id, run: 0 };
        self.remember(id);
        self.bench = self.bench.replaced_by(Workbench::new(files));
    }

    /// Starts what the files say, at the moment at which its cluster is whole.
    pub(crate) fn start_whole(&mut self, spot: Spot) {
        self.shelf.spot = spot;
        let Some(spec) = self.bench.spec() else {
            self.notice = Some(Notice::NothingToRun);
            return;
        };
        let warnings = print::warnings(self.bench.reading(), &spec);
        self.enter(spot, Run::whole(&spec, self.seed, warnings));
        self.waits = true;
    }

    /// Another lab is open: the browser's Back leads to the one before, and so does undo.
    fn opened(&mut self, before: Option<Spot>) {
        if let Some(before) = before {
            self.did(Deed::Opened, Transition::Spot(before));
        }
        self.wish(Wish::Address(Visit::Step, self.shelf.open().lab.0));
    }

    /// What is open is written down, and kept whole for a while.
    pub(crate) fn leave(&mut self) -> Option<Spot> {
        self.keep_given();
        self.write_down();
        let spot = self.shelf.open();
        self.keep_lab(spot.lab);
        let run = self.run.take()?;
        let (bench, guest, asked) = (self.bench.clone(), self.guest.take(), self.asked.take());
        self.shelf.leave(Away { spot, bench, run, guest, asked });
        Some(spot)
    }

    /// A run takes its place on the page, and stands still.
    pub(crate) fn enter(&mut self, spot: Spot, mut run: Run) {
        run.begin_life(|| self.shelf.number().0);
        self.shelf.spot = spot;
        self.shelf.listed = false;
        (self.notice, self.menu, self.selected, self.asked) = (None, None, None, None);
        self.drawing = None;
        (self.guest, self.waits, self.page.logs_of, self.wiped) = (None, false, None, None);
        (self.card, self.lens) = (ToldStory::default(), Lens::default());
        (self.drawing, self.moving, self.wiped) = (None, None, None);
        self.playback.renew();
        self.run = Some(run);
        self.shelf.touch();
    }

    /// Goes to a run of a lab, as it was left.
    pub(crate) fn go_to(&mut self, spot: Spot) {
        if self.shelf.get(spot.lab).is_none() {
            return;
        }
        self.remember(spot.lab);
        if let Some(away) = self.shelf.fetch(spot) {
            let Away { spot, bench, run, guest, asked } = away;
            self.leave();
            self.bench = self.bench.replaced_by(bench);
            self.enter(spot, run);
            (self.guest, self.asked) = (guest, asked);
            self.recall();
            return;
        }
        let Some(lab) = self.shelf.get(spot.lab) else { return };
        let told = lab.runs.iter().find(|run| run.nth == spot.run).or(lab.runs.last());
        let Some(told) = told else {
            let files = lab.files.clone();
            self.leave();
            self.bench = self.bench.replaced_by(Workbench::new(files));
            return self.start_whole(spot);
        };
        let (spot, told) = (Spot { run: told.nth, ..spot }, Box::new(told.clone()));
        self.opening = Some(match Recording::read(&told.link) {
            Ok(recording) => Opening::playing(recording, Whose::Mine { spot, told }),
            Err(flaw) => Opening::Failed(flaw),
        });
    }

    /// Begins to open what a link or a file says. A compose file is no recording, but a project.
    pub(crate) fn open_recording(&mut self, text: &str) {
        self.show(None);
        self.close_menu();
        if !text.starts_with('{') && text.contains(HAND_IN) {
            return self.open_hand_in(text);
        }
        if let Some(read) = Homework::read(text).filter(|_| !text.starts_with('{')) {
            return self.open_assignment(read);
        }
        if let Some(handout) = Handout::read(text) {
            return self.open_handout(handout);
        }
        self.opening = Some(match Recording::read(text) {
            Ok(mut recording) => {
                let setting = recording.setting.take();
                Opening::playing(recording, Whose::Theirs { text: text.into(), setting })
            }
            Err(_) if is_compose(text) => {
                return self.open_files(Files::new().with("docker-compose.yml", text));
            }
            Err(flaw) => Opening::Failed(flaw),
        });
    }
    /// Opens a pasted text if it is anything that can be opened; others were not meant for the page.
    pub(crate) fn paste(&mut self, text: &str) {
        if text.contains(MARK)
            || text.contains(EXERCISE)
            || text.contains(ASSIGNMENT)
            || text.contains(HAND_IN)
            || is_compose(text)
        {
            self.open_recording(text);
        } else if is_cluster(text) {
            self.offer_cluster(text);
        }
    }
    /// A cluster that was pasted into the prompt goes to its dialog; a command stays.
    pub(crate) fn paste_in_prompt(&mut self, text: &str, before: String) {
        if is_cluster(text) {
            self.typing.set(before);
            self.offer_cluster(text);
        }
    }
    /// It is opened no further, or what is wrong with it was read.
    pub(crate) fn close_opening(&mut self) {
        self.opening = None;
        self.wish(Wish::Note { key: "trial".into(), value: None });
        self.remember(self.shelf.open().lab);
        if self.run.is_none() {
            self.begin(&LABS[0]);
        }
        self.wish(Wish::Address(Visit::Same, self.shelf.open().lab.0));
    }

    /// Plays a piece of what is being opened.
    pub(crate) fn play_on(&mut self, elapsed: u64) {
        let Some(Opening::Playing(playing)) = &mut self.opening else { return };
        playing.waited += elapsed;
        match playing.replay.play() {
            Ok(None) => {}
            Ok(Some(run)) => {
                if let Some(Opening::Playing(playing)) = self.opening.take() {
                    self.take_in(*run, *playing);
                }
            }
            Err(flaw) => self.opening = Some(Opening::Failed(flaw)),
        }
    }
    /// Whether something is being played.
    pub fn is_opening(&self) -> bool {
        matches!(self.opening, Some(Opening::Playing(_)))
    }
    /// The saved run that is being played, if one is.
    pub(crate) fn opening_spot(&self) -> Option<Spot> {
        let Some(Opening::Playing(playing)) = &self.opening else { return None };
        if let Whose::Mine { spot, .. } = playing.whose { Some(spot) } else { None }
    }
    /// Plays a run that is short before anybody sees the page.
    pub(crate) fn play_at_once(&mut self) {
        for _ in 0..AT_ONCE {
            match self.opening {
                Some(_) => self.play_on(0),
                None => self.catch_up(replay::PIECE),
            }
        }
        if self.is_opening() {
            // If the page stops meanwhile, this run is not opened by itself again.
            self.wish(Wish::Note { key: "trial".into(), value: Some(String::new()) });
        }
    }

    /// What was played takes the place of what is open.
    fn take_in(&mut self, mut run: Run, playing: Playing) {
        self.wish(Wish::Note { key: "trial".into(), value: None });
        match playing.whose {
            Whose::Pasted(files) => self.have_cluster(files, Some(run)),
            Whose::Mine { spot, told } => {
                self.leave();
                run.recall_lanes(&told);
                let files = self.shelf.get(spot.lab).map(|lab| lab.files.clone());
                self.bench = self.bench.replaced_by(Workbench::new(files.unwrap_or_default()));
                self.enter(spot, run);
                if let Some(run) = &mut self.run {
                    run.seek(run.start().plus_micros(told.at));
                }
                // As on a first visit: the first act is seen to have consequences.
                self.waits = told.acts == 0;
                self.guest = self.kept_guest.take_if(|(own, _)| *own == spot).map(|own| own.1);
                self.recall();
            }
            Whose::Theirs { text, setting } => {
                let before = self.leave();
                self.unpack(setting.as_deref());
                self.enter(self.shelf.open(), run);
                self.welcome(playing.replay.fingerprint(), before);
                self.recall();
                self.watch_from_start();
                if let Some(before) = before {
                    self.did(Deed::Opened, Transition::Spot(before));
                }
                self.wish(Wish::Address(Visit::Opened(text), self.shelf.open().lab.0));
            }
        }
    }
}

impl Playing {
    /// Whether it is no recording, but servers that start.
    pub fn begins(&self) -> bool {
        matches!(self.whose, Whose::Pasted(_))
    }
}

impl Opening {
    pub(crate) fn playing(recording: Recording, whose: Whose) -> Opening {
        let replay = Replay::new(recording);
        Opening::Playing(Box::new(Playing { replay, waited: 0, whose }))
    }
}

/// Whether a text is a compose file: it names services at its left edge.
pub(crate) fn is_compose(text: &str) -> bool {
    text.lines().any(|line| line.trim_end() == "services:" || line.starts_with("services: "))
}

/// Whether a text that was meant for something else tells of a cluster. Numbers and addresses alone do not: commands
/// have some, too.
pub(crate) fn is_cluster(text: &str) -> bool {
    const SHORTEST: usize = 50;
    SHORTEST < text.len()
        && paste::read(text).best().is_some_and(|view| {
            view.source != PasteSource::Slots || text.split('"').any(|word| word.len() == 40)
        })
}
