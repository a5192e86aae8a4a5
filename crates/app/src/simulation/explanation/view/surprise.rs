//! Words a [`Surprise`]: one sentence below the reply, and its cause and remedy behind "Why?".

use crate::simulation::console::shell::address;
use crate::simulation::console::tips::Tip;
use crate::simulation::explanation::surprise::{Scope, Surprise};
use crate::simulation::run::Run;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_ui_protocol::view::explanation::Explanation;
use slotlab_ui_protocol::view::rich;

/// The id of its message, which has the attributes `title`, `cause`, `next` and perhaps `by-hand`, and the name of the related lesson.
fn kind(surprise: &Surprise) -> (&'static str, Option<&'static str>) {
    match surprise {
        Surprise::Punctuation { .. } => ("surprise-punctuation", None),
        Surprise::ProgramAtPrompt => ("surprise-program", None),
        Surprise::OneNode { scope, .. } => match scope {
            Scope::Keys => ("surprise-keys", Some("one-node-view")),
            Scope::Flush => ("surprise-flush", Some("one-node-view")),
            Scope::Setting => ("surprise-setting", None),
            Scope::Activity => ("surprise-activity", None),
            Scope::Subscribers => ("surprise-subscribers", Some("pubsub")),
        },
        Surprise::Transaction => ("surprise-transaction", Some("crossslot")),
        Surprise::Password(_) => ("surprise-password", None),
        Surprise::Bind(_) => ("surprise-bind", Some("docker-ports")),
        Surprise::CommentAfterDirective => ("surprise-comment", None),
        Surprise::ContainerAddress(_) => ("surprise-container-address", Some("docker-ports")),
        Surprise::NoServer => ("surprise-no-server", None),
        Surprise::MissingConfig => ("surprise-missing-config", None),
        Surprise::ClusterDisabled => ("surprise-cluster-disabled", None),
        Surprise::SharedConfigFile => ("surprise-config-file", None),
        Surprise::SortPattern => ("surprise-sort", Some("crossslot")),
        Surprise::ScriptKeys => ("surprise-script", Some("crossslot")),
    }
}

fn values(run: &Run, surprise: &Surprise) -> Vec<(&'static str, Arg)> {
    match surprise {
        Surprise::Punctuation { found, corrected } => {
            vec![
                ("found", found.to_string().into()),
                ("line", corrected.clone().unwrap_or_default().into()),
            ]
        }
        Surprise::OneNode { node, call, keys: [own, all], .. } => {
            let spec = run.world().spec();
            let mut servers = spec.servers().zip(address::cluster_addresses(spec));
            let address = servers.find(|it| it.0.0 == *node).map(|it| it.1).unwrap_or_default();
            let line = format!(
                "redis-cli --cluster call {address} {}",
                call.as_deref().unwrap_or_default()
            );
            let who = ("who", run.name_of(*node).into());
            vec![who, ("own", (*own).into()), ("all", (*all).into()), ("line", line.into())]
        }
        Surprise::Bind(node) | Surprise::Password(node) => vec![("who", run.name_of(*node).into())],
        Surprise::ContainerAddress(address) => vec![("address", address.to_string().into())],
        Surprise::NoServer => {
            let all = address::cluster_addresses(run.world().spec());
            vec![
                ("count", all.len().into()),
                ("first", all.first().map_or("", String::as_str).into()),
            ]
        }
        _ => Vec::new(),
    }
}

pub(crate) fn tip(lang: Lang, run: &Run, surprise: &Surprise) -> String {
    text(lang, kind(surprise).0, &values(run, surprise))
}

pub(super) fn draw(
    lang: Lang,
    run: &Run,
    Tip { line, surprise, .. }: &Tip,
) -> (Explanation, Option<&'static str>) {
    let ((id, lesson), args) = (kind(surprise), values(run, surprise));
    let next = match surprise {
        Surprise::Punctuation { corrected: None, .. } | Surprise::OneNode { call: None, .. } => {
            "by-hand"
        }
        _ => "next",
    };
    let paragraphs = ["cause", next].map(|it| rich::text(lang, &format!("{id}.{it}"), &args));
    let explanation = Explanation {
        title: word(lang, &format!("{id}.title")),
        line: line.clone(),
        paragraphs: paragraphs.into(),
        ..Explanation::default()
    };
    (explanation, lesson)
}
