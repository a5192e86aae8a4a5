//! Generates the code that an author pastes to embed a lab. Publishing platforms allow different kinds of content, so
//! each gets its own snippet and a sentence of instructions.

use super::embed_figure;
use crate::Session;
use crate::address::{Audience, RING_WITH_TEXT, url_encode};
use crate::labs::editor::SEED;
use crate::labs::sharing::embed_options::{AUTO_HEIGHT, Embedding};
use crate::labs::sharing::view::poster;
use slotlab_client_tools::compose::labs;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::article::{Article, Control};
use slotlab_ui_protocol::links::with_short_query;
use slotlab_ui_protocol::messages::embedding::LoadWhen;
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::animation::STAGE_SIZE;
use slotlab_ui_protocol::view::article::{PICTURE_FILE_STEM, Snippet, SnippetPreparation};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::figure::STILL_SIZES;
use slotlab_ui_protocol::view::stage::Stage;

/// The kind of content that a platform accepts.
#[derive(Clone, Copy, Debug)]
enum EmbedMethod {
    /// HTML with a script.
    Element,
    /// A frame.
    Frame,
    /// A URL, which the platform puts in a frame itself.
    Address,
    /// A CodePen embed in this syntax. A pen may contain frames.
    Pen(&'static str),
    /// Pictures with a link.
    Picture,
}

/// The platforms: name, message ID of the instructions, and accepted content.
const PLATFORMS: [(&str, &str, EmbedMethod); 8] = [
    ("HTML", "article-html", EmbedMethod::Element),
    ("iframe", "article-frame", EmbedMethod::Frame),
    ("Notion", "article-notion", EmbedMethod::Address),
    (
        "Velog",
        "article-velog",
        EmbedMethod::Pen("<iframe src=\"https://codepen.io/YOU/embed/PEN\"></iframe>"),
    ),
    ("Tistory", "article-tistory", EmbedMethod::Element),
    ("Medium", "article-medium", EmbedMethod::Pen("https://codepen.io/YOU/pen/PEN")),
    ("DEV", "article-dev", EmbedMethod::Pen("{% codepen https://codepen.io/YOU/pen/PEN %}")),
    ("GitHub", "article-github", EmbedMethod::Picture),
];

/// The tabs of the embed. It has none without the controls, and a lesson chooses its own.
pub(crate) fn tabs(session: &Session, embedding: &Embedding) -> Vec<ControlTab> {
    let article = &embedding.article;
    let has_bar = article.lesson.is_empty()
        && !article.hidden_controls.contains(&Control::Tools)
        && kind(session, embedding) == EmbedKind::Playground;
    ControlTab::ALL.into_iter().filter(|it| has_bar && !embedding.omitted_tabs.has(*it)).collect()
}

/// What the dialog writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum EmbedKind {
    Playground,
    Figure,
    HashWidget,
}

/// The smaller alternative to the playground for what is open, if there is one.
pub(crate) fn compact_kind(session: &Session, article: &Article) -> Option<EmbedKind> {
    match topic(session, article) {
        _ if !article.lesson.is_empty() || session.shows_application() => None,
        Topic::Failover => session.run.as_ref().map(|_| EmbedKind::Figure),
        Topic::Hash => Some(EmbedKind::HashWidget),
        _ => None,
    }
}

pub(crate) fn kind(session: &Session, embedding: &Embedding) -> EmbedKind {
    let compact = compact_kind(session, &embedding.article).filter(|_| !embedding.is_playground);
    compact.unwrap_or(EmbedKind::Playground)
}

/// The description of an embed, from which both the HTML element and the frame URL are generated.
pub(crate) struct Embedded<'a> {
    /// The base URL of Slotlab, without a trailing slash.
    base_url: &'a str,
    /// The run link from the `#` on; empty if a lab or lesson name identifies the run.
    run: &'a str,
    options: Vec<(&'static str, String)>,
    pub(crate) load_when: LoadWhen,
    /// In pixels. A plain frame needs one even if the element sizes itself.
    pub(crate) height: u32,
    sizes_itself: bool,
    pub(crate) kind: EmbedKind,
    /// The file name, the alternative text and the caption of a figure's still.
    still: Option<[String; 3]>,
}

impl<'a> Embedded<'a> {
    /// Describes the moment that `link` encodes.
    pub(crate) fn new(
        session: &'a Session,
        embedding: &Embedding,
        link: &'a str,
        stage: &Stage,
    ) -> Embedded<'a> {
        let (article, kind) = (&embedding.article, kind(session, embedding));
        let (mut options, mut run, mut still) = (Vec::new(), "", None);
        let height = match kind {
            EmbedKind::Playground => return Embedded::playground(session, embedding, link, stage),
            EmbedKind::HashWidget => {
                let masters =
                    session.run.as_ref().map_or(0, |it| it.world().availability().owners().len());
                options.extend([
                    ("figure", String::new()),
                    ("key", session.controls.hashing.key().into()),
                ]);
                options.extend((0 < masters).then(|| ("masters", masters.to_string())));
                options.extend(non_empty_options(&[("task", Some(article.task.trim()))]));
                // `embed/parts/hash-element.js` has the same height.
                240
            }
            EmbedKind::Figure => {
                let (content, buttons) =
                    (embed_figure::content(session, embedding, link), embedding.buttons.trim());
                options.push(("figure", String::new()));
                options.extend(content.options.iter().cloned());
                let texts = [("task", Some(article.task.trim())), ("buttons", Some(buttons))];
                options.extend(non_empty_options(&texts));
                run = if content.needs_link { link } else { "" };
                let file = embed_figure::file_name(session, embedding, link);
                let caption = match article.task.trim() {
                    "" if article.at.is_empty() => &content.caption,
                    task => task,
                };
                still = Some([file, content.description.clone(), caption.to_owned()]);
                // `embed/parts/figure-element.js` has the same heights.
                428 + 52 * (u32::from(!buttons.is_empty()) + u32::from(!article.at.is_empty()))
            }
        };
        let appearance = [
            ("lang", article.lang.map(|it| it.tag())),
            ("theme", article.theme.map(|it| it.name())),
        ];
        options.extend(non_empty_options(&appearance));
        replace_passwords(session, &mut options);
        let sizes_itself = embedding.height == AUTO_HEIGHT || kind == EmbedKind::HashWidget;
        let height = if sizes_itself { height } else { embedding.height };
        let (home, load_when) = (base_url(session), LoadWhen::Visible);
        Embedded { base_url: home, run, options, load_when, height, sizes_itself, kind, still }
    }

    /// A built-in lab without user actions is referenced by name instead of by `link`.
    fn playground(
        session: &'a Session,
        embedding: &Embedding,
        link: &'a str,
        stage: &Stage,
    ) -> Embedded<'a> {
        let article = &embedding.article;
        let has_no_lesson = article.lesson.is_empty();
        let is_untouched =
            has_no_lesson && session.run.as_ref().is_some_and(|run| run.user_actions() == 0);
        let built_in = labs::find_unmodified(session.editor.files())
            .filter(|_| is_untouched)
            .map(|built_in| built_in.name);
        let shown_controls =
            Control::ALL.into_iter().filter(|control| !article.hidden_controls.contains(control));
        let shown_controls = shown_controls.map(Control::name).collect::<Vec<_>>().join(",");
        let controls = if shown_controls.is_empty() { "none" } else { &shown_controls };
        let initial_sketch = || {
            let reader = session.for_reader(article, has_no_lesson.then_some(link), STAGE_SIZE);
            reader.map(|reader| poster::of(&crate::view::of(&reader).stage)).unwrap_or_default()
        };
        let seed = built_in.and(session.run.as_ref()).map(|run| run.world().seed().0);
        let seed = seed.filter(|seed| *seed != SEED).map(|seed| seed.to_string());
        let screen = screen(session, article);
        let sketch = match built_in.filter(|_| seed.is_none()) {
            Some(_) => String::new(),
            None if !shows_ring(&screen) => String::new(),
            None if has_no_lesson && article.at.is_empty() => poster::of(stage),
            None => embedding.first_sketch.get_or_init(initial_sketch).clone(),
        };
        let has_picture = shows_ring(&screen) && (built_in.is_some() || !sketch.is_empty());
        let content: [(_, Option<&str>); 4] = [
            ("lab", built_in),
            ("seed", seed.as_deref()),
            ("lesson", Some(&article.lesson)),
            ("at", built_in.is_none().then_some(&article.at)),
        ];
        let tabs: Vec<&str> = tabs(session, embedding).into_iter().map(ControlTab::name).collect();
        let tabs = (tabs.len() < ControlTab::ALL.len()).then(|| tabs.join(","));
        let appearance: [(_, Option<&str>); 7] = [
            ("controls", (!article.hidden_controls.is_empty()).then_some(controls)),
            ("tabs", tabs.as_deref()),
            ("steps", (has_no_lesson && !article.shows_steps).then_some("no")),
            ("task", has_no_lesson.then_some(article.task.trim())),
            ("lang", article.lang.map(|lang| lang.tag())),
            ("theme", article.theme.map(|theme| theme.name())),
            ("sketch", Some(&sketch)),
        ];
        let mut options =
            [non_empty_options(&content), screen, non_empty_options(&appearance)].concat();
        replace_passwords(session, &mut options);
        Embedded {
            base_url: base_url(session),
            run: if has_no_lesson && built_in.is_none() { link } else { "" },
            options,
            load_when: embedding.load_when.unwrap_or(if has_picture {
                LoadWhen::Click
            } else {
                LoadWhen::Visible
            }),
            height: frame_height(session, embedding),
            sizes_itself: embedding.height == AUTO_HEIGHT,
            kind: EmbedKind::Playground,
            still: None,
        }
    }

    pub(crate) fn has_link(&self) -> bool {
        !self.run.is_empty()
    }

    fn start(&self) -> &'static str {
        match self.load_when {
            LoadWhen::Click => "click",
            LoadWhen::Visible => "seen",
            LoadWhen::Now => "now",
        }
    }

    /// The URL of a preview frame, which starts immediately.
    pub(crate) fn preview(&self) -> String {
        // The sketch changes with the window size, which must not reload the preview.
        let options = self.options.iter().filter(|(name, _)| *name != "sketch").cloned();
        let has_auto_height = self.sizes_itself && self.kind == EmbedKind::Playground;
        let height = has_auto_height.then(|| ("height", "auto".to_owned()));
        Embedded { options: options.chain(height).collect(), still: None, ..*self }.address("now")
    }

    /// The frame URL, with `start` as its load mode.
    fn address(&self, start: &str) -> String {
        let options =
            self.options.iter().map(|(name, value)| format!("&{name}={}", url_encode(value)));
        if self.kind == EmbedKind::HashWidget {
            return format!("{}/hash/?{}", self.base_url, &options.collect::<String>()[1..]);
        }
        with_short_query(&format!(
            "{}/?embed{}&start={start}{}",
            self.base_url,
            options.collect::<String>(),
            self.run
        ))
    }

    fn element(&self) -> String {
        let (Embedded { base_url, run, height, .. }, start) = (self, self.start());
        let run = (!run.is_empty()).then(|| ("run", (*run).to_owned()));
        let height =
            if self.sizes_itself { String::new() } else { format!(" height=\"{height}\"") };
        let options = self.options.iter().chain(&run);
        let options: String = options
            .map(|(name, value)| match *name {
                "figure" => " figure".to_owned(),
                _ => format!(" {}=\"{}\"", attribute(name), escape_html(value)),
            })
            .collect();
        let element = match (self.kind, &self.still) {
            (EmbedKind::HashWidget, _) => {
                format!("<slotlab-hash{options} home=\"{base_url}/\"></slotlab-hash>")
            }
            (_, Some([file, description, caption])) => {
                let image = still_image(file, description);
                // In MDX, a brace would begin an expression.
                let caption = match escape_html(caption).replace('{', "&#123;") {
                    caption if caption.is_empty() => caption,
                    caption => format!("<p>{caption}</p>"),
                };
                format!(
                    "<slotlab-lab{options}{height} home=\"{base_url}/\">{image}{caption}</slotlab-lab>"
                )
            }
            (_, None) => {
                format!(
                    "<slotlab-lab home=\"{base_url}/\"{height} start=\"{start}\"{options}></slotlab-lab>"
                )
            }
        };
        format!("<script src=\"{base_url}/embed.js\" async></script>{element}")
    }
}

/// Gives the author's texts the placeholders that the run has.
fn replace_passwords(session: &Session, options: &mut [(&str, String)]) {
    let Some(shared) = &session.sharing.moment else { return };
    for (_, text) in options.iter_mut().filter(|it| ["task", "buttons"].contains(&it.0)) {
        *text = shared.secrets.replace(text);
    }
}

fn base_url(session: &Session) -> &str {
    session.page.address.rsplit_once('/').map_or("", |(home, _)| home)
}

/// The `<img>` of a figure's still. It is closed and has no `style`, because MDX requires that.
pub fn still_image(source: &str, description: &str) -> String {
    let (source, description, (_, height)) =
        (escape_html(source), escape_html(description), STILL_SIZES[0]);
    format!("<img src=\"{source}\" alt=\"{description}\" width=\"100%\" height=\"{height}\" />")
}

/// The options that have a value.
fn non_empty_options(options: &[(&'static str, Option<&str>)]) -> Vec<(&'static str, String)> {
    let all = options.iter().map(|(name, value)| (*name, value.unwrap_or_default().to_owned()));
    all.filter(|(_, value)| !value.is_empty()).collect()
}

/// The topic that the reader starts in. A replay and a lesson show the cluster.
pub(crate) fn topic(session: &Session, article: &Article) -> Topic {
    let is_this_moment = article.lesson.is_empty() && article.at.is_empty();
    if is_this_moment { session.navigation.topic } else { Topic::Failover }
}

/// The options that open the author's screen.
fn screen(session: &Session, article: &Article) -> Vec<(&'static str, String)> {
    let (topic, ring) = (topic(session, article), ("view", StageKind::Ring.name().to_owned()));
    if !article.lesson.is_empty() {
        return Vec::new();
    }
    if topic == Topic::Failover && article.is_ring_only {
        return vec![ring];
    }
    let mut pairs = session.address_pairs(Audience::Others);
    if !article.at.is_empty() {
        pairs.retain(|(name, _)| *name == "view" && topic == session.navigation.topic);
    }
    if let Some((_, view)) = pairs.iter_mut().find(|pair| **pair == ring) {
        *view = RING_WITH_TEXT.into();
    }
    pairs
}

/// Whether these options open the cluster's ring, the only screen that a sketch can show.
fn shows_ring(screen: &[(&str, String)]) -> bool {
    screen.iter().all(|(name, value)| match *name {
        "topic" => false,
        "view" => [StageKind::Ring.name(), RING_WITH_TEXT].contains(&value.as_str()),
        _ => true,
    })
}

fn frame_height(session: &Session, embedding: &Embedding) -> u32 {
    match embedding.height {
        AUTO_HEIGHT if !embedding.article.lesson.is_empty() => 600,
        AUTO_HEIGHT if topic(session, &embedding.article) == Topic::Failover => 520,
        AUTO_HEIGHT => 900,
        height => height,
    }
}

/// The element's attribute for an option. Vue and React reserve `key`, and `timeout` is that of the API's requests.
fn attribute(option: &str) -> &str {
    match option {
        "key" => "data-key",
        "timeout" => "node-timeout",
        _ => option,
    }
}

fn escape_html(text: &str) -> String {
    html_escape::encode_text_minimal(text).replace('"', "&quot;").replace('\n', "&#10;")
}

/// The snippet for each platform. A picture links to `link`.
pub(crate) fn platform_snippets(
    session: &Session,
    embedded: &Embedded<'_>,
    link: &str,
) -> Vec<Snippet> {
    let (home, frame_url) = (embedded.base_url, embedded.address(embedded.start()));
    // Some sites reset every frame's height in their CSS, and others remove `style`.
    let frame = |height: &str, unit: &str| {
        let address = escape_html(&frame_url);
        format!(
            "<iframe width=\"100%\" height=\"{height}\" style=\"height: {height}{unit}\" loading=\"lazy\" title=\"Redis Cluster\" src=\"{address}\"></iframe>"
        )
    };
    let snippet = |(platform, instructions, method): (&'static str, &str, EmbedMethod)| {
        let has_still = embedded.still.is_some() && matches!(method, EmbedMethod::Element);
        let (code, preparation) = match method {
            EmbedMethod::Element if has_still => {
                (embedded.element(), SnippetPreparation::Picture(false))
            }
            EmbedMethod::Element => (embedded.element(), SnippetPreparation::Nothing),
            EmbedMethod::Frame => {
                (frame(&embedded.height.to_string(), "px"), SnippetPreparation::Nothing)
            }
            EmbedMethod::Address => (frame_url.clone(), SnippetPreparation::Nothing),
            EmbedMethod::Pen(code) => {
                (code.to_owned(), SnippetPreparation::CodePen(pen(&frame("100%", ""))))
            }
            EmbedMethod::Picture => {
                let code = format!("[![Redis Cluster]({PICTURE_FILE_STEM}.svg)]({home}/{link})");
                (code, SnippetPreparation::Picture(session.has_failure_to_animate()))
            }
        };
        let instructions = [instructions].into_iter().chain(has_still.then_some("article-still"));
        let instructions =
            instructions.map(|id| word(session.page.lang, id)).collect::<Vec<_>>().join(" ");
        Snippet { platform, instructions, code, preparation }
    };
    PLATFORMS.map(snippet).into()
}

/// The JSON that prefills a CodePen with only the frame, at the full size of the pen.
fn pen(frame: &str) -> String {
    let css = "html, body { height: 100%; margin: 0 } iframe { display: block; border: 0 }";
    serde_json::json!({ "title": "Redis Cluster", "html": frame, "css": css, "editors": "100" })
        .to_string()
}
