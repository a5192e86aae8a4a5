//! The session in an article's frame: how it begins there, and what it leaves alone. What is asked for: `article`.

use crate::app::effects::{Kept, Wish};
use crate::app::labs::store::Shelf;
use crate::app::{Notice, Session};
use crate::compose::labs::{self, LABS};
use crate::seam::article::Article;
use crate::seam::msg::Msg;
use crate::seam::page::Page;

impl Session {
    /// The page in an article: a cluster that is whole and waits, or the moment in the address.
    pub(crate) fn in_article(article: &Article, kept: &Kept, page: Page) -> Session {
        let nothing = Kept { date: kept.date, luck: kept.luck, ..Kept::default() };
        let mut session = Session::empty(page, Shelf::new(&nothing));
        session.speaks = article.lang.is_some();
        session.article = Some(article.clone());
        session.steps.shown = article.steps;
        if let Some(link) = &kept.link {
            session.open_recording(link);
            session.play_at_once();
        }
        if session.run.is_none() && session.opening.is_none() {
            let project = labs::find(&article.lab);
            session.begin(project.unwrap_or(&LABS[0]));
            if project.is_none() && !article.lab.is_empty() {
                session.notice = Some(Notice::NoSuchLab(article.lab.clone()));
            }
        }
        session.cue = Some(article.clone());
        session.take_cue();
        session.look_at_class();
        session
    }

    /// What the reader of `article` comes to, with the run of `link` if it has one; None if that takes long to play.
    pub fn for_reader(
        &self,
        article: &Article,
        link: Option<&str>,
        stage: (f64, f64),
    ) -> Option<Session> {
        const MOST_PIECES: usize = 200;
        let kept = Kept { link: link.map(str::to_owned), ..Kept::default() };
        let mut session = Session::in_article(
            article,
            &kept,
            Page { stage, lang: self.page.lang, ..Page::default() },
        );
        session.class.book.clone_from(&self.class.book);
        for _ in 0..MOST_PIECES {
            if session.cue.is_none() {
                return Some(session);
            }
            session.update(Msg::Frame { elapsed: 0 });
        }
        None
    }

    /// Whether a wish is the business of whoever has the page for himself.
    pub(crate) fn leaves_alone(&self, wish: &Wish) -> bool {
        let keeps = matches!(
            wish,
            Wish::Keep { .. }
                | Wish::Forget(_)
                | Wish::Note { .. }
                | Wish::Address(..)
                | Wish::Store(_)
        );
        self.article.is_some() && keeps
    }

    /// This moment in a window of its own, where it is kept.
    pub(crate) fn open_whole(&mut self) {
        let link = self.recording().map(|recording| recording.to_short_link()).unwrap_or_default();
        self.wish(Wish::Window(format!("{}{link}", self.page.address)));
    }
}
