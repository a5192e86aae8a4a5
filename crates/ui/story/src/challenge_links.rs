//! The row of a challenge's scores and links.

use slotlab_ui_kit::action_button::ActionButton;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::view::challenges::ChallengesView;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct ChallengeLinksProps {
    pub(crate) challenges: Shared<Option<ChallengesView>>,
}

/// The score to beat, the learner's best, and links that share the challenge and list the others.
#[component]
pub(crate) fn ChallengeLinks(ChallengeLinksProps { challenges }: &ChallengeLinksProps) -> Html {
    let Some(view) = challenges.iter().find(|it| !it.links.is_empty()) else {
        return Html::from("");
    };
    html! {
        <p class="challenge-links">
            { for view.scores.iter().map(|score| html! { <b>{ score }</b> }) }
            { for view.links.iter().cloned().map(|button| html! { <ActionButton {button} class="btn bare" /> }) }
        </p>
    }
}
