//! Builds the view data for the share dialog, the progress of opening a recording, and the card of a shared run.

pub use crate::links::length_warning;

use crate::Session;
use crate::address::Audience;
use crate::labs::opening::Opening;
use crate::labs::sharing::shared_run::SharedRun;
use crate::links;
use crate::simulation::run::Run;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::i18n::{Lang, seconds, text, word};
use slotlab_engine::script;
use slotlab_engine::timeline::link::MAX_LINK_LEN;
use slotlab_ui_protocol::links::with_short_query;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lab::EMPTY_LAB;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::share::{OpeningView, Share, SharedRunCard};

/// The maximum number of a student's actions that are listed beside their run.
const MAX_ACTIONS: usize = 4;
/// Progress is shown only after opening has taken this long, in wall-clock microseconds.
const PROGRESS_DELAY_US: u64 = 300_000;

/// The dialog, if it is open.
pub fn share(session: &Session) -> Option<Share> {
    let lang = session.page.lang;
    let share = session.sharing.moment.as_ref()?;
    if share.link.is_empty() {
        let description = word(lang, "share-nothing");
        return Some(Share { link: None, note: description, can_save: false, link_warning: None });
    }
    let search = session.address_for(Audience::Others);
    let link = links::prefix(&session.page) + &with_short_query(&(search + &share.link));
    let args = [("count", link.len().into()), ("most", MAX_LINK_LEN.into())];
    Some(if share.link.len() <= MAX_LINK_LEN {
        let length =
            length_warning(lang, &link).unwrap_or_else(|| text(lang, "share-length", &args));
        let note = session
            .tools
            .builder
            .sharing_note(lang)
            .filter(|_| session.navigation.topic == Topic::Build);
        let timeline = session.original_run().map(Run::timeline);
        let omits_actions =
            timeline.is_some_and(|it| it.applied_actions().len() < it.actions().len());
        let omission = omits_actions.then(|| word(lang, "share-omits-later"));
        Share {
            note: note.into_iter().chain(omission).chain([length]).collect::<Vec<_>>().join(" "),
            link: Some(link),
            can_save: true,
            link_warning: links::host_warning(&session.page),
        }
    } else {
        let description = text(lang, "share-too-long", &args);
        Share { link: None, note: description, can_save: true, link_warning: None }
    })
}

/// The notice shown when an article asks for a lab that does not exist.
pub(crate) fn no_such_lab(lang: Lang, name: &str) -> String {
    let labs: Vec<&str> = LABS.iter().map(|lab| lab.name).chain([EMPTY_LAB]).collect();
    text(lang, "notice-no-such-lab", &[("name", name.into()), ("labs", labs.join(", ").into())])
}

/// The progress or error of the recording that is being opened, if any.
pub fn opening(session: &Session) -> Option<OpeningView> {
    let lang = session.page.lang;
    Some(match session.opening.as_ref()? {
        // Show no progress for a recording that opens quickly.
        Opening::Replaying(replaying) if replaying.elapsed_us < PROGRESS_DELAY_US => return None,
        Opening::Replaying(replaying) => {
            let (done, total) = replaying.replay.progress();
            let seconds = |micros: u64| format!("{}.{}", micros / 1_000_000, micros / 100_000 % 10);
            let args = [("done", seconds(done).into()), ("of", seconds(total).into())];
            OpeningView {
                title: word(
                    lang,
                    if replaying.is_new_run() { "opening-start" } else { "opening-title" },
                ),
                status: text(lang, "opening-says", &args),
                fix: String::new(),
                percent: Some(done * 100 / total.max(1)),
                close_label: word(lang, "opening-cancel"),
            }
        }
        Opening::Failed(error) => {
            let (status, fix) = script::recording_error(lang, error);
            let (title, close_label) = (word(lang, "opening-failed"), word(lang, "close"));
            OpeningView { title, status, fix, percent: None, close_label }
        }
    })
}

/// The side panel's card that says where a shared run came from.
pub fn shared_run_card(session: &Session) -> Option<SharedRunCard> {
    let lang = session.page.lang;
    let (shared_run, run) = (session.sharing.shared_run.as_ref()?, session.run.as_ref()?);
    let is_solution = session.learning.challenges.is_watched(session.labs.open().lab);
    Some(SharedRunCard {
        title: word(lang, "shared-run-title"),
        greeting: (shared_run.shows_notice && session.tools.what_if.watching.is_none()).then(
            || match &shared_run.student {
                _ if is_solution => word(lang, "challenges-watching"),
                Some((name, actions)) => {
                    let ellipsis = if MAX_ACTIONS < actions.len() { " …" } else { "" };
                    let actions = if actions.is_empty() {
                        word(lang, "grade-nothing")
                    } else {
                        actions[..actions.len().min(MAX_ACTIONS)].join(" → ") + ellipsis
                    };
                    let at = seconds(run.zero(), shared_run.at);
                    text(
                        lang,
                        "shared-run-student",
                        &[
                            ("name", name.as_str().into()),
                            ("way", actions.into()),
                            ("at", at.into()),
                        ],
                    )
                }
                None => word(
                    lang,
                    if shared_run.previous_lab.is_some() {
                        "shared-run-greeting"
                    } else {
                        "shared-run-first"
                    },
                ),
            },
        ),
        is_hand_in: shared_run.student.is_some() && !is_solution,
        summary: shared_run_summary(lang, shared_run, run),
        files: word(
            lang,
            if session.editor.is_blank() {
                "shared-run-no-files"
            } else {
                "shared-run-came-with-files"
            },
        ),
        return_message: shared_run
            .previous_lab
            .filter(|_| !is_solution)
            .map(|lab| Message::LabStore(LabStoreMessage::Open(lab))),
        replay_check: shared_run.matches_fingerprint.map(|same| {
            (same, word(lang, if same { "shared-run-same" } else { "shared-run-differs" }))
        }),
    })
}

fn shared_run_summary(lang: Lang, shared_run: &SharedRun, run: &Run) -> String {
    let at = seconds(run.zero(), shared_run.at);
    let args = [
        ("servers", run.shown_servers().len().into()),
        ("actions", shared_run.action_count.into()),
        ("at", at.into()),
    ];
    text(lang, "shared-run-what", &args)
}
