//! The explanation and the output lines of each step of `--cluster create`.

use crate::Session;
use crate::numbers::with_separators;
use crate::simulation::explanation::view::lesson_link;
use crate::tools::builder::plan::Plan;
use crate::tools::builder::steps::{CreateSteps, Source, Step};
use crate::tools::builder::transcript::Line;
use slotlab_client_tools::manager::affinity::SAME_HOST_AS_MASTER;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::view::builder::{CreateStepView, OutputLine};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::rich;

/// The maximum number of nodes that a sentence names.
const MAX_NAMED: usize = 8;

/// The ids of a step's title and paragraphs, and the values that all of them may use.
struct Texts {
    title: &'static str,
    paragraphs: Vec<&'static str>,
    args: Vec<(&'static str, Arg)>,
}

pub(super) fn draw(session: &Session, steps: &CreateSteps) -> CreateStepView {
    let (lang, builder) = (session.page.lang, &session.tools.builder);
    let Texts { title, mut paragraphs, mut args } = texts(steps, builder.selected);
    let unknown = steps.transcript.lines.iter().filter(|line| line.step.is_none()).count();
    args.push(("unknown", unknown.into()));
    paragraphs.extend(match steps.source {
        Source::Layout if builder.layout().is_edited() => Some("create-source-moved"),
        Source::Hypothetical => Some("create-source-hypothetical"),
        Source::Pasted if 0 < unknown => Some("create-source-unknown"),
        _ => None,
    });
    CreateStepView {
        names: Step::ALL.map(|step| word(lang, step.label())).to_vec(),
        step: steps.step as usize,
        title: text(lang, title, &args),
        paragraphs: paragraphs.into_iter().map(|id| rich::text(lang, id, &args)).collect(),
        is_playing: steps.playing.is_some(),
        buttons: buttons(lang, steps)
            .into_iter()
            .chain(lesson_link(session, lesson(steps.step)))
            .collect(),
        lines: lines(steps, builder.selected),
        has_all_lines: steps.has_all_lines,
    }
}

/// The ID of the lesson that explains a step.
fn lesson(step: Step) -> &'static str {
    match step {
        Step::Slots => "slot-allocation",
        Step::Masters | Step::Draft | Step::Affinity => "replica-placement",
        Step::Epochs | Step::Meet | Step::Replicate | Step::Check => "create-output",
    }
}

fn list(names: &[String], nodes: &[usize]) -> Arg {
    let listed: Vec<&str> =
        nodes.iter().take(MAX_NAMED).map(|node| names[*node].as_str()).collect();
    (listed.join(", ") + if MAX_NAMED < nodes.len() { ", …" } else { "" }).into()
}

fn texts(steps: &CreateSteps, selected: Option<usize>) -> Texts {
    let plan = &steps.transcript.plan;
    let (names, masters) = (plan.names(), plan.masters());
    let mut args = vec![
        ("nodes", plan.nodes.len().into()),
        ("hosts", plan.groups().len().into()),
        ("masters", masters.len().into()),
        ("replicas", steps.replicas().into()),
        ("chosen", list(&names, &masters)),
        ("first", names.first().map_or("", String::as_str).into()),
    ];
    let failure = steps.transcript.failure().filter(|line| line.step == Some(steps.step as usize));
    let has_replicas = plan.draft().iter().any(Option::is_some);
    let (title, paragraphs) = match steps.step {
        _ if failure.is_some() => ("create-failed", vec![failure_cause(&steps.transcript.lines)]),
        _ if !steps.is_reached() || masters.is_empty() => {
            ("create-not-reached", vec!["create-not-reached.says"])
        }
        Step::Masters => ("create-masters", vec!["create-masters.count", "create-masters.turns"]),
        Step::Slots => {
            ("create-slots", vec!["create-slots.says", remainder(plan, &names, &mut args)])
        }
        Step::Draft | Step::Affinity | Step::Replicate if !has_replicas => {
            ("create-no-replicas", vec!["create-no-replicas.says"])
        }
        Step::Draft => ("create-drafted", vec!["create-drafted.says", "create-drafted.later"]),
        Step::Affinity if !steps.transcript.has_result => {
            ("create-not-reached", vec!["create-not-reached.says"])
        }
        Step::Affinity => affinity(steps, &names, selected, &mut args),
        Step::Epochs => ("create-epochs", vec!["create-epochs.slots", "create-epochs.says"]),
        Step::Meet => ("create-meet", vec!["create-meet.says", "create-meet.wait"]),
        Step::Replicate => ("create-replicate", vec!["create-replicate.says"]),
        Step::Check => ("create-check", vec!["create-check.says"]),
    };
    Texts { title, paragraphs, args }
}

fn failure_cause(lines: &[Line]) -> &'static str {
    let causes = [
        ("is not empty", "explain-not-empty"),
        ("at least 3", "explain-three-masters"),
        ("Could not connect", "create-failed.connect"),
        ("may be unreachable", "create-failed.bus"),
    ];
    let is_printed =
        |part: &str| lines.iter().any(|line| line.is_failure && line.text.contains(part));
    causes
        .into_iter()
        .find(|(part, _)| is_printed(part))
        .map_or("create-failed.other", |(_, id)| id)
}

/// Chooses the message about which masters get the leftover slots, and adds its arguments.
fn remainder(plan: &Plan, names: &[String], args: &mut Vec<(&'static str, Arg)>) -> &'static str {
    let (masters, slot_count) = (plan.masters(), usize::from(Slot::COUNT));
    let per_master = slot_count / masters.len();
    let is_larger = |node: &usize| {
        plan.nodes[*node].slots.is_some_and(|(first, last)| per_master <= (last - first) as usize)
    };
    let larger: Vec<usize> = masters.iter().copied().filter(is_larger).collect();
    args.extend([
        ("each", with_separators(per_master).into()),
        ("exact", format!("{:.2}", slot_count as f64 / masters.len() as f64).into()),
        ("left", (slot_count % masters.len()).into()),
        ("larger", list(names, &larger)),
    ]);
    if larger.is_empty() { "create-slots.even" } else { "create-slots.remainder" }
}

/// The message IDs of the anti-affinity step's title and paragraphs. Adds their arguments to `args`.
fn affinity(
    steps: &CreateSteps,
    names: &[String],
    selected: Option<usize>,
    args: &mut Vec<(&'static str, Arg)>,
) -> (&'static str, Vec<&'static str>) {
    let plan = &steps.transcript.plan;
    let (number, name) = (
        |it: u64| Arg::from(with_separators(it as usize)),
        |node: usize| Arg::from(names[node].as_str()),
    );
    let (tried, kept) = plan.swaps.as_ref().map_or((0, 0), |swaps| (swaps.tried, swaps.kept));
    args.extend([
        ("tried", with_separators(tried).into()),
        ("tries", tried.into()),
        ("kept", with_separators(kept).into()),
        ("penalty", number(SAME_HOST_AS_MASTER)),
    ]);
    if let Some((index, (swap, pairs, _))) =
        steps.swap.and_then(|index| Some((index, plan.around_swap(index)?)))
    {
        args.extend([
            ("nth", (index + 1).into()),
            ("one", name(swap.replicas[0])),
            ("other", name(swap.replicas[1])),
        ]);
        args.extend([("before", number(swap.score_before)), ("after", number(swap.score_after))]);
        let outcome = match swap.score_after.cmp(&swap.score_before) {
            _ if pairs[swap.replicas[0]] == pairs[swap.replicas[1]] => "create-swap.same",
            std::cmp::Ordering::Less => "create-swap.better",
            std::cmp::Ordering::Equal => "create-swap.equal",
            std::cmp::Ordering::Greater => "create-swap.worse",
        };
        return ("create-swap", vec![outcome, "create-affinity.score"]);
    }
    let (before, after) = (plan.score(&plan.draft()), plan.score(&plan.result()));
    args.extend([("before", number(before)), ("after", number(after))]);
    let change = plan.change(selected);
    args.extend(change.iter().flat_map(|it| {
        [("master", name(it.master)), ("drafted", name(it.drafted)), ("replica", name(it.replica))]
    }));
    let outcome = match plan.swaps {
        _ if before == 0 => "create-affinity.perfect",
        None => "create-affinity.unknown",
        Some(_) if plan.groups().len() == 1 => "create-affinity.one-host",
        Some(_) if after == 0 => "create-affinity.solved",
        Some(_) => "create-affinity.unsolved",
    };
    let mut paragraphs = vec!["create-affinity.draft", "create-affinity.score", outcome];
    paragraphs.extend((0 < before).then_some("create-affinity.time"));
    let moved = selected
        .and_then(|node| Some((node, plan.nodes.get(node)?.draft?, plan.nodes[node].master?)));
    // With one replica for each master, the usual title already names it.
    let moved = moved.filter(|(_, draft, master)| draft != master && 1 < steps.replicas());
    if let Some((node, draft, master)) = moved {
        args.extend([("selected", name(node)), ("draft", name(draft)), ("final", name(master))]);
        return ("create-affinity-selected", paragraphs);
    }
    (if change.is_some() { "create-affinity" } else { "create-affinity-same" }, paragraphs)
}

fn buttons(lang: Lang, steps: &CreateSteps) -> Vec<Button> {
    let button = |id: &str, msg: BuildMessage| Button::new(word(lang, id), Message::Build(msg));
    let plan = &steps.transcript.plan;
    let mut buttons = Vec::new();
    if steps.step == Step::Affinity && plan.draft().iter().any(Option::is_some) {
        let swaps = plan.swaps.as_ref().map_or(0, |swaps| swaps.first.len());
        let id = match steps.swap {
            None => "create-show-swap",
            Some(index) if index + 1 < swaps => "create-next-swap",
            Some(_) => "create-show-result",
        };
        buttons
            .extend((0 < swaps).then(|| button(id, BuildMessage::Steps(CreateStepsMessage::Swap))));
        buttons.extend(
            (0 < swaps && steps.can_run_again())
                .then(|| button("create-again", BuildMessage::Steps(CreateStepsMessage::Rerun))),
        );
        buttons.extend((plan.groups().len() < 3).then(|| {
            button("create-three-hosts", BuildMessage::Steps(CreateStepsMessage::OnThreeHosts))
        }));
    }
    if steps.step == Step::Check && steps.source == Source::Layout {
        buttons.push(Button { is_on: true, ..button("build-create", BuildMessage::Create) });
    }
    buttons
}

/// The step's lines, and in the anti-affinity step the draft and final lines of one master's replicas.
fn lines(steps: &CreateSteps, selected: Option<usize>) -> Vec<OutputLine> {
    let (all_lines, step) = (&steps.transcript.lines, steps.step as usize);
    let change = steps.transcript.plan.change(selected).filter(|_| steps.step == Step::Affinity);
    let line = |(index, line): (usize, &Line)| {
        let is_about = |node: Option<usize>| node.is_some() && line.nodes.first().copied() == node;
        let is_draft = line.step == Some(Step::Draft as usize);
        let is_changed = change.is_some_and(|it| {
            if is_draft {
                is_about(Some(it.drafted))
            } else {
                line.step == Some(step) && is_about(Some(it.replica))
            }
        });
        let is_marked = is_changed
            || change.is_none() && selected.is_some_and(|node| line.nodes.contains(&node));
        // REPLICATE prints nothing; its result is in the final list.
        let is_result = steps.step == Step::Replicate
            && line.step == Some(Step::Check as usize)
            && (line.text.starts_with("S: ") || line.text.contains("replicates"));
        let is_current = line.step == Some(step) || is_result;
        let classes = [
            (is_current, "current"),
            (is_marked, "marked"),
            (line.is_failure, "bad"),
            (line.step.is_none(), "unknown"),
        ];
        let class: Vec<&str> =
            classes.into_iter().filter_map(|(applies, class)| applies.then_some(class)).collect();
        (steps.has_all_lines || is_current || is_changed).then(|| OutputLine {
            index,
            text: line.text.clone(),
            class: class.join(" "),
        })
    };
    all_lines.iter().enumerate().filter_map(line).collect()
}
