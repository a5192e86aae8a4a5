//! The built-in lessons and the course in one language, with the editions that earlier assignments refer to.

use super::blocks::{COURSE, bundled_files, is_course};
use super::course::LessonRef;
use super::scan::find_links;
use super::{Course, Lesson, drill, editions};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::Upload;
use slotlab_common::primitives::order::Arrange;

/// The parsed contents of `www/lessons/` for one language.
#[derive(Debug, Default)]
pub struct LessonLibrary {
    pub(crate) lessons: Vec<Lesson>,
    pub(crate) course: Course,
    /// Earlier editions of lessons, and excerpts that have left the course.
    pub(crate) retired: Vec<Lesson>,
}

impl LessonLibrary {
    /// Reads files, each a name and a text. An invalid one is left out; tests read them all.
    pub fn parse<'a>(files: impl Iterator<Item = (&'a str, &'a str)>) -> LessonLibrary {
        let (mut library, mut course) = (LessonLibrary::default(), None);
        for (name, text) in files {
            if name == COURSE {
                course.get_or_insert(text);
            } else if !is_course(name, text)
                && let Ok(lesson) = Lesson::parse(name, text)
            {
                library.add(lesson);
            }
        }
        library.lessons.arrange_by(|lesson| (lesson.chapter, lesson.order));
        library.course =
            course.and_then(|text| Course::parse(text, &library.lessons).ok()).unwrap_or_default();
        for (chapter, excerpts) in editions::course_excerpts().flat_map(|it| (1..).zip(it)) {
            let mut step = 1;
            for id in excerpts {
                library.add_retired_excerpt(id, chapter, step);
                step += LessonRef::decode(id).parts.map_or(0, |parts| parts.len());
            }
        }
        library
    }

    /// The lessons that have something to solve, and the practice exercises.
    pub fn exercises(&self, lang: Lang) -> impl Iterator<Item = &Lesson> {
        self.lessons.iter().filter(|it| it.is_exercise()).chain(drill::templates(lang))
    }

    /// The course's exercises in the edition that most of these hand-ins are for, or else in the newest.
    pub fn course_excerpts(&self, uploads: &[Upload]) -> Vec<Lesson> {
        let links = uploads.iter().flat_map(|it| &it.text).flat_map(|it| find_links(it));
        let hand_ins: Vec<_> =
            links.flat_map(|it| it.submission).flat_map(|it| it.hand_ins).collect();
        let find =
            |id: &str| self.course.excerpts.iter().chain(&self.retired).find(|it| it.id == id);
        let edition = |ids: Vec<Vec<&'static str>>| {
            ids.into_iter().flatten().filter_map(find).cloned().collect()
        };
        let matches = |edition: &Vec<Lesson>| {
            let digests: Vec<_> = edition.iter().flat_map(Lesson::versions).collect();
            hand_ins.iter().filter(|it| digests.contains(&it.exercise.as_str())).count()
        };
        editions::course_excerpts().map(edition).max_by_key(matches).unwrap_or_default()
    }

    /// Everything that an assignment can name.
    pub fn assignable(&self, lang: Lang) -> impl Iterator<Item = &Lesson> {
        self.exercises(lang).chain(&self.course.excerpts).chain(&self.retired)
    }

    fn add(&mut self, lesson: Lesson) {
        let (published, names): (Vec<_>, _) =
            (editions::of_lesson(&lesson.id).collect(), lesson.part_names());
        let current = published.iter().position(|it| *it == names).unwrap_or(published.len());
        let others = published.iter().enumerate().filter(|(index, _)| *index != current);
        let earlier: Vec<_> = others
            .filter_map(|(index, names)| {
                let (id, source) =
                    (format!("{}-v{}", lesson.id, index + 1), Some(lesson.id.clone()));
                Some(Lesson { id, source, is_retired: true, ..edition(&lesson, index, names)? })
            })
            .collect();
        let keyed = if earlier.is_empty() { None } else { edition(&lesson, current, &names) };
        self.lessons.push(keyed.unwrap_or(lesson));
        self.retired.extend(earlier);
    }

    fn add_retired_excerpt(&mut self, id: &str, chapter: usize, step: usize) {
        if self.course.excerpts.iter().chain(&self.retired).any(|it| it.id == id) {
            return;
        }
        let LessonRef { lesson, parts } = LessonRef::decode(id);
        let Some(lesson) = self.lessons.iter().chain(&self.retired).find(|it| it.key() == lesson)
        else {
            return;
        };
        let title = format!("{chapter}.{step} {}", lesson.title);
        if let Some(excerpt) = parts.and_then(|it| lesson.excerpt(&it)) {
            self.retired.push(Lesson { title, is_retired: true, ..excerpt });
        }
    }
}

/// The name and the text of the course and of each class in a bundle.
pub(crate) fn course_files(bundle: &str) -> Vec<(String, String)> {
    let files = bundled_files(bundle).filter(|(name, text)| is_course(name, text));
    files.map(|(name, text)| (name.into(), text.into())).collect()
}

/// The lesson with only these parts, in this order. It gets a file of its own, which has the digest of that edition.
fn edition(lesson: &Lesson, index: usize, names: &[&str]) -> Option<Lesson> {
    let lines: Vec<&str> = lesson.text.lines().collect();
    let start = |part: usize| lesson.parts.get(part).map_or(lines.len(), |it| it.line - 1);
    let mut file = lines.get(..start(0))?.to_vec();
    for name in names {
        let part = lesson.part_named(name)?;
        file.extend(lines.get(start(part)..start(part + 1))?);
    }
    let mut edition = Lesson::parse(&lesson.id, &file.join("\n")).ok()?;
    // An earlier version of the second edition is listed as `v2:digest`.
    let tag = format!("v{}", index + 1);
    let tagged = lesson.replaces().map(|it| it.split_once(':').unwrap_or(("v1", it)));
    let replaces: Vec<&str> = tagged.filter(|it| it.0 == tag).map(|it| it.1).collect();
    edition.text = edition.text_with_replaces(&replaces);
    edition.replaces = replaces.into_iter().map(str::to_owned).collect();
    edition.edition_key = Some(editions::key(&lesson.id, index));
    Some(edition)
}
