//! Reads and writes the address options for the `--cluster create` walkthrough: `create` names the cluster or output
//! that it explains, and `step` the open step.

use super::layout::FIELDS;
use super::steps::{CreateSteps, Origin, Source, Step};
use super::{BuildError, Builder, Screen};
use crate::address::value;
use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_engine::timeline::link::{pack, unpack};

/// The values of `create` for the layout in the address and for the open lab. Any other value is packed output.
const LAYOUT: &str = "steps";
const LAB: &str = "lab";
/// The size limit for packed output, because web servers commonly refuse a request line of 8 KB.
const MAX_OUTPUT_BYTES: usize = 6000;

/// The walkthrough that an address asks for. It is opened once the run has opened.
#[derive(Debug)]
pub(crate) struct StepsRequest {
    create: String,
    step: Option<String>,
}

pub(crate) fn has_layout(pairs: &[(String, String)]) -> bool {
    FIELDS.iter().any(|(_, name)| value(pairs, name).is_some())
}

/// Packs a text as the value of `create`. `None` if it is not the output of `--cluster create`.
pub(crate) fn packed_output(text: &str) -> Option<String> {
    let steps = CreateSteps::pasted(text).ok()?;
    (!steps.transcript.plan.nodes.is_empty()).then(|| pack(text))
}

impl StepsRequest {
    /// None if the address asks for the form.
    pub(crate) fn read(pairs: &[(String, String)]) -> Option<StepsRequest> {
        let step = value(pairs, "step").filter(|step| !step.is_empty());
        let create = match value(pairs, "create") {
            Some("") => LAYOUT,
            Some(create) => create,
            None if has_layout(pairs) => step.map(|_| LAYOUT)?,
            None => step.or(value(pairs, "src")).map(|_| LAB)?,
        };
        Some(StepsRequest { create: create.to_owned(), step: step.map(str::to_owned) })
    }

    pub(crate) fn is_of_lab(&self) -> bool {
        self.create.split(',').next() == Some(LAB)
    }
}

impl CreateSteps {
    /// The options `create` and `step`. The number of reruns is appended to `create` after a comma.
    fn pairs(&self, create: &str) -> Vec<(&'static str, String)> {
        let reruns = if self.reruns == 0 { String::new() } else { format!(",{}", self.reruns) };
        vec![("create", format!("{create}{reruns}")), ("step", self.step.name().to_owned())]
    }

    /// Packs the output for an address; `None` if it is too long. Only the lines that create prints are included,
    /// because a pasted command may hold a password.
    fn packed(&self) -> Option<String> {
        let lines = self.transcript.lines.iter();
        let create_lines =
            lines.filter(|line| line.step.is_some() && !line.text.contains("redis-cli "));
        let packed =
            pack(&create_lines.map(|line| line.text.as_str()).collect::<Vec<_>>().join("\n"));
        (packed.len() <= MAX_OUTPUT_BYTES).then_some(packed)
    }
}

impl Builder {
    /// The options for the page's own address, which always has the form's layout and never a pasted text.
    #[inline(never)]
    pub(crate) fn address(&self) -> Vec<(&'static str, String)> {
        let steps = self.steps().map(|steps| match steps.origin {
            Origin::Lab => steps.pairs(LAB),
            Origin::Layout(_) | Origin::Output => steps.pairs(LAYOUT),
        });
        [self.layout.to_pairs(), steps.unwrap_or_default()].concat()
    }

    /// The options for a link or an embed. `None` if a pasted output is too long for that.
    #[inline(never)]
    pub(crate) fn shared_address(&self) -> Option<Vec<(&'static str, String)>> {
        let Some(steps) = self.steps() else { return Some(self.layout.to_pairs()) };
        Some(match &steps.origin {
            Origin::Lab => steps.pairs(LAB),
            Origin::Layout(layout) => [layout.to_pairs(), steps.pairs(LAYOUT)].concat(),
            Origin::Output => steps.pairs(&steps.packed()?),
        })
    }

    /// The note that says whether a shared link includes the pasted output, if one is shown.
    pub(crate) fn sharing_note(&self, lang: Lang) -> Option<String> {
        let steps = self.steps().filter(|it| matches!(it.origin, Origin::Output))?;
        Some(word(
            lang,
            if steps.packed().is_some() { "share-output-included" } else { "share-output-omitted" },
        ))
    }

    /// Opens the requested walkthrough. It leaves the focus alone, because moving it would scroll an article to its
    /// embed.
    #[inline(never)]
    pub(crate) fn open_requested(
        &mut self,
        request: &StepsRequest,
        run: Option<&Run>,
        lang: Lang,
    ) -> Result<(), String> {
        let invalid = || word(lang, "address-bad-create");
        let (create, reruns) = request.create.split_once(',').unwrap_or((&request.create, "0"));
        let reruns: u16 = reruns.parse().map_err(|_| invalid())?;
        let steps = match create {
            LAYOUT => self.simulate(lang, Source::Layout),
            LAB => run.and_then(CreateSteps::of_run),
            packed => {
                let output = unpack(packed).map_err(|_| invalid())?;
                Some(
                    CreateSteps::pasted(&String::from_utf8_lossy(&output))
                        .map_err(|_| invalid())?,
                )
            }
        };
        let steps = if reruns == 0 { steps } else { steps.and_then(|it| it.run_again(reruns)) };
        let Some(mut steps) = steps else {
            self.error = Some(BuildError::NoCreate);
            return Ok(());
        };
        let step = request.step.as_deref().map_or(Ok(steps.step), |name| step_named(name, lang));
        steps.step = *step.as_ref().unwrap_or(&steps.step);
        (self.screen, self.selected) = (Screen::Steps(Box::new(steps)), None);
        step.map(drop)
    }
}

fn step_named(name: &str, lang: Lang) -> Result<Step, String> {
    Step::ALL.into_iter().find(|step| step.name() == name).ok_or_else(|| {
        let name: String = name.chars().take(40).collect();
        let all = Step::ALL.map(Step::name).join(", ");
        text(lang, "address-bad-step", &[("name", name.into()), ("all", all.into())])
    })
}
