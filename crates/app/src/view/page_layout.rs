//! Builds the page-wide view data: language, theme, open panels and dialog.

use crate::Session;
use slotlab_client_tools::compose::Severity;
use slotlab_common::model::Spec;
use slotlab_ui_protocol::view::outline::Outline;

pub(crate) fn draw(session: &Session) -> Outline {
    let page = &session.page;
    let is_user_lab =
        session.labs.get(session.labs.open().lab).is_some_and(|lab| lab.built_in_name.is_empty());
    // Slotlab generates the files of a pasted cluster, so they get no warning.
    let is_user_lab =
        is_user_lab && session.editor.parsed().spec.as_ref().is_none_or(Spec::is_fresh);
    let mut diagnostics = session.editor.parsed().diagnostics.iter();
    Outline {
        has_file_warnings: is_user_lab
            && diagnostics.any(|diagnostic| diagnostic.severity() != Severity::Hint),
        lang: page.lang,
        theme: page.theme,
        open: page.open,
        dialog: page.dialog,
        ledger: page.ledger.clone(),
        article: session.embed.article.clone(),
        has_draft: session.is_trying_draft(),
        has_assignment: session.lessons.assignment.is_some(),
        is_presenting: session.lessons.presented().is_some(),
    }
}
