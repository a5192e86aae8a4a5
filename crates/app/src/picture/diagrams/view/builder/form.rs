//! View data for the builder's form: its number fields, errors, checks and create command.

use super::checks;
use crate::simulation::server_version;
use crate::tools::builder::layout::{FIELDS, LayoutError, MAX_NODES};
use crate::tools::builder::{BuildError, Builder, project};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::builder::LayoutField;
use slotlab_ui_protocol::view::builder::{LayoutForm, NumberField};

pub(super) fn draw(lang: Lang, builder: &Builder) -> LayoutForm {
    let layout = builder.layout();
    let field = |(field, _): (LayoutField, &str)| {
        let (value, id) = (layout.get(field), label(field));
        let step = if field == LayoutField::Timeout { 1000 } else { 1 };
        let typed = builder.typed.as_ref().filter(|(typed, _)| *typed == field);
        // The stepper buttons continue from the typed number, even if it was rejected.
        let shown = typed.and_then(|(_, text)| text.trim().parse().ok()).unwrap_or(value);
        NumberField {
            field,
            label: word(lang, id),
            note: word(lang, &format!("{id}.note")),
            text: typed.map_or_else(|| value.to_string(), |(_, text)| text.clone()),
            neighbours: [shown.saturating_sub(step), shown.saturating_add(step)],
        }
    };
    LayoutForm {
        fields: FIELDS.map(field).to_vec(),
        servers: server_version::choices(Some(layout.server)),
        error: builder.error.as_ref().map(|error| error_text(lang, error)).unwrap_or_default(),
        checks: checks::draw(lang, layout, &builder.design(), &builder.plan()),
        command: (!layout.is_edited())
            .then(|| project::create_command(layout, builder.create_plan())),
    }
}

fn label(field: LayoutField) -> &'static str {
    match field {
        LayoutField::Masters => "build-masters",
        LayoutField::Replicas => "build-replicas",
        LayoutField::Hosts => "build-hosts",
        LayoutField::Zones => "build-zones",
        _ => "build-timeout",
    }
}

pub(super) fn error_text(lang: Lang, error: &BuildError) -> String {
    let BuildError::Layout(error) = error else {
        return text(lang, "build-no-create", &[("most", MAX_NODES.into())]);
    };
    match error {
        LayoutError::TooFewMasters => word(lang, "build-too-few"),
        LayoutError::TooManyNodes(count) => {
            text(lang, "build-too-many", &[("count", (*count).into()), ("most", MAX_NODES.into())])
        }
        LayoutError::OutOfRange(field, range) => {
            let args = [
                ("field", word(lang, label(*field)).into()),
                ("least", (*range.start()).into()),
                ("most", (*range.end()).into()),
            ];
            text(lang, "build-out-of-range", &args)
        }
        LayoutError::UnknownServer(name) => server_version::unknown(lang, name),
        LayoutError::UnknownRole(entry) => {
            text(lang, "build-unknown-role", &[("entry", entry.as_str().into())])
        }
        LayoutError::UnknownMove(entry) => {
            text(lang, "build-unknown-move", &[("entry", entry.as_str().into())])
        }
    }
}
