//! Builds the prefix of shared links, and the warnings for links that other people cannot open.
//!
//! A `file:` address works on one computer only and reveals its folder names. So when `slotlab.html` is opened from
//! disk, the prefix is a sentence that says what to open and paste.

use slotlab_common::i18n::{Lang, text, word};
use slotlab_engine::timeline::link::MAX_CHAT_LINK;
use slotlab_ui_protocol::page::Page;
use std::net::Ipv4Addr;

/// Whether the page was opened from a disk.
pub(crate) fn is_file(page: &Page) -> bool {
    page.address.starts_with("file:")
}

/// The text before the query or `#` of a shared link.
pub(crate) fn prefix(page: &Page) -> String {
    if is_file(page) { word(page.lang, "link-paste") + ": " } else { page.address.clone() }
}

/// The prefix as a single word, for a submission: the gradebook treats any surrounding words as the student's.
pub(crate) fn short_prefix(page: &Page) -> &str {
    if is_file(page) { "slotlab.html" } else { &page.address }
}

/// A warning for the sender of a link, unless the page is on a site that others can reach.
pub(crate) fn host_warning(page: &Page) -> Option<String> {
    let id = if is_file(page) { "link-needs-file" } else { "share-only-here" };
    is_local_address(&page.address).then(|| word(page.lang, id))
}

/// Whether the address is a file or a loopback host, which other people cannot open.
pub(crate) fn is_local_address(address: &str) -> bool {
    let rest = address.split_once("://").map_or("", |(_, rest)| rest);
    let host = rest.split('/').next().unwrap_or_default();
    // An IPv6 address has colons of its own, inside its brackets.
    let host =
        host.rsplit_once(':').filter(|(_, port)| !port.ends_with(']')).map_or(host, |it| it.0);
    address.starts_with("file:")
        || ["localhost", "[::1]", "[::]"].contains(&host)
        || host.ends_with(".localhost")
        || host.parse().is_ok_and(|ip: Ipv4Addr| ip.is_loopback() || ip.is_unspecified())
}

/// A warning if an address is too long for some chats.
pub fn length_warning(lang: Lang, address: &str) -> Option<String> {
    let args = [("count", address.len().into()), ("most", MAX_CHAT_LINK.into())];
    (MAX_CHAT_LINK < address.len()).then(|| text(lang, "link-long", &args))
}

#[cfg(test)]
mod tests {
    use super::is_local_address;

    #[test]
    fn a_loopback_host_is_local_with_or_without_a_port() {
        for host in ["localhost", "app.localhost", "127.0.0.1", "127.0.1.1", "0.0.0.0", "[::1]"] {
            assert!(is_local_address(&format!("http://{host}/lab/")), "{host}");
            assert!(is_local_address(&format!("http://{host}:8080/")), "{host}");
        }
        for host in ["example.org", "127.example.org", "192.168.0.7:8080", "[2001:db8::1]"] {
            assert!(!is_local_address(&format!("https://{host}/localhost")), "{host}");
        }
    }
}
