//! An article around the page: what it asks for. What its frame does with that: `framed`.
//!
//! The page stands in a frame between two paragraphs: `?embed&lab=three-hosts#run=1...`. It shows what the
//! author chose, whatever the reader had open elsewhere. Invariant: it reads nothing that was kept and keeps
//! nothing, so that several frames of one article, and the reader's own labs, know nothing of each other.
//! Absent: how the article talks with it (`api`).

use crate::page::{Page, Theme};
use crate::say::Lang;
use serde::{Deserialize, Serialize};

/// What an article asks for.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Article {
    /// The ready lab to begin with, by its name; without one, or a run, it is the first.
    pub lab: String,
    /// Its language.
    pub lang: Option<Lang>,
    /// Its theme.
    pub theme: Option<Theme>,
    /// The panels that are open, by name.
    pub panels: Vec<String>,
    /// What the reader shall do, in the author's words. Plain text.
    pub task: String,
    /// Whether the first minute's steps are shown.
    pub steps: bool,
    /// What is played before the reader comes (`cue`).
    pub script: String,
    /// The moment to stand at then, as it was written: seconds since the beginning.
    pub at: String,
    /// The lesson to go through, by its name.
    pub lesson: String,
    /// Whether the ring stands alone, without the story beside it.
    pub ring_alone: bool,
    /// The controls that are left out.
    pub without: Vec<Control>,
}

/// What an article can leave out.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Control {
    /// The bar at the top.
    Bar,
    /// The row of buttons above the stage.
    Tools,
    /// The timeline and the chapters.
    Time,
    /// The line to type into.
    Prompt,
}

impl Control {
    /// From the top to the bottom.
    pub const ALL: [Control; 4] = [Control::Bar, Control::Tools, Control::Time, Control::Prompt];

    /// As `controls` names it.
    pub const fn name(self) -> &'static str {
        match self {
            Control::Bar => "bar",
            Control::Tools => "tools",
            Control::Time => "time",
            Control::Prompt => "prompt",
        }
    }
}

/// A longer task is no sentence beside a picture; in characters.
const LONGEST_TASK: usize = 400;

fn shortened_task(task: String) -> String {
    if task.chars().count() <= LONGEST_TASK {
        return task;
    }
    task.chars().take(LONGEST_TASK - 1).chain(['…']).collect()
}

impl Article {
    /// Reads the pairs behind an address's `?`; None if it is not shown in an article. What nobody knows is
    /// left alone: it may be for a later version.
    pub fn read(pairs: &[(String, String)]) -> Option<Article> {
        let value = |name: &str| pairs.iter().find(|(own, _)| own == name).map(|(_, value)| value);
        value("embed")?;
        let text = |name: &str| value(name).cloned().unwrap_or_default();
        let panels = text("panels");
        let unnamed = |control: &Control| {
            value("controls")
                .is_some_and(|all| all.split([',', ' ']).all(|one| one != control.name()))
        };
        Some(Article {
            lab: text("lab"),
            lang: value("lang").map(|tag| Lang::of_tag(tag)),
            theme: value("theme").and_then(|name| Theme::named(name)),
            panels: panels
                .split([',', ' '])
                .filter(|name| !name.is_empty())
                .map(str::to_owned)
                .collect(),
            task: shortened_task(text("task")),
            steps: value("steps").is_none_or(|steps| steps != "no"),
            script: text("script"),
            at: text("at"),
            lesson: text("lesson"),
            ring_alone: text("view") == "ring",
            without: Control::ALL.into_iter().filter(unnamed).collect(),
        })
    }
    /// Applies the embed's language and theme to the page.
    pub fn apply_to_page(&self, page: Page) -> Page {
        Page {
            lang: self.lang.unwrap_or(page.lang),
            theme: self.theme.unwrap_or(page.theme),
            ..page
        }
    }
    #[doc(hidden)]
    pub fn dress(&self, page: Page) -> Page {
        self.apply_to_page(page)
    }
}

/// The version of these messages. It counts up when one of them gets another meaning.
pub const VERSION: u32 = 1;

#[cfg(test)]
mod tests {
    use super::Article;
    use crate::say::Lang;

    fn read(query: &str) -> Option<Article> {
        let pair = |pair: &str| {
            let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
            (name.to_owned(), value.to_owned())
        };
        Article::read(&query.split('&').map(pair).collect::<Vec<_>>())
    }

    #[test]
    fn an_address_says_what_the_article_wants() {
        assert_eq!(read("lab=three-hosts"), None, "it is no frame of an article");
        let article = read("embed&lab=three-hosts&lang=ko&panels=console,node&steps=no&later=1");
        let article = article.expect("it is one");
        assert_eq!((article.lab.as_str(), article.lang), ("three-hosts", Some(Lang::Ko)));
        assert_eq!((article.panels.len(), article.steps, article.theme), (2, false, None));
    }
}
