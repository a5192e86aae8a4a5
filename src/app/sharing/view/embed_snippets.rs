//! Ways into an article: what its author pastes, by the place where they write. Each place lets in something else, so
//! each has its own way, and a sentence that says which.

pub use slotlab_seam::view::article::{First, PICTURE, Snippet};

use super::{animation, poster};
use crate::app::Session;
use crate::app::sharing::embed_options::{Embedding, LoadWhen};
use crate::app::stage::view::drawing::Stage;
use crate::compose::labs;
use crate::say::word;
use crate::seam::article::Control;
use crate::seam::page::{StageKind, Topic};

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
const PLACES: [(&str, &str, Takes); 11] = [
    ("HTML", "article-html", Takes::Element),
    ("Hugo", "article-hugo", Takes::Frame),
    ("Docusaurus", "article-markdown", Takes::Frame),
    ("MkDocs", "article-markdown", Takes::Frame),
    ("Jekyll", "article-markdown", Takes::Frame),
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

/// What is embedded, as both an element and an address say it.
pub(crate) struct Embedded<'a> {
    /// Where Slotlab is, without a slash at its end.
    home: &'a str,
    /// The run from the `#` on, unless a name says as much.
    run: &'a str,
    options: Vec<(&'static str, String)>,
    pub(crate) launch: LoadWhen,
    height: u32,
}

impl<'a> Embedded<'a> {
    /// The moment with this link. A lab in which nothing was done is named; anything else is in its link.
    pub(crate) fn new(
        session: &'a Session,
        chosen: &Embedding,
        link: &'a str,
        stage: &Stage,
    ) -> Embedded<'a> {
        let article = &chosen.article;
        let free = article.lesson.is_empty();
        let untouched = free && session.run.as_ref().is_some_and(|run| run.deeds() == 0);
        let ready =
            labs::ready(session.bench.files()).filter(|_| untouched).map(|ready| ready.name);
        let shown = Control::ALL.into_iter().filter(|control| !article.without.contains(control));
        let shown = shown.map(Control::name).collect::<Vec<_>>().join(",");
        let controls = if shown.is_empty() { "none" } else { &shown };
        let first = || {
            let reader = session.for_reader(article, free.then_some(link), animation::STAGE);
            reader
                .map(|reader| poster::of(&crate::app::view::of(&reader).stage))
                .unwrap_or_default()
        };
        let sketch = match ready {
            Some(_) => String::new(),
            None if free && article.at.is_empty() => poster::of(stage),
            None => chosen.first_sketch.get_or_init(first).clone(),
        };
        let has_picture = ready.is_some() || !sketch.is_empty();
        let options: [(_, Option<&str>); 10] = [
            ("lab", ready),
            ("lesson", Some(&article.lesson)),
            ("at", ready.is_none().then_some(&article.at)),
            ("view", view(session, article.ring_alone).filter(|_| free)),
            ("controls", (!article.without.is_empty()).then_some(controls)),
            ("steps", (free && !article.steps).then_some("no")),
            ("task", free.then_some(article.task.trim())),
            ("lang", article.lang.map(|lang| lang.tag())),
            ("theme", article.theme.map(|theme| theme.name())),
            ("sketch", Some(&sketch)),
        ];
        let said = |(name, value): (_, Option<&str>)| {
            Some((name, value.filter(|it| !it.is_empty())?.to_owned()))
        };
        Embedded {
            home: session.page.address.rsplit_once('/').map_or("", |(home, _)| home),
            run: if free && ready.is_none() { link } else { "" },
            options: options.into_iter().filter_map(said).collect(),
            launch: chosen.launch.unwrap_or(if has_picture {
                LoadWhen::Click
            } else {
                LoadWhen::Seen
            }),
            height: chosen.height,
        }
    }

    fn start(&self) -> &'static str {
        match self.launch {
            LoadWhen::Click => "click",
            LoadWhen::Seen => "seen",
            LoadWhen::Now => "now",
        }
    }

    /// The address of a frame that shows it at once.
    pub(crate) fn preview(&self) -> String {
        // A sketch follows the size of the window, and a preview shall not start anew for that.
        let options = self.options.iter().filter(|(name, _)| *name != "sketch").cloned().collect();
        Embedded { options, ..*self }.address("now")
    }

    /// The address of its frame, which starts like this.
    fn address(&self, start: &str) -> String {
        let options =
            self.options.iter().map(|(name, value)| format!("&{name}={}", in_address(value)));
        format!("{}/?embed{}&start={start}{}", self.home, options.collect::<String>(), self.run)
    }

    fn element(&self) -> String {
        let (Embedded { home, run, height, .. }, start) = (self, self.start());
        let run = (!run.is_empty()).then(|| ("run", (*run).to_owned()));
        let options = self.options.iter().chain(&run);
        let options: String =
            options.map(|(name, value)| format!(" {name}=\"{}\"", in_html(value))).collect();
        format!(
            "<script src=\"{home}/embed.js\" async></script>\
             <slotlab-lab home=\"{home}/\" height=\"{height}\" start=\"{start}\"{options}></slotlab-lab>"
        )
    }
}

/// The reader starts in the author's view.
fn view(session: &Session, is_ring_alone: bool) -> Option<&'static str> {
    let (topic, open) = (session.navigation.topic, session.navigation.view());
    if is_ring_alone {
        return Some(StageKind::Ring.name());
    }
    (topic == Topic::Failover && open != StageKind::Ring).then_some(open.name())
}

fn in_address(text: &str) -> String {
    let written = |byte: u8| match byte {
        b' ' => "+".to_owned(),
        _ if byte.is_ascii_alphanumeric() || b"-.,_".contains(&byte) => char::from(byte).into(),
        _ => format!("%{byte:02X}"),
    };
    text.bytes().map(written).collect()
}

fn in_html(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;")
}

/// All ways for it; a picture leads to `link`.
pub(crate) fn ways(session: &Session, embedded: &Embedded<'_>, link: &str) -> Vec<Snippet> {
    let (home, framed) = (embedded.home, embedded.address(embedded.start()));
    let frame = |height: &str| {
        let address = in_html(&framed);
        format!(
            "<iframe width=\"100%\" height=\"{height}\" loading=\"lazy\" title=\"Redis Cluster\" src=\"{address}\"></iframe>"
        )
    };
    let way = |(place, how, takes): (&'static str, &str, Takes)| {
        let (code, first) = match takes {
            Takes::Element => (embedded.element(), First::Nothing),
            Takes::Frame => (frame(&embedded.height.to_string()), First::Nothing),
            Takes::Address => (framed.clone(), First::Nothing),
            Takes::Pen(code) => (code.to_owned(), First::Pen(pen(&frame("100%")))),
            Takes::Picture => {
                let code = format!("[![Redis Cluster]({PICTURE}.svg)]({home}/{link})");
                (code, First::Picture(animation::can_move(session)))
            }
        };
        Snippet { place, how: word(session.page.lang, how), code, first }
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
pub(crate) fn is_only_here(address: &str) -> bool {
    let rest = address.split_once("://").map_or("", |(_, rest)| rest);
    let host = rest.split('/').next().unwrap_or_default();
    let host = host.rsplit_once(':').map_or(host, |(host, _)| host);
    address.starts_with("file:") || ["127.0.0.1", "localhost", "[::1]"].contains(&host)
}
