//! The course's design as a lab in My labs.

use crate::app::labs::storage::lab_format::Lab;
use crate::app::labs::store::LabStore;
use crate::app::simulation::ids::LabId;
use crate::design::Design;
use crate::say::{Lang, word};

/// The lab that has a design's files. Their comments may be in another language.
pub(crate) fn find<'a>(
    labs: &'a LabStore,
    design: &Design,
    lang: Lang,
) -> Option<(LabId, &'a Lab)> {
    fn code(text: &str) -> impl Iterator<Item = &str> {
        text.lines().filter(|line| !line.starts_with('#'))
    }
    let files = design.files(lang);
    labs.used().into_iter().find(|(_, lab)| {
        files
            .iter()
            .all(|(path, text)| lab.files.get(path).is_some_and(|own| code(own).eq(code(text))))
    })
}

/// Puts a design into My labs. It replaces the previous one, unless that was opened.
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
