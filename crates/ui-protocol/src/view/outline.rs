//! What decides how the whole page is laid out.

use crate::article::Article;
use crate::page::{Dialog, LedgerFilter, Panels, Theme};
use crate::say::Lang;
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
    /// Whether there is an assignment to go back to.
    pub has_assignment: bool,
}
