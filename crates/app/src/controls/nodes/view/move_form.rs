//! Builds the view of the "Move slots…" form, with its summary and the equivalent commands.

use super::choice::{finish_commands, set_slots};
use crate::controls::nodes::cluster;
use crate::controls::nodes::form::{FormError, MoveForm, error_text};
use crate::controls::nodes::view::layout_buttons::{LayoutButtons, button};
use crate::controls::slot_migration::reshard_command;
use crate::numbers::with_separators;
use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::Transfer;
use slotlab_common::i18n::{Lang, text};
use slotlab_engine::sim::World;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::nodes_panel::{MoveFormView, NodesMessage};

pub(super) fn draw(buttons: &LayoutButtons<'_>, run: &Run, form: &MoveForm) -> MoveFormView {
    let (lang, is_key_by_key) =
        (buttons.session.page.lang, buttons.session.controls.nodes.is_key_by_key);
    let transfer = form.transfer(run);
    let error = transfer.as_ref().err().copied();
    let transfer = match buttons.blocker {
        Some(blocker) => Err(blocker.text(buttons.session)),
        None => transfer.map_err(|error| error_text(lang, run, error)),
    };
    let commands =
        transfer.as_ref().ok().and_then(|it| commands(lang, run.world(), it, is_key_by_key));
    let message = transfer.clone().map(|_| Message::Nodes(NodesMessage::SubmitForm));
    MoveFormView {
        first: form.first.clone(),
        last: form.last.clone(),
        is_first_invalid: matches!(error, Some(FormError::First | FormError::NoOwner)),
        is_last_invalid: matches!(
            error,
            Some(FormError::Last | FormError::Reversed | FormError::SeveralOwners(..))
        ),
        targets: cluster::masters(run.world()).map(|ix| (ix, run.name_of(ix))).collect(),
        target: form.target,
        is_key_by_key,
        summary: transfer.map(|it| summary(lang, run, &it)),
        submit: button(buttons.word("nodes-move"), message, commands.unwrap_or_default()),
    }
}

fn summary(lang: Lang, run: &Run, Transfer { from, to, slots }: &Transfer) -> String {
    let (first, last) = slots.ranges()[0];
    let keys = run.key_census().range(first, last).existing() as usize;
    let args = [
        ("from", run.name_of(*from).into()),
        ("to", run.name_of(*to).into()),
        ("count", usize::from(slots.len()).into()),
        ("slots", with_separators(slots.len().into()).into()),
        ("keyCount", keys.into()),
        ("keys", with_separators(keys).into()),
    ];
    text(lang, "nodes-form-summary", &args)
}

fn commands(
    lang: Lang,
    world: &World,
    transfer: &Transfer,
    is_key_by_key: bool,
) -> Option<Vec<String>> {
    if let Some(reshard) = reshard_command(world, transfer).filter(|_| !is_key_by_key) {
        return Some(vec![reshard]);
    }
    let Transfer { from, to, .. } = *transfer;
    let mut commands = vec![
        set_slots(world, to, transfer, &format!("importing {}", world.node_id(from)?)),
        set_slots(world, from, transfer, &format!("migrating {}", world.node_id(to)?)),
    ];
    if !is_key_by_key {
        commands.extend(finish_commands(lang, world, transfer)?);
    }
    Some(commands)
}
