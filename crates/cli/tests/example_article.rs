//! Tests that the example article's printed output is correct, and that `slotlab serve` and an article get the same
//! cluster from the same seed.

use crate::support::{Served, WAIT_TIMEOUT, ask, ports, slotlab, temporary_file};
use std::time::{Duration, Instant};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/article");

fn read(name: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/{name}")).expect("a file of the article")
}

fn conf_files() -> impl Iterator<Item = String> {
    ["master", "replica"]
        .into_iter()
        .flat_map(|role| (1..=3).map(move |it| format!("redis-{role}-{it}.conf")))
}

#[test]
fn the_compose_file_is_the_seed_tutorials() {
    let lab = include_str!("../../../www/labs/tutorial-6/docker-compose.yml");
    let lines = lab.split_inclusive('\n').filter(|it| !it.trim_start().starts_with("#="));
    assert!(read("docker-compose.yml").ends_with(&lines.collect::<String>()));
}

#[test]
fn the_printed_outputs_are_true_in_both_languages_without_the_project_files() {
    for name in ["en.md", "ko.md"] {
        // These files belong to its elements.
        for file in ["create.txt".to_owned(), name.replace(".md", "-1.svg")] {
            temporary_file(&format!("template/{file}"), read(&file));
        }
        let copy = temporary_file(&format!("template/{name}"), read(name));
        let (code, out, err) = slotlab(&["test", &copy]);
        assert_eq!(code, 0, "{out}{err}");
    }
}

#[test]
fn both_languages_have_the_same_blocks_and_quote_the_project() {
    let blocks = |name| -> Vec<String> {
        read(name).split("```").skip(1).step_by(2).map(String::from).collect()
    };
    let english = blocks("en.md");
    assert_eq!(english, blocks("ko.md"));
    // These files stay published beside the article, because other pages may load them.
    for file in ["docker-compose.yml".to_owned()].into_iter().chain(conf_files()) {
        let text = read(&file).replace("x-slotlab-create-output: ./create.txt\n\n", "");
        let block = format!("# redis-cluster file={file}\n{text}");
        assert!(english.iter().any(|it| it.ends_with(&block)), "{file}");
    }
    assert!(read("en.md").contains(&read("create.txt")));
}

/// The line `master_port:…` of a server, once it is a replica.
fn master_of(port: u16) -> String {
    let began = Instant::now();
    loop {
        let info = ask(port, "info replication");
        if let Some(line) = info.lines().find(|line| line.starts_with("master_port:")) {
            return line.to_owned();
        }
        assert!(began.elapsed() < WAIT_TIMEOUT, "{info}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

#[test]
fn one_seed_gives_one_cluster_in_an_article_and_in_serve() {
    for seed in ["1", "2", "7"] {
        let first = ports::free("127.0.0.1", 6);
        let unpinned = read("docker-compose.yml").replace("x-slotlab", "x-unused");
        let with_free_ports = |text: String| {
            (0..6).fold(text.replace("700", "PORT"), |text, nth| {
                text.replace(&format!("PORT{}", nth + 1), &(first + nth).to_string())
            })
        };
        for file in conf_files() {
            temporary_file(&format!("seeded/{file}"), with_free_ports(read(&file)));
        }
        let compose = with_free_ports(unpinned.replace("redis:latest", "redis:7.0"));
        let path = temporary_file("seeded/docker-compose.yml", compose);
        let _served = Served::project(first, &["--lab", &path, "--seed", seed, "--speed", "5"]);
        let mut block = format!("# redis-cluster src=./docker-compose.yml seed={seed}\n");
        for port in first + 3..first + 6 {
            let (master, id) = (master_of(port), ask(port, "cluster myid"));
            block += &format!("$ redis-cli -p {port} cluster myid\n\"{id}\"\n");
            block += &format!("$ redis-cli -p {port} info replication\n...\n{master}\n...\n");
        }
        let article = temporary_file("seeded/a.md", format!("```redis-cluster\n{block}```\n"));
        let (code, out, err) = slotlab(&["test", &article]);
        assert_eq!(code, 0, "seed {seed}: {out}{err}");
    }
}
