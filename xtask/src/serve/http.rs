//! A minimal HTTP server for development: GET and HEAD, with one thread and one connection per request.
//!
//! There is no keep-alive, so that a request which waits for a build never blocks another.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use crate::policy::CONTENT_SECURITY_POLICY;

/// The maximum request size in bytes. A browser's request for a page is smaller.
const MAX_REQUEST_BYTES: u64 = 64 * 1024;
const WAIT_TIMEOUT: Duration = Duration::from_secs(30);

/// A complete HTTP response.
pub(super) struct Response {
    pub(super) status: &'static str,
    pub(super) content_type: &'static str,
    pub(super) body: Vec<u8>,
}

impl Response {
    pub(super) fn ok(content_type: &'static str, body: impl Into<Vec<u8>>) -> Response {
        Response { status: "200 OK", content_type, body: body.into() }
    }

    pub(super) fn not_found() -> Response {
        let body = b"There is no such file in the page.\n".to_vec();
        Response { status: "404 Not Found", content_type: "text/plain; charset=utf-8", body }
    }
}

/// Serves requests forever.
pub(super) fn serve(
    listener: &TcpListener,
    answer: impl Fn(&str) -> Response + Send + Sync + 'static,
) {
    let answer = Arc::new(answer);
    for stream in listener.incoming().flatten() {
        let answer = Arc::clone(&answer);
        thread::spawn(move || {
            // Ignore errors: the browser may have closed the connection.
            let _ = handle_connection(stream, &*answer);
        });
    }
}

fn handle_connection(stream: TcpStream, answer: &impl Fn(&str) -> Response) -> std::io::Result<()> {
    stream.set_read_timeout(Some(WAIT_TIMEOUT))?;
    let mut reader = BufReader::new((&stream).take(MAX_REQUEST_BYTES));
    let mut request = String::new();
    reader.read_line(&mut request)?;
    skip_headers(&mut reader)?;
    let response = match target(&request) {
        Some(target) => answer(target),
        None => Response { status: "405 Method Not Allowed", ..Response::not_found() },
    };
    write(&stream, &response, !request.starts_with("HEAD "))
}

fn skip_headers(reader: &mut impl BufRead) -> std::io::Result<()> {
    let mut line = String::new();
    while 2 < reader.read_line(&mut line)? {
        line.clear();
    }
    Ok(())
}

/// The path and query of `GET /path?query HTTP/1.1`.
fn target(request: &str) -> Option<&str> {
    let (method, rest) = request.split_once(' ')?;
    let (target, _) = rest.split_once(' ')?;
    ["GET", "HEAD"].contains(&method).then_some(target)
}

fn write(mut stream: &TcpStream, answer: &Response, has_body: bool) -> std::io::Result<()> {
    let head = format!(
        "HTTP/1.1 {}\r\nContent-Type: {}\r\nContent-Length: {}\r\n\
         Content-Security-Policy: {CONTENT_SECURITY_POLICY}\r\n\
         X-Content-Type-Options: nosniff\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n",
        answer.status,
        answer.content_type,
        answer.body.len()
    );
    stream.write_all(head.as_bytes())?;
    if has_body { stream.write_all(&answer.body) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::target;

    #[test]
    fn only_get_and_head_have_a_target() {
        assert_eq!(target("GET /www/boot.js?x=1 HTTP/1.1\r\n"), Some("/www/boot.js?x=1"));
        assert_eq!(target("HEAD /slotlab.html HTTP/1.1\r\n"), Some("/slotlab.html"));
        assert_eq!(target("POST / HTTP/1.1\r\n"), None);
        assert_eq!(target("GET\r\n"), None);
    }
}
