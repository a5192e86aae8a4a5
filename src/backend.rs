//! The engine's side of the seam: it owns the session, and decides how much of the view is made anew.
//!
//! A frame makes a new moment (clock, playhead, packets); the rest is made only when something was done or became
//! true.

use crate::api::Door;
use crate::app::builder::steps::Step;
use crate::app::classroom::Classroom;
use crate::app::console::view::transcript;
use crate::app::controls::view::node_actions;
use crate::app::effects::Effect;
use crate::app::labs::view::sidebar;
use crate::app::playback::view::frame;
use crate::app::session::{diagnosis, newer_link};
use crate::app::sharing::view::animation;
use crate::app::stage::view::packets::Traffic;
use crate::app::view::View;
use crate::app::{Session, view};
use crate::export;
use crate::protocol::internal::{Message, Request, Update, ViewChanges};
use crate::protocol::msg::Msg;
use crate::protocol::{Cadence, Farewell, Packed, Parting, pack};
use crate::say::Lang;
use crate::timeline::RecordingError;
use crate::what_if::{Job, Output};
use std::mem::take;

/// What only the machine knows. It decides how work is portioned, never what happens in a run.
#[derive(Clone, Copy, Debug)]
pub struct Gauges {
    /// A clock that goes on, in microseconds.
    pub wall: fn() -> u64,
    /// The memory that is taken, in bytes.
    pub memory: fn() -> u64,
}

/// What a frame can bring that the whole view has to tell.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Heard {
    entries: usize,
    chapters: usize,
    /// Kept branches that are not there yet.
    owed: usize,
    /// Whether the teacher's desk knows its exercise, and has all marks: a few take less than a frame.
    graded: bool,
    /// The hop that the view Requests shows, which may be playing.
    hop: Option<(usize, bool)>,
    /// The step of `--cluster create` on the screen, which may be playing.
    create_step: Option<Step>,
    /// The results of the topic "What if", which other workers bring.
    what_if: u64,
    design: u64,
}

/// The session, and what the page knows of it.
#[derive(Debug)]
pub struct Backend {
    session: Session,
    gauges: Gauges,
    /// The talk with the article around the page.
    door: Option<Door>,
    /// The last view, how much was known then, and when that was on the session's wall.
    drawn: Option<(View, Heard, u64)>,
    /// How long it took to make, in wall microseconds.
    drawing_took: u64,
    /// For which state of the files, in which language, the rail was drawn.
    edited: Option<(u64, Lang)>,
    sent: ViewChanges,
    /// Until when on the session's wall every frame of the screen is wanted.
    lively: u64,
    /// What the page's farewell does not know yet.
    behind: Behind,
    /// From when on there is time for a new one, in wall microseconds: after an act, and for the clock alone.
    farewell: (u64, u64),
    /// See [`Update::embed_link`]. It shares the time limit of the farewell.
    embed_link: Option<String>,
}

/// What has happened since the last farewell.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Behind {
    Nothing,
    /// Time has passed.
    Time,
    /// Somebody did something, or time has stopped.
    Act,
}

/// While time runs a view that is soon made is made anew so often, in wall microseconds: offsets and ages
/// change without a fact.
const REFRESH_US: u64 = 150_000;
/// Where nothing on the screen may move, it changes in steps this far apart, in wall microseconds.
const STEP_US: u64 = 1_000_000;
/// For so long a frame plays a recording or grades, in wall microseconds: a press waits no longer.
const WORK_US: u64 = 80_000;
/// For so long a frame tries remedies while time runs, in wall microseconds: for missing results, and to refresh them.
const TRIAL_US: (u64, u64) = (28_000, 3_000);
/// For so long after something moved every frame is wanted, in wall microseconds.
const LIVELY_US: u64 = 500_000;
/// The gossip of a small cluster has no more events in a frame.
const FEW_EVENTS: u64 = 120;
/// Among more servers there is always gossip on its way.
const FEW_SERVERS: usize = 40;
/// What nobody has asked for (a fresher view, a fresher farewell) gets one part in so many of the time.
const SPARE: u64 = 25;
/// The most memory that this may take, in bytes.
const MAX_MEMORY: u64 = 1 << 30;
/// Nobody notices a farewell that is written in this time, in wall microseconds.
const QUICK_US: u64 = 50_000;

impl Backend {
    /// Starts a session; the answer has all parts of its view.
    pub fn new(session: Session, gauges: Gauges) -> (Backend, Update) {
        let mut backend = Backend {
            session,
            gauges,
            door: None,
            drawn: None,
            drawing_took: 0,
            edited: None,
            sent: ViewChanges::default(),
            lively: 0,
            behind: Behind::Act,
            farewell: (0, 0),
            embed_link: None,
        };
        let update = backend.answer(true);
        (backend, update)
    }

    /// The session as it is.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The teacher's desk, for other threads that help with its hand-ins.
    pub fn classroom(&mut self) -> &mut Classroom {
        &mut self.session.desk
    }

    /// Tells whether other workers run the jobs of the topic "What if". Returns whether there are jobs for them.
    pub fn set_pool(&mut self, has_pool: bool) -> bool {
        self.session.what_if.set_pool(has_pool);
        self.session.what_if.is_running()
    }

    /// A job for such a worker, with its id.
    pub fn lend_job(&mut self) -> Option<(u64, Job)> {
        self.session.what_if.lend()
    }

    /// Takes the output of the job with this id.
    pub fn accept_output(&mut self, id: u64, output: Output) {
        self.session.what_if.accept(id, output);
    }

    /// Does what the page says.
    pub fn handle(&mut self, request: Request) -> Update {
        match request {
            Request::Message(Message::Basic(Msg::Frame { elapsed })) => {
                let began = (self.gauges.wall)();
                let anew = self.frame(elapsed) | self.try_remedies(began);
                if anew {
                    self.behind =
                        self.behind.max(if self.runs() { Behind::Time } else { Behind::Act });
                }
                return self.answer(anew);
            }
            Request::Message(Message::Basic(Msg::Shoot { moves })) => {
                let mut update = self.answer(false);
                let (reel, data) = animation::session_with_data(&self.session, moves).unzip();
                update.changes.reel = Packed::of(&reel);
                update.changes.reel_data = Packed::of(&data.unwrap_or_default());
                // The next view takes it away.
                (self.sent.reel, self.sent.reel_data) = Default::default();
                return update;
            }
            Request::Message(msg) => self.session.dispatch(msg),
            Request::NodeKey { node, key } => {
                if let Some(msg) = node_actions::for_key(&self.session, &node, &key) {
                    self.session.update(msg);
                }
            }
            Request::ConnectArticle => self.door = Some(Door::default()),
            Request::Article(text) => {
                if let Some(door) = &mut self.door {
                    door.hear(&text, &mut self.session);
                }
            }
        }
        self.lively = self.session.playback.wall + LIVELY_US;
        // What an act begins is told in its answer: the step between would be seen for one frame.
        if self.runs() {
            self.session.update(Msg::Frame { elapsed: 0 });
        }
        self.behind = Behind::Act;
        self.answer(true)
    }

    /// Lets time pass; whether more than the moment may look different.
    fn frame(&mut self, elapsed: u64) -> bool {
        // Also the frame in which work ends is drawn; what was watched may be over, however short it was; and a
        // toast goes also while time stands still.
        let worked = self.works();
        let before = (self.session.playback.playing, self.session.past.said());
        self.pass(elapsed);
        let until = (self.gauges.wall)() + WORK_US;
        while self.works() && (self.gauges.wall)() < until {
            self.session.update(Msg::Frame { elapsed: 0 });
            if MAX_MEMORY < (self.gauges.memory)() {
                self.session.update(Msg::Fail(RecordingError::TooMuch));
            }
        }
        let Session { playback, past, page, .. } = &self.session;
        // A table of two hundred rows takes as long to draw as some of them take to play.
        let grades = self.session.desk.is_busy();
        let least = if page.still || grades { STEP_US } else { REFRESH_US };
        let every = (SPARE * self.drawing_took).clamp(least, STEP_US);
        let stale = |(_, heard, at): &(View, Heard, u64)| {
            let goes_on = self.cadence() != Cadence::Rests;
            *heard != self.heard() || (goes_on && at + every <= playback.wall)
        };
        (worked && !grades)
            || before != (playback.playing, past.said())
            || self.drawn.as_ref().is_none_or(stale)
    }

    /// Gives the remedies the rest of the frame that began then, and at least one slice. Returns whether their list has changed.
    fn try_remedies(&mut self, began: u64) -> bool {
        let budget = match self.session.remedies() {
            _ if !self.runs() => WORK_US / 2,
            None => TRIAL_US.0,
            Some(_) => TRIAL_US.1,
        };
        let mut has_changed = false;
        while self.session.diagnosis.is_trying() {
            has_changed |= diagnosis::advance(&mut self.session);
            if began + budget <= (self.gauges.wall)() {
                break;
            }
        }
        has_changed
    }

    /// Packets are seen flying where time is slowed; where it is hurried, or much happens, a frame should be short.
    fn pass(&mut self, elapsed: u64) {
        let read = |session: &Session| {
            let world = session.run.as_ref().map(|run| run.world());
            world.map_or((0, 0), |world| (world.now().0, world.events_handled()))
        };
        let (then, handled) = read(&self.session);
        self.session.update(Msg::Frame { elapsed });
        let (now, events) = read(&self.session);
        let plain = (elapsed / 4..=elapsed * 2).contains(&now.saturating_sub(then));
        let is_crowd =
            self.session.run.as_ref().is_some_and(|run| FEW_SERVERS < run.shown_servers().len());
        if !plain || is_crowd || FEW_EVENTS < events.saturating_sub(handled) {
            self.lively = self.session.playback.wall + LIVELY_US;
        }
    }

    fn works(&self) -> bool {
        self.session.is_opening()
            || self.session.awaits_keys()
            || self.session.design.is_working()
            || self.session.challenges.is_replaying()
            || self.session.desk.is_busy()
            || self.session.replays.is_computing()
            || self.session.what_if.needs_frames()
    }

    fn runs(&self) -> bool {
        self.session.playback.playing && !self.session.is_held()
    }

    fn cadence(&self) -> Cadence {
        let is_trying = self.session.diagnosis.is_trying();
        if self.works() || 0 < self.heard().owed || self.door.as_ref().is_some_and(Door::is_busy) {
            Cadence::Works
        } else if self.session.design.has_timer() && !self.runs() {
            Cadence::Drifts
        } else if !self.runs() {
            if is_trying { Cadence::Works } else { Cadence::Rests }
        } else if is_trying || self.session.playback.wall <= self.lively {
            Cadence::Plays
        } else {
            Cadence::Drifts
        }
    }

    fn heard(&self) -> Heard {
        let run = self.session.run.as_ref();
        let (entries, owed) = run.map_or((0, 0), |run| (run.log().len(), run.owes()));
        let Session { playback, desk: classroom, .. } = &self.session;
        let graded =
            (classroom.chosen.is_some() || classroom.feedback.is_active()) && !classroom.is_busy();
        let create_step = self.session.builder.steps().map(|steps| steps.step);
        Heard {
            entries,
            chapters: playback.director.told(),
            owed,
            graded,
            hop: self.session.navigation.requests.position(),
            create_step,
            what_if: self.session.what_if.revision,
            design: self.session.design.revision,
        }
    }

    fn answer(&mut self, anew: bool) -> Update {
        let door = self.door.as_mut().filter(|_| anew);
        let replies = door.map(|door| door.tell(&mut self.session)).unwrap_or_default();
        let effects =
            self.session.take_effects().into_iter().map(|effect| self.fill(effect)).collect();
        let mut changes = if anew { self.draw() } else { ViewChanges::default() };
        if anew || !self.session.page.still {
            self.draw_moment(&mut changes);
        }
        changes.omit_sent(&mut self.sent);
        let parting = self.parting(changes.moment.is_new());
        let embed_link = self.embed_link.take();
        let needs_update = newer_link::take_request(&mut self.session);
        let (cadence, needs_persistence) = (self.cadence(), self.session.storage.needs_persistence);
        Update {
            changes,
            effects,
            parting,
            embed_link,
            replies,
            cadence,
            needs_update,
            needs_persistence,
        }
    }

    fn draw(&mut self) -> ViewChanges {
        let began = (self.gauges.wall)();
        diagnosis::sync(&mut self.session);
        let session = &self.session;
        let view = view::of(session);
        let mut changes = view.pack();
        changes.reel = Packed::of(&None);
        changes.reel_data = Packed::of(&Vec::new());
        self.drawing_took = (self.gauges.wall)().saturating_sub(began);
        let edited = (session.bench.revision(), session.page.lang);
        if self.edited.replace(edited) != Some(edited) {
            changes.rail = Packed::of(&sidebar::draw(session));
        }
        self.drawn = Some((view, self.heard(), session.playback.wall));
        changes
    }

    fn draw_moment(&self, changes: &mut ViewChanges) {
        let Some((view, ..)) = &self.drawn else { return };
        let mut moment = frame::draw(&self.session, &view.stage, &view.taken, &view.timeline);
        let mut packets = take(&mut moment.packets);
        let moves = self.runs() && !self.session.page.still;
        let traffic = if moves { packets.take_traffic() } else { Traffic::default() };
        changes.moment = Packed::of(&moment);
        changes.packets = Packed::of(&packets);
        changes.traffic = Packed::of(&traffic);
    }

    /// An effect with what only a view can put into it.
    fn fill(&self, effect: Effect) -> Effect {
        let text = || {
            let run = self.session.run.as_ref();
            run.map(|run| transcript(self.session.page.lang, run)).unwrap_or_default()
        };
        match effect {
            Effect::Transcript => {
                Effect::HandOver { name: export::TRANSCRIPT.into(), text: text() }
            }
            // The builder's project has not run.
            Effect::Pack { name, mut files } if name != crate::app::builder::ARCHIVE => {
                files.push((export::TRANSCRIPT.into(), text()));
                Effect::Pack { name, files }
            }
            effect => effect,
        }
    }

    /// So that a reload finds the moment that is shown. A postscript says too little while an act is not written down.
    fn parting(&mut self, moved: bool) -> Option<Parting> {
        if let Some(farewell) = self.farewell() {
            return Some(Parting::Whole(farewell));
        }
        let wanted = moved && self.behind < Behind::Act;
        wanted.then(|| self.session.note_shown()).flatten().map(Parting::Postscript)
    }

    /// A new one after each act; in a run so long that this is felt, it gets a tenth of the time at most. The clock
    /// alone is worth a byte a microsecond: a lab of a hundred nodes has a million.
    fn farewell(&mut self) -> Option<Farewell> {
        let from = match self.behind {
            Behind::Nothing => return None,
            // Half a branch is not saved.
            _ if self.session.replays.branch.is_some() => return None,
            Behind::Act => self.farewell.0,
            Behind::Time => self.farewell.1,
        };
        let began = (self.gauges.wall)();
        if began < from {
            return None;
        }
        let effects = self.session.last_effects();
        self.embed_link = self.session.embed_link();
        let took = (self.gauges.wall)().saturating_sub(began);
        let soonest = began + if took < QUICK_US { 0 } else { 10 * took };
        self.behind = Behind::Nothing;
        self.farewell = (soonest, soonest + (SPARE * took).max(pack(&effects).len() as u64));
        Some(Farewell(effects))
    }
}
