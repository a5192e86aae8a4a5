//! Saves the cluster design from the course as a lab in My labs, and finds it there again.

use crate::labs::storage::lab_format::Lab;
use crate::labs::store::LabStore;
use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::messages::lab_store::LabId;
use slotlab_what_if::design::Design;

/// Finds the lab whose files match a design. Comments are ignored, since they may be in another language.
pub(crate) fn find<'a>(
    labs: &'a LabStore,
    design: &Design,
    lang: Lang,
) -> Option<(LabId, &'a Lab)> {
    fn code(text: &str) -> impl Iterator<Item = &str> {
        text.lines().filter(|line| !line.starts_with('#'))
    }
    let files = design.files(lang);
    labs.used_labs().into_iter().find(|(_, lab)| {
        files.iter().all(|(path, text)| {
            lab.files.get(path).is_some_and(|lab_text| code(lab_text).eq(code(text)))
        })
    })
}

/// Saves a design in My labs. It replaces the lab of the previous design, unless that lab has been opened.
pub(crate) fn store(
    labs: &mut LabStore,
    design: &Design,
    previous: Option<&Design>,
    lang: Lang,
) -> LabId {
    if let Some((id, _)) = find(labs, design, lang) {
        return id;
    }
    let unopened = previous.and_then(|it| find(labs, it, lang)).filter(|it| it.1.runs.is_empty());
    let replaced = unopened.map(|(id, lab)| (id, lab.name.clone()));
    let (id, name) =
        replaced.unwrap_or_else(|| (labs.allocate_id(), word(lang, "board-my-design")));
    labs.put(id, Some(Lab { files: design.files(lang), date: labs.date(), ..Lab::default() }));
    labs.rename(id, name);
    id
}
