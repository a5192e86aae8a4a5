//! Names, options and stored forms of client configurations.

use super::{Lab, MASTER};
use slotlab_client_tools::client::{ClientConfig, Preset};
use slotlab_common::model::application::ApplicationSpec;
use slotlab_engine::script::{Runner, fingerprint, parse_application};
use slotlab_engine::sim::{Action, Application, Place, World};
use slotlab_engine::timeline::Recording;

#[test]
fn names_and_values_have_several_spellings() {
    for (text, canonical) in [
        ("Lettuce", "lettuce:7.7"),
        (" lettuce:6.8.2\r\n", "lettuce:6.8"),
        ("Lettuce 6 TIMEOUT=1500", "lettuce:6.8 RedisURI.timeout=1500ms"),
        ("lettuce:7 period=true adaptive=on", "lettuce:7.7 enablePeriodicRefresh=60s"),
        ("go-redis timeout=-1", "go-redis:9.22 ReadTimeout=-1"),
        ("go-redis timeout=-2", "go-redis:9.22 ReadTimeout=off"),
        ("lettuce:6.8.2.RELEASE", "lettuce:6.8"),
        ("redis_py:5 timeout=0.5", "redis-py:5.2 socket_timeout=500ms"),
        ("redis-py socket-timeout=None", "redis-py:8.2 socket_timeout=off"),
    ] {
        assert_eq!(ClientConfig::parse(text).expect(text).to_string(), canonical);
    }
}

#[test]
fn a_nearby_version_gets_the_nearest_model_and_a_note() {
    let mut runner = Runner::default();
    runner.run("ready 3+3");
    runner.run("run 1s quiet");
    for (text, model) in [
        ("lettuce:6.6", "lettuce:6.8"),
        ("lettuce:6.8.1", "lettuce:6.8"),
        ("lettuce:7.5.2.RELEASE", "lettuce:7.7"),
        ("jedis:5.2", "jedis:7.5"),
        ("redis-py:7.1", "redis-py:5.2"),
        ("ioredis@^5.4.1", "ioredis:5.11"),
        ("node-redis:7.x", "node-redis:6.4"),
        ("go-redis:v9.7.0", "go-redis:9.21"),
        ("go-redis:8.30", "go-redis:9.21"),
        ("go-redis:9.22.1", "go-redis:9.22"),
        ("go-redis:9", "go-redis:9.22"),
    ] {
        let config = ClientConfig::parse(text).expect(text);
        let note = runner.run(&format!("application client {text}"));
        assert!(note.contains(&format!("model of {}", config.preset().title())), "{note}");
        let stored = config.to_string();
        assert_eq!(stored.split(' ').next(), Some(model));
        assert_eq!(ClientConfig::parse(&stored), Ok(config));
    }
}

#[test]
fn an_error_names_what_is_accepted() {
    for (arguments, hint) in [
        ("client predis", "jedis:7.5"),
        ("client go-redis:6", "go-redis:9.21, go-redis:9.22"),
        ("client go-redis:9.two", "go-redis:9.21, go-redis:9.22"),
        ("client jedis option speed=1", "maxAttempts"),
        ("client jedis option maxAttempts=0", "100"),
        ("client jedis option period=1", "100ms"),
        ("client jedis option timeout=99999999999999999999h", "3600s"),
        ("client jedis every 7200s", "interval"),
        ("set a incr b", "only one"),
        ("client", "needs a value"),
    ] {
        let error = parse_application(arguments).expect_err(arguments);
        assert!(error.contains(hint), "{arguments}: {error}");
    }
}

#[test]
fn every_choice_survives_being_stored() {
    for preset in Preset::ALL {
        for option in preset.options {
            assert!(option.choices.contains(&option.default), "{option:?}");
            for choice in option.choices {
                let mut config = ClientConfig::new(preset);
                config.set(option.name, &choice.to_string()).expect(option.name);
                assert_eq!(config.value(option), *choice);
                let spec = ApplicationSpec::new(config.clone(), vec![MASTER]);
                assert_eq!(ClientConfig::of(&spec), config);
                let start = spec.start(Place::Host);
                let json = serde_json::to_string(&start).expect("JSON");
                assert_eq!(serde_json::from_str::<Action>(&json).expect(&json), start);
            }
        }
    }
    let (at, application) = (Place::Host, Application::default());
    let start = ApplicationSpec::new(ClientConfig::default(), vec![MASTER]).start(at);
    let stored = serde_json::json!({ "at": at, "door": MASTER, "application": application });
    assert_eq!(serde_json::to_value(start).expect("JSON")["StartApplication"], stored);
}

#[test]
fn extreme_options_take_a_bounded_number_of_events() {
    let start = Lab::new(500);
    for preset in Preset::ALL {
        let options = preset.options.iter().map(|option| {
            let (min, max) = option.range();
            format!(" option {}={}", option.name, if max.count().is_some() { max } else { min })
        });
        let mut lab = start.with(&(preset.name().to_owned() + &options.collect::<String>()));
        lab.act("pause 7002", 500);
        lab.act("kill 7001 7002 7003 7004 7005 7006", 2000);
        assert!(lab.world.events_handled() < 100_000, "{preset:?}");
    }
}

#[test]
fn a_recording_with_libraries_is_checked_and_replays() {
    let mut runner = Runner::default();
    runner.run("ready 3+3 cluster-node-timeout 2000");
    runner.run("run 10s quiet");
    for preset in Preset::ALL {
        assert_eq!(runner.run(&format!("application client {}", preset.name())), "ok\n");
    }
    for directive in ["run 3s quiet", "kill 7002", "run 10s quiet"] {
        runner.run(directive);
    }
    let timeline = runner.timeline().expect("it runs");
    let mut recording = timeline.recording();
    recording.fingerprint = Some(fingerprint(timeline.world(), &[]));
    let json = recording.to_json();
    assert!(json.ends_with(r#""version":4}"#));
    let read = Recording::read(&json).expect("it is valid");
    let mut world = World::new(&read.spec, read.seed);
    for (at, action) in &read.actions {
        world.run_until(read.spec.start.plus_micros(*at), &mut ());
        world.apply(action, &mut ()).expect("it is possible");
    }
    world.run_until(timeline.now(), &mut ());
    assert_eq!(Some(fingerprint(&world, &[])), read.fingerprint);
    for (from, to) in [("jedis:7.5", "jedis:1"), (r#"interval\":250"#, r#"interval\":0"#)] {
        let error = Recording::read(&json.replace(from, to)).expect_err(to);
        assert!(format!("{error:?}").contains("actions["), "{error:?}");
    }
}

#[test]
fn a_configuration_that_earlier_builds_misread_raises_the_version() {
    for client in [
        "lettuce:6.6",
        "lettuce option replayFilter=on",
        "lettuce option disconnectedBehavior=REJECT_COMMANDS",
        "go-redis option ReadTimeout=-1",
    ] {
        let mut runner = Runner::default();
        runner.run("ready 3+0");
        runner.run("run 1s quiet");
        let output = runner.run(&format!("application client {client}"));
        let json = runner.timeline().expect("it runs").recording().to_json();
        assert!(json.ends_with(r#""version":6}"#), "{client}: {output}");
        Recording::read(&json).expect("it is valid");
    }
}
