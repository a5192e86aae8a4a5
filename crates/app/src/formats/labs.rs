//! The labs that only lessons have. Their servers are on the host's network, so an added one gets the next port.

use slotlab_client_tools::compose::Files;

const LABS: [(&str, &str); 2] = [
    ("one-server", include_str!("labs/one-server.yml")),
    ("three-servers", include_str!("labs/three-servers.yml")),
];

pub(super) fn names() -> impl Iterator<Item = &'static str> + Clone {
    LABS.into_iter().map(|(name, _)| name)
}

pub(super) fn files(name: &str) -> Option<Files> {
    let (_, compose) = LABS.into_iter().find(|it| it.0 == name)?;
    Some(Files::new().with("docker-compose.yml", compose))
}
