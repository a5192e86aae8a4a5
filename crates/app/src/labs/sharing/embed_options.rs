//! The options that an author picks for embedding a lab in an article.
//!
//! `view::embed_snippets` turns them into code to paste.

use super::article_script::REPLAY;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::messages::embedding::{EmbedMessage, LoadWhen};
use slotlab_ui_protocol::view::bar::Tabs;
use std::cell::OnceCell;

/// The height of an embed that is as high as its content.
pub(crate) const AUTO_HEIGHT: u32 = 0;

/// The state of the embed dialog.
#[derive(Debug)]
pub struct Embedding {
    /// The options that are passed to the embedded frame.
    pub article: Article,
    /// When the embed loads; `None` until the author chooses.
    pub load_when: Option<LoadWhen>,
    /// In pixels; 0 for the height of its content.
    pub height: u32,
    /// The preview sketch of a lesson's or replay's first moment. It is computed on demand, because that needs a
    /// simulation.
    pub first_sketch: OnceCell<String>,
    /// The tabs that are left out.
    pub(crate) omitted_tabs: Tabs,
    /// Whether the author has chosen the whole playground instead of a figure or the hashing widget.
    pub(crate) is_playground: bool,
    /// The figure's option `buttons`.
    pub(crate) buttons: String,
    /// Computed on demand, because that needs a simulation.
    pub(crate) content: OnceCell<FigureContent>,
}

impl Embedding {
    /// `shows_steps` enables the introductory steps. They are unwanted if they lead away from what the author did.
    pub(crate) fn new(lang: Lang, shows_steps: bool) -> Embedding {
        let article = Article { lang: Some(lang), shows_steps, ..Article::default() };
        Embedding {
            article,
            load_when: None,
            height: AUTO_HEIGHT,
            first_sketch: OnceCell::new(),
            omitted_tabs: Tabs::default(),
            is_playground: false,
            buttons: String::new(),
            content: OnceCell::new(),
        }
    }

    pub(crate) fn update(&mut self, msg: EmbedMessage) {
        if matches!(msg, EmbedMessage::StartAtBeginning | EmbedMessage::Lesson(_)) {
            self.first_sketch.take();
        }
        if matches!(
            msg,
            EmbedMessage::StartAtMoment | EmbedMessage::StartAtBeginning | EmbedMessage::Lang(_)
        ) {
            self.content.take();
        }
        // Only the playground has these parts.
        self.is_playground |= matches!(
            msg,
            EmbedMessage::Control(_)
                | EmbedMessage::Story
                | EmbedMessage::Steps
                | EmbedMessage::SetLoadWhen(_)
        );
        let article = &mut self.article;
        match msg {
            EmbedMessage::StartAtMoment => {
                (article.at, article.lesson) = (String::new(), String::new())
            }
            EmbedMessage::StartAtBeginning => {
                (article.at, article.lesson) = (REPLAY.into(), String::new())
            }
            EmbedMessage::Lesson(name) => {
                // A lesson needs more height for its text.
                if article.lesson.is_empty() && self.height != AUTO_HEIGHT {
                    self.height = 600;
                }
                (article.at, article.lesson) = (String::new(), name);
            }
            EmbedMessage::SetLoadWhen(when) => self.load_when = Some(when),
            EmbedMessage::Control(control) if article.hidden_controls.contains(&control) => {
                article.hidden_controls.retain(|other| *other != control);
            }
            EmbedMessage::Control(control) => article.hidden_controls.push(control),
            EmbedMessage::Story => article.is_ring_only ^= true,
            EmbedMessage::Steps => article.shows_steps ^= true,
            EmbedMessage::Task(task) => article.task = task,
            EmbedMessage::Height(height) => self.height = height,
            EmbedMessage::Lang(lang) => article.lang = lang,
            EmbedMessage::Theme(theme) => article.theme = theme,
            EmbedMessage::ToggleTab(tab) => self.omitted_tabs = self.omitted_tabs.toggled(tab),
            EmbedMessage::Compact(is_on) => self.is_playground = !is_on,
            EmbedMessage::Buttons(text) => self.buttons = text,
        }
    }
}

/// What a figure of the present view shows.
#[derive(Clone, Debug, Default)]
pub(crate) struct FigureContent {
    /// The options that prepare its run.
    pub(crate) options: Vec<(&'static str, String)>,
    /// Whether the run comes from a link, because no readable options give it.
    pub(crate) needs_link: bool,
    /// The alternative text of its still image.
    pub(crate) description: String,
    /// What the live figure's caption says before any press, if it has no task.
    pub(crate) caption: String,
}
