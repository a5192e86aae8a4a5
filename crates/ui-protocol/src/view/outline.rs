//! The page-wide view data that determines the overall layout: language, theme, panels and dialog.

use crate::article::Article;
use crate::page::{Dialog, LedgerFilter, Panels, Theme};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;

/// The page-wide settings and state.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Outline {
    /// The language.
    pub lang: Lang,
    /// Light or dark.
    pub theme: Theme,
    /// The panels that are open.
    pub open: Panels,
    /// The open dialog, if any.
    pub dialog: Option<Dialog>,
    /// The search filter of the ledger of claims.
    pub ledger: LedgerFilter,
    /// The embed options, if an article shows the page.
    pub article: Option<Article>,
    /// Whether a lesson is being presented to a class.
    pub is_presenting: bool,
    /// Whether an exercise draft is waiting for its author to return to it.
    pub has_draft: bool,
    /// Whether the user's own files have an error or a warning, so that the button that opens them is marked.
    pub has_file_warnings: bool,
    /// Whether there is an assignment to go back to.
    pub has_assignment: bool,
}
