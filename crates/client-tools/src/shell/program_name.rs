//! Normalizes program names, so that Valkey's and KeyDB's programs are treated as Redis's.

/// The file name of a program, with Valkey and KeyDB names mapped to the Redis ones.
pub fn program(path: &str) -> &str {
    match path.rsplit('/').next().unwrap_or(path) {
        "valkey-server" | "keydb-server" => "redis-server",
        "valkey-cli" | "keydb-cli" => "redis-cli",
        "valkey-sentinel" | "keydb-sentinel" => "redis-sentinel",
        name => name,
    }
}

/// Whether the simulator has its own implementation of this program, so that a project's copy is not run as a script.
pub(super) fn is_replaced(name: &str) -> bool {
    matches!(name, "redis-trib.rb" | "redis-trib")
}
