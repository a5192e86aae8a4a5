//! The query string that restores the page's screen.

use crate::Session;
use crate::address::Audience;
use crate::address::query;
use crate::picture::navigation::default_view;
use crate::simulation::application;
use slotlab_ui_protocol::page::Topic;

impl Session {
    /// The page's query string, including the `?`; empty for the default topic and view.
    pub(crate) fn page_address(&self) -> String {
        self.address_for(Audience::ThisBrowser)
    }

    /// The query parameters for the topic, its options and the view.
    pub(crate) fn address_pairs(&self, audience: Audience) -> Vec<(&'static str, String)> {
        let state = &self.navigation;
        let mut pairs = Vec::new();
        if state.topic != Topic::default() {
            pairs.push(("topic", state.topic.name().to_owned()));
        }
        match state.topic {
            Topic::Hash => {
                pairs.push(("key", self.controls.hashing.key().to_owned()));
                pairs.extend(self.controls.hashing.keys_option().map(|keys| ("keys", keys)));
            }
            Topic::Build if audience == Audience::Others => {
                pairs.extend(self.tools.builder.shared_address().unwrap_or_default());
            }
            Topic::Build => pairs.extend(self.tools.builder.address()),
            Topic::WhatIf => {
                let shared = self.sharing.moment.as_ref().filter(|_| audience == Audience::Others);
                pairs.extend(
                    self.tools
                        .what_if
                        .address(&shared.map(|it| it.secrets.clone()).unwrap_or_default()),
                );
            }
            _ => pairs.extend(self.application_address()),
        }
        if state.view() != default_view(state.topic) {
            pairs.push(("view", state.view().name().to_owned()));
        }
        pairs.extend(self.controls.pins.address());
        pairs
    }

    /// The query string for `audience`, including the `?`; empty for the default screen.
    pub(crate) fn address_for(&self, audience: Audience) -> String {
        let pairs = self.address_pairs(audience);
        if pairs.is_empty() { String::new() } else { format!("?{}", query(&pairs)) }
    }

    /// The open panel's client and the replay's change, for the page's address.
    pub(crate) fn application_address(&self) -> Vec<(&'static str, String)> {
        let client = self.shows_application().then(|| self.client()).flatten();
        let replay = self.simulation.replays.change().map(|change| ("replay", change.to_string()));
        client.iter().flat_map(application::address_of).chain(replay).collect()
    }
}
