//! `cargo xtask serve`: a local dev server that rebuilds and reloads the page on every change.
//!
//! It binds the port first, so that a port in use is reported at once and the browser can be opened during the first
//! build. After a failed build it keeps serving the last good page, with the compiler's errors on top.

mod files;
mod http;
mod manual;
mod reload;
mod watch;

use std::ffi::OsString;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context, Result, bail};
use lexopt::prelude::*;

use crate::build::{self, Outcome, single};
use crate::{progress, project, setup};

use http::Response;
use reload::Builds;

/// Runs until it is interrupted.
pub(crate) fn run(arguments: Vec<OsString>) -> Result<()> {
    let port = parse(arguments)?;
    let listener = open(port)?;
    let address = listener.local_addr()?;
    let builds = Arc::new(Builds::new());
    let page = Page { folder: project::dev_page(), prefix: "", builds: Some(Arc::clone(&builds)) };
    http::serve(listener, move |target| page.respond(target))?;
    progress::ready(format_args!(
        "http://{address} is open; the page appears there when it is built"
    ));
    if let Err(error) = setup::optional_node() {
        progress::note(format_args!("{error} The page works without it, but the manual does not."));
    }
    setup::wasm_target()?;
    let mut watch = watch::Watch::new();
    loop {
        build_once(&builds, address)?;
        watch.wait_for_change();
    }
}

/// Serves a built folder for the browser tests on a free port, and returns its URL. The URL has a path prefix, so that
/// a page which only works at the root of a host fails.
pub(crate) fn folder(folder: PathBuf) -> Result<String> {
    const PREFIX: &str = "/some/where";
    let listener = open(0)?;
    let address = listener.local_addr()?;
    let page = Page { folder, prefix: PREFIX, builds: None };
    http::serve(listener, move |target| page.respond(target))?;
    Ok(format!("http://{address}{PREFIX}/"))
}

fn parse(arguments: Vec<OsString>) -> Result<u16> {
    let mut port = 8080;
    let mut parser = lexopt::Parser::from_args(arguments);
    while let Some(argument) = parser.next()? {
        match argument {
            Long("port") => port = parser.value()?.parse()?,
            other => return Err(other.unexpected().into()),
        }
    }
    Ok(port)
}

fn open(port: u16) -> Result<TcpListener> {
    match TcpListener::bind((Ipv4Addr::LOCALHOST, port)) {
        Ok(listener) => Ok(listener),
        Err(error) => bail!(
            "cannot listen on 127.0.0.1:{port}: {error}.\n\
             Choose another port: cargo xtask serve --port {}",
            port.wrapping_add(1).max(1024)
        ),
    }
}

fn build_once(builds: &Builds, address: SocketAddr) -> Result<()> {
    let outcome =
        progress::step("Building the page", build::dev).context("the build could not run")?;
    match outcome {
        Outcome::Built => {
            builds.succeeded();
            progress::ready(format_args!(
                "Open http://{address} (Ctrl-C stops; changes reload it)"
            ));
        }
        Outcome::CompileError(words) => {
            builds.failed(&words);
            progress::failed(
                "the page does not build; the last good one stays, waiting for a change",
            );
        }
    }
    Ok(())
}

/// The served site: a folder and, on the dev server, the build status.
struct Page {
    folder: PathBuf,
    /// The prefix of every URL path, without a trailing slash.
    prefix: &'static str,
    builds: Option<Arc<Builds>>,
}

impl Page {
    fn respond(&self, target: &str) -> Response {
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        match &self.builds {
            Some(builds) if path.starts_with(reload::PREFIX) => builds.respond(path, query),
            Some(_) if manual::contains(path) => manual::respond(path),
            // A published site has this as a file; the dev server packs it on request.
            Some(_) if path.strip_prefix('/') == Some(single::NAME) => {
                single::build_single_file(&self.folder)
                    .map_or_else(|_| Response::not_found(), files::page)
            }
            builds => {
                let path = path.strip_prefix(self.prefix).unwrap_or_default();
                files::respond(&self.folder, path, builds.is_some())
            }
        }
    }
}
