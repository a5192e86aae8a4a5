//! Parses and formats a cluster design as one line: `7001 7005>7002 | 7002 7004>7001 | 7003 7006>? wait=1`.
//!
//! Bars separate the hosts. A bare port is a master, `7005>7002` is a replica of 7002, and `7006>?` is a replica
//! without a master.

use super::{Design, DesignError, DesignNode, MAX_HOSTS, MAX_NODES, PORTS, Role, Setting};
use slotlab_common::primitives::order::Arrange;
use std::fmt;
use std::str::FromStr;

fn parse_node(word: &str, host: usize) -> Option<DesignNode> {
    let port = |text: &str| text.parse().ok().filter(|port| PORTS.contains(port));
    let (name, role) = match word.split_once('>') {
        None => (word, Role::Master),
        Some((name, "?")) => (name, Role::Replica(None)),
        Some((name, master)) => (name, Role::Replica(Some(port(master)?))),
    };
    Some(DesignNode { port: port(name)?, host, role })
}

impl FromStr for Design {
    type Err = DesignError;

    #[inline(never)]
    fn from_str(line: &str) -> Result<Design, DesignError> {
        let (mut design, mut settings) = (Design::new(line.split('|').count()), Vec::new());
        if MAX_HOSTS < design.hosts {
            return Err(DesignError::TooManyHosts(MAX_HOSTS));
        }
        let hosts = line.split('|').map(str::split_whitespace).enumerate();
        for (host, word) in hosts.flat_map(|(host, words)| words.map(move |word| (host, word))) {
            let unknown = || DesignError::UnknownWord(word.into());
            if let Some((name, value)) = word.split_once('=') {
                let setting = Setting::named(name).ok_or_else(unknown)?;
                if settings.contains(&setting) {
                    return Err(DesignError::Repeated(name.into()));
                }
                settings.push(setting);
                design.set(setting, setting.parse(value)?);
            } else {
                let node = parse_node(word, host).ok_or_else(unknown)?;
                if design.node(node.port).is_some() {
                    return Err(DesignError::Repeated(node.port.to_string()));
                }
                design.nodes.push(node);
            }
        }
        if MAX_NODES < design.nodes.len() {
            return Err(DesignError::TooManyNodes(MAX_NODES));
        }
        design.nodes.arrange_by(|node| node.port);
        design.check_pairs().map(|()| design)
    }
}

impl fmt::Display for Design {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut words = Vec::new();
        for host in 0..self.hosts {
            words.extend((0 < host).then(|| "|".to_owned()));
            words.extend(self.nodes.iter().filter(|it| it.host == host).map(|it| match it.role {
                Role::Master => it.port.to_string(),
                Role::Replica(Some(master)) => format!("{}>{master}", it.port),
                Role::Replica(None) => format!("{}>?", it.port),
            }));
        }
        let changed = Setting::ALL.into_iter().filter(|it| self.get(*it) != it.initial());
        words.extend(changed.map(|it| format!("{}={}", it.name(), self.get(it))));
        f.write_str(&words.join(" "))
    }
}

impl From<Design> for String {
    fn from(design: Design) -> String {
        design.to_string()
    }
}

impl TryFrom<String> for Design {
    type Error = DesignError;

    fn try_from(line: String) -> Result<Design, DesignError> {
        line.parse()
    }
}
