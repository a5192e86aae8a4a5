//! The first minute's steps, in words: what is on the screen, what to do next, and the button that does it.

mod lab_tours;

pub use slotlab_protocol::view::steps::{Step, StepButton, StepStatus, StepsView};

use crate::app::Session;
use crate::app::console::shell::suggest::reconnect_line;
use crate::app::lessons::first_steps::StepsProgress;
use crate::app::run::Run;
use crate::app::run::view::server_state::Members;
use crate::protocol::msg::Msg;
use crate::protocol::view::rich;
use crate::protocol::view::rich::Rich;
use crate::say::{Arg, Lang, text, word};
use crate::shapes::spec::ContainerIx;
use crate::sim::Action;

/// The key and the value that the page proposes. Its slot, 5176, is the first master's in a cluster of three.
pub(crate) const WRITE: &str = "set score 42";

/// The steps of a session; None if they were closed, or would not be true.
pub fn draw(session: &Session, members: &Members) -> Option<StepsView> {
    // Beside a hand-in they would be taken for the student's.
    let run = session.run.as_ref().filter(|_| session.steps.shown && !session.shows_hand_in())?;
    if let Some(lesson) = lab_tours::draw(session) {
        return Some(lesson);
    }
    let masters = members
        .0
        .iter()
        .filter(|member| member.myself().is_some_and(|line| !line.slots.is_empty()));
    let masters = masters.count();
    let progress = session.steps.progress(run)?;
    let words = Words { lang: session.page.lang, run, members };
    let mut steps = vec![words.write(&progress), words.kill(&progress), words.see(&progress)];
    // The same button once more would only be refused once more.
    if let (StepsProgress::Write, Some(line)) = (&progress, reconnect_line(run, session.follow)) {
        let id = if line.contains(" -a ") { "step-log-in" } else { "step-connect" };
        let button = StepButton { code: "redis-cli …".into(), ..words.types(line) };
        steps[0] = words.step(id, StepStatus::Current, String::new(), || button);
    }
    Some(StepsView {
        says: words.headline(&progress, masters, session.article.is_some()),
        news: progress != StepsProgress::Write,
        nth: nth(session.page.lang, &steps),
        done: steps.iter().all(|step| step.stands == StepStatus::Done),
        // The card of the story offers to read the key.
        goes_on: false,
        steps,
    })
}

/// Whether the lab has steps of its own in place of the first tour.
pub(crate) fn has_own_tour(session: &Session) -> bool {
    lab_tours::draw(session).is_some()
}

/// `Step 2 of 3`
pub(crate) fn nth(lang: Lang, steps: &[Step]) -> String {
    let done = steps.iter().filter(|step| step.stands == StepStatus::Done).count();
    let nth = (done + 1).min(steps.len());
    text(lang, "steps-nth", &[("nth", nth.into()), ("of", steps.len().into())])
}

struct Words<'a> {
    lang: Lang,
    run: &'a Run,
    members: &'a Members<'a>,
}

impl Words<'_> {
    fn headline(&self, progress: &StepsProgress, masters: usize, is_embedded: bool) -> Rich {
        let with = |id: &str, key: &str, name: &str, ix| {
            let args = [("key", Arg::from(key)), (name, self.run.name_of(ix).into())];
            rich::text(self.lang, id, &args)
        };
        match progress {
            StepsProgress::Write => {
                // The playground says in a heading what this is.
                let id = if is_embedded { "steps-intro" } else { "steps-cluster" };
                rich::text(self.lang, id, &[("masters", masters.into())])
            }
            StepsProgress::Kill { key, master } => {
                let replicas = self.replicas_of(*master);
                let args = [
                    ("key", Arg::from(key.as_str())),
                    ("master", self.run.name_of(*master).into()),
                    ("replicas", replicas.len().into()),
                    ("replica", replicas.first().cloned().unwrap_or_default().into()),
                ];
                rich::text(self.lang, "steps-at", &args)
            }
            StepsProgress::Watch { key, master } if self.run.world().node(*master).is_some() => {
                with("steps-replaced", key, "master", *master)
            }
            StepsProgress::Watch { key, master } => with("steps-gone", key, "master", *master),
            StepsProgress::Read { key, successor } => {
                with("steps-back", key, "successor", *successor)
            }
            StepsProgress::Done { key, .. } => {
                rich::text(self.lang, "steps-over", &[("key", key.as_str().into())])
            }
        }
    }

    fn write(&self, progress: &StepsProgress) -> Step {
        let stands =
            if *progress == StepsProgress::Write { StepStatus::Current } else { StepStatus::Done };
        let typed = || self.types(WRITE.to_owned());
        self.step("step-write", stands, word(self.lang, "step-write-says"), typed)
    }

    fn kill(&self, progress: &StepsProgress) -> Step {
        let StepsProgress::Kill { master, .. } = progress else {
            let later = *progress == StepsProgress::Write;
            let stands = if later { StepStatus::Later } else { StepStatus::Done };
            return self.plain("step-kill", stands);
        };
        let replicas: Vec<String> = self.replicas_of(*master);
        let name = self.run.name_of(*master);
        let args = [("master", Arg::from(name.as_str())), ("replicas", replicas.len().into())];
        let says = text(self.lang, "step-kill-says", &args);
        self.step("step-kill", StepStatus::Current, says, || StepButton {
            label: text(self.lang, "step-kill-button", &[("master", name.clone().into())]),
            code: String::new(),
            msg: Msg::Act(Action::KillProcess(*master)),
            danger: true,
        })
    }

    fn see(&self, progress: &StepsProgress) -> Step {
        let took_over = |successor| {
            text(self.lang, "step-see-reads", &[("successor", self.run.name_of(successor).into())])
        };
        match progress {
            StepsProgress::Write | StepsProgress::Kill { .. } => {
                self.plain("step-see", StepStatus::Later)
            }
            StepsProgress::Watch { .. } => {
                let says = word(self.lang, "step-see-waits");
                Step { says, ..self.plain("step-see", StepStatus::Current) }
            }
            StepsProgress::Read { key, successor } => {
                let typed = || self.types(format!("get {key}"));
                self.step("step-see", StepStatus::Current, took_over(*successor), typed)
            }
            StepsProgress::Done { .. } => self.plain("step-see", StepStatus::Done),
        }
    }

    fn plain(&self, title: &str, stands: StepStatus) -> Step {
        Step { stands, title: word(self.lang, title), says: String::new(), button: None }
    }

    /// A step that has words and a button while it is the current one.
    fn step(
        &self,
        title: &str,
        stands: StepStatus,
        says: String,
        button: impl FnOnce() -> StepButton,
    ) -> Step {
        match stands {
            StepStatus::Current => {
                Step { says, button: Some(button()), ..self.plain(title, stands) }
            }
            StepStatus::Done | StepStatus::Later => self.plain(title, stands),
        }
    }

    fn types(&self, code: String) -> StepButton {
        StepButton {
            label: word(self.lang, "step-run"),
            msg: Msg::Say(code.clone()),
            code,
            danger: false,
        }
    }

    fn replicas_of(&self, master: ContainerIx) -> Vec<String> {
        let place = self.members.0.iter().position(|member| member.ix == master);
        let its = self
            .members
            .0
            .iter()
            .filter(|member| place.is_some() && self.members.master_of(member) == place)
            .filter(|member| member.linked);
        its.map(|member| member.name.clone()).collect()
    }
}
