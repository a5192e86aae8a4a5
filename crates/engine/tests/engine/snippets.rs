//! The text of the configuration snippets. `tests/live/snippets/` runs them.

use slotlab_client_tools::client::snippet::{describe, evidence, option_help, snippets};
use slotlab_client_tools::client::{ClientConfig, Preset};
use slotlab_common::i18n::Lang;
use std::collections::BTreeSet;

fn code(config: &str, seed: &str) -> Vec<String> {
    let config = ClientConfig::parse(config).expect(config);
    snippets(&config, &[seed.to_owned()]).into_iter().map(|it| it.code).collect()
}

fn real_libraries() -> impl Iterator<Item = &'static Preset> {
    Preset::ALL.iter().filter(|preset| preset.measured_version.is_some())
}

#[test]
fn spring_boot_gets_the_changed_options_and_the_seeds() {
    let yaml = r#"# application.yml
spring.data.redis:
  timeout: 1s
  lettuce.cluster.refresh:
    period: 5s
  cluster.nodes:
    - "redis-1:7001"
"#;
    let properties = "# application.properties
spring.data.redis.timeout=1s
spring.data.redis.lettuce.cluster.refresh.period=5s
spring.data.redis.cluster.nodes=redis-1:7001
";
    let all = code("lettuce:6.8 timeout=1s period=5s maxRedirects=5", "redis-1:7001");
    assert_eq!(all[..2], [yaml, properties]);
}

#[test]
fn java_comes_first_if_spring_boot_has_no_property() {
    for config in ["lettuce:7.7 adaptive=off", "lettuce:6.8 replayFilter=on"] {
        let has_note = code(config, "a:1").into_iter().map(|it| it.contains("has no property"));
        assert_eq!(has_note.collect::<Vec<_>>(), [false, true, true], "{config}");
    }
}

#[test]
fn values_are_written_as_each_library_reads_them() {
    for (config, expected) in [
        ("redis-py:5.2 timeout=10s", "socket_timeout=10,"),
        ("redis-py:5.2 timeout=50ms", "socket_timeout=0.05,"),
        ("redis-py:8.2 timeout=off", "socket_timeout=None,"),
        ("go-redis:9.22 MaxRedirects=0", "MaxRedirects: -1,"),
        ("go-redis:9.22 timeout=500ms", "ReadTimeout: 500 * time.Millisecond,"),
        ("go-redis:9.22 timeout=off", "import (\n\t\"github.com"),
        ("go-redis:9.22 timeout=off", "ReadTimeout: -2,"),
        ("lettuce disconnectedBehavior=on", ".DisconnectedBehavior.REJECT_COMMANDS)"),
        ("jedis:7.5 timeout=off", ".socketTimeoutMillis(0)"),
        ("jedis:7.5 timeout=1s", ".maxTotalRetriesDuration(Duration.ofSeconds(10))"),
        ("lettuce:7.7 adaptive=off", ".disableAllAdaptiveRefreshTriggers()"),
        ("ioredis:6.2 socketTimeout=1s", "redisOptions: {\n    socketTimeout: 1000,"),
        ("node-redis:6.4 socketTimeout=1s", "reconnectStrategy"),
    ] {
        let code = &code(config, "a:1")[0];
        assert!(code.contains(expected), "{config}:\n{code}");
    }
}

#[test]
fn every_value_of_every_option_changes_every_snippet() {
    for preset in real_libraries() {
        let mut seen = BTreeSet::from_iter(code(preset.name(), "a:1"));
        assert!(!seen.is_empty(), "{preset:?}");
        for option in preset.options {
            for value in option.choices.iter().filter(|value| **value != option.default) {
                let config = format!("{} {}={value}", preset.name(), option.name);
                assert!(code(&config, "a:1").into_iter().all(|it| seen.insert(it)), "{config}");
            }
        }
    }
}

#[test]
fn a_host_cannot_leave_its_string_literal() {
    for preset in real_libraries() {
        let plain = code(preset.name(), "HOST:1").concat();
        let expected = plain.replace("HOST", r#"a\"b\\u0022\r\n\u2028\u0000'c"#);
        assert_eq!(code(preset.name(), "a\"b\\u0022\r\n\u{2028}\0'c:1").concat(), expected);
    }
    assert!(!code("lettuce", "${HOME}:1")[..2].concat().contains("${"));
    assert!(code("redis-py", "a:f()")[0].contains(r#"("a:f()", 6379)"#));
    assert!(code("redis-py", "[::1]:7001")[0].contains(r#"("::1", 7001)"#));
    assert!(code("go-redis", "::1:7001")[0].contains(r#""[::1]:7001""#));
}

#[test]
fn every_preset_and_option_is_described_in_both_languages() {
    for preset in Preset::ALL {
        let [english, korean] = Lang::ALL.map(|lang| {
            let evidence = evidence(lang, &ClientConfig::new(preset));
            assert!(preset.measured_version.is_none_or(|version| evidence.contains(version)));
            let help = preset.options.iter().map(|option| option_help(lang, option));
            help.chain([describe(lang, preset), evidence]).collect::<Vec<_>>()
        });
        english.iter().zip(&korean).for_each(|(english, korean)| assert_ne!(english, korean));
    }
}
