//! The names by which the page and scripts refer to servers and containers.

use super::Run;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;

impl Run {
    /// The name of whatever runs in a container.
    pub fn name_of(&self, ix: ContainerIx) -> String {
        match self.servers.iter().position(|&server| server == ix) {
            Some(index) => self.names[index].clone(),
            None => self.world().spec().container(ix).map(|c| c.name.clone()).unwrap_or_default(),
        }
    }
    /// The shown server with this name. The error lists the names.
    pub(crate) fn node_named(&self, lang: Lang, name: &str) -> Result<ContainerIx, String> {
        let nodes = self.shown_servers();
        nodes.iter().copied().find(|ix| self.name_of(*ix) == name).ok_or_else(|| {
            let all: Vec<String> = nodes.iter().map(|ix| self.name_of(*ix)).collect();
            text(lang, "script-no-node", &[("name", name.into()), ("all", all.join(", ").into())])
        })
    }
    /// The name of a container.
    pub fn container_name(&self, ix: ContainerIx) -> &str {
        self.world().spec().container(ix).map(|c| c.name.as_str()).unwrap_or_default()
    }
}
