//! Ways into an article: what its author pastes, by the place where they write. Each place lets in something else, so
//! each has its own way, and a sentence that says which.

use crate::compose::labs;
use crate::say::word;
use crate::session::Session;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// How a moment comes into an article at one place.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Way {
    /// The place, by its own name.
    #[serde(with = "token")]
    pub place: Token,
    /// What to do there.
    pub how: String,
    /// What to paste.
    pub code: String,
    /// What is to be made before there is something to paste.
    pub first: First,
}

/// What is done before something can be pasted.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum First {
    /// Nothing.
    Nothing,
    /// A pen of CodePen is opened with this in it, in the words of its "define".
    Pen(String),
    /// The stage is saved as a picture with this name.
    Picture(#[serde(with = "token")] Token),
}

/// What a place lets in.
#[derive(Clone, Copy, Debug)]
enum Takes {
    /// HTML with a script.
    Element,
    /// A frame.
    Frame,
    /// An address, which it frames itself.
    Address,
    /// A pen of CodePen, written like this. Pens may hold frames.
    Pen(&'static str),
    /// Pictures with a link.
    Picture,
}

/// Where people write; the id is that of the sentence.
const PLACES: [(&str, &str, Takes); 8] = [
    ("HTML", "article-html", Takes::Element),
    ("Markdown", "article-markdown", Takes::Frame),
    ("Notion", "article-notion", Takes::Address),
    (
        "Velog",
        "article-velog",
        Takes::Pen("<iframe src=\"https://codepen.io/YOU/embed/PEN\"></iframe>"),
    ),
    ("Tistory", "article-tistory", Takes::Element),
    ("Medium", "article-medium", Takes::Pen("https://codepen.io/YOU/pen/PEN")),
    ("DEV", "article-dev", Takes::Pen("{% codepen https://codepen.io/YOU/pen/PEN %}")),
    ("GitHub", "article-github", Takes::Picture),
];

/// An article's frame is as high as a phone's window is wide, in pixels.
const HEIGHT: u32 = 480;
/// What the saved picture is called.
const PICTURE: &str = "redis-cluster.svg";

/// All ways for the moment with this link. A lab in which nothing was done is named; anything else is in its link.
pub(super) fn ways(session: &Session, link: &str) -> Vec<Way> {
    let untouched = session.run.as_ref().is_some_and(|run| run.deeds() == 0);
    let ready = labs::ready(session.bench.files()).filter(|_| untouched).map(|ready| ready.name);
    let home = session.page.address.rsplit_once('/').map_or("", |(home, _)| home);
    let lang = session.page.lang.tag();
    let (what, framed) = match ready {
        Some(name) => (format!("lab=\"{name}\""), format!("{home}/?embed&lab={name}&lang={lang}")),
        None => (format!("run=\"{link}\""), format!("{home}/?embed&lang={lang}{link}")),
    };
    let frame = |height: &str| {
        let address = framed.replace('&', "&amp;");
        format!(
            "<iframe src=\"{address}\" width=\"100%\" height=\"{height}\" loading=\"lazy\" title=\"Redis Cluster\"></iframe>"
        )
    };
    let way = |(place, how, takes): (&'static str, &str, Takes)| {
        let (code, first) = match takes {
            Takes::Element => {
                let element = format!(
                    "<script src=\"{home}/embed.js\" async></script>\
                     <slotlab-lab {what} lang=\"{lang}\" height=\"{HEIGHT}\"></slotlab-lab>"
                );
                (element, First::Nothing)
            }
            Takes::Frame => (frame(&HEIGHT.to_string()), First::Nothing),
            Takes::Address => (framed.clone(), First::Nothing),
            Takes::Pen(code) => (code.to_owned(), First::Pen(pen(&frame("100%")))),
            Takes::Picture => {
                let code = format!("[![Redis Cluster]({PICTURE})]({home}/{link})");
                (code, First::Picture(PICTURE))
            }
        };
        Way { place, how: word(session.page.lang, how), code, first }
    };
    PLACES.map(way).into()
}

/// What CodePen is told to open: the frame alone, as large as the pen.
fn pen(frame: &str) -> String {
    let css = "html, body { height: 100%; margin: 0 } iframe { display: block; border: 0 }";
    serde_json::json!({ "title": "Redis Cluster", "html": frame, "css": css, "editors": "100" })
        .to_string()
}

/// Whether nobody else can open the page's address.
pub(super) fn is_only_here(address: &str) -> bool {
    let rest = address.split_once("://").map_or("", |(_, rest)| rest);
    let host = rest.split('/').next().unwrap_or_default();
    let host = host.rsplit_once(':').map_or(host, |(host, _)| host);
    address.starts_with("file:") || ["127.0.0.1", "localhost", "[::1]"].contains(&host)
}
