//! The HTTP server for development and tests: GET and HEAD, with the page's security headers.

use std::net::TcpListener;
use std::sync::Arc;
use std::thread;

use anyhow::{Error, Result};
use tiny_http::{Header, Method, Request, Server};

use crate::policy::CONTENT_SECURITY_POLICY;
use crate::progress;

/// A complete HTTP response.
pub(super) struct Response {
    pub(super) status: u16,
    pub(super) content_type: &'static str,
    pub(super) body: Vec<u8>,
}

impl Response {
    pub(super) fn ok(content_type: &'static str, body: impl Into<Vec<u8>>) -> Response {
        Response { status: 200, content_type, body: body.into() }
    }

    pub(super) fn not_found() -> Response {
        let body = b"There is no such file in the page.\n".to_vec();
        Response { status: 404, content_type: "text/plain; charset=utf-8", body }
    }
}

/// Serves requests in the background. Each has its own thread, so that one which waits for a build blocks no other.
pub(super) fn serve(
    listener: TcpListener,
    answer: impl Fn(&str) -> Response + Send + Sync + 'static,
) -> Result<()> {
    // Connections inherit this. tiny_http writes a head and its body separately, and the body would wait 40 ms for an ACK.
    socket2::SockRef::from(&listener).set_tcp_nodelay(true)?;
    let server = Server::from_listener(listener, None).map_err(Error::from_boxed)?;
    let answer = Arc::new(answer);
    thread::spawn(move || {
        for request in server.incoming_requests() {
            let answer = Arc::clone(&answer);
            thread::spawn(move || respond(request, &*answer));
        }
        progress::failed("the server cannot accept connections any more");
    });
    Ok(())
}

fn respond(request: Request, answer: &impl Fn(&str) -> Response) {
    let Response { status, content_type, body } = match request.method() {
        Method::Get | Method::Head => answer(request.url()),
        _ => Response { status: 405, ..Response::not_found() },
    };
    // As from a static host, every file comes with its length and not in chunks.
    let mut response = tiny_http::Response::from_data(body)
        .with_status_code(status)
        .with_chunked_threshold(usize::MAX);
    for (name, value) in [
        ("Content-Type", content_type),
        ("Content-Security-Policy", CONTENT_SECURITY_POLICY),
        ("X-Content-Type-Options", "nosniff"),
        ("Cache-Control", "no-store"),
    ] {
        response.add_header(Header::from_bytes(name, value).expect("the headers are ASCII"));
    }
    // Ignore errors: the browser may have closed the connection.
    let _ = request.respond(response);
}

#[cfg(test)]
mod tests {
    use std::io::{Write, read_to_string};
    use std::net::{SocketAddr, TcpListener, TcpStream};
    use std::sync::Barrier;
    use std::time::Duration;

    use super::{Response, serve};

    fn start(answer: impl Fn(&str) -> Response + Send + Sync + 'static) -> SocketAddr {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = listener.local_addr().unwrap();
        serve(listener, answer).unwrap();
        address
    }

    fn send(address: SocketAddr, request: &str) -> TcpStream {
        let mut stream = TcpStream::connect(address).unwrap();
        stream.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
        write!(stream, "{request} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            .unwrap();
        stream
    }

    #[test]
    fn only_get_and_head_are_answered() {
        let address = start(|target| Response::ok("text/plain", target.repeat(10_000)));
        let reply = |request| read_to_string(send(address, request)).unwrap();
        assert!(reply("GET /a?b").ends_with("/a?b"));
        let head = reply("HEAD /a?b");
        assert!(head.contains("Content-Length: 40000\r\n") && head.ends_with("\r\n\r\n"), "{head}");
        assert!(reply("POST /").starts_with("HTTP/1.1 405"));
    }

    #[test]
    fn a_waiting_request_blocks_no_other() {
        const REQUESTS: usize = 40;
        let all_arrived = Barrier::new(REQUESTS);
        let address = start(move |_| {
            all_arrived.wait();
            Response::ok("text/plain", "built")
        });
        for stream in [(); REQUESTS].map(|()| send(address, "GET /")) {
            assert!(read_to_string(stream).unwrap().ends_with("built"));
        }
    }
}
