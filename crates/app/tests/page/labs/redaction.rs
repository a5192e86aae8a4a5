//! Tests the redaction of passwords in scripts, configurations and the bytes of real clients.

use slotlab_common::model::config::AclUser;
use slotlab_common::model::spec::Program;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Seed, Time};
use slotlab_engine::sim::{Action, ClientId, Place};
use slotlab_engine::timeline::Recording;
use slotlab_what_if::redact::redact;

fn recording(lines: &[&str], actions: Vec<Action>) -> Recording {
    let mut config = Config::default();
    for line in lines {
        let words: Vec<&str> = line.split(' ').collect();
        config.apply(words[0], &words[1..]).expect("a valid line");
    }
    let spec = Spec::loopback(Time(0), &config, &[([127, 0, 0, 1].into(), 7001)]);
    let actions = actions.into_iter().map(|it| (0, it)).collect();
    Recording { actions, ..Recording::new(spec, Seed(1)) }
}

fn hash(password: &str) -> String {
    let mut user = AclUser::default();
    user.require_password(Some(password));
    user.passwords.concat()
}

fn shared(script: &str) -> String {
    let shared = redact(recording(&[], vec![Action::script(Place::Host, script)])).0;
    let Action::Script { line, .. } = &shared.actions[0].1 else { panic!("it is no script") };
    line.clone()
}

#[test]
fn a_password_is_replaced_however_it_is_passed() {
    let mut wrong = Vec::new();
    for text in [
        "redis-cli -h $(hostname) -a @@ ping",
        "redis-cli \\\r\n -a '@@' ping",
        "sh -c \"valkey-cli --user app --pass \\\"@@\\\" ping\"",
        "redis-cli AUTH @@ 2>/dev/null",
        "redis-cli auth app @@; echo done",
        "printf 'AUTH @@\\r\\nPING' | redis-cli",
        "redis-cli migrate h 1 '' 0 5 AUTH @@ KEYS a",
        "export REDISCLI_AUTH=@@; redis-cli ping",
        "P=@@\nQ=$P\nredis-cli -a \"$Q\" ping",
        "AUTH=\"-a @@\"\nredis-cli $AUTH ping",
        "redis-cli -a ${P:-@@} ping",
        "redis-cli config set requirepass @@",
        "redis-cli acl setuser app on '>@@' >log",
        "redis-cli -u redis://app:@@@host:1 ping",
        "docker run -e REDIS_PASSWORD=@@ bitnami/redis",
        "cat >a <<E\nimage: redis:7\ncommand: [\"redis-server\", \"--requirepass\", \"@@\"]\nE",
        "cat >a <<E\ncommand:\n  - --masterauth\n  - @@\nimage: bitnami/redis\nE",
        "cat >a <<E\n# requirepass @@\nuser app on >@@ ~* +@all\nE",
    ] {
        for password in ["S3cr.et!", "redis", "bitnami", "77"] {
            let replaced = shared(&text.replace("@@", password));
            wrong.extend((replaced != text.replace("@@", "password-1")).then_some(replaced));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn what_the_run_reads_stays_whatever_its_name() {
    let text = "ls -a folder\n[ \"$(redis-cli ping)\" = PONG -a -f x ]\nTOKEN=7001\nn=0\nPORT_1=5\n\
        grep -c 'port 1' redis.conf\nwait_for() { redis-cli -p $1 ping; }\nwait_for $TOKEN\n\
        ((n++))\nv=PORT_$n; echo ${!v} '# text'\n\
        redis-cli config get masterauth | tail -1\necho \"user added\" >log\nPASS=$(cat é)\n";
    assert_eq!(shared(text), text);
}

#[test]
fn what_it_does_not_read_goes_and_lines_keep_their_numbers() {
    let text = "#!/bin/sh\n# 비밀\nA='b\nc' # d\ncurl -H \"$A\" \\\n  url >log\ndocker run -e B=c redis\nsh -c 'wget url'";
    let expected = "#!/bin/sh\n\nA=\\\n\ncurl \\\n >log\ndocker run -e B= redis\nsh -c 'wget'";
    assert_eq!(shared(text), expected);
}

#[test]
fn different_passwords_stay_different_and_escapes_do_not_matter() {
    let script = "A='a$b c'\nB=other\\&1\nredis-cli -a \"$A\" auth 'other&1'";
    let secrets = redact(recording(&[], vec![Action::script(Place::Host, script)])).1;
    let text = "x \"a\\$b c\" a$$b c redis://:a%24b%20c@h other&1 another&1";
    assert_eq!(
        secrets.replace(text),
        "x \"password-2\" password-2 redis://:password-2@h password-1 another&1"
    );
    assert_eq!(secrets.mask(text), "x \"***\" *** redis://:***@h *** another&1");
}

#[test]
fn a_password_that_is_assembled_keeps_its_form() {
    let script = "BASE=hunter2\nfor i in 1; do redis-cli -a \"$BASE-node$i\" ping; done";
    let actions = vec![Action::script(Place::Host, script)];
    let shared = redact(recording(&["requirepass hunter2-node1"], actions)).0;
    assert_eq!(
        shared.actions[0].1,
        Action::script(Place::Host, &script.replace("hunter2", "password-2"))
    );
    let config = &shared.spec.servers().next().expect("a server").1.config;
    assert_eq!(config.requirepass.as_deref(), Some("password-2-node1"));
}

#[test]
fn a_server_has_no_password_and_accepts_the_same_logins() {
    let user = format!("user app on #{} #{} >hunter3 ~* +@all", hash("hunter2"), hash("unknown"));
    let lines = ["requirepass hunter1", "masterauth hunter2", "tls-key-file-pass hunter6", &user];
    let mut own = recording(&lines, Vec::new());
    let container = &mut own.spec.containers[0];
    container.variables.insert("PLAIN".into(), "hunter4".into());
    let Program::Server(server) = &mut container.program else { panic!("a server") };
    server.config_error =
        Some(">>> 'requirepas hunter7'\nError in user declaration '>hunter8': x".into());

    let shared = redact(own).0;
    let json = shared.to_json();
    for secret in ["hunter".into(), hash("hunter2"), hash("unknown")] {
        assert!(!json.contains(&secret), "{secret}: {json}");
    }
    let config = &shared.spec.servers().next().expect("a server").1.config;
    assert_eq!(config.masterauth.as_deref(), Some("password-2"));
    assert!(config.users().iter().any(|it| it.name == b"app"[..] && it.accepts(b"password-2")));
}

#[test]
fn a_login_is_replaced_wherever_a_client_splits_its_bytes() {
    let stream = |password: &str| {
        let login = format!("*2\r\n$4\r\nAUTH\r\n${}\r\n{password}\r\n", password.len());
        [b"PING\r\n", login.as_bytes(), b"*2\r\n$3\r\nGET\r\n$2\r\n\xff\n\r\n"].concat()
    };
    for size in 1..60 {
        let send = |it: &[u8]| Action::Bytes { client: ClientId(0), bytes: it.to_vec().into() };
        let shared = redact(recording(&[], stream("pw").chunks(size).map(send).collect())).0;
        let sent = shared.actions.iter().flat_map(|it| match &it.1 {
            Action::Bytes { bytes, .. } => bytes.to_vec(),
            other => panic!("{other:?}"),
        });
        assert_eq!(sent.collect::<Vec<_>>(), stream("password-1"), "{size}");
    }
}
