//! Builds the view data of the embed dialog: the options, the preview and the code to paste.

use super::embed_snippets;
use super::embed_snippets::{EmbedKind, Embedded};
use crate::Session;
use crate::labs::sharing::embed_options::{AUTO_HEIGHT, Embedding};
use crate::labs::sharing::figure::parse_buttons;
use crate::links;
use crate::session::block_command::is_redis;
use crate::simulation::console::shell::command::is_shell_command;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::article::{Article, Control};
use slotlab_ui_protocol::messages::embedding::{EmbedMessage, LoadWhen};
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::messages::{Message, ShareMessage};
use slotlab_ui_protocol::page::{Dialog, Theme, Topic};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::embed::EmbedView;
use slotlab_ui_protocol::view::stage::Stage;

/// The dialog, if it is open.
pub fn draw(session: &Session, stage: &Stage) -> Option<EmbedView> {
    let (lang, address) = (session.page.lang, &session.page.address);
    let embedding = session
        .sharing
        .embedding
        .as_ref()
        .filter(|_| session.page.dialog == Some(Dialog::Embed))?;
    let (link, article) = (&session.sharing.moment.as_ref()?.link, &embedding.article);
    let embedded = Embedded::new(session, embedding, link, stage);
    let has_no_lesson = article.lesson.is_empty();
    let topic = embed_snippets::topic(session, article);
    let length_warning =
        if topic == Topic::Build && session.tools.builder.shared_address().is_none() {
            Some("embed-output-too-long")
        } else {
            (has_no_lesson && embedded.has_link() && !session.share_fits_in_link())
                .then_some("embed-too-long")
        };
    let fits = length_warning.is_none();
    let lessons = session.lessons.library().iter().filter(|_| !has_no_lesson);
    let is_single_file = links::is_file(&session.page) || address.ends_with("slotlab.html");
    let local_warning = links::is_local_address(address).then_some("embed-only-here");
    let buttons = (embedded.kind == EmbedKind::Figure).then(|| embedding.buttons.clone());
    Some(EmbedView {
        embed_kinds: forms(session, embedding),
        buttons_error: buttons.as_ref().and_then(|it| buttons_error(it, lang)),
        buttons,
        is_widget: embedded.kind == EmbedKind::HashWidget,
        tabs: tabs(session, embedding),
        preview: (fits && !is_single_file).then(|| embedded.preview()),
        height: embedded.height,
        rows: rows(session, embedding, &embedded),
        part_toggles: if embedded.kind == EmbedKind::Playground {
            control_toggles(lang, article, topic)
        } else {
            Vec::new()
        },
        lessons: lessons
            .map(|lesson| (lesson.id.clone(), lesson.title.clone(), lesson.id == article.lesson))
            .collect(),
        task: has_no_lesson.then(|| article.task.clone()),
        snippets: if fits {
            embed_snippets::platform_snippets(session, &embedded, link)
        } else {
            Vec::new()
        },
        warning: length_warning.or(local_warning).map(|id| word(lang, id)),
        can_animate: session.has_failure_to_animate(),
    })
}

/// A switch for each tab, while the embed has the bar. The last tab cannot be left out.
fn tabs(session: &Session, embedding: &Embedding) -> Vec<Button> {
    let shown = embed_snippets::tabs(session, embedding);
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
fn forms(session: &Session, embedding: &Embedding) -> Vec<Button> {
    let Some(compact) = embed_snippets::compact_kind(session, &embedding.article) else {
        return Vec::new();
    };
    let form = |id: &str, is_compact: bool| {
        choice(
            word(session.page.lang, id),
            EmbedMessage::Compact(is_compact),
            is_compact != embedding.is_playground,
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

fn choice(label: String, message: EmbedMessage, on: bool) -> Button {
    Button { is_on: on, ..Button::new(label, Message::Share(ShareMessage::Embed(message))) }
}

/// The dialog's rows of options, each as its label and its choices.
fn rows(
    session: &Session,
    embedding: &Embedding,
    embedded: &Embedded<'_>,
) -> Vec<(String, Vec<Button>)> {
    let label_of = |id: &str| word(session.page.lang, id);
    let Article { at, lesson, lang, theme, .. } = &embedding.article;
    let lessons = &session.lessons;
    let offered =
        lessons.active.as_ref().and_then(|at| lessons.library().iter().find(|it| it.id == at.id));
    let offered = lessons.named(lesson).or(offered).or(lessons.library().first());
    let mut start_choices = vec![
        choice(
            label_of("embed-moment"),
            EmbedMessage::StartAtMoment,
            at.is_empty() && lesson.is_empty(),
        ),
        choice(label_of("embed-beginning"), EmbedMessage::StartAtBeginning, !at.is_empty()),
    ];
    start_choices.extend(offered.map(|option| {
        choice(
            label_of("embed-lesson"),
            EmbedMessage::Lesson(option.id.clone()),
            !lesson.is_empty(),
        )
    }));
    let load_choices = [
        ("embed-click", LoadWhen::Click),
        ("embed-seen", LoadWhen::Visible),
        ("embed-now", LoadWhen::Now),
    ]
    .map(|(id, option)| {
        choice(label_of(id), EmbedMessage::SetLoadWhen(option), option == embedded.load_when)
    });
    let heights = [AUTO_HEIGHT, 300, 360, 420, 480, 600].map(|option| {
        let label =
            if option == AUTO_HEIGHT { label_of("embed-height-auto") } else { option.to_string() };
        choice(label, EmbedMessage::Height(option), option == embedding.height)
    });
    let langs = [
        ("embed-readers", None),
        ("embed-english", Some(Lang::En)),
        ("embed-korean", Some(Lang::Ko)),
    ]
    .map(|(id, option)| choice(label_of(id), EmbedMessage::Lang(option), option == *lang));
    let themes = [
        ("embed-readers", None),
        ("embed-light", Some(Theme::Light)),
        ("embed-dark", Some(Theme::Dark)),
    ]
    .map(|(id, option)| choice(label_of(id), EmbedMessage::Theme(option), option == *theme));
    let mut rows = vec![(label_of("embed-begins"), start_choices)];
    if embedded.kind == EmbedKind::Playground {
        rows.push((label_of("embed-starts"), load_choices.into()));
    }
    if embedded.kind != EmbedKind::HashWidget {
        rows.push((label_of("embed-height"), heights.into()));
    }
    rows.extend([
        (label_of("embed-language"), langs.into()),
        (label_of("embed-theme"), themes.into()),
    ]);
    rows
}

fn control_toggles(lang: Lang, article: &Article, topic: Topic) -> Vec<Button> {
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
            !article.hidden_controls.contains(&control),
        )
    };
    let mut toggles: Vec<Button> = Control::ALL.map(control).into();
    if article.lesson.is_empty() && topic == Topic::Failover {
        toggles.push(choice(word(lang, "embed-story"), EmbedMessage::Story, !article.is_ring_only));
        toggles.extend(
            (!article.is_ring_only && article.at.is_empty()).then(|| {
                choice(word(lang, "embed-steps"), EmbedMessage::Steps, article.shows_steps)
            }),
        );
    }
    toggles
}
