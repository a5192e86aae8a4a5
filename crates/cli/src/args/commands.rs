//! The commands with their flags and help texts. Those of `check`, `compare` and `search` are in `what_if::args`.

use crate::flags::{STYLES, command, number, option, path, repeated, switch};
use crate::record::DEFAULT_PAGE;
use crate::{source, what_if};
use clap::{Arg, ArgAction, Command, ValueHint, value_parser};
use clap_complete::Shell;
use slotlab_common::model::Profile;
use std::ffi::OsString;
use std::net::IpAddr;

/// The whole command line.
pub(crate) fn slotlab() -> Command {
    command(
        "slotlab",
        "Slotlab: a Redis Cluster simulator, tested against Redis 7.0, 7.4 and 8.8 and Valkey 9.1.",
        "'slotlab COMMAND --help' describes one command, and 'slotlab help' all of them.",
        &["check nodes.txt", "serve --nodes 6 --replicas 1"],
    )
    .bin_name("slotlab")
    .styles(STYLES)
    .args_override_self(true)
    .disable_help_subcommand(true)
    .arg(switch("version", "Print the version").short('V').short_alias('v'))
    .subcommand(serve())
    .subcommands(what_if::args::commands())
    .subcommands(recordings())
    .subcommand(grade())
    .subcommand(test())
    .subcommand(stills())
    .subcommand(completions())
    .subcommand(
        Command::new("help")
            .about("Print the help of one command, or of all")
            .arg(Arg::new("COMMAND")),
    )
    .subcommand(Command::new("version").about("Print the version"))
}

fn serve() -> Command {
    command(
        "serve",
        "Run a simulated cluster on real ports, for any Redis client",
        "Runs until Ctrl-C, SIGTERM or SIGHUP. SLOTLAB HELP on any connection lists the faults to inject.",
        &["serve --nodes 6 --replicas 1", "serve --lab . --setup create-cluster.sh"],
    )
    .args(source::args())
    .args([
        option("bind", "ADDRESS", "Where to listen")
            .value_parser(value_parser!(IpAddr))
            .default_value("127.0.0.1"),
        option(
            "control-port",
            "PORT",
            "A port for SLOTLAB commands that stays open [default: any free one]",
        )
        .value_parser(number(0, u16::MAX)),
        switch(
            "announced-addresses",
            "Do not translate node addresses; clients may then reach real servers",
        ),
        option("speed", "X", "Simulated seconds per second, up to 100000; 0 pauses")
            .value_parser(|text: &str| text.parse::<f64>().map_err(|_| "expected a number"))
            .default_value("1"),
        option("seed", "N", "The random seed").value_parser(number(0, u64::MAX)).default_value("1"),
        path(option("record", "FILE", "Save the run on exit, for replay and the page")),
        switch("logs", "Print the servers' own logs instead of cluster events"),
        switch("quiet", "Print neither logs nor events"),
    ])
}

/// The commands that read a recorded run.
fn recordings() -> [Command; 4] {
    let run =
        path(Arg::new("run").value_name("FILE-OR-LINK").help("The recorded run").required(true));
    let folder = path(Arg::new("FOLDER").help("Where to write the project").required(true));
    [
        command(
            "replay",
            "Replay a recorded run and print its log and failures",
            "Exits with 1 if the run's fingerprint differs from the recorded one.",
            &["replay run.json"],
        )
        .arg(run.clone().allow_hyphen_values(true)),
        command("link", "Print the URL that opens a recorded run in the page", "", &["link run.json"])
            .arg(run.clone().value_name("FILE"))
            .arg(option("page", "ADDRESS", "The page's URL").default_value(DEFAULT_PAGE)),
        command(
            "export",
            "Write a recorded run as a project for real containers",
            "Writes the Compose project, a script that repeats the run (lab.sh), a transcript and the log.\n\
             Nothing is written if one of these files exists with other content.",
            &["export run.json my-lab"],
        )
        .args([run.clone(), folder].map(|arg| arg.allow_hyphen_values(true))),
        command(
            "picture",
            "Draw a recorded run as SVG, PNG or GIF",
            "Without options, prints the run's last moment as SVG. PNG and GIF use this machine's fonts.",
            &["picture run.json --gif > failover.gif"],
        )
        .args([
            run,
            switch("moves", "The last failure as an animated SVG"),
            switch("png", "The last moment as PNG"),
            switch("gif", "The last failure as GIF"),
            switch("light", "Use the light theme"),
            switch("korean", "Write the text in Korean"),
        ]),
    ]
}

fn grade() -> Command {
    command(
        "grade",
        "Replay the hand-ins of a class and print a gradebook",
        "Lessons are built in, and exercise files among WHAT are used too. For a single exercise,\n\
         the table shows what each student did. An assignment with points needs its link among WHAT.\n\
         In --match, NAME=* counts a hand-in for all who submitted it, and *= leaves out all unmatched ones.\n\
         The roles of --column are name, first-name, last-name, id, email, score and feedback.\n\
         Without --roster, --upload uses the only roster among WHAT.\n\
         --upload lists the cells that it leaves as they are: unread work, extensions and different grades.\n\
         Exits with 1 if a hand-in's exercise or assignment is missing, or anything in --upload is unclear.",
        &[
            "grade assignment.txt submissions.zip worksheet.csv --upload --output grades.csv",
            "grade handed-in/ --roster roster.csv --csv --output gradebook.csv",
        ],
    )
    .args([
        Arg::new("WHAT")
            .help("A folder with its subfolders, a zip, a file with links, a link, or - for stdin")
            .action(ArgAction::Append)
            .value_parser(value_parser!(OsString))
            .value_hint(ValueHint::AnyPath),
        repeated("exercise", "WHICH", "Grade only this lesson, Markdown file or link; repeatable, in column order"),
        repeated("accept-outside", "STUDENT", "Count their work outside the assignment; or all; repeatable"),
        repeated("match", "NAME=STUDENT", "Whose an unmatched hand-in is; NAME= leaves it out; repeatable"),
        switch("gradebook", "Print the gradebook even for a single exercise"),
        switch("csv", "Print CSV"),
        switch("korean", "Print in Korean"),
    ])
    .args(crate::grade::RosterArgs::args())
    .group(crate::grade::RosterArgs::group())
    .args(crate::grade::FeedbackArgs::args())
}

fn test() -> Command {
    let server = |name: &str| {
        name.parse::<Profile>().map(|_| name.to_owned()).map_err(|error| error.to_string())
    };
    command(
        "test",
        "Check the code blocks and figures of an article, an exercise or a class",
        "Output is compared by meaning, and an error that the article does not show fails.\n\
         [..] matches any text within a line, and a line ... any lines.\n\
         Every element is started, each of its buttons is pressed, and its still is compared.\n\
         With a class, also pass the files of your own exercises.\n\
         Exits with 0 if all agrees, 1 if not, and 2 on bad input or with nothing to test.",
        &["test article.md", "test article.md --update", "test exercise.md --seeds 200"],
    )
    .args([
        path(Arg::new("FILE").help("A Markdown file").required(true).action(ArgAction::Append)),
        switch("update", "Correct the output in UTF-8 articles, and add the waits that it needs"),
        option(
            "server",
            "NAME",
            "redis:7.0, redis:7.4, redis:8.8 or valkey:9.1, for all blocks without run",
        )
        .value_parser(server),
        option("cluster", "NAME", "The cluster of blocks that name none, like data-cluster"),
        path(option(
            "root",
            "FOLDER",
            "The site's root folder, where src files are also looked up",
        )),
        option("seeds", "N", "For how many students to try an exercise [default: 20]")
            .value_parser(number(1usize, 10_000)),
        switch("korean", "Run blocks as on a Korean page, and report on exercises in Korean"),
    ])
}

fn stills() -> Command {
    command(
        "stills",
        "Draw the still picture of each figure of an article",
        "A figure without an <img> gets one, with alternative text, and an SVG file beside the article.\n\
         The file of an existing <img> is written again. An alternative text that you have changed stays.",
        &["stills figures.md"],
    )
    .args([
        path(Arg::new("FILE").help("A Markdown or HTML file").required(true).action(ArgAction::Append)),
        path(option("root", "FOLDER", "The folder that the site serves as /, where new stills go")),
        switch("korean", "Write the stills in Korean"),
    ])
}

fn completions() -> Command {
    command(
        "completions",
        "Print a completion script for a shell",
        "",
        &[
            "completions bash > ~/.local/share/bash-completion/completions/slotlab",
            "completions fish > ~/.config/fish/completions/slotlab.fish",
        ],
    )
    .arg(Arg::new("SHELL").required(true).value_parser(value_parser!(Shell)))
}
