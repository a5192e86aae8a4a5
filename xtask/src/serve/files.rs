//! Serves static files from a folder, with their content types.

use std::fs;
use std::path::{Component, Path, PathBuf};

use super::http::Response;
use super::reload;

/// The file for a path, or 404. With `reloads`, pages carry the script that waits for the next build.
pub(super) fn respond(folder: &Path, url_path: &str, reloads: bool) -> Response {
    let Some(path) = safe_path(url_path) else { return Response::not_found() };
    let kind = content_type(&path);
    match fs::read(folder.join(&path)) {
        Ok(html) if reloads && kind == HTML => {
            Response::ok(kind, reload::inject(&String::from_utf8_lossy(&html)))
        }
        Ok(bytes) => Response::ok(kind, bytes),
        Err(_) if reloads && path == Path::new("index.html") => {
            Response::ok(HTML, reload::inject(reload::NO_PAGE_YET))
        }
        Err(_) => Response::not_found(),
    }
}

/// A response with generated HTML.
pub(super) fn page(html: String) -> Response {
    Response::ok(HTML, html)
}

const HTML: &str = "text/html; charset=utf-8";

/// The relative file path for a URL path, or `None` if it would leave the folder.
fn safe_path(url_path: &str) -> Option<PathBuf> {
    let path = PathBuf::from(url_path.strip_prefix('/')?);
    let stays = path.components().all(|part| matches!(part, Component::Normal(_)));
    let is_folder = url_path.ends_with('/');
    stays.then(|| if is_folder { path.join("index.html") } else { path })
}

fn content_type(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()).unwrap_or_default() {
        "html" => HTML,
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "json" => "application/json",
        "webmanifest" => "application/manifest+json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "ico" => "image/x-icon",
        "woff2" => "font/woff2",
        "txt" | "md" | "ts" | "yml" | "yaml" | "conf" | "ftl" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_cannot_leave_the_folder() {
        assert_eq!(safe_path("/../Cargo.toml"), None);
        assert_eq!(safe_path("/www/../../Cargo.toml"), None);
        assert_eq!(safe_path("//etc/passwd"), None);
    }

    #[test]
    fn a_folder_means_its_index() {
        assert_eq!(safe_path("/"), Some("index.html".into()));
        assert_eq!(safe_path("/lab/"), Some("lab/index.html".into()));
        assert_eq!(safe_path("/www/boot.js"), Some("www/boot.js".into()));
    }
}
