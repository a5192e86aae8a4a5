//! `check` uses the settings and the supervisor that its input shows.

use crate::verdicts::{cases, has, json_of, slotlab, write};

const HEALTHY: &str = "../../tests/cases/what-if/healthy.txt";

fn check_with(name: &str, beside: &str) -> String {
    let listing = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(HEALTHY);
    write(
        &format!("pasted-{name}.txt"),
        &(std::fs::read_to_string(listing).expect("a listing") + beside),
    );
    format!("check --no-fix --state $TMP/pasted-{name}.txt")
}

#[test]
fn info_decides_the_crash_cases_and_conf_overrides_it() {
    let check = check_with("info", "process_supervised:systemd\naof_enabled:1\n");
    for (flags, expected) in [("", 0), (" --conf appendonly+no", 1)] {
        let (code, report) = json_of(&format!("{check}{flags}"));
        assert_eq!(
            (code, cases(&report).filter(|it| it["fault"] == "crash").count()),
            (expected, 6),
            "{report}"
        );
    }
}

#[test]
fn conf_overrides_a_pasted_setting_that_breaks_the_cluster_or_is_ambiguous() {
    for (beside, line) in [
        ("aof_enabled:1\naof_enabled:0\n", "appendonly+no"),
        ("min-replicas-to-write 2\n", "min-replicas-to-write+0"),
        ("requirepass hunter2\nmasterauth hunter3\n", "masterauth+hunter2"),
    ] {
        let check = check_with("override", beside);
        let (code, out, err) = slotlab(&format!("{check} --seeds 1"));
        assert!(code != 0 && !out.contains("hunter") && !err.contains("hunter"), "{out}{err}");
        let (code, report) = json_of(&format!("{check} --conf {line}"));
        assert!(code == 0 && !has(&report, "hunter"), "{report}");
    }
}

#[test]
fn a_supervisor_in_the_configuration_adds_crash_cases() {
    for (value, expected) in [("systemd", 1), ("no", 0)] {
        let (code, report) =
            json_of(&format!("check --no-fix --state healthy.txt --conf supervised+{value}"));
        assert_eq!(code, expected, "{report}");
    }
}

#[test]
fn a_node_timeout_with_a_unit_is_refused_as_by_redis() {
    let (code, _, err) = slotlab("check --state healthy.txt --conf cluster-node-timeout+5s");
    assert!(code == 2 && err.contains("parsed into an integer"), "{err}");
}

#[test]
fn a_limit_is_lowered_from_its_pasted_value() {
    write("maxclients.sh", "redis-cli -h 10.0.0.1 config set maxclients 12000");
    let check = check_with("maxclients", "# Clients\nmaxclients:65000\n").replace(" --no-fix", "");
    let (code, report) = json_of(&format!("{check} --during $TMP/maxclients.sh --undisturbed"));
    assert!(code == 2 && has(&report["error"], "changes maxclients"), "{report}");
}
