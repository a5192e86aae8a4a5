//! Help, usage errors, completions, and the forms in which flags can be given.

use crate::support;

fn slotlab(line: &str) -> (i32, String, String) {
    support::slotlab(&line.split_whitespace().collect::<Vec<_>>())
}

#[test]
fn each_command_has_its_own_help_with_an_example() {
    let (all, overview) = (slotlab("help").1, slotlab("--help"));
    assert!(overview.1.lines().count() < 30 && overview == slotlab(""), "{overview:?}");
    for name in
        "serve check compare search replay link export picture grade test completions".split(' ')
    {
        let (code, help, _) = slotlab(&format!("{name} --help"));
        assert!(code == 0 && help.contains(&format!("Examples:\n  slotlab {name} ")), "{help}");
        assert!(help.contains(&format!("Usage: slotlab {name} ")), "{help}");
        assert!(help.lines().count() < 64 && all.contains(&help), "{help}");
        assert_eq!(slotlab(&format!("help {name}")).1, help);
    }
}

#[test]
fn the_short_help_of_check_has_three_examples_and_the_common_options() {
    let (code, help, _) = slotlab("check -h");
    assert!(code == 0 && help.matches("\n  slotlab check ").count() == 3, "{help}");
    assert!(
        help.contains("--json") && !help.contains("--threads") && help.lines().count() < 30,
        "{help}"
    );
}

#[test]
fn a_usage_error_names_its_cause_and_never_looks_like_a_verdict() {
    for (line, expected, cause) in [
        ("chek", 2, "'check'"),
        ("check --nodes 3 --pair", 2, "'--pairs'"),
        ("check --nodes 3 --threads 0", 2, "a whole number from 1 to 255"),
        ("check --nodes 3 --also pause,new-adress", 2, "'new-address'"),
        ("check --nodes 3 --during a.sh --pairs", 2, "cannot be used with"),
        ("check --nodes 3 --undisturbed", 2, "--during"),
        ("check --nodes 3 --conf requirepass secret", 2, "in quotes"),
        ("check --state -missing", 2, "slotlab: -missing: "),
        ("check --nodes 5 --replicas 1", 2, "3 masters, which is 6 nodes"),
        ("search --nodes 3 --csv", 2, "--csv"),
        ("serve --nodes", 1, "--nodes"),
        ("serve --nodes 3 --what", 1, "--what"),
        ("replay -missing", 1, "slotlab: -missing: "),
        ("link", 1, "<FILE>"),
    ] {
        let (code, out, err) = slotlab(line);
        assert!(code == expected && out.is_empty() && err.contains(cause), "{line}: {code} {err}");
    }
}

#[test]
fn the_last_of_repeated_flags_wins() {
    let csv = |flags| slotlab(&format!("compare --nodes 9 --nodes=3 --vary hz=10 {flags} --csv"));
    let expected = csv("--seeds 4..5").1;
    assert_eq!(expected.lines().count(), 2, "{expected}");
    for flags in ["--seeds 3 --seed 4", "--seed 1 --seeds 2 --seeds 4..5 --csv"] {
        assert_eq!(csv(flags).1, expected, "{flags}");
    }
    let (_, out, err) = csv("--seed 4 --csv --json");
    assert!(out == expected && err.contains("--json is ignored"), "{out} {err}");
}

#[test]
fn the_version_has_several_spellings() {
    for line in ["version", "--version", "-V", "-v", "version --json", "-- version"] {
        assert!(
            slotlab(line).1.starts_with(concat!("slotlab ", env!("CARGO_PKG_VERSION"))),
            "{line}"
        );
    }
}

#[test]
fn completions_know_the_flags() {
    for shell in ["bash", "zsh", "fish", "powershell"] {
        assert!(slotlab(&format!("completions {shell}")).1.contains("max-downtime"), "{shell}");
    }
}
