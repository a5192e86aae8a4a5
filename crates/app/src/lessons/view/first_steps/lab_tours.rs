//! Builds the view of a built-in lab's tour: an explanation of the current state, the next step, and the button that
//! performs it.

use super::{Button, Step, StepStatus, StepsView, nth};
use crate::Session;
use crate::labs::editor::FileChange;
use crate::lessons::lab_tours;
use crate::lessons::lab_tours::{Goal, Tour};
use crate::simulation::console::shell::suggest;
use crate::simulation::console::shell::suggest::Suggestion;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::address;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::msg::{ConsoleMessage, Message, ProjectMessage};
use slotlab_ui_protocol::view::rich;
use slotlab_engine::sim::Action;
use slotlab_engine::sim::service::SlotAnswer;

/// The command for the step that writes a key. Its slot, 5176, belongs to the first master in a cluster of three.
const WRITE: &str = "set score 42";

/// Builds the tour of the open lab, if it has its own.
pub(super) fn draw(session: &Session) -> Option<StepsView> {
    let (run, Tour { lab, goals, done }) = (session.run.as_ref()?, session.lab_tour()?);
    let texts = TourText { lang: session.page.lang, session, run };
    let steps: Vec<Step> =
        goals.iter().enumerate().map(|(place, goal)| texts.step(*goal, place.cmp(&done))).collect();
    let says = match done.checked_sub(1) {
        None if texts.is_as_described(goals[0]) => opening(lab).to_owned(),
        None => "goal-changed".to_owned(),
        Some(last) if goals[last] == Goal::TakeOver && texts.is_recovering() => {
            "goal-take-over-waits".to_owned()
        }
        Some(last) if !texts.still_holds(goals[last]) => "goal-changed".to_owned(),
        Some(last) if goals[last] == Goal::OpenBus && !session.is_changed() => {
            "goal-join-waits".to_owned()
        }
        Some(last) if goals[last] == Goal::Plan && texts.is_creating_cluster() => {
            "goal-agree-waits".to_owned()
        }
        Some(last) => format!("{}.news", id(goals[last])),
    };
    Some(StepsView {
        says: rich::text(session.page.lang, &says, &texts.args()),
        news: 0 < done,
        nth: nth(session.page.lang, &steps),
        done: done == goals.len(),
        goes_on: 0 < done,
        steps,
    })
}

/// The message ID of the sentence that introduces a lab.
fn opening(lab: &str) -> &'static str {
    match lab {
        "three-hosts" => "opening-three-hosts",
        "bus-port-forgotten" => "opening-bus-port-forgotten",
        "by-hand" => "opening-by-hand",
        _ => "opening-three-masters",
    }
}

/// The message ID of a step's title. Its attribute `.says` is shown while the step is current, and `.news` once it is
/// done.
const fn id(goal: Goal) -> &'static str {
    match goal {
        Goal::LoseMachine => "goal-lose-machine",
        Goal::TakeOver => "goal-take-over",
        Goal::LoseMajority => "goal-lose-majority",
        Goal::AskNode => "goal-ask-node",
        Goal::OpenBus => "goal-open-bus",
        Goal::Join => "goal-join",
        Goal::Plan => "goal-plan",
        Goal::Agree => "goal-agree",
        Goal::Write => "goal-write",
        Goal::LoseMaster => "goal-lose-master",
        Goal::AllRefuse => "goal-all-refuse",
        Goal::ServeRest => "goal-serve-rest",
    }
}

/// Builds the texts and buttons of the tour's steps from the run.
struct TourText<'a> {
    lang: Lang,
    session: &'a Session,
    run: &'a Run,
}

impl TourText<'_> {
    fn step(&self, goal: Goal, place: std::cmp::Ordering) -> Step {
        let title = word(self.lang, id(goal));
        let (stands, says, button) = match place {
            std::cmp::Ordering::Less => (StepStatus::Done, String::new(), None),
            std::cmp::Ordering::Greater => (StepStatus::Later, String::new(), None),
            std::cmp::Ordering::Equal => {
                let says = text(self.lang, &format!("{}.says", id(goal)), &self.args());
                let says = if self.is_as_described(goal) { says } else { String::new() };
                (StepStatus::Current, says, self.button(goal))
            }
        };
        Step { stands, title, says, button }
    }

    /// Whether the cluster is as the text of a step that is still to do describes it.
    fn is_as_described(&self, goal: Goal) -> bool {
        let world = self.run.world();
        match goal {
            Goal::LoseMachine => self.machine().len() == 2 && self.masters_on_machine() == 1,
            Goal::LoseMaster => world.nodes().all(|(_, node)| !node.cluster().is_replica()),
            Goal::TakeOver => self.still_holds(Goal::LoseMachine) && self.masters().len() == 2,
            Goal::AllRefuse => self.masters().len() == 2,
            Goal::LoseMajority => !self.masters().is_empty(),
            Goal::AskNode
            | Goal::OpenBus
            | Goal::Join
            | Goal::Plan
            | Goal::Agree
            | Goal::Write
            | Goal::ServeRest => true,
        }
    }

    /// Whether the result of a completed step still holds. The step stays done either way.
    fn still_holds(&self, goal: Goal) -> bool {
        let service = self.run.world().service();
        let is_whole = service.up() == u32::from(Slot::COUNT);
        let running = self.masters().into_iter().filter(|ix| !service.cut_off.contains(ix)).count();
        let masters = (running, service.owners().len());
        match goal {
            Goal::LoseMachine => masters.0 < masters.1,
            Goal::TakeOver => self.masters_on_machine() == 2 && masters == (3, 3),
            Goal::LoseMajority => masters == (1, 3),
            Goal::LoseMaster => masters == (2, 3) && self.is_as_described(goal),
            Goal::AllRefuse => service.up() == 0 && 0 < running,
            Goal::ServeRest => masters == (2, 3) && 0 < service.up(),
            Goal::Write => is_whole,
            Goal::AskNode | Goal::OpenBus | Goal::Join | Goal::Plan | Goal::Agree => true,
        }
    }

    /// Whether every slot has a running master again, but not all of them serve yet.
    fn is_recovering(&self) -> bool {
        self.still_holds(Goal::TakeOver) && self.run.world().service().up() < u32::from(Slot::COUNT)
    }

    fn masters_on_machine(&self) -> usize {
        let masters = self.masters();
        self.machine().iter().filter(|ix| masters.contains(ix)).count()
    }

    /// The message arguments, from the current state of the run.
    fn args(&self) -> [(&'static str, Arg); 3] {
        let (key, _) = lab_tours::key(self.run).unwrap_or_default();
        let name = |ix| self.run.name_of(ix);
        let machine: Vec<String> = self.machine().into_iter().map(name).collect();
        [
            ("who", machine.join(", ").into()),
            ("key", key.into()),
            ("master", self.master().map(name).unwrap_or_default().into()),
        ]
    }

    fn button(&self, goal: Goal) -> Option<Button> {
        match goal {
            Goal::LoseMachine | Goal::LoseMajority => {
                let machine = self.machine();
                let names: Vec<String> = machine.iter().map(|&ix| self.run.name_of(ix)).collect();
                let label = text(self.lang, "goal-cut-power", &[("who", names.join(", ").into())]);
                let msg = Message::Act(Action::LosePower(machine));
                Some(Button { is_destructive: true, ..Button::new(label, msg) })
            }
            Goal::LoseMaster => {
                let master = self.master()?;
                let args = [("master", self.run.name_of(master).into())];
                let label = text(self.lang, "step-kill-button", &args);
                let msg = Message::Act(Action::KillProcess(master));
                Some(Button { is_destructive: true, ..Button::new(label, msg) })
            }
            Goal::AskNode => Some(self.command_button("cluster nodes".into())),
            Goal::OpenBus => Some(self.message_button(
                "goal-open-bus-button",
                Message::Project(ProjectMessage::Files(FileChange::OpenBus)),
            )),
            // After the boot the user only has to wait, so there is no button.
            Goal::Join => self.session.is_changed().then(|| {
                self.message_button("boot-changed", Message::Project(ProjectMessage::Boot))
            }),
            Goal::Plan => {
                let line = suggest::create(self.run)?;
                let code = "redis-cli --cluster create …".to_owned();
                Some(Button { commands: vec![code], ..self.command_button(line) })
            }
            Goal::Agree if self.is_creating_cluster() => None,
            // If the user declined the plan, offer to run the command again.
            Goal::Agree => match self.session.prompt_suggestion() {
                Some(Suggestion::Line(line)) if line == "yes" => Some(self.command_button(line)),
                _ => self.button(Goal::Plan),
            },
            Goal::Write => Some(self.command_button(WRITE.into())),
            Goal::ServeRest => {
                let door = address(self.run.world(), self.master()?);
                let setting = "cluster-require-full-coverage no";
                let line = format!("redis-cli --cluster call {door} config set {setting}");
                Some(Button {
                    commands: vec![format!("config set {setting}")],
                    ..self.command_button(line)
                })
            }
            Goal::TakeOver | Goal::AllRefuse => None,
        }
    }
    fn message_button(&self, id: &str, msg: Message) -> Button {
        Button::new(word(self.lang, id), msg)
    }
    fn command_button(&self, line: String) -> Button {
        let message = Message::Console(ConsoleMessage::Say(line.clone()));
        Button { commands: vec![line], ..self.message_button("step-run", message) }
    }

    /// Whether cluster creation is under way, judged by some node already having slots.
    fn is_creating_cluster(&self) -> bool {
        self.run.world().nodes().any(|(_, node)| !node.cluster().me().slots().is_empty())
    }
    /// The running masters with slots, in the order of the servers.
    fn masters(&self) -> Vec<ContainerIx> {
        let world = self.run.world();
        let owners = world.service().owners();
        let runs = |ix: &ContainerIx| {
            owners.contains(ix) && !matches!(world.answer_beside(*ix), SlotAnswer::Silent(_))
        };
        self.run.shown_servers().iter().copied().filter(runs).collect()
    }
    /// The master that a step names and its button acts on: that of the learner's key, or else the first.
    fn master(&self) -> Option<ContainerIx> {
        let (masters, home) = (self.masters(), lab_tours::key(self.run).and_then(|(_, home)| home));
        home.filter(|home| masters.contains(home)).or(masters.first().copied())
    }
    /// The machine with the most masters: after a failover one may have two.
    fn machine(&self) -> Vec<ContainerIx> {
        let masters = self.masters();
        let on = |ix: &ContainerIx| self.run.servers_beside(*ix);
        let count = |ix: &ContainerIx| on(ix).iter().filter(|ix| masters.contains(ix)).count();
        // Reverse the order, because `max_by_key` returns the last maximum and the first is wanted.
        masters.iter().rev().max_by_key(|ix| count(ix)).map(on).unwrap_or_default()
    }
}
