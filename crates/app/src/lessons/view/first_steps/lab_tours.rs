//! Builds the view of a built-in lab's tour: an explanation of the current state, the next step, and the button that
//! performs it.

use super::{Button, step_label};
use crate::Session;
use crate::lessons::lab_tours;
use crate::lessons::lab_tours::{Goal, Tour};
use crate::simulation::console::shell::suggest;
use crate::simulation::console::shell::suggest::Suggestion;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::address;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::Action;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, ProjectMessage};
use slotlab_ui_protocol::view::rich;
use slotlab_ui_protocol::view::steps::{Step, StepStatus, StepsView};

/// The command for the step that writes a key. Its slot, 5176, belongs to the first master in a cluster of three.
const WRITE: &str = "set score 42";

/// Builds the tour of the open lab, if it has its own.
pub(super) fn draw(session: &Session) -> Option<StepsView> {
    let (run, Tour { lab, goals, done_count: done }) = (session.run.as_ref()?, session.lab_tour()?);
    let texts = TourText { lang: session.page.lang, session, run };
    let steps: Vec<Step> =
        goals.iter().enumerate().map(|(index, goal)| texts.step(*goal, index.cmp(&done))).collect();
    let description = match done.checked_sub(1) {
        None if texts.is_as_described(goals[0]) => opening(lab).to_owned(),
        None => "goal-changed".to_owned(),
        Some(last) if goals[last] == Goal::TakeOver && texts.is_recovering() => {
            "goal-take-over-waits".to_owned()
        }
        Some(last) if !texts.still_holds(goals[last]) => "goal-changed".to_owned(),
        Some(last) if goals[last] == Goal::PublishBusPorts && !session.is_changed() => {
            "goal-join-waits".to_owned()
        }
        Some(last) if goals[last] == Goal::ShowPlan && texts.is_creating_cluster() => {
            "goal-agree-waits".to_owned()
        }
        Some(last) => format!("{}.news", id(goals[last])),
    };
    Some(StepsView {
        description: rich::text(session.page.lang, &description, &texts.args()),
        is_new_result: 0 < done,
        position: step_label(session.page.lang, &steps),
        done: done == goals.len(),
        mentions_next_step: 0 < done,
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
        Goal::QueryNode => "goal-ask-node",
        Goal::PublishBusPorts => "goal-open-bus",
        Goal::Join => "goal-join",
        Goal::ShowPlan => "goal-plan",
        Goal::AcceptPlan => "goal-agree",
        Goal::Write => "goal-write",
        Goal::LoseMaster => "goal-lose-master",
        Goal::AllRefuse => "goal-all-refuse",
        Goal::ServeOtherSlots => "goal-serve-rest",
    }
}

/// Builds the texts and buttons of the tour's steps from the run.
struct TourText<'a> {
    lang: Lang,
    session: &'a Session,
    run: &'a Run,
}

impl TourText<'_> {
    fn step(&self, goal: Goal, relative_to_current: std::cmp::Ordering) -> Step {
        let title = word(self.lang, id(goal));
        let (status, description, button) = match relative_to_current {
            std::cmp::Ordering::Less => (StepStatus::Done, String::new(), None),
            std::cmp::Ordering::Greater => (StepStatus::Later, String::new(), None),
            std::cmp::Ordering::Equal => {
                let description = text(self.lang, &format!("{}.says", id(goal)), &self.args());
                let description =
                    if self.is_as_described(goal) { description } else { String::new() };
                (StepStatus::Current, description, self.button(goal))
            }
        };
        Step { status, title, description, button }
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
            Goal::QueryNode
            | Goal::PublishBusPorts
            | Goal::Join
            | Goal::ShowPlan
            | Goal::AcceptPlan
            | Goal::Write
            | Goal::ServeOtherSlots => true,
        }
    }

    /// Whether the result of a completed step still holds. The step stays done either way.
    fn still_holds(&self, goal: Goal) -> bool {
        let availability = self.run.world().availability();
        let is_fully_up = availability.up() == u32::from(Slot::COUNT);
        let running =
            self.masters().into_iter().filter(|ix| !availability.cut_off.contains(ix)).count();
        let running_and_total = (running, availability.owners().len());
        match goal {
            Goal::LoseMachine => running_and_total.0 < running_and_total.1,
            Goal::TakeOver => self.masters_on_machine() == 2 && running_and_total == (3, 3),
            Goal::LoseMajority => running_and_total == (1, 3),
            Goal::LoseMaster => running_and_total == (2, 3) && self.is_as_described(goal),
            Goal::AllRefuse => availability.up() == 0 && 0 < running,
            Goal::ServeOtherSlots => running_and_total == (2, 3) && 0 < availability.up(),
            Goal::Write => is_fully_up,
            Goal::QueryNode
            | Goal::PublishBusPorts
            | Goal::Join
            | Goal::ShowPlan
            | Goal::AcceptPlan => true,
        }
    }

    /// Whether every slot has a running master again, but not all of them serve yet.
    fn is_recovering(&self) -> bool {
        self.still_holds(Goal::TakeOver)
            && self.run.world().availability().up() < u32::from(Slot::COUNT)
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
            Goal::QueryNode => Some(self.command_button("cluster nodes".into())),
            Goal::PublishBusPorts => Some(self.message_button(
                "goal-open-bus-button",
                Message::Project(ProjectMessage::Files(FileChange::PublishBusPorts)),
            )),
            // After the boot the user only has to wait, so there is no button.
            Goal::Join => self.session.is_changed().then(|| {
                self.message_button("boot-changed", Message::Project(ProjectMessage::Boot))
            }),
            Goal::ShowPlan => {
                let line = suggest::create(self.run)?;
                let code = "redis-cli --cluster create …".to_owned();
                Some(Button { commands: vec![code], ..self.command_button(line) })
            }
            Goal::AcceptPlan if self.is_creating_cluster() => None,
            // If the user declined the plan, offer to run the command again.
            Goal::AcceptPlan => match self.session.prompt_suggestion() {
                Some(Suggestion::Line(line)) if line == "yes" => Some(self.command_button(line)),
                _ => self.button(Goal::ShowPlan),
            },
            Goal::Write => Some(self.command_button(WRITE.into())),
            Goal::ServeOtherSlots => {
                let entry_node = address(self.run.world(), self.master()?);
                let setting = "cluster-require-full-coverage no";
                let line = format!("redis-cli --cluster call {entry_node} config set {setting}");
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
        let message = Message::Console(ConsoleMessage::RunLine(line.clone()));
        Button { commands: vec![line], ..self.message_button("step-run", message) }
    }

    /// Whether cluster creation is under way, judged by some node already having slots.
    fn is_creating_cluster(&self) -> bool {
        self.run.world().nodes().any(|(_, node)| !node.cluster().me().slots().is_empty())
    }
    /// The running masters with slots, in the order of the servers.
    fn masters(&self) -> Vec<ContainerIx> {
        let world = self.run.world();
        let owners = world.availability().owners();
        let is_running_master = |ix: &ContainerIx| {
            owners.contains(ix) && !matches!(world.local_slot_status(*ix), SlotStatus::Silent(_))
        };
        self.run.shown_servers().iter().copied().filter(is_running_master).collect()
    }
    /// The master that a step names and its button acts on: that of the learner's key, or else the first.
    fn master(&self) -> Option<ContainerIx> {
        let (masters, key_owner) =
            (self.masters(), lab_tours::key(self.run).and_then(|(_, key_owner)| key_owner));
        key_owner.filter(|key_owner| masters.contains(key_owner)).or(masters.first().copied())
    }
    /// The machine with the most masters: after a failover one may have two.
    fn machine(&self) -> Vec<ContainerIx> {
        let masters = self.masters();
        let servers_beside = |ix: &ContainerIx| self.run.servers_on_same_host(*ix);
        let master_count =
            |ix: &ContainerIx| servers_beside(ix).iter().filter(|ix| masters.contains(ix)).count();
        // Reverse the order, because `max_by_key` returns the last maximum and the first is wanted.
        masters
            .iter()
            .rev()
            .max_by_key(|ix| master_count(ix))
            .map(servers_beside)
            .unwrap_or_default()
    }
}
