//! The changes that a replay offers, and their names.

use crate::simulation::application::view::wording;
use crate::simulation::replay::change::Change;
use crate::simulation::replay::change::{FULL_COVERAGE, yes_or_no};
use crate::simulation::replay::script::is_behind_partition;
use crate::simulation::replay::server_config;
use crate::simulation::run::Run;
use crate::simulation::run::incident::Incident;
use crate::simulation::server_version;
use slotlab_client_tools::client::{ClientConfig, Library, Preset};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::{Config, Profile};
use slotlab_common::primitives::Millis;
use slotlab_engine::story::Fault;
use slotlab_ui_protocol::view::button::Button;

const NODE_TIMEOUTS_S: [u64; 7] = [1, 2, 5, 10, 15, 30, 60];

fn node_timeout(run: &Run) -> Millis {
    server_config(run).map(|config| config.cluster_node_timeout).unwrap_or_default()
}

/// The change that a replay opens with.
pub(crate) fn other_timeout(run: &Run) -> Change {
    let short = Millis::from_s(2);
    Change::NodeTimeout(if node_timeout(run) == short { Millis::from_s(5) } else { short })
}

pub(super) struct Choices<'a> {
    pub(super) lang: Lang,
    pub(super) original: &'a Run,
    pub(super) incident: Incident,
    pub(super) change: &'a Change,
}

impl Choices<'_> {
    fn client(&self) -> Option<ClientConfig> {
        self.incident.application(self.original).map(|start| start.config)
    }

    fn profile(&self) -> Profile {
        server_config(self.original).map(Config::profile).unwrap_or_default()
    }

    /// Whether the original run's application uses this preset.
    fn is_own(&self, preset: &Preset) -> bool {
        self.client().is_some_and(|original| original.preset() == preset)
    }

    fn kind(&self, change: &Change) -> &'static str {
        match change {
            Change::Client(config) if self.is_own(config.preset()) => "replay-kind-settings",
            Change::Client(_) => "replay-kind-library",
            Change::NodeTimeout(_) => "replay-kind-timeout",
            Change::Server(_) => "replay-kind-server",
            Change::FullCoverage(_) => "replay-kind-coverage",
            Change::OtherSide => "replay-kind-side",
        }
    }

    fn other_libraries(&self) -> impl Iterator<Item = &'static Preset> {
        Preset::ALL.iter().filter(|preset| !self.is_own(preset))
    }

    /// A button for each kind of change, which replays with one preselected value of that kind.
    pub(super) fn kinds(&self) -> Vec<Button> {
        let library = self.other_libraries().find(|it| it.library != Library::Slotlab);
        let defaults = [
            self.client().map(Change::Client),
            library.map(ClientConfig::new).map(Change::Client),
            Some(other_timeout(self.original)),
            Profile::ALL.iter().copied().rfind(|it| *it != self.profile()).map(Change::Server),
            server_config(self.original).map(|it| Change::FullCoverage(!it.require_full_coverage)),
            (self.incident.fault == Fault::CutOff).then_some(Change::OtherSide),
        ];
        let choice = |default: &Change| Button {
            is_on: self.kind(default) == self.kind(self.change),
            ..Button::new(word(self.lang, self.kind(default)), default.msg())
        };
        defaults.iter().flatten().map(choice).collect()
    }

    /// A button for each value of the chosen kind of change. Empty if that kind has no list of values.
    pub(super) fn values(&self) -> Vec<Button> {
        let mut all: Vec<Change> = match self.change {
            Change::Client(config) if !self.is_own(config.preset()) => {
                self.other_libraries().map(ClientConfig::new).map(Change::Client).collect()
            }
            Change::NodeTimeout(_) => {
                NODE_TIMEOUTS_S.map(Millis::from_s).map(Change::NodeTimeout).into()
            }
            Change::Server(_) => Profile::ALL.iter().copied().map(Change::Server).collect(),
            Change::Client(_) | Change::FullCoverage(_) | Change::OtherSide => return Vec::new(),
        };
        if !all.contains(self.change) {
            all.push(self.change.clone());
        }
        let choice = |it: &Change| Button {
            is_on: it == self.change,
            ..Button::new(self.name(it), it.msg())
        };
        all.iter().map(choice).collect()
    }

    /// The value in the original and in the replay.
    pub(super) fn settings(&self) -> [String; 2] {
        let original_value = match (self.change, self.client()) {
            (Change::NodeTimeout(_), _) => {
                wording::configured_time(self.lang, node_timeout(self.original))
            }
            (Change::Server(_), _) => server_version::label(self.profile()),
            (Change::FullCoverage(_), _) => {
                let is_on = server_config(self.original).is_some_and(|it| it.require_full_coverage);
                self.name(&Change::FullCoverage(is_on))
            }
            (_, None) => word(self.lang, "replay-no-application"),
            (Change::Client(_), Some(original_value)) => {
                wording::client(self.lang, &original_value)
            }
            (Change::OtherSide, Some(_)) => {
                self.side(is_behind_partition(self.original, self.incident))
            }
        };
        [original_value, self.name(self.change)]
    }

    fn name(&self, change: &Change) -> String {
        match change {
            Change::Client(config)
                if self.is_own(config.preset()) && !config.changed().is_empty() =>
            {
                wording::changed_options(self.lang, config).join(", ")
            }
            Change::Client(config) => wording::client(self.lang, config),
            Change::NodeTimeout(timeout) => wording::configured_time(self.lang, *timeout),
            Change::Server(profile) => server_version::label(*profile),
            Change::FullCoverage(is_on) => format!("{FULL_COVERAGE} {}", yes_or_no(*is_on)),
            Change::OtherSide => self.side(!is_behind_partition(self.original, self.incident)),
        }
    }

    fn side(&self, is_behind: bool) -> String {
        let id = if is_behind { "hint-side-behind" } else { "hint-side-rest" };
        text(self.lang, id, &[("who", self.original.name_of(self.incident.node).into())])
    }
}
