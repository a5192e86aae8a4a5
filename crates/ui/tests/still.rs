//! Tests exporting a recorded run as a picture without a browser.

use slotlab_app::Session;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use slotlab_ui_protocol::page::{Page, Theme};
use slotlab_ui_protocol::view::animation::PictureOptions;
use slotlab_ui_stage::still;

fn picture(link: &str, look: PictureOptions) -> Result<String, String> {
    let frames = slotlab_app::view::animation::of_recording(link, look)?;
    Ok(still::render_frames(&frames).svg())
}

/// The page's share link to a moment some seconds after 7001 was killed.
fn link(kills: bool) -> String {
    let mut session = Session::start(&BrowserState::default(), Page::default());
    session.update(Message::Console(ConsoleMessage::RunLine("set score 42".into())));
    if kills {
        let first = session.run.as_ref().expect("it runs").servers()[0];
        session.update(Message::Act(Action::KillProcess(first)));
    }
    for _ in 0..600 {
        session.update(Message::Frame { elapsed: 50_000 });
    }
    session.recording().expect("it runs").to_link()
}

#[test]
fn a_moment_is_drawn_with_its_colours_and_words() {
    let drawn =
        picture(&link(true), PictureOptions { theme: Theme::Light, ..PictureOptions::default() });
    let drawn = drawn.expect("it opens");
    for part in [">7004</text>", "key-dots", "#F5F6F2", "class=\"arc", ".arc{"] {
        assert!(drawn.contains(part), "no {part}");
    }
    for live in ["tabindex", "aria-", "<button", "animation:f"] {
        assert!(!drawn.contains(live), "{live} in a picture that stands still");
    }
    assert!(drawn.len() < 60_000, "{} bytes", drawn.len());
}

#[test]
fn an_animation_shows_a_whole_failover_and_repeats() {
    let drawn = picture(
        &link(true),
        PictureOptions { lang: Lang::En, is_animated: true, ..PictureOptions::default() },
    );
    let drawn = drawn.expect("it opens");
    let told = ["7001 died", "7004 asks for votes", "animation:f0", "infinite"];
    for part in told {
        assert!(drawn.contains(part), "no {part}");
    }
    assert!(drawn.len() < 900_000, "{} bytes", drawn.len());
}

#[test]
fn a_picture_that_cannot_be_drawn_is_reported() {
    let why =
        picture(&link(false), PictureOptions { is_animated: true, ..PictureOptions::default() });
    assert!(why.is_err_and(|why| why.contains("nothing failed")));
    assert!(picture("#run=1.AAAA", PictureOptions::default()).is_err());
}

#[test]
fn a_picture_shows_the_keys_and_their_states() {
    let look = PictureOptions { is_animated: true, ..PictureOptions::default() };
    let reel = slotlab_app::view::animation::of_recording(&link(true), look).expect("it opens");
    let drawn = still::render_frames(&reel).svg();
    for part in ["key-dots served", "key-dots unavailable", ">1 key<", ">score<", ".sh-a.key-mark{"]
    {
        assert!(drawn.contains(part), "no {part}");
    }
    assert!(!drawn.contains("key-area") && !drawn.contains("var("));
}
