//! Builds the view data for the share dialog, the progress of opening a recording, and the card of a shared run.

pub use slotlab_ui_protocol::view::share::{GuestCard, OpeningView, Share};

pub use crate::links::length_warning;

use crate::Session;
use crate::address::Audience;
use crate::labs::opening::Opening;
use crate::labs::sharing::guest::Guest;
use crate::labs::store::LabStoreMsg;
use crate::links;
use crate::simulation::playback::view::time_format::seconds;
use crate::simulation::run::Run;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::links::with_short_query;
use slotlab_ui_protocol::msg::Message;
use slotlab_ui_protocol::msg::lab::EMPTY_LAB;
use slotlab_ui_protocol::page::Topic;
use slotlab_engine::script;
use slotlab_engine::timeline::link::LONGEST_LINK;

/// The maximum number of a student's actions that are listed beside their run.
const MAX_ACTIONS: usize = 4;
/// Progress is shown only after opening has taken this long, in wall-clock microseconds.
const PROGRESS_DELAY_US: u64 = 300_000;

/// The dialog, if it is open.
pub fn share(session: &Session) -> Option<Share> {
    let lang = session.page.lang;
    let share = session.share.as_ref()?;
    if share.link.is_empty() {
        let says = word(lang, "share-nothing");
        return Some(Share { link: None, says, works: false, only_here: None });
    }
    let search = session.address_for(Audience::Others);
    let link = links::prefix(&session.page) + &with_short_query(&(search + &share.link));
    let args = [("count", link.len().into()), ("most", LONGEST_LINK.into())];
    Some(if share.link.len() <= LONGEST_LINK {
        let length =
            length_warning(lang, &link).unwrap_or_else(|| text(lang, "share-length", &args));
        let note =
            session.builder.sharing_note(lang).filter(|_| session.navigation.topic == Topic::Build);
        let timeline = session.original_run().map(Run::timeline);
        let omits = timeline.is_some_and(|it| it.actions_played().len() < it.actions().len());
        let omission = omits.then(|| word(lang, "share-omits-later"));
        Share {
            says: note.into_iter().chain(omission).chain([length]).collect::<Vec<_>>().join(" "),
            link: Some(link),
            works: true,
            only_here: links::note(&session.page),
        }
    } else {
        let says = text(lang, "share-too-long", &args);
        Share { link: None, says, works: true, only_here: None }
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
        Opening::Playing(playing) if playing.waited < PROGRESS_DELAY_US => return None,
        Opening::Playing(playing) => {
            let (done, of) = playing.replay.progress();
            let seconds = |micros: u64| format!("{}.{}", micros / 1_000_000, micros / 100_000 % 10);
            let args = [("done", seconds(done).into()), ("of", seconds(of).into())];
            OpeningView {
                title: word(lang, if playing.begins() { "opening-start" } else { "opening-title" }),
                says: text(lang, "opening-says", &args),
                mend: String::new(),
                percent: Some(done * 100 / of.max(1)),
                close: word(lang, "opening-cancel"),
            }
        }
        Opening::Failed(error) => {
            let (says, fix) = script::recording_error(lang, error);
            let (title, close) = (word(lang, "opening-failed"), word(lang, "close"));
            OpeningView { title, says, mend: fix, percent: None, close }
        }
    })
}

/// The side panel's card that says where a shared run came from.
pub fn guest(session: &Session) -> Option<GuestCard> {
    let lang = session.page.lang;
    let (guest, run) = (session.guest.as_ref()?, session.run.as_ref()?);
    let is_solution = session.challenges.is_watched(session.shelf.open().lab);
    Some(GuestCard {
        title: word(lang, "guest-title"),
        greeting: (guest.greets && session.what_if.watching.is_none()).then(|| {
            match &guest.student {
                _ if is_solution => word(lang, "challenges-watching"),
                Some((name, way)) => {
                    let more = if MAX_ACTIONS < way.len() { " …" } else { "" };
                    let way = if way.is_empty() {
                        word(lang, "grade-nothing")
                    } else {
                        way[..way.len().min(MAX_ACTIONS)].join(" → ") + more
                    };
                    let at = seconds(run.zero(), guest.at);
                    text(
                        lang,
                        "guest-student",
                        &[("name", name.as_str().into()), ("way", way.into()), ("at", at.into())],
                    )
                }
                None => word(
                    lang,
                    if guest.before.is_some() { "guest-greeting" } else { "guest-first" },
                ),
            }
        }),
        is_hand_in: guest.student.is_some() && !is_solution,
        what: guest_summary(lang, guest, run),
        files: word(
            lang,
            if session.bench.is_blank() { "guest-no-files" } else { "guest-came-with-files" },
        ),
        back: guest.before.filter(|_| !is_solution).map(|lab| Message::Shelf(LabStoreMsg::Go(lab))),
        same: guest
            .same
            .map(|same| (same, word(lang, if same { "guest-same" } else { "guest-differs" }))),
    })
}

fn guest_summary(lang: Lang, guest: &Guest, run: &Run) -> String {
    let at = seconds(run.zero(), guest.at);
    let args = [
        ("servers", run.shown_servers().len().into()),
        ("actions", guest.actions.into()),
        ("at", at.into()),
    ];
    text(lang, "guest-what", &args)
}
