//! A page that installs, and opens without a network after one visit: its manifest and its service worker.

use std::fs;
use std::path::Path;

use anyhow::Result;

use super::bind::is_on_demand;
use super::{files, hash_widget};

/// The worker's name stands without its extension, for it must get no hash: a browser asks there for a newer one.
const HEAD: &str = r#"  <link rel="manifest" href="./app.webmanifest" />
    <meta name="keeper" content="./keeper" />
  </head>"#;

/// Tells browsers that the page in `folder` can be installed; before its files get their hashes.
pub(super) fn announce(folder: &Path) -> Result<()> {
    let index = folder.join("index.html");
    fs::write(folder.join("app.webmanifest"), include_str!("app.webmanifest"))?;
    Ok(fs::write(&index, fs::read_to_string(&index)?.replacen("</head>", HEAD, 1))?)
}

/// Writes the service worker, which knows every file of the page by its final name.
pub(super) fn write(folder: &Path) -> Result<()> {
    let all = files::under(folder)?;
    let all = all.iter().filter(|path| !path.starts_with(hash_widget::FOLDER));
    let names = all.map(|path| path.to_string_lossy().replace('\\', "/"));
    // What lies beside index.html is for articles, and the picture for chats.
    let needed =
        |name: &String| (name.contains('/') || name.starts_with("app.")) && !name.ends_with(".png");
    let names: Vec<String> = names.filter(needed).filter(|name| !is_on_demand(name)).collect();
    let script = format!("const FILES = {names:?};\n{}", include_str!("keeper.js"));
    Ok(fs::write(folder.join("keeper.js"), script)?)
}
