//! Diagnostics about a project's files.
//!
//! A [`Remark`] holds a location, a [`Code`] and arguments. Its text is `remark-<code>` in
//! `www/locales/*/remarks.ftl`, where `.meaning` gives the consequence and `.mend` the fix.

use super::diagnostic::{Diagnostic, DiagnosticCode};
use crate::primitives::order::Arrange;
use serde::Serialize;
use std::sync::Arc;

/// A location in a project file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize)]
pub struct FilePlace {
    /// The file's path in the project.
    pub file: Arc<str>,
    /// Line, from 1; 0 if it is about the file as a whole.
    pub line: u32,
    /// Column in characters, from 1; 0 if it is about the line as a whole.
    pub column: u32,
}

impl FilePlace {
    /// The location of a whole file.
    pub fn file(file: &str) -> FilePlace {
        FilePlace { file: file.into(), line: 0, column: 0 }
    }
    /// A whole line (from 1) of the same file.
    pub fn line(&self, line: u32) -> FilePlace {
        FilePlace { file: self.file.clone(), line, column: 0 }
    }
}

/// A diagnostic: an error, warning or hint about a project's files.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Remark {
    /// Where the problem is.
    pub at: FilePlace,
    /// The kind of problem.
    pub code: Code,
    /// The details, as names and values. Each [`Code`] documents its own.
    pub args: Vec<(&'static str, String)>,
}

impl Remark {
    /// The severity, which depends only on the code.
    pub fn severity(&self) -> Severity {
        self.code.severity()
    }
}

/// The severity of a diagnostic.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Severity {
    /// Something fails to start, or does not work as intended.
    Error,
    /// The project starts, but may behave unexpectedly.
    Warning,
    /// Information that needs no action.
    Hint,
}

/// A collector that removes duplicate diagnostics and limits their number.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Diagnostics(Vec<Diagnostic>);

impl Diagnostics {
    /// The limit on diagnostics, which keeps the list readable when every line has a mistake.
    const MAX: usize = 200;

    /// Codes that are reported once per set of arguments, because one fix covers every affected service.
    const ONE_CAUSE: [Code; 9] = [
        Code::UnknownImage,
        Code::CommandNotUnderstood,
        Code::ConfigMissing,
        Code::ConfigNotMounted,
        Code::SourceMissing,
        Code::EnvFileMissing,
        Code::VariableMissing,
        Code::PathOutside,
        Code::PathGuessed,
    ];

    /// Adds a diagnostic unless it is a duplicate.
    pub fn add<const N: usize>(
        &mut self,
        at: &FilePlace,
        code: Code,
        args: [(&'static str, String); N],
    ) {
        self.report(at, code.into(), args.into());
    }
    /// Like [`Diagnostics::add`], for any code.
    pub(super) fn report(
        &mut self,
        at: &FilePlace,
        code: DiagnosticCode,
        args: Vec<(&'static str, String)>,
    ) {
        let diagnostic = Diagnostic { at: at.clone(), code, args };
        let is_same = |other: &Diagnostic| {
            let is_one_cause = other.at == diagnostic.at || code.is_any(&Diagnostics::ONE_CAUSE);
            other.code == code && other.args == diagnostic.args && is_one_cause
        };
        if self.0.iter().any(is_same) {
            return;
        }
        if self.0.len() < Diagnostics::MAX {
            return self.0.push(diagnostic);
        }
        // A project with an error must not appear to have only warnings.
        let is_error = |it: &Diagnostic| it.severity() == Severity::Error;
        if is_error(&diagnostic)
            && !self.0.iter().any(is_error)
            && let Some(last) =
                self.0.iter_mut().rfind(|it| it.code != DiagnosticCode::LimitExceeded)
        {
            *last = diagnostic;
        }
        self.add_limit(at, "diagnostics", Diagnostics::MAX);
    }
    /// Reports a container that exits at the start. Services that exit in the same way share one diagnostic.
    pub(super) fn add_exit(&mut self, at: &FilePlace, service: &str, code: i32, output: &str) {
        let new = Diagnostic::container_exits(at.clone(), service, code, output);
        match self.0.iter_mut().find(|it| it.code == new.code && it.args[1..] == new.args[1..]) {
            Some(same) if same.args[0].1.split(", ").any(|it| it == service) => {}
            Some(same) => same.args[0].1.extend([", ", service]),
            None => self.report(at, new.code, new.args),
        }
    }
    /// Reports one of Slotlab's own limits, once per unit, even if the list is full.
    pub(in crate::compose) fn add_limit(&mut self, at: &FilePlace, unit: &'static str, max: usize) {
        let code = DiagnosticCode::LimitExceeded;
        if !self.0.iter().any(|it| it.code == code && it.arg("unit") == Some(unit)) {
            let args = vec![("unit", unit.to_owned()), ("max", max.to_string())];
            self.0.push(Diagnostic { at: at.clone(), code, args });
        }
    }
    /// Adds a diagnostic unless one with this code exists, so that a problem shared by all services is reported once.
    pub fn add_once<const N: usize>(
        &mut self,
        at: &FilePlace,
        code: Code,
        args: [(&'static str, String); N],
    ) {
        if !self.has(code) {
            self.add(at, code, args);
        }
    }
    /// The places of the diagnostics with this code.
    pub(super) fn places(&self, code: DiagnosticCode) -> Vec<FilePlace> {
        self.0.iter().filter(|it| it.code == code).map(|it| it.at.clone()).collect()
    }
    /// Replaces each diagnostic with the result of `precise`, or drops it on `None`.
    pub(super) fn refine(&mut self, mut precise: impl FnMut(Diagnostic) -> Option<Diagnostic>) {
        for diagnostic in std::mem::take(&mut self.0).into_iter().filter_map(&mut precise) {
            if !self.0.contains(&diagnostic) {
                self.0.push(diagnostic);
            }
        }
    }

    /// Whether there is a diagnostic about this file as a whole.
    pub fn about(&self, file: &str) -> bool {
        self.0.iter().any(|diagnostic| diagnostic.at == FilePlace::file(file))
    }
    /// Whether there is a diagnostic with this code.
    pub fn has(&self, code: Code) -> bool {
        self.0.iter().any(|diagnostic| diagnostic.code == code)
    }
    /// The diagnostics that have a released code, sorted by file and line.
    pub fn sorted(self) -> Vec<Remark> {
        self.into_diagnostics().iter().filter_map(Diagnostic::to_released).collect()
    }
    /// Like [`Diagnostics::sorted`], with every code.
    pub(super) fn into_diagnostics(mut self) -> Vec<Diagnostic> {
        self.0.arrange(|a, b| (&a.at, a.severity(), a.code).cmp(&(&b.at, b.severity(), b.code)));
        self.0
    }
}

macro_rules! codes {
    ($( $(#[$doc:meta])* $name:ident = $severity:ident $text:literal; )*) => {
        /// The kind of a diagnostic.
        ///
        /// A name in braces, such as `{port}`, stands for that entry of [`Remark::args`].
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Code { $( $(#[$doc])* $name, )* }

        impl Code {
            /// Every code, in declaration order.
            pub const ALL: &[Code] = &[$(Code::$name),*];

            /// The code's name, such as `file-too-large`. It is also the serialized form.
            pub const fn name(self) -> &'static str {
                match self { $( Code::$name => $text, )* }
            }
            /// The severity of diagnostics with this code.
            pub const fn severity(self) -> Severity {
                match self { $( Code::$name => Severity::$severity, )* }
            }
        }
    };
}

codes! {
    // -- the text
    /// A file has `{bytes}` bytes, more than `{limit}`.
    FileTooLarge = Error "file-too-large";
    /// A line contains a NUL byte or invalid UTF-8.
    NotText = Error "not-text";
    /// A line has an invisible `{character}`, with code point `{code}`, or the file is UTF-16.
    InvisibleCharacter = Error "invisible-character";
    /// Compose cannot read the file's `{encoding}`.
    EncodingRefused = Error "encoding-refused";
    /// A Markdown fence was copied with the file.
    YamlFence = Error "yaml-fence";
    /// The first line has lost the indentation that the others have.
    YamlFirstLine = Error "yaml-first-line";
    /// YAML or `lab.json` cannot be parsed; `{text}` is the parser's message.
    YamlBroken = Error "yaml-broken";
    /// A line of YAML is indented with a tab.
    YamlTab = Error "yaml-tab";
    /// YAML is nested more than `{limit}` levels deep.
    YamlTooDeep = Error "yaml-too-deep";
    /// Aliases, variables, `extends` or `include` expand beyond `{limit}` values or files.
    YamlBomb = Error "yaml-bomb";
    /// `{key}` is already defined on line `{first}`.
    DuplicateKey = Error "duplicate-key";
    /// The value of `{key}` is not of the type `{wanted}`.
    WrongType = Error "wrong-type";
    /// Not reported: the documents of a file are merged.
    SeveralDocuments = Warning "several-documents";

    // -- variables
    /// The variable `{name}` is not set, and is treated as empty.
    VariableMissing = Warning "variable-missing";
    /// The required variable `{name}` is not set; `{text}` is the message in `${NAME:?text}`.
    VariableRequired = Error "variable-required";
    /// `{text}` is not a valid variable interpolation.
    InterpolationBroken = Error "interpolation-broken";
    /// The line `{text}` of an env file is not of the form `NAME=value`.
    EnvLineBroken = Error "env-line-broken";
    /// The env file `{file}` is not in the project.
    EnvFileMissing = Error "env-file-missing";

    // -- the compose file
    /// The project has no Compose file.
    NoComposeFile = Error "no-compose-file";
    /// `{key}` refers to `{file}`, which is not in the project.
    SourceMissing = Error "source-missing";
    /// The file or service `{name}` is part of an `include` or `extends` cycle.
    SourceCircle = Error "source-circle";
    /// `{path}` is outside the project, so its contents are unknown.
    PathOutside = Warning "path-outside";
    /// The project's `{file}` is used in place of the absolute `{path}`.
    PathGuessed = Hint "path-guessed";
    /// `extends` refers to a `{service}` that is not in `{file}`.
    ExtendsMissing = Error "extends-missing";
    /// `{name}` is not a valid project name.
    ProjectNameInvalid = Error "project-name-invalid";
    /// `version:` is obsolete in Compose v2.
    VersionObsolete = Hint "version-obsolete";
    /// `{key}` is not a Compose key.
    UnknownKey = Error "unknown-key";
    /// `{key}` is valid in Compose, but is not simulated.
    KeyIgnored = Hint "key-ignored";
    /// There is no `services:`. `format` is `compose`, or `kubernetes` for a manifest.
    NoServices = Error "no-services";
    /// No service runs a Redis server.
    NoRedis = Error "no-redis";
    /// The project has `{count}` containers, more than `{limit}`.
    TooManyContainers = Error "too-many-containers";
    /// `{service}` has neither `image` nor `build`.
    ImageMissing = Error "image-missing";
    /// `{image}` is not simulated.
    UnknownImage = Hint "unknown-image";
    /// `{image}` is not pinned to a version. It runs as `{version}`, whose image is `{exact}`.
    ImageLatest = Warning "image-latest";
    /// `{image}` runs as a different version, `{version}`, whose image is `{exact}`.
    ImageOther = Hint "image-other";
    /// `{command}` in a Dockerfile's `RUN` is not simulated.
    BuildUnknown = Warning "build-unknown";
    /// `{service}` runs Sentinel, not Redis Cluster.
    Sentinel = Warning "sentinel";
    /// The service `{name}` does not exist.
    ServiceMissing = Error "service-missing";
    /// `{service}` has a circular dependency.
    DependencyCycle = Error "dependency-cycle";
    /// Another service waits for `{service}` to be healthy, but it has no health check.
    HealthcheckMissing = Error "healthcheck-missing";
    /// `{service}` belongs to the inactive `{profile}`.
    ProfileInactive = Hint "profile-inactive";
    /// Every service belongs to one of `{profiles}`, and none is active.
    ProfilesInactive = Error "profiles-inactive";
    /// The container name `{name}` is already used on line `{first}`.
    ContainerNameTwice = Error "container-name-twice";
    /// A service with several containers has the fixed container name `{name}`.
    ContainerNameScaled = Error "container-name-scaled";

    // -- networks and ports
    /// The network `{name}` is not declared in the top-level `networks:`.
    NetworkMissing = Error "network-missing";
    /// `{text}` is not a valid subnet.
    SubnetInvalid = Error "subnet-invalid";
    /// `{address}` is not in `{subnet}`.
    AddressOutside = Error "address-outside";
    /// `{address}` is already used by the container `{first}`.
    AddressTwice = Error "address-twice";
    /// `{text}` is not a valid port.
    PortInvalid = Error "port-invalid";
    /// The host port `{port}` is already published on line `{first}`.
    HostPortTwice = Error "host-port-twice";
    /// `{service}` shares another container's network, so it cannot publish ports.
    PortsWithoutNetwork = Error "ports-without-network";
    /// Publishing ports has no effect on the host network.
    PortsOnHost = Hint "ports-on-host";
    /// `{count}` servers share the network namespace of `{container}`.
    SharedNamespace = Warning "shared-namespace";
    /// `{port}` of `{service}` is published, but no server listens on it.
    PortUnused = Warning "port-unused";
    /// `{port}` is already used by the container `{first}` in the same network namespace.
    PortTwice = Error "port-twice";
    /// The client port `{port}` is published, but the bus port `{bus}` is not.
    BusPortNotPublished = Warning "bus-port-not-published";
    /// Nodes cannot reach the bus at `{address}` without the port mapping `{publish}`.
    BusPortClosed = Error "bus-port-closed";
    /// External clients are redirected to `{address}`, which exists only in Docker's network.
    AnnounceMissing = Warning "announce-missing";
    /// External clients are redirected to `{name}`, which only containers can resolve.
    AnnounceInnerName = Warning "announce-inner-name";
    /// A server announces the loopback `{address}`, which other containers cannot reach.
    AnnounceLoopback = Error "announce-loopback";
    /// The announced `{address}` is in none of the project's networks, and is taken as the host's.
    AnnounceHost = Hint "announce-host";
    /// The container `{first}` announces the same `{address}`.
    AnnounceSame = Error "announce-same";
    /// A server listens only on `{address}`, which other containers cannot reach.
    BindLoopback = Error "bind-loopback";
    /// `protected-mode` is on without a password, so other containers are refused.
    ProtectedMode = Error "protected-mode";

    // -- servers
    /// `{command}` is not simulated.
    CommandNotUnderstood = Warning "command-not-understood";
    /// The script of `{service}` exceeds the simulation limit.
    ScriptSpent = Warning "script-spent";
    /// The shell of `{service}` exits, which stops the servers in its background.
    ShellEnds = Warning "shell-ends";
    /// A script with CRLF line ends is run.
    ScriptLineEnds = Error "script-line-ends";
    /// Compose drops the rest of a command from the shell operator `{sign}` on.
    CommandCut = Warning "command-cut";
    /// A server uses TLS, which is not simulated.
    Tls = Warning "tls";
    /// The configuration at `{path}` is mounted from `{file}`, which is not in the project.
    ConfigMissing = Error "config-missing";
    /// No configuration file is mounted at `{path}`.
    ConfigNotMounted = Error "config-not-mounted";
    /// The server rejects the directive `{line}` with the error `{text}`, and does not start.
    ConfigFatal = Error "config-fatal";
    /// `replicaof` is not allowed in cluster mode.
    ReplicaofInCluster = Error "replicaof-in-cluster";
    /// With the client port `{port}`, the bus port would exceed 65535.
    PortTooHigh = Error "port-too-high";
    /// `{service}` is not in cluster mode.
    ClusterDisabled = Warning "cluster-disabled";
    /// The cluster configuration `{file}` is also used by the container `{first}`.
    NodesConfShared = Error "nodes-conf-shared";
    /// `{folder}` is also the data directory of the container `{first}`.
    DataFolderShared = Error "data-folder-shared";
    /// `cluster-node-timeout` is `{ms}`, below 500 ms.
    NodeTimeoutLow = Warning "node-timeout-low";
    /// `cluster-node-timeout` is `{ms}`, above 60,000 ms.
    NodeTimeoutHigh = Warning "node-timeout-high";
    /// A server restarts automatically with `appendonly no`, so a master can return without data.
    EmptyMasterReturns = Warning "empty-master-returns";
    /// `requirepass` without `masterauth`.
    MasterauthMissing = Error "masterauth-missing";
    /// The directives `{names}` belong to a newer version than the simulated one, and are ignored.
    DirectiveNewer = Hint "directive-newer";
    /// The directive `{line}` is valid, but its effect is not simulated.
    DirectiveNotSimulated = Hint "directive-not-simulated";

    // -- the job that makes the cluster
    /// No service runs `redis-cli --cluster create`.
    CreateMissing = Hint "create-missing";
    /// `{service}` creates the cluster once its `{nodes}` nodes have started, ready or not.
    CreateBeforeReady = Warning "create-before-ready";
    /// `--cluster create` lists addresses without a server: `{address}`, beginning with `{first}`.
    CreateUnknownNode = Error "create-unknown-node";
    /// `--cluster create` is given the hostname `{name}`, but nodes meet by IP address.
    CreateHostname = Hint "create-hostname";
    /// `{nodes}` nodes with `{replicas}` replicas per master give only `{masters}` masters.
    CreateTooFewMasters = Error "create-too-few-masters";
    /// Nothing answers the confirmation prompt of `--cluster create`.
    CreateUnconfirmed = Error "create-unconfirmed";
    /// The policy `{restart}` reruns `--cluster create`, which then finds the nodes not empty.
    CreateRestarts = Warning "create-restarts";
    /// `{container}` is in cluster mode, but `--cluster create` does not list it.
    CreateLeavesOut = Hint "create-leaves-out";
    /// The `server` field of `lab.json`, `{name}`, is not a simulated version.
    ServerUnknown = Warning "server-unknown";
    /// The servers run different `{versions}`.
    VersionsMixed = Hint "versions-mixed";
}

impl Serialize for Code {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_str(self.name())
    }
}
