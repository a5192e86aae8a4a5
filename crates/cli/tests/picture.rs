//! Tests the PNG and GIF output of `slotlab picture`.

use crate::support::needs::Missing;
use resvg::tiny_skia::Pixmap;
use resvg::usvg::fontdb::Database;
use slotlab_app::Session;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PlaybackMessage};
use slotlab_ui_protocol::page::Page;
use std::process::{Command, Output};

/// Whether the test is skipped because the machine has no font. Any font will do.
fn skipped_without_font() -> bool {
    let mut fonts = Database::new();
    fonts.load_system_fonts();
    if fonts.is_empty() {
        // macOS and Windows always have fonts.
        Missing::new("no font", "sudo apt-get install fonts-noto-cjk").report();
    }
    fonts.is_empty()
}

/// Runs `slotlab picture` on a run in which 7005 was killed.
fn picture(flags: &[&str]) -> Output {
    let mut session = Session::start(&BrowserState::default(), Page::default());
    session.update(Message::Act(Action::KillProcess(ContainerIx(4))));
    session.update(PlaybackMessage::SeekBy(10_000_000));
    let link = session.recording().expect("it runs").to_link();
    Command::new(env!("CARGO_BIN_EXE_slotlab"))
        .args(["picture", &link])
        .args(flags)
        .output()
        .expect("it runs")
}

#[test]
fn a_png_has_the_hue_of_each_shard_and_words_below_the_ring() {
    if skipped_without_font() {
        return;
    }
    let drawn = Pixmap::decode_png(&picture(&["--png", "--light"]).stdout).expect("a PNG");
    let count = |from_row: usize, rgb: u32| {
        let pixels = drawn.data()[from_row * 1440 * 4..].chunks(4);
        pixels.filter(|pixel| pixel[..3] == rgb.to_be_bytes()[1..]).count()
    };
    for hue in [0x3B66E3, 0x0B5A40, 0x9A35AE] {
        assert!(5_000 < count(0, hue), "{hue:x}");
    }
    assert!(200 < count(840, 0x14181D), "no words");
}

#[test]
fn a_gif_moves_and_a_png_cannot() {
    if skipped_without_font() {
        return;
    }
    let gif = picture(&["--gif"]).stdout;
    let frames = gif.windows(4).filter(|bytes| bytes == b"\0\x21\xF9\x04").count();
    assert!(gif.starts_with(b"GIF89a") && 10 < frames, "{frames} frames");
    assert!(String::from_utf8_lossy(&picture(&["--png", "--moves"]).stderr).contains("--gif"));
}

#[test]
fn a_picture_has_the_finished_hops_of_the_last_request() {
    let mut session = Session::start(&BrowserState::default(), Page::default());
    session.update(ConsoleMessage::RunLine("set order:hat paid".into()));
    session.update(PlaybackMessage::SeekBy(1_000_000));
    let link = session.recording().expect("it runs").to_link();
    let output = Command::new(env!("CARGO_BIN_EXE_slotlab")).args(["picture", &link]).output();
    let svg = String::from_utf8(output.expect("it runs").stdout).expect("SVG is text");
    for part in [">redis-cli<", ">MOVED", ">OK<", ">copy<", ".hop.reply{"] {
        assert!(svg.contains(part), "{part} is not in {svg}");
    }
    assert!(!svg.contains("hop-travel") && !svg.contains("var("), "{svg}");
}
