//! Builds the texts of the Requests view that describe each hop and a request's outcome.

use super::scene::Scene;
use super::slot_map;
use crate::formats::part_view::Detail;
use crate::simulation::requests::hops::{Hop, HopKind};
use crate::simulation::requests::text;
use slotlab_client_tools::client::WaitReason;
use slotlab_engine::sim::World;
use slotlab_engine::sim::access::MAX_RECORDED_ATTEMPTS;
use slotlab_engine::sim::history::{Attempt, Operation, Outcome};

fn attempt<'a>(scene: &Scene<'a>, index: usize) -> Option<&'a Attempt> {
    scene.operation?.attempts.get(index)
}

/// The error code that the attempt before this hop's attempt received.
pub(super) fn previous_error<'a>(scene: &Scene<'a>, hop: &Hop) -> Option<&'a str> {
    hop.previous_error(scene.operation?)
}

/// The ID of the localised message for a hop. The message has the attributes `name`, `note` and `says`.
fn message(scene: &Scene, hop: &Hop) -> &'static str {
    let has_map = scene.client.as_ref().is_some_and(|it| it.has_slot_map);
    let operation =
        scene.operation.filter(|_| hop.kind != HopKind::Send || !scene.hides(Detail::Slots));
    operation.map_or("hop-send", |it| hop.message(it, has_map))
}

/// Formats a hop's heading if `attribute` is empty, and otherwise that attribute of its message, such as `.says`.
pub(super) fn phrase(scene: &Scene, hop: &Hop, attribute: &str) -> String {
    let Some(operation) = scene.operation else { return String::new() };
    // The explanations mention slots, replicas and later events, which a lesson may not want to reveal yet.
    let has_replicas = || scene.nodes().any(|node| scene.role(node).0.is_some());
    let reveals_too_much = scene.cluster.frame.is_lesson
        && (hop.kind == HopKind::NotReplicated
            || message(scene, hop) == "hop-written" && !has_replicas());
    // MIGRATE moves keys, although the history does not count it as a write.
    let is_migrate =
        operation.command.first().is_some_and(|it| it.eq_ignore_ascii_case(b"migrate"));
    if attribute == ".says" && is_migrate && message(scene, hop) == "hop-reply" {
        return String::new();
    }
    if attribute == ".says"
        && (scene.hides(Detail::Slots) || scene.state.is_question_open || reveals_too_much)
    {
        return String::new();
    }
    formatted(scene, operation, hop, &format!("{}{attribute}", message(scene, hop)))
}

fn formatted(scene: &Scene, operation: &Operation, hop: &Hop, id: &str) -> String {
    let args = [
        (
            "node",
            hop.node
                .map_or_else(|| scene.word("requests-unknown-node"), |it| scene.name(it))
                .into(),
        ),
        ("command", text::command_name(&operation.command).into()),
        ("key", scene.key.as_deref().map(text::argument).unwrap_or_default().into()),
        ("slot", scene.slot.map(|it| it.to_string()).unwrap_or_default().into()),
        ("response", response(scene, hop).into()),
        ("replicas", scene.names(&hop.replicas).into()),
        ("time", scene.time(hop.at).into()),
    ];
    scene.text(id, &args)
}

/// The exact text of the reply or error, from the node, the operating system or the client library.
pub(super) fn response(scene: &Scene, hop: &Hop) -> String {
    let exact = match hop.kind {
        HopKind::GiveUp => scene.operation.and_then(Operation::caller_error).map(str::to_owned),
        _ => attempt(scene, hop.attempt).and_then(text::response),
    };
    exact.unwrap_or_else(|| {
        scene.word(if hop.kind == HopKind::Reply {
            "requests-large-reply"
        } else {
            "requests-no-reply"
        })
    })
}

pub(super) fn name(scene: &Scene, hop: &Hop) -> String {
    let name = phrase(scene, hop, ".name");
    if 1 < hop.count { format!("{name} ×{}", hop.count) } else { name }
}

/// The heading above the picture, and the sentences after it.
pub(super) fn caption(scene: &Scene) -> (String, String) {
    let Some((operation, hop)) = scene.operation.zip(scene.shown_hops().last()) else {
        if scene.cluster.frame.is_lesson {
            return (scene.word("picture-requests"), String::new());
        }
        return (scene.word("requests-empty"), scene.word("requests-empty.says"));
    };
    let is_present = scene.state.position().is_none();
    let is_final = operation.ended_at.is_some() && scene.shown_hops().len() == scene.hops.len();
    let summary =
        summary(scene, operation).filter(|_| (is_present || is_final) && hop.kind != HopKind::Lost);
    let (title, description) =
        summary.unwrap_or_else(|| (phrase(scene, hop, ""), phrase(scene, hop, ".says")));
    let mut sentences = vec![description];
    let stale = slot_map::rows(scene).into_iter().find(|row| row.is_followed && row.is_stale);
    if let Some((row, owner)) = stale.zip(scene.owner()) {
        sentences.push(scene.text(
            "requests-stale-says",
            &[("cached", row.cached.into()), ("owner", scene.name(owner).into())],
        ));
    }
    if MAX_RECORDED_ATTEMPTS <= operation.attempts.len() {
        sentences.push(scene.text_with_count("requests-attempt-limit", MAX_RECORDED_ATTEMPTS));
    }
    if scene.cluster.frame.is_lesson {
        return (title, sentences.join(" "));
    }
    if is_present && let Some(route) = redirection(scene, operation) {
        // A read's own sentence says less than its route.
        sentences.insert(usize::from(hop.kind != HopKind::Reply), route);
    }
    let sent = scene.hops.iter().filter(|hop| matches!(hop.kind, HopKind::Send | HopKind::Connect));
    let omitted = operation.attempts.len() - sent.map(|hop| hop.count).sum::<usize>();
    sentences.extend((0 < omitted).then(|| scene.text_with_count("requests-omitted", omitted)));
    sentences
        .extend((!is_present).then(|| scene.text_with_time("requests-rewound", scene.world.now())));
    (title, sentences.join(" "))
}

/// The sentence on the last redirection of a request that has succeeded.
fn redirection(scene: &Scene, operation: &Operation) -> Option<String> {
    let hop = scene.hops.iter().rfind(|it| matches!(it.kind, HopKind::Moved | HopKind::Ask))?;
    let id = if hop.kind == HopKind::Moved { "request-moved" } else { "request-asked" };
    (operation.outcome == Outcome::Acknowledged).then(|| formatted(scene, operation, hop, id))
}

/// The heading and explanation for an outcome that the last hop does not show, such as a duplicate write or a wait.
fn summary(scene: &Scene, operation: &Operation) -> Option<(String, String)> {
    let id = match wait_reason(scene.world, operation) {
        _ if operation.is_duplicated() => "requests-duplicate-caption",
        _ if operation.is_failed_but_applied() => "requests-applied-caption",
        Some(WaitReason::Queued) => "requests-queued-caption",
        Some(WaitReason::Dropped) => "requests-dropped-caption",
        Some(WaitReason::Connecting) => "requests-connecting-caption",
        Some(WaitReason::Backoff) => "requests-backoff-caption",
        Some(WaitReason::Refresh) => "requests-refresh-caption",
        Some(_) => "requests-waiting-caption",
        None => return None,
    };
    let args = [
        ("command", text::command_name(&operation.command).into()),
        ("count", operation.times_applied().into()),
    ];
    Some((scene.text(id, &args), scene.text(&format!("{id}.says"), &args)))
}

fn wait_reason(world: &World, operation: &Operation) -> Option<WaitReason> {
    (operation.outcome == Outcome::Waiting).then(|| {
        let is_sent = operation.attempts.last().is_some_and(|it| it.response.is_none());
        let pending = world.application(operation.client).and_then(|client| client.waiting);
        pending.map_or(if is_sent { WaitReason::Reply } else { WaitReason::Connecting }, |it| {
            it.reason
        })
    })
}

/// A request's outcome in a word or two, and whether it is bad.
pub(super) fn outcome(scene: &Scene, world: &World, operation: &Operation) -> (String, bool) {
    if let Some(reason) = wait_reason(world, operation) {
        let id = if reason == WaitReason::Queued { "requests-queued" } else { "requests-waiting" };
        return (
            scene.text_with_count(id, (world.now().since(operation.started_at).0 / 1000) as usize),
            false,
        );
    }
    let (id, is_bad) = match operation.outcome {
        _ if operation.lost_at().is_some() && !scene.state.is_question_open => {
            ("requests-lost", true)
        }
        _ if operation.is_duplicated() => ("requests-duplicated", true),
        _ if operation.is_failed_but_applied() => ("requests-failed-applied", true),
        Outcome::Acknowledged => ("requests-succeeded", false),
        Outcome::Cancelled => ("requests-cancelled", false),
        _ => ("requests-failed", true),
    };
    (scene.text_with_count(id, operation.times_applied()), is_bad)
}

/// The client library's error or the reply, as the caller received it. Empty while the call is pending.
pub(super) fn result(scene: &Scene, operation: &Operation) -> String {
    let exact = operation
        .caller_error()
        .map(str::to_owned)
        .or_else(|| text::response(operation.attempts.last()?));
    match operation.outcome {
        Outcome::Waiting | Outcome::Cancelled => String::new(),
        Outcome::Acknowledged => exact.unwrap_or_else(|| scene.word("requests-large-reply")),
        _ => exact.unwrap_or_else(|| scene.word("requests-no-reply")),
    }
}
