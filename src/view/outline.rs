//! How the page as a whole is laid out and dressed.

use crate::compose::Severity;
use crate::say::Lang;
use crate::session::Session;
use crate::session::article::Article;
use crate::session::page::{Dialog, LedgerFilter, Panels, Theme};
use crate::shapes::Spec;
use serde::{Deserialize, Serialize};

/// What is around all other parts.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Outline {
    /// The language.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// The panels that are open.
    pub open: Panels,
    /// What lies over the page.
    pub dialog: Option<Dialog>,
    /// What the reader of the ledger looks for.
    pub ledger: LedgerFilter,
    /// What the article around the page asks for.
    pub article: Option<Article>,
    /// Whether a lesson stands on the wall.
    pub on_wall: bool,
    /// Whether an exercise that is being made waits for its author.
    pub drafting: bool,
    /// Whether somebody's own files have an error or a warning: the way to them is marked.
    pub warns: bool,
}

pub(super) fn draw(session: &Session) -> Outline {
    let page = &session.page;
    let is_own =
        session.shelf.get(session.shelf.open().lab).is_some_and(|lab| lab.ready.is_empty());
    // The files of a pasted cluster are ours.
    let is_own = is_own && session.bench.reading().spec.as_ref().is_none_or(Spec::is_fresh);
    let mut remarks = session.bench.reading().remarks.iter();
    Outline {
        warns: is_own && remarks.any(|remark| remark.severity() != Severity::Hint),
        lang: page.lang,
        theme: page.theme,
        open: page.open,
        dialog: page.dialog,
        ledger: page.ledger.clone(),
        article: session.article.clone(),
        drafting: session.tries_draft(),
        on_wall: session.class.presented().is_some(),
    }
}
