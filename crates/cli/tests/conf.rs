//! Tests reading a `redis.conf` as input, and that its passwords are never printed.

use crate::support::{Served, ask, slotlab, temporary_file};

const CONF: &str = "# Don't edit; ask first\nbind 127.0.0.1 -::1\nport 6379\ndir /var/lib/redis\n\
    cluster-announce-ip 10.9.9.9\nhz 10\nsave 900 1\nSAVE\t300 10\nmasterauth hunter;2\n\
    rename-command KEYS \"\"\nlist-max-ziplist-entries 512\ninclude conf.d/*.conf\n";

fn write_conf(folder: &str, bytes: &[u8]) -> String {
    temporary_file(
        &format!("{folder}/conf.d/a.conf"),
        "cluster-node-timeout 1234\naclfile users.acl",
    );
    temporary_file(&format!("{folder}/conf.d/users.acl"), "user app on >hunter\"3 ~* +@all");
    temporary_file(&format!("{folder}/redis.conf"), bytes)
}

#[test]
fn serve_reads_a_whole_file_in_any_encoding() {
    let windows = format!("\u{feff}{}", CONF.replace('\n', "\r\n"));
    let utf16: Vec<u8> = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [CONF.as_bytes(), windows.as_bytes(), &utf16] {
        let file = write_conf("served conf", bytes);
        let served = Served::start(1, &["--empty", "--conf", &file, "--conf", "hz 20"]);
        for (name, value) in [
            ("save", "900 1 300 10"),
            ("masterauth", "hunter;2"),
            ("cluster-node-timeout", "1234"),
            ("hz", "20"),
        ] {
            let reply = ask(
                served.port,
                &format!("SLOTLAB redis-cli -p {} config get {name}", served.port),
            );
            assert!(reply.contains(value), "{name}: {reply}");
        }
        assert_eq!(ask(served.port, "AUTH app 'hunter\"3'"), "+OK");
    }
}

#[test]
fn an_error_names_the_file_and_the_line_but_no_password() {
    for (line, cause) in [
        ("appendonly perhaps", "'yes' or 'no'"),
        ("requirepass hunter 2", "wrong number of arguments"),
        ("requirepass \"hunter", "Unbalanced quotes"),
        ("requirepass=hunter", "is not a setting"),
        ("user app on >a hunter", "Syntax error"),
        ("primaryauth hunter", "valkey:9.1"),
        ("include missing.conf", "missing.conf"),
        ("aclfile missing.acl", "missing.acl"),
        ("include invalid.conf", "include itself"),
    ] {
        let file = temporary_file("invalid.conf", format!("# A comment\n\n{line}\n"));
        for (command, expected) in [("serve", 1), ("check", 2)] {
            let (code, _, err) = slotlab(&[command, "--nodes", "3", "--conf-file", &file]);
            assert!(code == expected && err.contains("invalid.conf:3: "), "{line}: {code} {err}");
            assert!(err.contains(cause) && !err.contains("hunter"), "{line}: {err}");
        }
    }
}

#[test]
fn a_refused_password_is_not_repeated() {
    let project =
        "services:\n  a:\n    image: redis:7.0\n    command: redis-server --requirepass hunter 2\n";
    let project = temporary_file("refused-password/compose.yaml", project);
    for words in [
        &["check", "--lab", &project][..],
        &["check", "--nodes", "3", "--conf", "requirepass hunter 2"],
        &["serve", "--nodes", "3", "--conf", "requirepass hunter 2"],
    ] {
        let (_, _, err) = slotlab(words);
        assert!(err.contains("wrong number") && !err.contains("hunter"), "{err}");
    }
}
