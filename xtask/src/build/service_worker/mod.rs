//! Writes the web app manifest and the service worker, which lets a second visit start from the cache.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::Result;
use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use sha2::{Digest, Sha256};

use super::{files, hash_widget};

const MANIFEST: &str = r#"<link rel="manifest" href="./app.webmanifest" />"#;

/// Adds the manifest that makes the page in `folder` installable. It must run before the file names are hashed.
pub(super) fn add_manifest(folder: &Path) -> Result<()> {
    fs::write(folder.join("app.webmanifest"), include_str!("app.webmanifest"))?;
    add_to_head(folder, MANIFEST)
}

/// Writes the service worker, and the version into it and the page. The files that it lists must not change afterwards.
pub(super) fn write(folder: &Path) -> Result<()> {
    let mut digests = BTreeMap::new();
    for path in files::list_files(folder)? {
        let name = path.to_string_lossy().replace('\\', "/");
        if is_cached(&name) {
            digests.insert(name, STANDARD.encode(Sha256::digest(fs::read(folder.join(path))?)));
        }
    }
    let script = format!("const FILES = {digests:?};\n{}", include_str!("keeper.js"));
    let digest = Sha256::digest(fs::read_to_string(folder.join("index.html"))? + &script);
    let version = URL_SAFE_NO_PAD.encode(&digest[..12]);
    // Installed workers check for updates under this name, so it must not change.
    fs::write(folder.join("keeper.js"), format!("const VERSION = {version:?};\n{script}"))?;
    add_to_head(folder, &format!(r#"<meta name="slotlab-version" content="{version}" />"#))
}

/// Whether the service worker caches this file. It skips top-level files, which are for articles, and the link preview
/// picture.
fn is_cached(name: &str) -> bool {
    (name.contains('/') || name.starts_with("app."))
        && !Path::new(name).starts_with(hash_widget::FOLDER)
        && !name.ends_with(".png")
}

fn add_to_head(folder: &Path, element: &str) -> Result<()> {
    let index = folder.join("index.html");
    let end = format!("  {element}\n  </head>");
    Ok(fs::write(&index, fs::read_to_string(&index)?.replacen("</head>", &end, 1))?)
}
