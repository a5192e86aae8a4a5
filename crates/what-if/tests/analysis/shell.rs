//! Compares the simulated shell's output with that of real shells, recorded in `testdata/shell`.

mod limits;

use slotlab_client_tools::cli::OutputStream;
use slotlab_client_tools::shell::{Pause, ScriptRun, Syscall, SyscallResult};
use slotlab_common::model::start::StartCommand;
use std::fs;

/// A script's output, if every `redis-cli` in it replies PONG.
fn printed(shell: &str, script: &str) -> String {
    let argv = [shell, "-c", script].map(str::to_owned).into();
    let start = StartCommand {
        argv,
        folder: "/data".into(),
        hostname: "box".into(),
        ..StartCommand::default()
    };
    let mut run = ScriptRun::new(start).into_dry_run();
    let mut out = String::new();
    for _ in 0..500 {
        let pause = run.resume();
        let shown = run.take_printed().into_iter().filter(|it| it.stream == OutputStream::Stdout);
        out.extend(shown.map(|it| it.text()));
        match pause {
            Pause::Ended(_) | Pause::LimitExceeded | Pause::Syscall(Syscall::BlockForever) => break,
            Pause::Syscall(Syscall::Resolve(_)) => run.answer(SyscallResult::Resolved(None)),
            Pause::Syscall(Syscall::Cli { .. } | Syscall::Unknown(_)) => {
                run.answer(SyscallResult::success("PONG\n"))
            }
            Pause::Syscall(_) => run.answer(SyscallResult::Done(true)),
        }
    }
    out
}

#[test]
fn scripts_print_what_they_print_in_a_real_shell() {
    let mut wrong = String::new();
    for shell in ["sh", "bash", "procedure"] {
        let text =
            fs::read_to_string(format!("../../tests/testdata/shell/{shell}.txt")).expect("UTF-8");
        for case in text.split("\n$ ").skip(1) {
            let mut lines = case.lines();
            let mut script = lines.next().unwrap_or_default().to_owned();
            let mut wanted = String::new();
            for line in lines {
                match line.strip_prefix("> ") {
                    Some(more) => script += &format!("\n{more}"),
                    None => wanted += &format!("{}\n", line.strip_prefix("  ").unwrap_or(line)),
                }
            }
            let said = if shell == "procedure" {
                crate::procedure::printed(&script)
            } else {
                printed(shell, &script)
            };
            if said.trim_end() != wanted.trim_end() {
                wrong += &format!("{shell}: {script}\nwanted {wanted:?}\nsaid   {said:?}\n");
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}
