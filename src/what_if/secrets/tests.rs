//! Passwords in scripts, project files and configurations.

use super::{Secrets, hash, logins, replace_in_directives};
use crate::model::Config;
use crate::model::spec::Program;
use crate::primitives::{Millis, Seed, Time};
use crate::sim::World;
use crate::what_if::Cluster;

fn config(lines: &[&str]) -> Config {
    let mut config = Config { cluster_enabled: true, ..Config::default() };
    for line in lines {
        let words: Vec<&str> = line.split(' ').collect();
        config.apply(words[0], &words[1..]).expect("a valid line");
    }
    config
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
        "image: redis:7\ncommand: [\"redis-server\", \"--requirepass\", \"@@\"]",
        "command:\n  - --masterauth\n  - @@\nimage: bitnami/redis",
        "environment:\n  DB_PASSWORD: @@\n  ALLOW_EMPTY_PASSWORD: yes",
        "- \"STRIPE_API_KEY=@@\"",
        "# requirepass @@\nuser app on >@@ ~* +@all",
    ] {
        for password in ["S3cr.et!", "redis", "bitnami", "77"] {
            let replaced = Secrets::default().replace(&text.replace("@@", password));
            wrong.extend((replaced != text.replace("@@", "password-1")).then_some(replaced));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn text_without_a_password_stays() {
    let text = "ls -a folder\n[ \"$(redis-cli ping)\" = PONG -a -f x ]\npass=0\nPASSED=12\n\
        grep requirepass redis.conf\n# requirepass is needed here\nPASSWORD_FILE=/run/x\n\
        redis-cli config get masterauth | tail -1\necho \"user added\" >log\nPASS=$(cat é)\n";
    assert_eq!(Secrets::default().replace(text), text);
}

#[test]
fn different_passwords_stay_different_and_escapes_do_not_matter() {
    let secrets = Secrets::default().with_script("A_PASS='a$b c'\nB_PASS=other&1");
    let text = "x \"a\\$b c\" a$$b c redis://:a%24b%20c@h other&1 another&1";
    assert_eq!(
        secrets.replace(text),
        "x \"password-1\" password-1 redis://:password-1@h password-2 another&1"
    );
    assert_eq!(secrets.mask(text), "x \"***\" *** redis://:***@h *** another&1");
}

#[test]
fn a_copy_has_no_password_and_accepts_the_same_logins() {
    let mut world = World::ready(Time::from_unix_s(1_700_000_000), 3, 0, &config(&[]), Seed(1));
    world.run_until(world.now() + Millis::from_s(10), &mut ());
    let mut cluster = Cluster::capture(&world, &[]).expect("it is up");
    let user = format!("user app on #{} #{} >hunter3 ~* +@all", hash("hunter2"), hash("unknown"));
    let container = &mut cluster.spec.containers[0];
    container.variables.insert("JWT_SECRET".into(), "hunter4".into());
    container.variables.insert("DB".into(), "postgres://a:hunter5@db".into());
    let Program::Server(server) = &mut container.program else { panic!("a server") };
    server.config =
        config(&["requirepass hunter1", "masterauth hunter2", "tls-key-file-pass hunter6", &user]);
    server.fatal = Some(">>> 'requirepas hunter7'\nError in user declaration '>hunter8': x".into());

    let copy = Secrets::of(&cluster).cluster(&cluster);
    let json = serde_json::to_string(&copy).expect("JSON");
    for secret in ["hunter".into(), hash("hunter2"), hash("unknown")] {
        assert!(!json.contains(&secret), "{secret}: {json}");
    }
    let config = copy.configs().next().expect("a server");
    assert_eq!(config.masterauth.as_deref(), Some("password-2"));
    assert_eq!(logins(config), [vec!["password-1"], vec!["app", "password-2"]]);
}

#[test]
fn directives_keep_their_meaning_without_their_passwords() {
    let replaced = replace_in_directives("requirepass a;b; masterauth \"a;b\"; user x on >c; hz 5");
    assert_eq!(
        replaced,
        "requirepass password-1; masterauth password-1; user x on >password-2; hz 5"
    );
    assert_eq!(replace_in_directives(&replaced), replaced);
    assert_eq!(replace_in_directives("# requirepass old\nrequirepass \"ne"), "requirepass \"***");
    assert_eq!(replace_in_directives("hz 5;save ''"), "hz 5;save ''");
}

#[test]
fn an_application_logs_in_as_a_user_that_may_write() {
    assert_eq!(logins(&config(&["masterauth unused"])), [Vec::<String>::new()]);
    let config = config(&[
        "masteruser sync",
        "user default off",
        "user sync on >a +psync +replconf",
        "user reader on >b ~* +@all -@write",
        "user former off >c ~* +@all",
        "user app on >d ~* +@write",
    ]);
    assert_eq!(logins(&config), [["app", "d"], ["sync", "a"]]);
}
