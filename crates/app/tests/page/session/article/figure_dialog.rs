//! The embed dialog writes a figure of the present view.

use super::{pass, screens};
use crate::tab::Tab;
use slotlab_app::{Session, view};
use slotlab_ui_protocol::messages::embedding::EmbedMessage;
use slotlab_ui_protocol::messages::{OperationMessage, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;

/// The element and the frame's address.
fn snippets(author: &mut Session) -> [String; 2] {
    author.update(PageMessage::Dialog(Some(Dialog::Embed)));
    let ways = view::of(author).embed.expect("the dialog").snippets;
    let code = |place: &str| ways.iter().find(|it| it.platform == place).expect(place).code.clone();
    [code("HTML"), code("Notion")]
}

#[test]
fn a_run_of_a_built_in_lab_becomes_readable_attributes() {
    for (options, expected) in [
        ("lab=three-hosts&view=hosts", r#"figure lab="three-hosts" view="hosts" lang"#),
        (
            "keys=user:1..300&script=kill 7002; wait 60 s",
            r#"keys="user:1..300" script="kill 7002; wait 1"#,
        ),
        // Outside a figure, this word leaves the client with the other nodes.
        ("script=cut-off 7001; wait 2 s", r#"script="partition 7001 | rest; wait 2"#),
        ("lab=three-masters&script=add-master; rebalance", r#"script="add-master; rebalance""#),
        ("script=slow 200ms 7001 | rest", r##"run="#"##),
    ] {
        let mut author = screens::open(&format!("?embed&{options}"));
        pass(&mut author, 100);
        let [element, address] = snippets(&mut author);
        assert!(element.contains(expected), "{element}");
        let mut reader = screens::open(&address);
        pass(&mut reader, 100);
        let description = view::of(&reader).figure.expect("a figure").description;
        assert!(element.contains(&format!(r#".svg" alt="{description}""#)), "{element}");
    }
}

#[test]
fn the_figure_of_a_lost_write_loses_it_too() {
    let mut tab = Tab::new();
    tab.session = screens::open(
        "?embed&lab=tutorial-6&pin=order:pen&script=set order:pen unpaid; cut-off 7001",
    );
    tab.send(OperationMessage::ClientBehind(true));
    tab.say("set order:pen paid");
    tab.skip(15_000);
    let [element, address] = snippets(&mut tab.session);
    assert!(element.contains("cut-off 7001; set order:pen paid; wait"), "{element}");
    let mut reader = screens::open(&address);
    pass(&mut reader, 100);
    assert_eq!(reader.run.expect("a run").world().history().lost_writes().count(), 1);
}

#[test]
fn buttons_stay_text_and_a_mistake_in_them_is_named() {
    let mut author = screens::open("?lab=tutorial-6");
    snippets(&mut author);
    for (buttons, has_error) in [
        ("kill 7001", true),
        ("Kill: kil 7001", true),
        ("A: GET a; $ ls; redis-cli ping; heal", false),
        (r#""><b>: set a "1""#, false),
    ] {
        author.update(ShareMessage::Embed(EmbedMessage::Buttons(buttons.into())));
        assert_eq!(view::of(&author).embed.expect("the dialog").buttons_error.is_some(), has_error);
    }
    assert!(snippets(&mut author)[0].contains(r#"buttons="&quot;>&lt;b>: set a &quot;1&quot;""#));
}

#[test]
fn the_hashing_topic_offers_the_widget_first() {
    let mut author = screens::open("?topic=hash&key=cart:42");
    let [element, address] = snippets(&mut author);
    assert!(
        element.contains(r#"<slotlab-hash figure data-key="cart:42" masters="3""#),
        "{element}"
    );
    assert!(address.contains("/hash/?figure=&key=cart%3A42&masters=3"), "{address}");
    author.update(ShareMessage::Embed(EmbedMessage::Compact(false)));
    assert!(snippets(&mut author)[0].contains(r#"topic="hash""#));
}

#[test]
fn the_caption_the_buttons_and_the_height_return_with_their_lab() {
    let mut tab = Tab::at("lab=tutorial-6");
    tab.say("set a 1");
    snippets(&mut tab.session);
    tab.send(ShareMessage::Embed(EmbedMessage::Task("키를 읽어 보세요.".into())));
    tab.send(ShareMessage::Embed(EmbedMessage::Buttons("Read: get a".into())));
    tab.send(ShareMessage::Embed(EmbedMessage::Height(360)));
    let mut tab = tab.reopened();
    let [element, _] = snippets(&mut tab.session);
    for part in [
        r#"task="키를 읽어 보세요.""#,
        r#"buttons="Read: get a""#,
        "360",
        "/><p>키를 읽어 보세요.</p>",
    ] {
        assert!(element.contains(part), "{element}");
    }
}
