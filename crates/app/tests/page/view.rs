//! Reads what the page shows.

pub(crate) use slotlab_app::view::{View, of};

use slotlab_app::Session;
use slotlab_app::inspect::card_with_details;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{Block, Card, CardKind};
use slotlab_ui_protocol::view::data::DrawnHop;
use slotlab_ui_protocol::view::learn::{LearnLink, LearnView, LinkState};
use slotlab_ui_protocol::view::node_menu::MenuItem;
use slotlab_ui_protocol::view::story_card::StoryCard;

#[track_caller]
pub(crate) fn card(session: &Session) -> Card {
    of(session).main_card.expect("the column has a card")
}

/// The card, if it narrates a chapter of a failure or of a join.
pub(crate) fn chapter(session: &Session) -> Option<Card> {
    of(session).main_card.filter(|it| it.kind == CardKind::Chapter)
}

/// The figures in the card's Details, once the narration of their failure or operation is over.
pub(crate) fn summary(session: &Session) -> Option<StoryCard> {
    card_with_details(session).filter(|it| !it.is_running)?.details?.figures
}

/// The figures in the card's Details, at any moment of their story.
#[track_caller]
pub(crate) fn figures(session: &Session) -> StoryCard {
    card_with_details(session).and_then(|it| it.details?.figures).expect("Details has figures")
}

/// The card, if it belongs to a tour.
pub(crate) fn tour(session: &Session) -> Option<Card> {
    of(session).main_card.filter(|it| it.is_tour)
}

/// The card's title and sentences.
pub(crate) fn text(card: &Card) -> String {
    let mut all = vec![format!("{}.", card.title), card.text.to_text()];
    if let Some(Block::Paragraph(text)) = &card.block {
        all.push(text.clone());
    }
    all.extend(card.notes.iter().map(|it| it.to_text()));
    all.extend(card.details.iter().flat_map(|it| &it.paragraphs).map(|it| it.to_text()));
    all.join(" ")
}

/// The card's title and sentences, with those that Details adds.
#[track_caller]
pub(crate) fn full_text(session: &Session) -> String {
    text(&card_with_details(session).expect("the column has a card"))
}

/// The buttons on the card.
pub(crate) fn card_buttons(session: &Session) -> Vec<Button> {
    card(session).actions.into_iter().map(|it| it.button).collect()
}

/// The buttons on all pages of the open node menu.
#[track_caller]
pub(crate) fn menu_buttons(session: &Session) -> Vec<Button> {
    fn buttons(item: MenuItem) -> Vec<Button> {
        match item {
            MenuItem::Action(button) => vec![*button],
            MenuItem::Submenu(_, items) => items.into_iter().flat_map(buttons).collect(),
            MenuItem::Separator | MenuItem::ShowCommands => Vec::new(),
        }
    }
    of(session).node_menu.expect("it is open").items.into_iter().flat_map(buttons).collect()
}

#[track_caller]
pub(crate) fn learn(session: &Session) -> LearnView {
    of(session).learn.expect("the Learn page is open")
}

/// The lesson that a link of the Learn page opens.
fn lesson_id(link: &LearnLink) -> Option<String> {
    match &link.open {
        Message::Lessons(LessonsMessage::Enter(id)) => Some(id.clone()),
        _ => None,
    }
}

/// The progress that the Learn page shows for a lesson, which is found by searching for its id.
pub(crate) fn lesson_state(session: &mut Session, id: &str) -> Option<LinkState> {
    session.update(Message::Lessons(LessonsMessage::Search(id.into())));
    let found = learn(session).search_results?;
    session.update(Message::Lessons(LessonsMessage::Search(String::new())));
    found.into_iter().find(|it| lesson_id(it).is_some_and(|it| it == id)).map(|it| it.state)
}

/// The lessons that the Learn page's search has found.
#[track_caller]
pub(crate) fn found(session: &Session) -> Vec<String> {
    learn(session).search_results.iter().flatten().filter_map(lesson_id).collect()
}

/// The hops on the ring, each after the nodes at its end.
pub(crate) fn hops(session: &Session) -> String {
    let run = session.run.as_ref().expect("it runs");
    let hops = of(session).data.ring.into_iter().flat_map(|it| it.client.hops);
    let words = |hop: DrawnHop| {
        hop.nodes.iter().map(|it| run.name_of(*it)).chain([hop.text]).collect::<Vec<_>>().join(" ")
    };
    hops.map(words).collect::<Vec<_>>().join(", ")
}

/// The message that ends the drawing of a request at once.
pub(crate) fn finish_hops() -> Message {
    RequestsMessage::ShowLatest.into()
}

/// The parts of the view that change on every frame.
pub(crate) fn moment(
    session: &Session,
    view: &slotlab_app::view::View,
) -> slotlab_ui_protocol::view::moment::Moment {
    slotlab_app::view::frame::draw(session, &view.stage, &view.taken, &view.timeline)
}
