//! Packages an exercise or an assignment for Moodle, Canvas and other systems that support SCORM 1.2.
//!
//! The package contains the whole page, so it needs no other server. The score that it reports comes from the student's
//! browser and can be forged. The hand-in is sent along with it, so that the score can be verified by replaying it.

const MANIFEST: &str =
    include_str!(concat!("../", env!("SLOTLAB_ASSETS"), "/embed/scorm/imsmanifest.xml"));
const INDEX: &str = include_str!(concat!("../", env!("SLOTLAB_ASSETS"), "/embed/scorm/index.html"));
const SCRIPT: &str = include_str!(concat!("../", env!("SLOTLAB_ASSETS"), "/embed/scorm/scorm.js"));
const EMBED: &str = include_str!(concat!("../", env!("SLOTLAB_ASSETS"), "/embed/embed.js"));

/// The package's files. `run` is the exercise's link from the `#` on, and `page` is the text of `slotlab.html`.
pub fn package(title: &str, run: &str, page: String) -> Vec<(String, String)> {
    let title = if title.trim().is_empty() { "Slotlab" } else { title };
    let escape = |text: &str| html_escape::encode_text_minimal(text).replace('"', "&quot;");
    let fill_in =
        |text: &str| text.replace("{run}", &escape(run)).replace("{title}", &escape(title));
    [
        ("imsmanifest.xml", fill_in(MANIFEST)),
        ("index.html", fill_in(INDEX)),
        ("scorm.js", SCRIPT.to_owned()),
        ("embed.js", EMBED.to_owned()),
        ("slotlab.html", page),
    ]
    .map(|(name, text)| (name.to_owned(), text))
    .into()
}

#[cfg(test)]
mod tests {
    use super::package;

    #[test]
    fn a_title_is_text_and_never_markup() {
        let files = package("Who <wins> & why", "#exercise=a", "the page".into());
        let (name, manifest) = &files[0];
        assert_eq!(name, "imsmanifest.xml");
        assert!(manifest.contains("<title>Who &lt;wins> &amp; why</title>"), "{manifest}");
        assert!(files[1].1.contains("data-run=\"#exercise=a\""), "{}", files[1].1);
        assert!(
            files
                .iter()
                .all(|(name, _)| *name == "imsmanifest.xml" || manifest.contains(name.as_str()))
        );
    }
}
