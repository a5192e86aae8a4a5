//! The released `More` component: a wrapper that converts its properties for `MoreMenu`.

use crate::internal::MoreMenu;
use crate::shared::Shared;
use slotlab_protocol::i18n::Lang;
use slotlab_protocol::internal::screen::ScreenOptions;
use slotlab_protocol::msg::Msg;
use slotlab_protocol::page::Theme;
use slotlab_protocol::view::navigation::NavigationView;
use yew::prelude::*;

/// Properties of [`More`].
#[derive(Properties, PartialEq)]
pub struct MoreProps {
    /// Whether the page is embedded in an article.
    #[prop_or_default]
    pub framed: bool,
    /// The navigation state, which includes the server versions.
    #[prop_or_default]
    pub navigation: Option<Shared<NavigationView>>,
    /// The language.
    pub lang: Lang,
    /// The theme.
    pub theme: Theme,
    /// Receives the user's actions.
    pub on_msg: Callback<Msg>,
}

/// The dialog. It takes the focus.
#[component]
pub fn More(MoreProps { framed, navigation, lang, theme, on_msg }: &MoreProps) -> Html {
    let options = ScreenOptions { has_site_links: !framed, ..ScreenOptions::new(None) };
    html! { <MoreMenu {options} navigation={navigation.clone()} lang={*lang} theme={*theme} {on_msg} /> }
}
