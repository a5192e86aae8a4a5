//! Which servers meet which need, and how a skipped test is reported.

use crate::support::needs::Need;
use crate::support::programs::Program;
use std::path::Path;
use std::process::Command;

#[test]
fn a_server_meets_needs_by_its_release_allocator_and_system() {
    for (version, os, expected) in [
        ("Redis server v=7.0.15 malloc=jemalloc-5.3.0", "linux", [true; 4]),
        ("Redis server v=7.4.7 malloc=jemalloc-5.3.0", "linux", [true, true, true, false]),
        ("Valkey server v=9.1.0 malloc=jemalloc-5.3.0", "linux", [true, true, false, false]),
        ("Redis server v=7.0.1 malloc=jemalloc-5.3.0", "linux", [true, false, false, false]),
        ("Redis server v=8.8.0 malloc=libc", "linux", [true, false, false, false]),
        ("Redis server v=8.8.0 malloc=jemalloc-5.3.0", "macos", [true, false, false, false]),
        ("Redis server v=7.2.4 malloc=jemalloc-5.3.0", "linux", [false; 4]),
        ("Redis server v=5.0.14.1 malloc=jemalloc-5.2.1", "windows", [false; 4]),
        ("", "linux", [false; 4]),
    ] {
        let server = Program::parse(Path::new("redis-server"), version);
        let is_met = |need: Need| need.check_server(server.as_ref(), os).is_ok();
        let met = [Need::Server, Need::ExactServer, Need::ExactRedis, Need::Redis70].map(is_met);
        assert_eq!(met, expected, "{version} on {os}");
    }
}

#[test]
fn a_missing_server_is_reported_in_one_line_and_fails_in_ci() {
    const TEST: &str = "manager::a_day_of_the_real_redis_cli_is_a_day_of_ours";
    for (ci, expected) in [("false", (true, 1)), ("true", (false, 0))] {
        let mut tests = Command::new(std::env::current_exe().expect("this program"));
        tests.args(["--exact", TEST, "--test-threads=1"]).env_remove("SLOTLAB_SERVER");
        let output = tests.env("PATH", "").env("CI", ci).output().expect("it runs");
        let printed = String::from_utf8_lossy(&output.stdout);
        let lines = printed.matches(&format!("\nSKIPPED {TEST}: no redis-server; ")).count();
        assert_eq!((output.status.success(), lines), expected, "{printed:?}");
    }
}
