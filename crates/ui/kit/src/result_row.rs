//! The result of something that was tried on a copy: a remedy, a failure of a design, or a case of What if.

use crate::icon::{Icon, IconView};
use yew::prelude::*;

/// The mark before a result.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ResultMark {
    /// It is still being tried.
    Pending,
    /// It works.
    Passing,
    /// It works, with a drawback.
    Doubtful,
    /// It does not work.
    Failing,
}

/// The content of one row of a result list. `details` follows the title and the verdict.
pub fn result_row(mark: ResultMark, title: Html, verdict: &str, details: Html) -> Html {
    let (class, icon) = match mark {
        ResultMark::Pending => ("is-trying", None),
        ResultMark::Passing => ("is-passing", Some(Icon::Check)),
        ResultMark::Doubtful => ("is-doubtful", Some(Icon::Warning)),
        ResultMark::Failing => ("is-failing", Some(Icon::Cross)),
    };
    html! {
        <span class={classes!("result", class)}>
            <i>if let Some(icon) = icon { <IconView {icon} /> }</i>
            <b>{ title }</b>{ " " }<em>{ verdict }</em>{ " " }
            { details }
        </span>
    }
}
