//! The topic "Build a cluster": a layout with its preview, and `--cluster create` step by step.
//!
//! Nothing here touches the open run. The session starts the project when Create is pressed.

pub(crate) mod address;
pub(crate) mod design_edit;
mod edits;
pub(crate) mod layout;
pub(crate) mod plan;
pub(crate) mod project;
mod simulation;
mod snapshot;
pub(crate) mod steps;
pub(crate) mod transcript;

use crate::address::query;
use crate::simulation::context::Context;
use crate::simulation::run::seed::SEED;
use layout::{ClusterLayout, LayoutError};
use plan::Plan;
use slotlab_client_tools::compose::{self, Files};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Seed;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage, LayoutField};
use slotlab_ui_protocol::view::design::{Item, Target};
use slotlab_what_if::design::Design;
use std::borrow::Cow;
use std::cell::OnceCell;
use steps::{CreateSteps, Origin, Source, Step};
use transcript::TranscriptError;

/// The storage key of the layout, which is stored as a query string.
const STORAGE_KEY: &str = "layout";
/// The name of the downloaded project.
pub(crate) const ARCHIVE: &str = "slotlab-cluster.zip";

#[derive(Debug, Default)]
pub(crate) struct Builder {
    layout: ClusterLayout,
    /// Computed on first use.
    plan: OnceCell<Plan>,
    /// The field that was edited last and its text, which may not be a valid value.
    pub(crate) typed: Option<(LayoutField, String)>,
    pub(crate) error: Option<BuildError>,
    /// The index of the selected node in the preview or in the steps.
    pub(crate) selected: Option<usize>,
    pub(crate) screen: Screen,
    pub(crate) requested_steps: Option<address::StepsRequest>,
}

#[derive(Debug, Default)]
pub(crate) enum Screen {
    #[default]
    Form,
    Paste(Option<TranscriptError>),
    Steps(Box<CreateSteps>),
}

#[derive(Debug)]
pub(crate) enum BuildError {
    Layout(LayoutError),
    /// `--cluster create` produces no plan for the open lab's servers.
    NoCreate,
}

impl Builder {
    /// Creates a builder with the layout that this browser has saved.
    pub(crate) fn restore(browser: &BrowserState) -> Builder {
        let Some(stored) = browser.local_storage.get(STORAGE_KEY) else {
            return Builder::default();
        };
        let pairs = stored.split('&').filter_map(|pair| pair.split_once('='));
        let pairs: Vec<_> =
            pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        Builder::of_pairs(&pairs)
    }

    /// Creates a builder with the layout that an address describes.
    pub(crate) fn of_pairs(pairs: &[(String, String)]) -> Builder {
        let (mut layout, mut error) = ClusterLayout::from_pairs(pairs);
        if !layout.roles.is_empty()
            && let Err(why) = edits::check(&edits::design(&layout, &project::plan(&layout)))
        {
            (layout, error) = (layout.unedited(), error.or(Some(why)));
        }
        Builder { layout, error: error.map(BuildError::Layout), ..Builder::default() }
    }

    pub(crate) fn layout(&self) -> &ClusterLayout {
        &self.layout
    }

    pub(crate) fn design(&self) -> Design {
        edits::design(&self.layout, self.create_plan())
    }

    /// The plan including the user's edits. Its nodes are those of the design, in the same order.
    pub(crate) fn plan(&self) -> Cow<'_, Plan> {
        if self.layout.roles.is_empty() {
            Cow::Borrowed(self.create_plan())
        } else {
            Cow::Owned(project::edited_plan(&self.design()))
        }
    }

    pub(crate) fn create_plan(&self) -> &Plan {
        self.plan.get_or_init(|| project::plan(&self.layout))
    }

    pub(crate) fn steps(&self) -> Option<&CreateSteps> {
        if let Screen::Steps(steps) = &self.screen { Some(steps) } else { None }
    }

    pub(crate) fn awaits_output(&self) -> bool {
        matches!(self.screen, Screen::Paste(_))
    }

    /// The layout as a compose project.
    pub(crate) fn project(&self, lang: Lang) -> Files {
        project::files(&self.layout, &self.design(), &self.plan(), lang)
    }

    /// Advances the automatic playback of the steps by `elapsed` wall-clock microseconds.
    pub(crate) fn advance(&mut self, elapsed: u64) {
        if let Screen::Steps(steps) = &mut self.screen {
            steps.advance(elapsed);
        }
    }

    /// Why the text in a field is not part of the layout.
    pub(crate) fn field_error(&self) -> Option<LayoutError> {
        let (field, text) = self.typed.as_ref()?;
        self.layout.with(*field, text).err()
    }

    pub(crate) fn update(&mut self, msg: BuildMessage, cx: &mut Context<'_>) {
        let uses_layout = matches!(
            msg,
            BuildMessage::Create
                | BuildMessage::Download
                | BuildMessage::Steps(CreateStepsMessage::OpenForLayout)
        );
        if let Some(error) = self.field_error().filter(|_| uses_layout) {
            self.error = Some(BuildError::Layout(error));
            return cx.effects.push(Effect::Focus("build-error"));
        }
        match msg {
            BuildMessage::Set(field, text) => {
                match self.layout.with(field, &text) {
                    Ok(layout) => self.set_layout(layout, cx),
                    Err(error) => self.error = Some(BuildError::Layout(error)),
                }
                self.typed = Some((field, text));
            }
            BuildMessage::Select(node) => {
                let nodes = self
                    .steps()
                    .map_or(self.layout.nodes(), |steps| steps.transcript.plan.nodes.len());
                self.selected = Some(node).filter(|node| *node < nodes);
            }
            BuildMessage::ResetMoves => self.set_layout(self.layout.unedited(), cx),
            BuildMessage::Create => {
                (self.screen, self.typed, self.selected) = (Screen::Form, None, None);
                self.set_layout(self.layout.clone(), cx);
            }
            BuildMessage::Download => {
                let files = self.project(cx.page.lang);
                let files = files.iter().map(|(path, text)| (path.to_owned(), text.to_owned()));
                cx.effects
                    .push(Effect::DownloadArchive { name: ARCHIVE.into(), files: files.collect() });
            }
            BuildMessage::Steps(msg) => self.on_steps(msg, cx),
        }
    }

    /// Moves the node with this index.
    pub(crate) fn move_node(&mut self, node: usize, host: usize, cx: &mut Context<'_>) {
        if let Some(node) = self.design().nodes.get(node) {
            self.drop_item(Item::Node(node.port), Target::Host(host), cx);
        }
    }

    pub(crate) fn drop_item(&mut self, item: Item, target: Target, cx: &mut Context<'_>) {
        let Some(design) = design_edit::after_drop(&self.design(), item, target) else { return };
        match edits::layout(&self.layout, self.create_plan(), design) {
            Ok(layout) => self.set_layout(layout, cx),
            Err(error) => self.error = Some(BuildError::Layout(error)),
        }
        self.select(item);
    }

    pub(crate) fn select(&mut self, item: Item) {
        self.selected = self.design().nodes.iter().position(|it| Item::Node(it.port) == item);
    }

    pub(crate) fn set_server(
        &mut self,
        server: slotlab_common::model::Profile,
        cx: &mut Context<'_>,
    ) {
        let mut layout = self.layout.clone();
        layout.server = server;
        self.set_layout(layout, cx);
    }

    fn set_layout(&mut self, layout: ClusterLayout, cx: &mut Context<'_>) {
        if !layout.assigns_like(&self.layout) {
            (self.plan, self.selected) = (OnceCell::new(), None);
        }
        cx.effects.persist(STORAGE_KEY, query(&layout.to_pairs()));
        (self.layout, self.error) = (layout, None);
    }

    fn on_steps(&mut self, msg: CreateStepsMessage, cx: &mut Context<'_>) {
        let lang = cx.page.lang;
        match (msg, &mut self.screen) {
            (CreateStepsMessage::OpenForLayout, _) => {
                self.open(self.simulate(lang, Source::Layout), cx)
            }
            (CreateStepsMessage::OpenForLab(line), _) => {
                self.open(cx.run.as_ref().and_then(CreateSteps::of_run), cx);
                self.go_to_text(&line);
            }
            (CreateStepsMessage::Paste(text), _) => match CreateSteps::pasted(&text) {
                Ok(steps) => self.open(Some(steps), cx),
                Err(error) => {
                    self.selected = None;
                    self.screen = Screen::Paste((!text.trim().is_empty()).then_some(error));
                    cx.effects.push(Effect::Focus("create-output"));
                }
            },
            (CreateStepsMessage::Close, _) => {
                (self.screen, self.selected) = (Screen::Form, None);
                cx.effects.push(Effect::Focus("build-title"));
            }
            (CreateStepsMessage::Rerun, Screen::Steps(steps)) => {
                if let Some(again) = steps.run_again(1) {
                    **steps = again;
                }
            }
            (CreateStepsMessage::OnThreeHosts, Screen::Steps(steps)) => {
                let numbers = [
                    ("masters", steps.transcript.plan.masters().len()),
                    ("replicas", steps.replicas()),
                ];
                let other =
                    Builder::of_pairs(&numbers.map(|(name, it)| (name.to_owned(), it.to_string())));
                let other = other.simulate(lang, Source::Hypothetical);
                self.open(
                    other.map(|mut other| {
                        other.step = Step::Affinity;
                        other
                    }),
                    cx,
                );
            }
            (CreateStepsMessage::GoToStep(step), Screen::Steps(steps)) => {
                steps.go_to_step(step);
                cx.effects.push(Effect::ResetTextScroll);
            }
            (CreateStepsMessage::GoToLine(line), Screen::Steps(steps)) => {
                self.selected = steps.go_to_line(line)
            }
            (CreateStepsMessage::Swap, Screen::Steps(steps)) => steps.next_swap(),
            (CreateStepsMessage::AllLines(all), Screen::Steps(steps)) => steps.has_all_lines = all,
            (CreateStepsMessage::Play(plays), Screen::Steps(steps)) => {
                steps.playing = plays.then_some(0)
            }
            _ => {}
        }
    }

    fn simulate(&self, lang: Lang, source: Source) -> Option<CreateSteps> {
        let unedited = Builder {
            layout: self.layout.unedited(),
            plan: self.plan.clone(),
            ..Builder::default()
        };
        let spec = compose::read(&unedited.project(lang)).spec?;
        let mut steps = CreateSteps::simulated(&spec, Seed(SEED), self.layout.replicas, source)?;
        steps.origin = Origin::Layout(self.layout.clone());
        Some(steps)
    }

    fn open(&mut self, steps: Option<CreateSteps>, cx: &mut Context<'_>) {
        (self.selected, self.error) = (None, steps.is_none().then_some(BuildError::NoCreate));
        self.screen = steps.map_or(Screen::Form, |steps| Screen::Steps(Box::new(steps)));
        cx.effects.push(Effect::ResetTextScroll);
        cx.effects.push(Effect::Focus("build-title"));
    }

    /// Goes to the step of the output line with this text, if there is one.
    fn go_to_text(&mut self, text: &str) {
        if let Screen::Steps(steps) = &mut self.screen
            && let Some(line) =
                steps.transcript.lines.iter().position(|line| line.text == text.trim_end())
        {
            self.selected = steps.go_to_line(line);
        }
    }
}
