//! The state of the application panel, in which the user chooses the client library and options of a simulated
//! application that writes continuously.
//!
//! The library and its options are part of the action that starts the application, so saving, links and undo need no
//! extra state.

pub(crate) mod setup;
pub(crate) mod view;

use crate::simulation::client_side;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use slotlab_client_tools::client::config::{changed_options, requested_name};
use slotlab_client_tools::client::{ClientConfig, OptionKind, OptionValue};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::effect::BrowserState;

/// The storage key of the last replay's client.
pub(crate) const REPLAY_CLIENT_KEY: &str = "replay-client";
/// The length of a brief freeze: longer than some libraries' default timeout, and shorter than usual node timeouts.
pub(crate) const SHORT_FREEZE: Millis = Millis::from_s(3);

#[derive(Debug, Default)]
pub(crate) struct ApplicationPanel {
    pub(crate) is_open: bool,
    /// The index of the snippet that is shown.
    pub(crate) snippet: usize,
    /// The `client` of the page's address, until the run has opened.
    pub(crate) requested_client: Option<String>,
    /// The `replay` of the page's address, until the run has opened.
    pub(crate) requested_replay: Option<String>,
    /// Whether the address also names a view, which opening the panel then leaves alone.
    pub(crate) keeps_view: bool,
    /// The client of an earlier visit's last replay, until another replay is started.
    pub(crate) saved_replay: Option<ClientConfig>,
}

impl ApplicationPanel {
    pub(crate) fn restore(stored: &BrowserState) -> ApplicationPanel {
        let saved = stored.local_storage.get(REPLAY_CLIENT_KEY);
        let saved_replay = saved.and_then(|text| ClientConfig::parse(text).ok());
        ApplicationPanel { saved_replay, ..ApplicationPanel::default() }
    }

    pub(crate) fn apply_address(&mut self, pairs: &[(String, String)]) {
        let values = |name: &'static str| {
            let given = pairs.iter().filter(move |it| it.0 == name && !it.1.trim().is_empty());
            given.map(|(_, value)| value.clone())
        };
        let words: Vec<String> = values("client").take(1).chain(values("client-option")).collect();
        self.requested_client = (!words.is_empty()).then(|| words.join(" ").replace(',', " "));
        self.requested_replay = values("replay").next();
        self.keeps_view = values("view").next().is_some();
    }
}

/// Encodes a client configuration as parameters of the page's address.
pub(crate) fn address_of(config: &ClientConfig) -> Vec<(&'static str, String)> {
    let options = changed_options(config);
    let name = requested_name(config).unwrap_or_else(|| config.preset().name().to_owned());
    let mut pairs = vec![("client", name)];
    pairs.extend((!options.is_empty()).then(|| ("client-option", options.join(","))));
    pairs
}

/// Starts the application with this client now, in place of the one that is running.
pub(crate) fn restart(cx: &mut Context<'_>, config: &ClientConfig) {
    let Some(run) = cx.run.as_ref() else { return };
    let node =
        run.world().nodes().next().map(|(ix, _)| ix).or(run.shown_servers().first().copied());
    let (spec, place) = match (run.world().applications().last(), node) {
        (Some(running), _) if running.config == *config => return,
        (Some(running), _) => (running.spec, running.place),
        (None, Some(node)) => (setup::restarted_at(run, node), Place::Host),
        (None, None) => return,
    };
    let start = setup::with_client(run, spec, config).start(place);
    for client in client_side::applications(run) {
        cx.act(Action::CloseClient(client));
    }
    cx.act(start);
}

/// Freezes a node, advances by [`SHORT_FREEZE`] and resumes it.
pub(crate) fn freeze_briefly(cx: &mut Context<'_>, node: ContainerIx) {
    cx.act(Action::Pause(node));
    cx.run.iter_mut().for_each(|run| run.seek(run.world().now() + SHORT_FREEZE));
    cx.act(Action::Resume(node));
}

/// Whether the periodic refresh is on. `None` unless the running application has such an option.
pub(crate) fn has_periodic_refresh(run: &Run) -> Option<bool> {
    let config = run.world().applications().last()?.config;
    Some(config.value_of(OptionKind::RefreshPeriod)? != OptionValue::Off)
}
