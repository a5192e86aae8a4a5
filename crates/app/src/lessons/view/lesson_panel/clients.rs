//! Client libraries in a lesson: the labels of their buttons, and their settings as code to copy.

use crate::Session;
use crate::formats::ClientLine;
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::client::snippet::snippets;
use slotlab_common::i18n::{Lang, text};
use slotlab_engine::sim::Place;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::lesson_part::BlockView;
use slotlab_ui_protocol::view::rich::Rich;

/// The number of seed nodes in a snippet.
const SEEDS: usize = 3;

/// The label of a line's button, or `None` if the line itself is more informative.
#[inline(never)]
pub(super) fn label(lang: Lang, line: &ClientLine) -> Option<String> {
    match line {
        ClientLine::Application(config) if !config.changed().is_empty() => {
            let options: Vec<String> =
                config.changed().iter().map(|(it, value)| format!("{}={value}", it.name)).collect();
            Some(format!("{}: {}", config.preset().title(), options.join(", ")))
        }
        ClientLine::Playground(config) => {
            Some(text(lang, "lesson-playground", &[("client", config.preset().title().into())]))
        }
        ClientLine::Application(_) | ClientLine::Settings(_) => None,
    }
}

/// The options that the application has now, if one of these lines set them.
pub(super) fn in_use(session: &Session, lines: &[LessonLine]) -> Option<BlockView> {
    if session.lessons.hides_cause() {
        return None;
    }
    let running =
        ClientLine::Application(session.run.as_ref()?.world().applications().last()?.config);
    let line = lines.iter().filter_map(ClientLine::of).find(|line| *line == running)?;
    Some(BlockView::Output(vec![label(session.page.lang, &line)?]))
}

/// Each snippet of a configuration, with a caption and a button that copies it.
pub(super) fn settings(session: &Session, config: &ClientConfig) -> Vec<BlockView> {
    let (lang, Some(run)) = (session.page.lang, &session.run) else { return Vec::new() };
    let address = |ix| run.world().entry_address(Place::Host, ix).to_string();
    let seeds: Vec<String> =
        run.shown_servers().iter().take(SEEDS).map(|ix| address(*ix)).collect();
    let notes = slotlab_client_tools::client::snippet::notes::notes(lang, config);
    let mut pieces: Vec<_> =
        notes.iter().map(|note| BlockView::Text(Rich::from_markup(note))).collect();
    for snippet in snippets(config, &seeds) {
        let args = [("title", snippet.title.into())];
        let caption = if snippet.was_run { "lesson-snippet" } else { "lesson-snippet-not-run" };
        pieces.push(BlockView::Text(Rich::from_markup(&text(lang, caption, &args))));
        pieces.push(BlockView::Output(snippet.code.lines().map(str::to_owned).collect()));
        let copy = (
            text(lang, "lesson-snippet-copy", &args),
            Some(Message::Share(ShareMessage::Copy(snippet.code))),
        );
        pieces.push(BlockView::Commands(vec![copy]));
    }
    pieces
}
