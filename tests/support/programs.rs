//! Which real server and command-line tool the tests run.
//!
//! `SLOTLAB_SERVER` is the path of a `redis-server` or `valkey-server`, whose tool lies beside it. Without it they are
//! Redis 7.0's on the PATH.

use slotlab::shapes::Profile;
use std::process::Command;
use std::sync::LazyLock;

const VARIABLE: &str = "SLOTLAB_SERVER";

pub(crate) fn server() -> String {
    std::env::var(VARIABLE).unwrap_or_else(|_| "redis-server".into())
}

pub(crate) fn cli() -> String {
    format!("{}cli", server().strip_suffix("server").expect("SLOTLAB_SERVER ends in `server`"))
}

/// The version that the server says it is.
pub(crate) fn profile() -> Profile {
    static PROFILE: LazyLock<Profile> = LazyLock::new(|| {
        if std::env::var(VARIABLE).is_err() {
            return Profile::default();
        }
        let output = Command::new(server()).arg("--version").output().expect("SLOTLAB_SERVER runs");
        let text = String::from_utf8_lossy(&output.stdout).replace(" server v=", ":");
        text.split(' ')
            .next()
            .unwrap_or_default()
            .parse()
            .expect("SLOTLAB_SERVER is a simulated version")
    });
    *PROFILE
}
