//! `kubectl get pods -o wide`: which worker node each pod runs on.
//!
//! A row is recognized by its own fields, so the header may be missing, as after `grep`. Only custom columns need one.

use std::net::IpAddr;

const NONE: &str = "<none>";

/// A row of the table.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Pod {
    namespace: String,
    pub(super) name: String,
    pub(super) ip: String,
    /// `None` if the pod is not scheduled.
    pub(super) worker: Option<String>,
    pub(super) is_running: bool,
}

/// Reads the rows, and empties the table's lines.
pub(super) fn take(lines: &mut [&str]) -> Vec<Pod> {
    let (mut pods, mut header) = (Vec::new(), Vec::new());
    for line in lines {
        let fields = line.split(|c: char| c.is_whitespace() || "|`\"".contains(c));
        let fields: Vec<&str> = fields.filter(|field| !field.is_empty()).collect();
        if fields.contains(&"NODE") && (fields.contains(&"IP") || fields.contains(&"NAME")) {
            (header, *line) = (fields, "");
        } else if let Some(pod) = wide_row(&fields).or_else(|| custom_row(&header, &fields)) {
            pods.push(pod);
            *line = "";
        } else {
            header.clear();
        }
    }
    pods
}

/// `[NAMESPACE] NAME READY STATUS RESTARTS AGE IP NODE ...`, where RESTARTS may be `2 (3d ago)`.
fn wide_row(fields: &[&str]) -> Option<Pod> {
    let is_count = |text: &str| text.parse::<u8>().is_ok();
    let is_ready = |it: &&str| it.split_once('/').is_some_and(|(a, b)| is_count(a) && is_count(b));
    let ready = fields.iter().position(is_ready)?;
    let ip = ready + 4 + fields.iter().skip(ready + 4).take(3).position(|it| is_ip(it))?;
    let namespace = ready.checked_sub(2).map_or("", |at| fields[at]);
    let name = fields[ready.checked_sub(1)?];
    pod([namespace, name, fields[ready + 1], fields[ip], fields.get(ip + 1)?])
}

fn custom_row(header: &[&str], fields: &[&str]) -> Option<Pod> {
    if header.len() != fields.len() {
        return None;
    }
    let field = |name: &str| header.iter().position(|it| *it == name).map(|at| fields[at]);
    let [namespace, name] = ["NAMESPACE", "NAME"].map(|it| field(it).unwrap_or_default());
    let status = field("STATUS").unwrap_or("Running");
    pod([namespace, name, status, field("IP").unwrap_or(NONE), field("NODE")?])
}

fn pod([namespace, name, status, ip, worker]: [&str; 5]) -> Option<Pod> {
    let name = name.strip_prefix("pod/").unwrap_or(name);
    let is_name = |it: &str| it.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
    (is_ip(ip) && is_name(name) && (worker == NONE || is_name(worker))).then(|| Pod {
        namespace: namespace.into(),
        name: name.into(),
        ip: ip.into(),
        worker: (worker != NONE).then(|| worker.into()),
        is_running: status == "Running",
    })
}

fn is_ip(field: &str) -> bool {
    field == NONE || field.parse::<IpAddr>().is_ok()
}

/// The pod with this IP address or DNS name (`cache-0.cache.prod.svc`).
pub(super) fn at<'a>(pods: &'a [Pod], host: &str) -> Option<&'a Pod> {
    let name = host.split('.').next().filter(|name| !name.is_empty())?;
    let in_namespace = |pod: &Pod| host.split('.').nth(2).is_none_or(|it| it == pod.namespace);
    find(pods, &|pod| {
        pod.ip == host || pod.name == name && (pod.namespace.is_empty() || in_namespace(pod))
    })
}

/// The matching pod, unless the matches are on different workers. A finished pod still shows an address that a running
/// one may have taken over.
pub(super) fn find<'a>(pods: &'a [Pod], matches: &dyn Fn(&Pod) -> bool) -> Option<&'a Pod> {
    let mut found: Vec<&Pod> = pods.iter().filter(|pod| matches(pod)).collect();
    if found.iter().any(|pod| pod.is_running) {
        found.retain(|pod| pod.is_running);
    }
    found.first().copied().filter(|first| found.iter().all(|pod| pod.worker == first.worker))
}
