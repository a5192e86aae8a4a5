//! Builds the page-wide view data: language, theme, open panels and dialog.

pub use slotlab_ui_protocol::view::outline::Outline;

use crate::Session;
use slotlab_client_tools::compose::Severity;
use slotlab_common::model::Spec;

pub(crate) fn draw(session: &Session) -> Outline {
    let page = &session.page;
    let is_own =
        session.shelf.get(session.shelf.open().lab).is_some_and(|lab| lab.ready.is_empty());
    // Slotlab generates the files of a pasted cluster, so they get no warning.
    let is_own = is_own && session.bench.reading().spec.as_ref().is_none_or(Spec::is_fresh);
    let mut diagnostics = session.bench.reading().diagnostics.iter();
    Outline {
        warns: is_own && diagnostics.any(|diagnostic| diagnostic.severity() != Severity::Hint),
        lang: page.lang,
        theme: page.theme,
        open: page.open,
        dialog: page.dialog,
        ledger: page.ledger.clone(),
        article: session.article.clone(),
        drafting: session.tries_draft(),
        has_assignment: session.class.assignment.is_some(),
        on_wall: session.class.presented().is_some(),
    }
}
