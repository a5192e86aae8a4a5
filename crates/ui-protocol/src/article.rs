//! Parses the URL options with which an article embeds the page in a frame, such as `?embed&lab=three-hosts#run=1...`.
//!
//! An embed shows what the author chose, whatever the reader has open elsewhere. It neither reads nor writes saved
//! labs, so the frames of an article and the reader's own labs do not affect each other. The messages between the
//! article and the frame are handled in `api`.

use crate::page::{Page, Theme};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;

/// The options of an embed.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Article {
    /// The name of the built-in lab to start with. Without a name or a run, the first lab is used.
    pub lab: String,
    /// Its language.
    pub lang: Option<Lang>,
    /// Its theme.
    pub theme: Option<Theme>,
    /// The panels that are open, by name.
    pub panels: Vec<String>,
    /// The author's instructions for the reader, as plain text.
    pub task: String,
    /// Whether the introductory steps are shown.
    #[serde(rename = "steps")]
    pub shows_steps: bool,
    /// A script that is run before the reader takes over.
    pub script: String,
    /// The time to show after the script, unparsed: seconds since the beginning.
    pub at: String,
    /// The name of the lesson to open.
    pub lesson: String,
    /// Whether only the ring is shown, without the narration beside it.
    #[serde(rename = "ring_alone")]
    pub is_ring_only: bool,
    /// The controls that are left out.
    #[serde(rename = "without")]
    pub hidden_controls: Vec<Control>,
}

/// A control that an embed can omit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Control {
    /// The bar at the top.
    Bar,
    /// The row of buttons above the stage.
    Tools,
    /// The timeline and the chapters.
    Time,
    /// The command prompt.
    Prompt,
}

impl Control {
    /// From the top to the bottom.
    pub const ALL: [Control; 4] = [Control::Bar, Control::Tools, Control::Time, Control::Prompt];

    /// Its name in the `controls` option.
    pub const fn name(self) -> &'static str {
        match self {
            Control::Bar => "bar",
            Control::Tools => "tools",
            Control::Time => "time",
            Control::Prompt => "prompt",
        }
    }
}

/// The maximum length of a task, in characters. It has to fit beside the picture.
const MAX_TASK_CHARS: usize = 400;

fn shortened_task(task: String) -> String {
    if task.chars().count() <= MAX_TASK_CHARS {
        return task;
    }
    task.chars().take(MAX_TASK_CHARS - 1).chain(['…']).collect()
}

impl Article {
    /// Parses the query parameters of a URL; `None` if they have no `embed`. Unknown parameters are ignored, since they
    /// may be meant for a later version.
    pub fn read(pairs: &[(String, String)]) -> Option<Article> {
        let value = |name: &str| pairs.iter().find(|(key, _)| key == name).map(|(_, value)| value);
        value("embed")?;
        let text = |name: &str| value(name).cloned().unwrap_or_default();
        let panels = text("panels");
        let is_unlisted = |control: &Control| {
            value("controls")
                .is_some_and(|listed| listed.split([',', ' ']).all(|entry| entry != control.name()))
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
            shows_steps: value("steps").is_none_or(|steps| steps != "no"),
            script: text("script"),
            at: text("at"),
            lesson: text("lesson"),
            is_ring_only: text("view") == "ring",
            hidden_controls: Control::ALL.into_iter().filter(is_unlisted).collect(),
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
}

/// The version of the messages between an article and its frame. It increases when one of them changes its meaning.
pub const VERSION: u32 = 1;

#[cfg(test)]
mod tests {
    use super::Article;
    use slotlab_common::i18n::Lang;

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
        assert_eq!((article.panels.len(), article.shows_steps, article.theme), (2, false, None));
    }
}
