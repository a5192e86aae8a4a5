//! The shell's text programs print what GNU's print, or are not simulated.
//!
//! `RECORD=1 cargo test --test engine shell_text` records `testdata/shell/text.txt` anew with this machine's programs.

use slotlab_client_tools::cli::OutputStream;
use slotlab_client_tools::shell::{Pause, ScriptRun, Syscall};
use slotlab_common::model::start::StartCommand;
use std::fs;
use std::process::{Command, Stdio};

const CASES: &str = "../../tests/testdata/shell/text.txt";

/// Every case finds these files.
const FILES: [(&str, &str); 5] = [
    ("nodes", include_str!("../../../../tests/pasted/nodes-failed.txt")),
    ("info", "# Memory\r\nused_memory:1536\r\nused_memory_human:1.50K\r\n\r\nrole:master\r\n"),
    ("abc", "a\nb\nc\nd\ne\nf\ng\n"),
    ("cut-off", "one two\n\n  three\tfour  \nOne two\nlast"),
    ("numbers", "10 b\n9 a\n-3 c\n 2.5 B\n1e2 a\nx\n2K d\n1M e\n010 a\n-0.5 z\n\n"),
];

/// A case's output as the data file has it. `\r`, `\t` and `\e` are escaped, and `\c` ends a line without a newline.
fn shown(out: &str, err: &str, status: i32) -> String {
    let mut text = String::new();
    for (mark, stream) in [("  ", out), ("! ", err)] {
        for line in stream.split_inclusive('\n') {
            let line = line.replace('\r', "\\r").replace('\t', "\\t").replace('\x1b', "\\e");
            text += &format!("{mark}{line}{}", if line.ends_with('\n') { "" } else { "\\c\n" });
        }
    }
    if status == 0 { text } else { format!("{text}? {status}\n") }
}

/// What a script prints here; if it does not end by itself, also why it stopped.
fn simulated(script: &str) -> (String, Option<Pause>) {
    let argv = ["bash", "-c", script].map(str::to_owned).into();
    let files = FILES.iter().map(|(name, text)| (format!("/data/{name}"), (*text).to_owned()));
    let start = StartCommand {
        argv,
        folder: "/data".into(),
        files: files.collect(),
        ..StartCommand::default()
    };
    let mut run = ScriptRun::new(start);
    let pause = run.resume();
    let mut streams = [String::new(), String::new()];
    for output in run.take_printed() {
        streams[usize::from(output.stream == OutputStream::Stderr)] += &output.text();
    }
    match pause {
        Pause::Ended(status) => (shown(&streams[0], &streams[1], status), None),
        other => (shown(&streams[0], &streams[1], 0), Some(other)),
    }
}

fn real(script: &str) -> String {
    let folder = std::env::temp_dir().join(format!("slotlab-text-{}", std::process::id()));
    fs::create_dir(&folder).expect("a new folder");
    FILES.iter().for_each(|(name, text)| fs::write(folder.join(name), text).expect("a file"));
    let mut bash = Command::new("bash");
    bash.args(["-c", script]).current_dir(&folder).env("LC_ALL", "C.UTF-8").stdin(Stdio::null());
    let output = bash.output().expect("bash runs");
    fs::remove_dir_all(&folder).expect("it was made above");
    let [out, err] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
    shown(&out, &err, output.status.code().expect("no signal"))
}

#[test]
fn text_programs_print_what_the_real_ones_print() {
    let text = fs::read_to_string(CASES).expect("UTF-8");
    let mut cases = text.split("\n$ ");
    let mut recorded = cases.next().expect("a header").to_owned();
    let records = std::env::var_os("RECORD").is_some();
    let mut wrong = String::new();
    for case in cases {
        let (script, wanted) = case.split_once('\n').unwrap_or((case, ""));
        let wanted = if records { real(script) } else { wanted.to_owned() };
        let (said, pause) = simulated(script);
        if said != wanted || pause.is_some() {
            wrong += &format!("$ {script}\nwanted {wanted:?}\nsaid   {said:?} {pause:?}\n");
        }
        recorded += &format!("\n$ {script}\n{wanted}");
    }
    if records {
        fs::write(CASES, recorded).expect("it can be written");
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn what_is_not_implemented_or_invalid_is_not_simulated_and_prints_nothing() {
    for script in [
        "grep -r a .",
        "grep --no-such-option a abc",
        "grep -b a abc",
        "grep '[' abc",
        "grep -E '(a' abc",
        "grep '[:digit:]' abc",
        "grep '[z-a]' abc",
        r"grep '\(a\)\1' abc",
        "grep -P '(?i)a' abc",
        "grep -m x a abc",
        "sed -z p abc",
        "sed 's/a/b/w out' abc",
        "sed 's/a/b' abc",
        r"sed 's/a/\U&/' abc",
        r"sed 's/a/\1/' abc",
        "sed '/a/{p' abc",
        "sed 'b nowhere' abc",
        "sed 1r/etc/hosts abc",
        "awk '{ print; getline }' abc",
        "awk 'function f() {} { f() }' abc",
        "awk '{ print > \"out\" }' abc",
        "awk '{ print | \"sort\" }' abc",
        "awk '{ print; system(\"ls\") }' abc",
        "awk 'BEGIN { IGNORECASE = 1 } /A/' abc",
        "awk 'BEGIN { RS = \"\" } { print }' abc",
        "awk '{ print; printf \"%s %s\", 1 }' abc",
        "awk '{ print $1' abc",
        "cut -f0 abc",
        "cut abc",
        "echo é | cut -c1",
        "tr a < abc",
        "tr a '[b*]' < abc",
        "head -n 1K abc",
        "head -f abc",
        "wc -L abc",
        "sort -R abc",
        "sort -k0 abc",
        "sort -k1M abc",
        "uniq -f1 abc",
        "seq 1e3",
        "expr 1 +",
        "cat -s abc",
        "cat /proc/meminfo",
        "tac -s x abc",
        "tee /dev/tty < abc",
        "column abc",
        "nl -b pa abc",
        "paste -z abc",
    ] {
        let (said, pause) = simulated(script);
        assert!(matches!(pause, Some(Pause::Syscall(Syscall::Unknown(_)))), "{script}: {pause:?}");
        assert_eq!(said, "", "{script}");
    }
}

#[test]
fn endless_and_growing_programs_use_up_the_budget() {
    for script in [
        "awk 'BEGIN { while (1) {} }'",
        "awk 'BEGIN { s = \"x\"; while (1) s = s s }'",
        "awk 'BEGIN { while (1) a[i++] = i }'",
        "awk 'BEGIN { $1e18 = 1 }'",
        "awk 'BEGIN { for (;;) printf \"%1000s\", 1 }'",
        "sed ':a; ba' abc",
        "sed ':a; s/.*/&&/; ba' abc",
        "sed 'G; D' abc",
        "seq 1000000000",
    ] {
        assert_eq!(simulated(script).1, Some(Pause::LimitExceeded), "{script}");
    }
}

#[test]
fn tail_prints_the_end_of_a_file_and_then_follows_it() {
    let forever = Some(Pause::Syscall(Syscall::BlockForever));
    assert_eq!(simulated("tail -n 1 -f abc"), ("  g\n".into(), forever.clone()));
    assert_eq!(simulated("tail -f /dev/null /proc/1/fd/1 -q"), (String::new(), forever));
}
