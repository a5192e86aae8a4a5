//! The released list of Help's buttons, each with its messages. The page does not show them.

pub use slotlab_protocol::view::help::HelpButton;

use crate::app::Session;
use crate::app::controls::key_form;
use crate::app::controls::partition_draft::PartitionMsg;
use crate::app::lessons::view::glossary::Demonstration;
use crate::i18n::word;
use crate::protocol::msg::Msg;
use crate::protocol::msg::builder::{BuildMsg, CreateStepsMsg};
use crate::protocol::page::{Dialog, InspectorTab, Panel};

/// The command that creates a cluster from the servers of the `by-hand` lab.
const CREATE: &str = "redis-cli --cluster create 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003 \
    127.0.0.1:7004 127.0.0.1:7005 127.0.0.1:7006 --cluster-replicas 1";

/// The messages that open the form for writing many keys at once.
fn many_keys(session: &Session) -> Vec<Msg> {
    // The form is a tab of a running node.
    let world = session.run.as_ref().map(|run| run.world());
    let selected = session.selected.filter(|ix| world.is_some_and(|world| world.is_up(*ix)));
    let node = selected.or_else(|| Some(world?.nodes().next()?.0));
    let show = [
        Msg::Keys(key_form::KeysMsg::Spread(key_form::KeySpread::Even)),
        Msg::Inspector(InspectorTab::Keys),
        Msg::Show(Panel::Node),
    ];
    node.map(Msg::Select).into_iter().chain(show).collect()
}

/// The Help dialog's buttons; empty while it is closed.
pub fn actions(session: &Session) -> Vec<HelpButton> {
    if session.page.dialog != Some(Dialog::Help) {
        return Vec::new();
    }
    let lang = session.page.lang;
    let action = |id: &str, does: Vec<Msg>| HelpButton {
        title: word(lang, id),
        says: word(lang, &format!("{id}.says")),
        does,
    };
    let offered = |id: &str, attempt: Demonstration| {
        let (title, msg) = attempt.offer(lang, session.run.as_ref()?)?;
        Some(HelpButton { title, says: word(lang, id), does: vec![msg] })
    };
    [
        Some(action("help-steps", vec![Msg::Steps(true)])),
        Some(action(
            "help-create",
            vec![Msg::Build(BuildMsg::Steps(CreateStepsMsg::OfLab(String::new())))],
        )),
        offered("help-kill", Demonstration::Kill),
        Some(action("help-many", many_keys(session))),
        Some(action("help-line", vec![Msg::Partition(PartitionMsg::Key)])),
        offered("help-move", Demonstration::Reshard),
        Some(action(
            "help-by-hand",
            vec![Msg::OpenLab("by-hand".into()), Msg::Input(CREATE.into())],
        )),
        Some(action("help-own-files", vec![Msg::Show(Panel::Files)])),
    ]
    .into_iter()
    .flatten()
    .collect()
}

#[doc(hidden)]
pub use self::actions as deeds;
