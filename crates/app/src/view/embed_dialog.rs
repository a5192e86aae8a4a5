//! Builds the view data of the embed dialog: the options, the preview and the code to paste.

pub use slotlab_ui_protocol::view::embed::EmbedView;

use super::embed_snippets;
use super::embed_snippets::{EmbedKind, Embedded};
use crate::Session;
use crate::formats::LessonLine;
use crate::labs::sharing::embed_options::{AUTO_HEIGHT, EmbedMessage, Embedding, LoadWhen};
use crate::labs::sharing::figure::parse_buttons;
use crate::links;
use crate::session::block_command::is_redis;
use crate::simulation::console::shell::command::is_shell_command;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::article::{Article, Control};
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::page::{Dialog, Theme, Topic};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::stage::Stage;

/// The dialog, if it is open.
pub fn draw(session: &Session, stage: &Stage) -> Option<EmbedView> {
    let (lang, address) = (session.page.lang, &session.page.address);
    let chosen = session
        .sharing
        .embedding
        .as_ref()
        .filter(|_| session.page.dialog == Some(Dialog::Embed))?;
    let (link, wanted) = (&session.sharing.moment.as_ref()?.link, &chosen.article);
    let embedded = Embedded::new(session, chosen, link, stage);
    let free = wanted.lesson.is_empty();
    let topic = embed_snippets::topic(session, wanted);
    let too_long = if topic == Topic::Build && session.tools.builder.shared_address().is_none() {
        Some("embed-output-too-long")
    } else {
        (free && embedded.has_link() && !session.share_fits_in_link()).then_some("embed-too-long")
    };
    let fits = too_long.is_none();
    let lessons = session.lessons.library().iter().filter(|_| !free);
    let one_file = links::is_file(&session.page) || address.ends_with("slotlab.html");
    let only_here = links::is_local_address(address).then_some("embed-only-here");
    let buttons = (embedded.kind == EmbedKind::Figure).then(|| chosen.buttons.clone());
    Some(EmbedView {
        embed_kinds: forms(session, chosen),
        buttons_error: buttons.as_ref().and_then(|it| buttons_error(it, lang)),
        buttons,
        is_widget: embedded.kind == EmbedKind::HashWidget,
        tabs: tabs(session, chosen),
        preview: (fits && !one_file).then(|| embedded.preview()),
        height: embedded.height,
        rows: rows(session, chosen, &embedded),
        part_toggles: if embedded.kind == EmbedKind::Playground {
            control_toggles(lang, wanted, topic)
        } else {
            Vec::new()
        },
        lessons: lessons
            .map(|own| (own.id.clone(), own.title.clone(), own.id == wanted.lesson))
            .collect(),
        task: free.then(|| wanted.task.clone()),
        snippets: if fits {
            embed_snippets::platform_snippets(session, &embedded, link)
        } else {
            Vec::new()
        },
        warning: too_long.or(only_here).map(|id| word(lang, id)),
        can_animate: session.has_failure_to_animate(),
    })
}

/// A switch for each tab, while the embed has the bar. The last tab cannot be left out.
fn tabs(session: &Session, chosen: &Embedding) -> Vec<Button> {
    let shown = embed_snippets::tabs(session, chosen);
    let switch = |tab: ControlTab| {
        let (lang, is_last) = (session.page.lang, shown == [tab]);
        Button {
            label: word(lang, tab.label()),
            message: (!is_last)
                .then_some(Message::Share(ShareMessage::Embed(EmbedMessage::ToggleTab(tab)))),
            is_on: shown.contains(&tab),
            reason: if is_last { word(lang, "embed-last-tab") } else { String::new() },
            ..Button::default()
        }
    };
    ControlTab::ALL.into_iter().filter(|_| !shown.is_empty()).map(switch).collect()
}

/// The choice between the playground and its smaller alternative, if there is one.
fn forms(session: &Session, chosen: &Embedding) -> Vec<Button> {
    let Some(compact) = embed_snippets::compact_kind(session, &chosen.article) else {
        return Vec::new();
    };
    let form = |id: &str, is_compact: bool| {
        choice(
            word(session.page.lang, id),
            EmbedMessage::Compact(is_compact),
            is_compact != chosen.is_playground,
        )
    };
    let id = if compact == EmbedKind::Figure { "embed-figure" } else { "embed-widget" };
    vec![form(id, true), form("embed-playground", false)]
}

/// The mistake in a figure's buttons, which may be a line that begins with an unknown word.
fn buttons_error(option: &str, lang: Lang) -> Option<String> {
    let buttons = match parse_buttons(option, lang) {
        Ok(buttons) => buttons,
        Err(error) => return Some(error),
    };
    buttons.iter().flat_map(|it| &it.lines).find_map(|line| {
        let LessonLine::Type(line) = line else { return None };
        let name = line.split_whitespace().next()?;
        let is_known = is_redis(name) || is_shell_command(line) || ["$", "exit"].contains(&name);
        (!is_known).then(|| text(lang, "figure-unknown-word", &[("text", name.into())]))
    })
}

fn choice(label: String, pick: EmbedMessage, on: bool) -> Button {
    Button { is_on: on, ..Button::new(label, Message::Share(ShareMessage::Embed(pick))) }
}

fn rows(
    session: &Session,
    chosen: &Embedding,
    embedded: &Embedded<'_>,
) -> Vec<(String, Vec<Button>)> {
    let say = |id: &str| word(session.page.lang, id);
    let Article { at, lesson, lang, theme, .. } = &chosen.article;
    let class = &session.lessons;
    let offered =
        class.active.as_ref().and_then(|at| class.library().iter().find(|it| it.id == at.id));
    let offered = class.named(lesson).or(offered).or(class.library().first());
    let mut begins = vec![
        choice(
            say("embed-moment"),
            EmbedMessage::StartAtMoment,
            at.is_empty() && lesson.is_empty(),
        ),
        choice(say("embed-beginning"), EmbedMessage::StartAtBeginning, !at.is_empty()),
    ];
    begins.extend(offered.map(|own| {
        choice(say("embed-lesson"), EmbedMessage::Lesson(own.id.clone()), !lesson.is_empty())
    }));
    let launches = [
        ("embed-click", LoadWhen::Click),
        ("embed-seen", LoadWhen::Visible),
        ("embed-now", LoadWhen::Now),
    ]
    .map(|(id, own)| choice(say(id), EmbedMessage::SetLoadWhen(own), own == embedded.load_when));
    let heights = [AUTO_HEIGHT, 300, 360, 420, 480, 600].map(|own| {
        let label = if own == AUTO_HEIGHT { say("embed-height-auto") } else { own.to_string() };
        choice(label, EmbedMessage::Height(own), own == chosen.height)
    });
    let langs = [
        ("embed-readers", None),
        ("embed-english", Some(Lang::En)),
        ("embed-korean", Some(Lang::Ko)),
    ]
    .map(|(id, own)| choice(say(id), EmbedMessage::Lang(own), own == *lang));
    let themes = [
        ("embed-readers", None),
        ("embed-light", Some(Theme::Light)),
        ("embed-dark", Some(Theme::Dark)),
    ]
    .map(|(id, own)| choice(say(id), EmbedMessage::Theme(own), own == *theme));
    let mut rows = vec![(say("embed-begins"), begins)];
    if embedded.kind == EmbedKind::Playground {
        rows.push((say("embed-starts"), launches.into()));
    }
    if embedded.kind != EmbedKind::HashWidget {
        rows.push((say("embed-height"), heights.into()));
    }
    rows.extend([(say("embed-language"), langs.into()), (say("embed-theme"), themes.into())]);
    rows
}

fn control_toggles(lang: Lang, wanted: &Article, topic: Topic) -> Vec<Button> {
    let control = |control| {
        let id = match control {
            Control::Bar => "embed-bar",
            Control::Tools => "embed-tools",
            Control::Time => "embed-time",
            Control::Prompt => "embed-prompt",
        };
        choice(
            word(lang, id),
            EmbedMessage::Control(control),
            !wanted.hidden_controls.contains(&control),
        )
    };
    let mut all: Vec<Button> = Control::ALL.map(control).into();
    if wanted.lesson.is_empty() && topic == Topic::Failover {
        all.push(choice(word(lang, "embed-story"), EmbedMessage::Story, !wanted.is_ring_only));
        all.extend(
            (!wanted.is_ring_only && wanted.at.is_empty()).then(|| {
                choice(word(lang, "embed-steps"), EmbedMessage::Steps, wanted.shows_steps)
            }),
        );
    }
    all
}
