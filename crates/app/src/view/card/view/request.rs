//! The card of the request on the ring: its result or the hop that is being drawn, and the list of its hops.

use super::failure::{add_partition_controls, add_replay};
use super::source::{Draft, Source};
use crate::simulation::requests::hops::Hop;
use crate::simulation::requests::wording::RequestText;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{Block, CardKind};
use slotlab_ui_protocol::view::rich::Rich;

#[inline(never)]
pub(super) fn draw(source: &Source<'_>) -> Option<Draft> {
    let requests = &source.session.navigation.requests;
    let (request, position) =
        (RequestText::of(source.lang, source.run, requests)?, requests.position());
    let result = request.result();
    let [title, description] =
        position.and_then(|it| request.at_hop(it.0)).unwrap_or_else(|| result.clone());
    let mut draft = Draft::new(CardKind::Request, title, Rich::of(&description));
    // A screen reader hears the result at once, and a hop only when the user selects it.
    draft.aria_label = position.is_some_and(|(_, is_playing)| is_playing).then_some(result);
    let row = |(index, hop): (usize, &Hop)| {
        let message = if position == Some((index, false)) {
            RequestsMessage::ShowLatest
        } else {
            RequestsMessage::Hop(index)
        };
        let button = Button::new(request.phrase(hop, ""), Message::from(message));
        (Button { is_on: position.is_some_and(|it| it.0 == index), ..button }, request.tone(hop))
    };
    draft.card.block = Some(Block::Hops(request.hops.iter().enumerate().map(row).collect()));
    add_replay(source, &mut draft);
    add_partition_controls(source, &mut draft);
    Some(draft)
}
