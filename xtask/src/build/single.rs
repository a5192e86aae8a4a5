//! Packs the whole page into one HTML file that needs no server and no network, for a USB stick, an email or a
//! messenger.
//!
//! Every published site offers it beside index.html. A browser does not let a local file load other files, so all of
//! them are embedded, compressed, and `single/start.js` unpacks them. Its Content Security Policy allows the inline
//! script and style by their hashes, and allows no network connection.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use sha2::{Digest, Sha256};

use super::texts::reference;
use super::{files, hash_widget, hashed_names, sizes};
use crate::{notices, policy};

/// The file's name.
pub(crate) const NAME: &str = "slotlab.html";

const START: &str = include_str!("single/start.js");
/// The fallback content, shown where the page cannot run.
const FALLBACK_HTML: &str = include_str!("single/plain.html");

/// Builds the file from the page in `folder`, which may be a dev or a release build.
pub(crate) fn build_single_file(folder: &Path) -> Result<String> {
    let mut parts = Vec::new();
    for path in files::list_files(folder)? {
        let bytes = fs::read(folder.join(&path))?;
        parts.push((path, bytes));
    }
    with_notices(&packed(&parts)?, &notices::read()?)
}

/// Appends the licence notices, uncompressed so that a text editor shows them. SCORM packages get theirs this way.
fn with_notices(html: &str, notices: &str) -> Result<String> {
    let lowercase = notices.to_ascii_lowercase();
    for markup in ["</script", "<!--"] {
        ensure!(!lowercase.contains(markup), "{markup} in the licence notices would break {NAME}");
    }
    let (body, end) = html.rsplit_once("</body>").context("index.html has no </body>")?;
    Ok(format!(
        "{body}<script type=\"text/plain\" id=\"licenses\">\n{notices}</script>\n</body>{end}"
    ))
}

type Part = (PathBuf, Vec<u8>);

fn packed(page: &[Part]) -> Result<String> {
    let index = Path::new("index.html");
    let text = |path: &Path| {
        let found = page.iter().find(|(own, _)| own == path);
        let bytes = found.map(|(_, bytes)| bytes.as_slice());
        String::from_utf8(bytes.unwrap_or_default().to_vec()).with_context(|| format!("{path:?}"))
    };
    let (mut head, mut styles, mut starts) = (String::new(), String::new(), Vec::new());
    for line in text(index)?.lines() {
        match reference(line) {
            Some(path) if line.contains("\"stylesheet\"") => styles += &text(path)?,
            Some(path) if line.contains("<script") || line.contains(" data-run") => {
                starts.push(path.to_owned());
            }
            // Drop preloads, since nothing is fetched, and the preview image, since a local file has no URL to preview.
            Some(_) if line.contains("preload\"") || line.contains("og:image") => {}
            Some(_) if line.contains("\"icon\"") => {
                head += "<link rel=\"icon\" href=\"data:,\" />\n"
            }
            _ => head += &format!("{line}\n"),
        }
    }
    // Leave out the files beside index.html, which are for articles and search engines.
    let parts: Vec<&Part> = page
        .iter()
        .filter(|(path, _)| 1 < path.components().count() && !path.starts_with(hash_widget::FOLDER))
        .filter(|(path, _)| {
            path.extension()
                .is_some_and(|is| ["js", "wasm", "txt"].iter().any(|known| is == *known))
        })
        .collect();
    let mut data = String::new();
    for (nth, (path, bytes)) in parts.iter().enumerate() {
        let is = match path.extension().and_then(|extension| extension.to_str()) {
            Some("js") => "text/javascript",
            Some("wasm") => "application/wasm",
            _ => "text/plain",
        };
        let bytes = match is {
            "text/javascript" => number_references(&text(path)?, path, &parts).into_bytes(),
            _ => bytes.clone(),
        };
        let turn = starts.iter().position(|own| own == path);
        let first = turn.map(|turn| format!(" data-starts=\"{turn}\"")).unwrap_or_default();
        let letters = BASE64.encode(sizes::gzipped(&bytes)?);
        data += &format!(
            "<script type=\"text/plain\" id=\"single-{nth}\" data-is=\"{is}\"{first}>{letters}</script>\n"
        );
    }
    if !head.contains(policy::CONTENT_SECURITY_POLICY) {
        head = policy::with_meta(&head)?;
    }
    let head = head
        .replace(policy::CONTENT_SECURITY_POLICY, &security_policy(START, &styles))
        .replace("</head>", &format!("<style>{styles}</style>\n  </head>"))
        .replace("<body>", &format!("<body>\n{FALLBACK_HTML}"));
    Ok(head.replace("</body>", &format!("{data}<script>{START}</script>\n  </body>")))
}

/// Replaces each reference to an embedded file with `single:N`, where N is its index.
fn number_references(text: &str, path: &Path, parts: &[&Part]) -> String {
    parts.iter().enumerate().fold(text.to_owned(), |text, (nth, (other, _))| {
        hashed_names::renamed(&text, path, other, &format!("single:{nth}"))
    })
}

/// The Content Security Policy that allows exactly this inline script and style.
fn security_policy(script: &str, style: &str) -> String {
    let hash = |text: &str| format!("'sha256-{}'", BASE64.encode(Sha256::digest(text)));
    format!(
        "default-src 'none'; script-src {} blob: 'wasm-unsafe-eval'; style-src {}; \
         img-src data: blob:; connect-src blob:; base-uri 'none'",
        hash(script),
        hash(style)
    )
}

#[cfg(test)]
mod tests {
    use super::{build_single_file, packed, with_notices};
    use crate::{notices, project};

    #[test]
    fn the_file_ends_with_the_licence_notices() {
        let folder = project::target().join("tmp/single-notices");
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::copy(project::root().join("index.html"), folder.join("index.html")).unwrap();
        let html = build_single_file(&folder).unwrap();
        assert!(html.contains(&format!("{}</script>\n</body>", notices::read().unwrap())));
    }

    #[test]
    fn notices_cannot_become_markup() {
        assert!(with_notices("</body>", "Copyright <a@example.org>").is_ok());
        assert!(with_notices("</body>", "</SCRIPT>").is_err());
        assert!(with_notices("</body>", "<!-- <script>").is_err());
    }

    #[test]
    fn everything_is_inside_and_nothing_is_fetched() {
        let file = |path: &str, text: &str| (path.into(), text.as_bytes().to_vec());
        let page = [
            file("embed.js", "for articles"),
            file(
                "index.html",
                "<head>\n<meta charset=\"utf-8\" />\n<link rel=\"stylesheet\" href=\"./www/a.css\" />\n\
                 <link rel=\"preload\" href=\"./pkg/a.wasm\" />\n\
                 <link rel=\"modulepreload\" href=\"./www/boot.js\" data-run />\n</head>\n<body>\n</body>",
            ),
            file("pkg/a.wasm", "\0asm"),
            file("www/a.css", "p{}"),
            file("www/boot.js", "'../pkg/a.wasm'"),
            file("www/en.txt", "lessons"),
        ];
        let html = packed(&page).expect("it is whole");
        assert!(html.contains("<style>p{}</style>"), "{html}");
        assert_eq!(html.matches("id=\"single-").count(), 4, "three parts and a sentence: {html}");
        assert!(html.contains("id=\"single-1\" data-is=\"text/javascript\" data-starts"), "{html}");
        assert!(!html.contains("\"./www") && !html.contains("\"./pkg"), "{html}");
    }
}
