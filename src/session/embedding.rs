//! What an author chooses for the lab in their article. Absent: the lines that come of it (`view::article`).

use crate::say::Lang;
use crate::session::article::{Article, Control};
use crate::session::cue::REPLAY;
use crate::session::page::Theme;
use serde::{Deserialize, Serialize};
use std::cell::OnceCell;

/// When a lab in an article fetches its programs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LoadWhen {
    /// When its button is pressed.
    Click,
    /// When it comes into sight.
    Seen,
    /// At once.
    Now,
}

/// One choice.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Pick {
    /// This moment.
    Moment,
    /// This run, played from before its first failure.
    Beginning,
    /// The lesson with this name.
    Lesson(String),
    /// When it starts.
    Launch(LoadWhen),
    /// A control is left out, or no longer.
    Control(Control),
    /// The same for the story beside the ring,
    Story,
    /// and for the first steps.
    Steps,
    /// What the reader shall do.
    Task(String),
    /// In pixels.
    Height(u32),
    /// None: the reader's.
    Lang(Option<Lang>),
    /// None: the reader's.
    Theme(Option<Theme>),
}

/// All choices; they last for the visit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Embedding {
    /// What the frame will be asked for.
    pub article: Article,
    /// When it starts; None until somebody says.
    pub launch: Option<LoadWhen>,
    /// In pixels.
    pub height: u32,
    /// How a lesson or a replay looks at first, once a view has asked: it has to be played for that.
    pub first_sketch: OnceCell<String>,
}

impl Embedding {
    /// The first minute's `steps` would lead away from anything that the author did.
    pub(super) fn new(lang: Lang, steps: bool) -> Embedding {
        let article = Article { lang: Some(lang), steps, ..Article::default() };
        Embedding { article, launch: None, height: 480, first_sketch: OnceCell::new() }
    }

    pub(super) fn pick(&mut self, pick: Pick) {
        if matches!(pick, Pick::Beginning | Pick::Lesson(_)) {
            self.first_sketch.take();
        }
        let article = &mut self.article;
        match pick {
            Pick::Moment => (article.at, article.lesson) = (String::new(), String::new()),
            Pick::Beginning => (article.at, article.lesson) = (REPLAY.into(), String::new()),
            Pick::Lesson(name) => {
                // A lesson has much to read.
                if article.lesson.is_empty() {
                    self.height = 600;
                }
                (article.at, article.lesson) = (String::new(), name);
            }
            Pick::Launch(launch) => self.launch = Some(launch),
            Pick::Control(control) if article.without.contains(&control) => {
                article.without.retain(|other| *other != control);
            }
            Pick::Control(control) => article.without.push(control),
            Pick::Story => article.ring_alone ^= true,
            Pick::Steps => article.steps ^= true,
            Pick::Task(task) => article.task = task,
            Pick::Height(height) => self.height = height,
            Pick::Lang(lang) => article.lang = lang,
            Pick::Theme(theme) => article.theme = theme,
        }
    }
}
