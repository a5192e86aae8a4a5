//! Finds the nodes, hosts, zones and slots that a part of an exercise refers to but its cluster does not have, and
//! `within` deadlines that have no effect.

use super::report::Problem;
use super::run::ExerciseRun;
use crate::formats::{ContentBlock, Exercise, Lesson, Task, fill};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::checks::{CheckValue, Expression, ExpressionType, NameKind};

/// If a rule names an unknown node, adds a node once so that its name becomes known. A rule that forbids adding a node
/// may name the node that would be added.
pub(super) fn allow_next_node(run: &mut ExerciseRun, exercise: &Exercise) {
    let known = run.names();
    let mut named = exercise.rules.iter().flat_map(|(_, rule)| rule.names());
    if named.any(|(kind, name)| kind == NameKind::Node && !known.contains(&(kind, name.into()))) {
        _ = run.play(&[LessonLine::Directive("add".into())]);
        run.restart();
    }
}

/// The problems with the names, slots and deadlines of a part. Call it after playing the part, because a solution may
/// add nodes.
pub(super) fn unknown(run: &ExerciseRun, part: usize) -> Vec<Problem> {
    let (known, view) = (run.names(), &run.lesson.parts[part].view);
    let expressions = expressions(&run.lesson, part);
    // Hosts and zones can be highlighted too.
    let highlighted =
        view.highlighted_names.iter().filter(|name| known.iter().all(|it| it.1 != **name));
    let shown_nodes =
        view.visible_nodes.iter().chain(highlighted).map(|name| (NameKind::Node, name.as_str()));
    let problem = |(kind, name): (NameKind, &str)| {
        let known: Vec<&str> =
            known.iter().filter(|it| it.0 == kind).map(|it| it.1.as_str()).collect();
        (!known.contains(&name)).then(|| Problem::UnknownName(kind, name.into(), known.join(", ")))
    };
    let names =
        expressions.iter().flat_map(Expression::names).chain(shown_nodes).filter_map(problem);
    let terms = expressions.iter().flat_map(Expression::subexpressions);
    names.chain(terms.filter_map(|it| unknown_slot(it).or_else(|| ignored_deadline(it)))).collect()
}

/// Finds a function inside `within` that can be evaluated only at the present time. The parser accepts it in
/// parentheses, so that exercises which were already handed out still open.
fn ignored_deadline(term: &Expression) -> Option<Problem> {
    let Expression::Within(inner, _) = term else { return None };
    inner.subexpressions().into_iter().find_map(|it| match it {
        Expression::Call(function, _) if !function.supports_past => {
            Some(Problem::IgnoredDeadline(function.name))
        }
        _ => None,
    })
}

fn unknown_slot(term: &Expression) -> Option<Problem> {
    let Expression::Call(function, operands) = term else { return None };
    function.args.iter().zip(operands).find_map(|argument| match argument {
        (ExpressionType::KeyOrSlot, &Expression::Literal(CheckValue::Number(slot)))
            if !term.is_computed() && !(0..i64::from(Slot::COUNT)).contains(&slot) =>
        {
            Some(Problem::UnknownSlot(slot))
        }
        _ => None,
    })
}

/// A part's checks, the answers to its questions, and the values in its text.
fn expressions(lesson: &Lesson, nth: usize) -> Vec<Expression> {
    let part = &lesson.parts[nth];
    let checks = match &part.task {
        Task::Read => Vec::new(),
        Task::Predict(predict) => predict.choices.clone(),
        Task::Exercise(exercise) => {
            let mistakes = part.mistakes.iter().map(|it| (it.text.clone(), it.check.clone()));
            exercise.goals.iter().chain(&exercise.rules).cloned().chain(mistakes).collect()
        }
    };
    let questions = lesson.questions(nth).iter().map(|it| (it.text.clone(), it.value.clone()));
    let (labels, mut all): (Vec<_>, Vec<_>) = checks.into_iter().chain(questions).unzip();
    all.extend(part.score.iter().map(|it| it.value.clone()));
    let paragraphs =
        part.above_task.iter().chain(&part.after_task).filter_map(|piece| match piece {
            ContentBlock::Text(text) => Some(text),
            ContentBlock::Do(_) | ContentBlock::Output(_) | ContentBlock::Why(_) => None,
        });
    for text in paragraphs.chain(&labels) {
        _ = fill(text, |value| {
            all.extend(Expression::read_value(value, 0));
            Ok::<_, ()>(String::new())
        });
    }
    all
}
