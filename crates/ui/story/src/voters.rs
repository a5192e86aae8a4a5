//! The masters' answers to a candidate in an election.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::view::narration::{Vote, Voter};
use yew::prelude::*;

/// Each master, and its answer to the candidate.
pub fn voters(all: &[Voter], lang: Lang) -> Html {
    html! { <ul class="voters" aria-label={word(lang, "voters")}>{ for all.iter().map(voter) }</ul> }
}

fn voter(voter: &Voter) -> Html {
    html! {
        <li key={voter.name.clone()}>
            <svg class="gl" viewBox="-9 -9 18 18" aria-hidden="true">{ vote_icon(voter.vote) }</svg>
            <b>{ &voter.name }</b>
            <span>{ &voter.description }</span>
        </li>
    }
}

/// The icon for a vote, in the shape of the corresponding packet.
fn vote_icon(vote: Vote) -> Html {
    const CROSS: &str = "M-2.8-2.8 2.8 2.8M2.8-2.8-2.8 2.8";
    match vote {
        Vote::Requested => html! {
            <>
                <path class="m" d="M0-7.8 7.8 0 0 7.8-7.8 0Z" />
                <path class="m bare" d="M-1.8-1.7a1.9 1.9 0 1 1 2.8 1.6C.3.3 0 .7 0 1.3M0 3.4v.1" />
            </>
        },
        Vote::Yes => html! {
            <>
                <rect class="m ink" x="-7" y="-7" width="14" height="14" rx="3" />
                <path class="m inv" d="M-3.2.2-1 2.5 3.3-2.3" />
            </>
        },
        Vote::No => html! {
            <><rect class="m" x="-7" y="-7" width="14" height="14" rx="3" /><path class="m bare" d={CROSS} /></>
        },
        Vote::Unavailable => {
            html! { <><circle class="m full" r="7" /><path class="m inv" d={CROSS} /></> }
        }
    }
}
