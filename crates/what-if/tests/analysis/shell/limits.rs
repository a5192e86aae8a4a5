//! Ranges of slots fit the shell's limits, and whatever exceeds a limit says which.

use slotlab_client_tools::cli::OutputStream;
use slotlab_client_tools::compose::{self, Files};
use slotlab_client_tools::shell::{Pause, ScriptRun, Syscall, SyscallResult};
use slotlab_common::model::start::StartCommand;
use slotlab_what_if::analysis::start_cluster;

/// The errors of a container's script, and the last argument of each `redis-cli` that it runs.
fn run(script: &str) -> (String, Vec<String>) {
    let argv = ["bash", "-c", script].map(str::to_owned).into();
    let mut run =
        ScriptRun::new(StartCommand { argv, folder: "/data".into(), ..StartCommand::default() });
    let mut arguments = Vec::new();
    while let Pause::Syscall(Syscall::Cli { mut argv, .. }) = run.resume() {
        arguments.extend(argv.pop());
        run.answer(SyscallResult::success(""));
    }
    let errors = run.take_printed().into_iter().filter(|it| it.stream == OutputStream::Stderr);
    (errors.map(|it| it.text()).collect(), arguments)
}

#[test]
fn a_loop_runs_a_program_for_each_slot() {
    for (script, count) in [
        ("for i in {0..16383}; do CLI $i; done", 16384),
        ("all=($(seq 0 1999)); for i in ${all[@]}; do CLI $i; done", 2000),
        ("seq 0 1999 | while read i; do CLI $i; done", 2000),
        ("echo {0..999} | xargs -n 1 CLI", 1000),
    ] {
        let (errors, slots) = run(&script.replace("CLI", "redis-cli -h a -p 1 cluster addslots"));
        assert_eq!(errors, "", "{script}");
        assert!(slots.into_iter().eq((0..count).map(|slot| slot.to_string())), "{script}");
    }
}

#[test]
fn a_container_assigns_all_slots() {
    let project = "services:
  a:
    image: redis:7.0.15
    command: redis-server --cluster-enabled yes
  init:
    image: redis:7.0.15
    command: bash -c 'sleep 2; for i in {0..2099}; do redis-cli -h a cluster addslots $$i; done;
      redis-cli -h a cluster addslots {2100..16383}'
";
    let reading = compose::read(&Files::new().with("compose.yaml", project));
    assert!(reading.diagnostics.iter().all(|it| it.code != compose::DiagnosticCode::ScriptSpent));
    assert!(start_cluster(&reading.spec.expect("a spec"), None).is_settled());
}

#[test]
fn a_script_names_the_limit_that_it_exceeds() {
    let nested = |open: &str, close: &str| format!("{}1{}", open.repeat(70), close.repeat(70));
    for (script, limit) in [
        ("echo {1..9999999999}", "100000 words"),
        ("a[100000]=x", "100000 words"),
        ("printf %70000s x", "65535 columns"),
        ("printf %.70000f 1", "65535 columns"),
        ("printf -v x %60000s {1..60}", "3200000 bytes"),
        ("f() { f; }; f 2>/dev/null", "30 levels"),
        (&nested("echo $(", ")"), "60 levels"),
        (&format!("let 'x={}'", nested("(", ")")), "50 levels"),
        (&format!("let {}1", "x=1,".repeat(70)), "100 levels"),
        ("[[ $(printf %60000s {1..9}) =~ ^.*$ ]]", "50000 steps"),
        ("yes | wc -l", "16 lines"),
        ("yes : | sh", "16 lines"),
        ("yes ping | redis-cli -h a -p 1 -n 0", "16 lines"),
        ("yes > file", "16 lines"),
    ] {
        let (errors, _) = run(script);
        assert!(errors.contains(&format!("Slotlab's limit of {limit}")), "{script}: {errors}");
    }
}

#[test]
fn a_project_names_the_limit_that_it_exceeds() {
    let build = |name: &str, base: &str| {
        format!("  {name}: {{image: {name}, build: {{dockerfile_inline: FROM {base}}}}}\n")
    };
    let images =
        [("redis1", "redis2"), ("redis2", "redis3"), ("redis3", "redis4"), ("redis4", "redis")];
    let server = |key: &str| format!("  a:\n    image: redis:7.0.15\n    {key}\n");
    let written =
        |lines: &str| server(&format!("command: sh -c 'touch /b; {lines} > /a; redis-server /a'"));
    let dockerfile =
        |text: &str| server(&format!("build: {{context: ., dockerfile_inline: {text:?}}}"));
    let copies =
        (0..5).fold("FROM redis\n".to_owned(), |text, nth| format!("{text}COPY large /{nth}\n"));
    for (unit, services) in [
        ("ports", server("ports: ['1-9000:1-9000']")),
        ("levels", server(&format!("user: {}a{}", "${A:-".repeat(20), "}".repeat(20)))),
        (
            "variable-bytes",
            server(&format!("environment: [A={}, SLOTLAB_HOST=h]", "a".repeat(5000))),
        ),
        ("lines", written("yes \"\" | head -40000")),
        ("includes", written("yes include /b | head -101")),
        ("health-hours", "  a: {image: redis, healthcheck: {interval: 25h}}\n".into()),
        ("stages", dockerfile(&"FROM redis\n".repeat(102))),
        ("image-bytes", dockerfile(&copies)),
        ("images", images.map(|(name, base)| build(name, base)).concat()),
    ] {
        let files = Files::new()
            .with("compose.yaml", format!("services:\n{services}"))
            .with("large", "a".repeat(1_000_000));
        let reading = compose::read(&files);
        let diagnostics = &reading.diagnostics;
        assert!(
            diagnostics.iter().any(|it| it.arg("unit") == Some(unit)),
            "{unit}: {diagnostics:?}"
        );
        if unit == "variable-bytes" {
            assert_eq!(reading.spec.expect("a spec").containers[0].variables["SLOTLAB_HOST"], "h");
        }
    }
}
