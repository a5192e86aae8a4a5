//! Adds link preview metadata to the page: an Open Graph image, and an oEmbed iframe for editors that support it.
//!
//! Both need the page's absolute URL, which only the publisher knows.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

/// The oEmbed description of the iframe.
const FILE: &str = "oembed.json";

/// Writes the metadata for the URL `home` into the page in `folder`.
pub(super) fn write(folder: &Path, home: &str) -> Result<()> {
    let home = format!("{}/", home.trim_end_matches('/'));
    let index = folder.join("index.html");
    let html = fs::read_to_string(&index)?;
    let image = image(&html).context("index.html names no og:image")?;
    fs::write(folder.join(FILE), oembed(&home, image))?;
    Ok(fs::write(index, with_url_metadata(&html, &home, image))?)
}

/// The relative path of the page's `og:image`.
fn image(html: &str) -> Option<&str> {
    html.split_once("\"og:image\" content=\"./")?.1.split('"').next()
}

fn with_url_metadata(html: &str, home: &str, image: &str) -> String {
    let known = format!(
        "<meta property=\"og:url\" content=\"{home}\" />\n    \
         <link rel=\"alternate\" type=\"application/json+oembed\" href=\"{home}{FILE}\" title=\"Slotlab\" />\n  </head>"
    );
    html.replace(&format!("\"./{image}\""), &format!("\"{home}{image}\""))
        .replace("</head>", &format!("  {known}"))
}

fn oembed(home: &str, image: &str) -> String {
    format!(
        r#"{{
  "version": "1.0",
  "type": "rich",
  "provider_name": "Slotlab",
  "provider_url": "{home}",
  "title": "A Redis Cluster in your browser",
  "html": "<iframe src=\"{home}?embed\" width=\"720\" height=\"480\" title=\"Redis Cluster\"></iframe>",
  "width": 720,
  "height": 480,
  "thumbnail_url": "{home}{image}",
  "thumbnail_width": 1200,
  "thumbnail_height": 630
}}
"#
    )
}

#[cfg(test)]
mod tests {
    use super::{image, oembed, with_url_metadata};

    #[test]
    fn a_link_has_a_picture_with_its_whole_address() {
        let html = "<head><meta property=\"og:image\" content=\"./www/card.0a.png\" /></head>";
        let image = image(html).expect("a picture");
        let page = with_url_metadata(html, "https://here/v0.2/", image);
        assert!(page.contains("content=\"https://here/v0.2/www/card.0a.png\""), "{page}");
        assert!(page.contains("href=\"https://here/v0.2/oembed.json\""), "{page}");
        assert!(oembed("https://here/", image).contains("\"https://here/www/card.0a.png\""));
    }
}
