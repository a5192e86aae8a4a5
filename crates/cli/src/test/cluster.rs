//! Runs the cluster of an article's code block in the same session type as the page, with the requests that the
//! article's script would send.

use super::site::Site;
use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use slotlab_app::Session;
use slotlab_app::api::ArticleConnection;
use slotlab_app::api::connection::article::BlockRunner;
use slotlab_app::api::connection::block::BlockReply;
use slotlab_app::article::header::BlockOptions;
use slotlab_client_tools::compose;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::page::{NarrationPace, Page};
use slotlab_upload_reader::is_zip;
use std::io::ErrorKind;
use std::path::Path;

/// The limits of `embed/parts/source-files.js`.
const MAX_FILE_BYTES: u64 = 1 << 20;
const MAX_TOTAL_BYTES: u64 = 4 << 20;

const PIN_KEY: &str = "x-slotlab-create-output";

pub(super) struct Cluster {
    pub(super) session: Session,
    connection: ArticleConnection,
    /// The last `error` event.
    error: Option<String>,
}

impl Cluster {
    /// Starts the cluster as `embed.js` starts a frame.
    pub(super) fn start(options: &BlockOptions, site: &Site<'_>) -> Result<Cluster, String> {
        let mut address = options.clone();
        address.retain(|name, value| !value.is_empty() || name == "figure");
        let lab_file = address.get("lab").filter(|lab| lab.contains(['.', '/']));
        let source = address.get("src").or(lab_file).cloned();
        if source.is_some() {
            address.retain(|name, _| !["run", "lab", "script", "at"].contains(&name.as_str()));
            address.insert("src".into(), String::new());
        }
        let fragment = |link: String| format!("#{}", link.rsplit('#').next().unwrap_or_default());
        let link = address.remove("run").map(fragment);
        address.insert("embed".into(), String::new());
        let pairs: Vec<(String, String)> = address.into_iter().collect();
        let article = Article::read(&pairs).expect("the address has `embed`");
        let page = article.apply_to_page(Page::default());
        let browser_state =
            BrowserState { article: Some(article), link, ..BrowserState::default() };
        let mut session = Session::start(&browser_state, page);
        let error = slotlab_app::view::notice(&session);
        session.update(Message::Navigate(Navigation::Start(pairs, NarrationPace::stored(None))));
        let error = error.or_else(|| slotlab_app::view::notice(&session));
        let mut cluster = Cluster { session, connection: ArticleConnection::default(), error };
        if let Some(source) = source {
            cluster.load(&source, options, site)?;
        }
        let state = cluster.request(json!({ "do": "state" }), Vec::new());
        cluster.error.take().or(state.err()).map_or(Ok(cluster), Err)
    }

    /// Does what the `article` request does to the session.
    pub(super) fn prepare(&mut self, runner: &BlockRunner) -> Result<(), String> {
        runner.prepare(&mut self.session)?;
        // Any request waits for a lab that is starting again.
        self.request(json!({ "do": "state" }), Vec::new()).map(drop)
    }

    /// For each command of a block its reply, or why it cannot run.
    pub(super) fn run(
        &mut self,
        runner: &mut BlockRunner,
        index: usize,
    ) -> Result<Vec<Result<BlockReply, String>>, String> {
        runner.start(&mut self.session, index, None)?;
        loop {
            if let Some(results) = runner.poll(&mut self.session) {
                return Ok(results);
            }
            self.session.update(Message::Frame { elapsed: 0 });
        }
    }

    fn load(
        &mut self,
        source: &str,
        options: &BlockOptions,
        site: &Site<'_>,
    ) -> Result<(), String> {
        let path = site.find(source)?;
        site.unpublished_error(source, &path).map_or(Ok(()), Err)?;
        let option = |name: &str| options.get(name).map_or("", String::as_str);
        let listed = option("files").split(',').map(|it| it.trim().trim_start_matches("./"));
        let mut missing = vec![path.file_name().unwrap_or_default().to_string_lossy().into_owned()];
        missing.extend(listed.filter(|it| !it.is_empty()).map(str::to_owned));
        let (mut files, mut budget) = (Vec::new(), MAX_TOTAL_BYTES);
        while !missing.is_empty() {
            for name in missing {
                files.push(read_file(&path.with_file_name(&name), &name, &mut budget)?);
            }
            let (script, at) = (option("script"), option("at"));
            let request = json!({ "do": "load", "files": files, "script": script, "at": at });
            missing = strings(&self.request(request, zip_entries(&files[0]))?["missing"]);
        }
        self.pin_error().map_or(Ok(()), |error| Err(format!("{source}: {error}")))
    }

    /// The project's error about `x-slotlab-create-output`, if any. Other errors may be an article's subject, but with
    /// this one `--update` would replace its real node ids.
    fn pin_error(&self) -> Option<String> {
        let project = compose::read(self.session.editor.files());
        let diagnostic = project.diagnostics.iter().find(|it| it.arg("key") == Some(PIN_KEY))?;
        Some(diagnostic.localize(self.session.page.lang).description)
    }

    fn request(&mut self, mut request: Value, zip_entries: Vec<Upload>) -> Result<Value, String> {
        request["id"] = 1.into();
        self.connection.receive_with_zip(&request.to_string(), zip_entries, &mut self.session);
        loop {
            let mut reply = None;
            for message in self.connection.take_outgoing(&mut self.session) {
                let message: Value = serde_json::from_str(&message).expect("the page sends JSON");
                match message["event"].as_str() {
                    Some("error") => self.error = message["message"].as_str().map(str::to_owned),
                    Some(_) => {}
                    None => reply = Some(message),
                }
            }
            if let Some(reply) = reply {
                return reply["error"].as_str().map(str::to_owned).map_or(Ok(reply), Err);
            }
            self.session.update(Message::Frame { elapsed: 0 });
        }
    }
}

/// A file of a `load` request, with the status that a web server would give.
fn read_file(path: &Path, name: &str, budget: &mut u64) -> Result<Value, String> {
    let unreadable = |error: std::io::Error| format!("{}: {error}", path.display());
    let (status, bytes) = match path.metadata() {
        Ok(file) if MAX_FILE_BYTES.min(*budget) < file.len() => (413, Vec::new()),
        Ok(file) if file.is_file() => (200, std::fs::read(path).map_err(unreadable)?),
        Err(error) if error.kind() != ErrorKind::NotFound => return Err(unreadable(error)),
        _ => (404, Vec::new()),
    };
    *budget = budget.saturating_sub(bytes.len() as u64);
    let (data, tried) = (BASE64.encode(bytes), path.to_string_lossy());
    Ok(json!({ "path": name, "status": status, "data": data, "tried": tried }))
}

/// The entries of a file from [`read_file`], if it is a zip.
fn zip_entries(file: &Value) -> Vec<Upload> {
    let field = |name: &str| file[name].as_str().unwrap_or_default();
    match BASE64.decode(field("data")) {
        Ok(bytes) if is_zip(&bytes) => slotlab_upload_reader::read(field("path"), &bytes),
        _ => Vec::new(),
    }
}

fn strings(list: &Value) -> Vec<String> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).map(str::to_owned).collect()
}
