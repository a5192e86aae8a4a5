//! Client options, directives, limits and lessons share one syntax for durations.

use slotlab_app::formats::parse_article_line;
use slotlab_client_tools::client::{ClientConfig, OptionKind};
use slotlab_common::primitives::Millis;
use slotlab_engine::script::parse_application;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::analysis::Thresholds;

fn read_everywhere(text: &str) -> [Option<Millis>; 4] {
    let mut client = ClientConfig::default();
    let option = client.set("timeout", text).ok().and(client.value_of(OptionKind::SocketTimeout));
    [
        option.and_then(|it| it.duration()),
        Thresholds::parse(text, "").ok().and_then(|it| it.max_downtime),
        parse_application(&format!("every '{text}'")).ok().map(|it| it.interval),
        match parse_article_line(&format!("wait {text}")) {
            LessonLine::Wait(micros) => Some(Millis(micros / 1000)),
            _ => None,
        },
    ]
}

#[test]
fn a_duration_means_the_same_everywhere() {
    for (texts, ms) in [
        (&["1min", "1m", "60 SEC", "60.s", "+60s", "60 000 ms", "6e1s"][..], 60_000),
        (&["4.1s", "4100000us", "41e-1s", "4.10000000000000000000000000000000000000009s"], 4100),
        (&[".5h"], 1_800_000),
    ] {
        for text in texts {
            assert_eq!(read_everywhere(text), [Some(Millis(ms)); 4], "{text}");
        }
    }
    assert_eq!(read_everywhere("250"), [Some(Millis(250)), Some(Millis(250)), None, None]);
    for text in ["s", ".s", "-1s", "++1s", "1.2.3s", "2 5", "1d", "1m30s", "1e99s", "1.초", "inf"]
    {
        assert_eq!(read_everywhere(text), [None; 4], "{text}");
    }
}
