//! The names of programs.

/// The program behind a path, under the name that Redis gives it.
pub fn program(path: &str) -> &str {
    match path.rsplit('/').next().unwrap_or(path) {
        "valkey-server" | "keydb-server" => "redis-server",
        "valkey-cli" | "keydb-cli" => "redis-cli",
        "valkey-sentinel" | "keydb-sentinel" => "redis-sentinel",
        name => name,
    }
}

/// Whether a project's copy of this program is not run as a script.
pub(super) fn is_replaced(name: &str) -> bool {
    matches!(name, "redis-trib.rb" | "redis-trib")
}
