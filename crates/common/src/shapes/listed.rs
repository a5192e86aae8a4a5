//! The address that a server had in a pasted listing. It is a variable of its container, so every copy of a spec has it.

use crate::shapes::spec::Container;

impl Container {
    /// The variable that holds the listed `host:port`.
    #[doc(hidden)]
    pub const LISTED_ADDRESS: &str = "SLOTLAB_ADDRESS";

    /// The host and port as listed; `None` if the server was not pasted.
    #[doc(hidden)]
    pub fn listed_address(&self) -> Option<(&str, u16)> {
        let (host, port) = self.variables.get(Container::LISTED_ADDRESS)?.rsplit_once(':')?;
        Some((host, port.parse().ok()?))
    }
}
