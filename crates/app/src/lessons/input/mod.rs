//! The state of a lesson's input form. The typed texts are in `ActiveLesson`, which is saved with the run.

pub(crate) mod view;

use crate::formats::data_line::DataLine;
use crate::formats::input::{Field, FieldKind, FieldValue, FilledLine, InputForm};
use crate::formats::part_view::{Detail, PartView};
use crate::lessons::{ActiveLesson, Lessons, PartPhase, PartStart};
use crate::simulation::run::Run;
use slotlab_client_tools::key_set::keys_per_slot;
use slotlab_common::primitives::Slot;
use slotlab_engine::timeline::BranchId;
use slotlab_what_if::checks::LessonError;

#[derive(Debug, Default)]
pub(crate) struct LessonInput {
    /// The part that the other fields belong to, as its index and the point in the run at which it began.
    part: Option<(usize, Option<PartStart>)>,
    /// The text of each field, and its value.
    values: Vec<(String, Result<FieldValue, LessonError>)>,
    /// For each field, how many keys of its pattern each slot would get. Empty until one is edited.
    previews: Vec<Vec<(Slot, u32)>>,
    /// How many keys each slot would get from all fields together, which is the sum of `previews`.
    preview: Vec<(Slot, u32)>,
    /// The key field that was edited last, or else the first.
    key_field: Option<usize>,
    /// The error from the last submission of the form.
    error: Option<String>,
    /// The branch and the number of its actions when the fields last showed the settings in force.
    pub(crate) checked_at: Option<(BranchId, usize)>,
}

/// The form of the open part.
#[derive(Clone, Copy)]
pub(crate) struct OpenForm<'a> {
    pub(crate) form: &'a InputForm,
    pub(crate) part_name: &'a str,
    /// The learner's place in the open lesson, with the current part, its phase and the typed texts.
    active: &'a ActiveLesson,
    view: &'a PartView,
    run: &'a Run,
}

impl<'a> OpenForm<'a> {
    /// Returns the open part's form, if it has one and there is a run.
    pub(crate) fn of(lessons: &'a Lessons, run: &'a Option<Run>) -> Option<OpenForm<'a>> {
        let (lesson, active) = lessons.open_lesson()?;
        let part = lesson.parts.get(active.part)?;
        let (form, view) = (part.input.as_ref()?, lessons.part_view()?);
        Some(OpenForm { form, part_name: &part.name, active, view, run: run.as_ref()? })
    }

    /// Whether the form is visible. It is hidden during a prediction, whose answer it would give away. A replay's
    /// form waits for something to replay, so that its fields are not taken for the settings of the first try.
    pub(crate) fn is_shown(self) -> bool {
        let is_untouched = |begin: PartStart| {
            self.run.played_actions_since(&begin.mark, begin.at).is_some_and(|it| it.is_empty())
        };
        let awaits_action =
            self.form.is_replay() && self.active.part_start().is_some_and(is_untouched);
        !awaits_action
            && !matches!(self.active.phase, PartPhase::Predicting { .. } | PartPhase::Watching(_))
    }

    fn shows_slots(self) -> bool {
        !self.view.hides(Detail::Slots) && !self.view.hides(Detail::Result)
    }

    fn nodes(self) -> Vec<String> {
        let names = self.run.shown_servers().iter().map(|ix| self.run.name_of(*ix));
        names.filter(|it| self.view.includes(it)).collect()
    }

    fn text(self, field: &Field) -> String {
        match self.active.inputs.get(self.part_name).and_then(|it| it.get(&field.name)) {
            Some(typed) => typed.clone(),
            None if field.kind == FieldKind::Node && field.initial.is_empty() => {
                self.nodes().into_iter().next().unwrap_or_default()
            }
            None => field.initial.clone(),
        }
    }

    /// The choices of a replay's form that differ from the servers' settings, each with the option that is in force.
    #[inline(never)]
    pub(crate) fn outdated_choices(self) -> Vec<(String, String)> {
        let Some(button) = self.form.buttons.iter().find(|it| it.replays) else {
            return Vec::new();
        };
        let is_in_force = |index: usize, option: &str| {
            let value = |nth: usize| {
                if nth == index {
                    Ok(FieldValue::Trusted(option.into()))
                } else {
                    self.value(&self.form.fields[nth])
                }
            };
            let lines = self.form.fill(button, &value).unwrap_or_default();
            let holds = lines.iter().filter_map(|line| {
                let FilledLine::Data(DataLine::ConfigAll(words)) = line else { return None };
                let [name, value] =
                    [words.first()?, words.get(1)?].map(|it| String::from_utf8_lossy(it));
                Some(
                    self.run
                        .world()
                        .nodes()
                        .all(|(_, it)| it.config().get(&name).as_deref() == Some(&*value)),
                )
            });
            holds.reduce(|a, b| a && b).unwrap_or(false)
        };
        let outdated = |(index, field): (usize, &Field)| {
            let mut options = field.options().iter().map(|(_, value)| value);
            let in_force = options.find(|it| is_in_force(index, it))?;
            (!is_in_force(index, &self.text(field))).then(|| (field.name.clone(), in_force.clone()))
        };
        self.form.fields.iter().enumerate().filter_map(outdated).collect()
    }

    pub(crate) fn value(self, field: &Field) -> Result<FieldValue, LessonError> {
        field.read(&self.text(field), &self.nodes())
    }
}

impl LessonInput {
    /// How many of the typed keys each slot would get, in the order of the slots.
    pub(crate) fn preview(&self) -> &[(Slot, u32)] {
        &self.preview
    }

    /// The key that is being typed.
    pub(crate) fn key(&self) -> Option<&[u8]> {
        let (_, Ok(FieldValue::Key(key))) = self.values.get(self.key_field?)? else { return None };
        Some(key.as_bytes())
    }

    /// Reads the fields again if the part or a text has changed.
    #[inline(never)]
    pub(crate) fn sync(&mut self, open: OpenForm<'_>) {
        let (part, fields) =
            (Some((open.active.part, open.active.part_start())), &open.form.fields);
        if self.part != part {
            *self = LessonInput { part, ..LessonInput::default() };
        }
        if !fields.iter().map(|it| open.text(it)).eq(self.values.iter().map(|it| it.0.as_str())) {
            self.values = fields.iter().map(|it| (open.text(it), open.value(it))).collect();
        }
        let mut keys = (0..fields.len()).filter(|it| fields[*it].kind == FieldKind::Key);
        let edited =
            keys.clone().find(|it| open.active.key_field.as_ref() == Some(&fields[*it].name));
        self.key_field = edited.or(keys.next()).filter(|_| open.shows_slots());
    }

    pub(crate) fn edited(&mut self, open: OpenForm<'_>, field: usize) {
        self.sync(open);
        self.error = None;
        if open.form.fields[field].kind == FieldKind::Pattern && open.shows_slots() {
            let sets = self.values.iter().map(|(_, value)| match value {
                Ok(FieldValue::Keys(keys)) => Some(keys),
                _ => None,
            });
            self.previews = sets.clone().map(keys_per_slot).collect();
            self.preview = keys_per_slot(sets.flatten());
        }
    }

    pub(crate) fn submitted(&mut self, error: Option<String>) {
        (self.previews, self.preview, self.error) = (Vec::new(), Vec::new(), error);
    }
}
