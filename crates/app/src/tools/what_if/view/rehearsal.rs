//! Builds the view data of the Rehearse tool: the form for choosing a script, and the results.

use super::fields::{choice, text_area};
use super::{button, link, rows};
use crate::Session;
use crate::tools::what_if::scripts::{EXAMPLES, SCRIPT, ScriptChoice};
use slotlab_common::i18n::{text, word};
use slotlab_common::model::files::split_encoding;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::view::what_if::{Field, WhatIfView};
use slotlab_what_if::analysis::output::headline::Headline;
use slotlab_what_if::analysis::output::rehearsal::{
    assumptions, headline, intro, run_title, tables,
};
use slotlab_what_if::analysis::{Analysis, Cluster, Rehearsal};

pub(super) fn add_form(view: &mut WhatIfView, session: &Session) {
    let (state, lang) = (&session.tools.what_if, session.page.lang);
    let chosen = ScriptChoice::of(&state.options);
    let script = split_encoding(state.script(session.editor.files())).1;
    let mut area = text_area(lang, SCRIPT, "what-if-field-script", script);
    area.is_read_only = matches!(chosen, ScriptChoice::File(_));
    view.fields.splice(..0, [menu(session, chosen), hint(session, chosen), Field::TextArea(area)]);
    view.question = Some(view.title.clone());
    view.intro = word(lang, "what-if-rehearse-intro");
    view.assumptions.push(assumptions(lang));
}

fn menu(session: &Session, chosen: ScriptChoice<'_>) -> Field {
    let lang = session.page.lang;
    let paths = session.editor.files().iter().map(|(path, _)| path);
    let mut all = vec![ScriptChoice::Own];
    all.extend(EXAMPLES.iter().map(ScriptChoice::Example));
    all.extend(
        paths.filter(|it| it.ends_with(".sh") || it.ends_with(".bash")).map(ScriptChoice::File),
    );
    if !all.contains(&chosen) {
        all.push(chosen);
    }
    let entry = |script: ScriptChoice<'_>| {
        let (label, name, value) = match script {
            ScriptChoice::Own => (word(lang, "what-if-own-script"), "example", ""),
            ScriptChoice::Example(it) => {
                (word(lang, &["what-if-example", it.name].join(".")), "example", it.name)
            }
            ScriptChoice::File(path) => {
                (text(lang, "what-if-lab-file", &[("path", path.into())]), "file", path)
            }
        };
        choice(label, name, value, script == chosen)
    };
    Field::Select(word(lang, "what-if-field-procedure"), all.into_iter().map(entry).collect())
}

fn hint(session: &Session, chosen: ScriptChoice<'_>) -> Field {
    let (lang, files, mut buttons) = (session.page.lang, session.editor.files(), Vec::new());
    let id = match chosen {
        ScriptChoice::Own => "what-if-hint-saved",
        ScriptChoice::File(path) if files.get(path).is_none() => "what-if-hint-no-file",
        ScriptChoice::File(_) => "what-if-hint-file",
        ScriptChoice::Example(example) if example.fits(files) => "what-if-hint-saved",
        ScriptChoice::Example(_) => {
            buttons.push(button(lang, "what-if-open-example", WhatIfMessage::OpenExampleProject));
            "what-if-hint-example"
        }
    };
    if chosen != ScriptChoice::Own && session.tools.what_if.scripts.edited(chosen).is_some() {
        buttons.push(button(lang, "what-if-restore-example", WhatIfMessage::RestoreExample));
    }
    let is_hint_true = session.screen().is_saved || id != "what-if-hint-saved";
    Field::Hint(if is_hint_true { word(lang, id) } else { String::new() }, buttons)
}

/// Adds the results of a rehearsal to the view. Returns the cluster that it ran on.
pub(super) fn add<'a>(
    view: &mut WhatIfView,
    session: &Session,
    rehearsal: &'a Rehearsal,
) -> &'a Cluster {
    let (state, lang) = (&session.tools.what_if, session.page.lang);
    // The indices of the rows change with every output.
    if view.progress.is_some() || rehearsal.undisturbed.runs() == 0 {
        return &rehearsal.cluster;
    }
    Headline { title: view.title, details: view.details } = headline(lang, rehearsal);
    view.groups =
        rows::groups(session, tables(lang, rehearsal), &|it| run_title(lang, rehearsal, it));
    view.notes.push(intro(lang, rehearsal));
    if state.scripts.edited(ScriptChoice::of(&state.options)).is_some() {
        view.notes.push(word(lang, "what-if-link-no-script"));
    }
    if rehearsal.is_done() {
        view.buttons.push(link(
            lang,
            "what-if-copy-report",
            Message::Share(ShareMessage::Copy(rehearsal.to_text(lang))),
        ));
    }
    view.buttons.push(button(lang, "what-if-save-csv", WhatIfMessage::SaveCsv));
    &rehearsal.cluster
}
