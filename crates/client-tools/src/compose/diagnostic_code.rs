//! The kinds of problems that a Compose project can have.
//!
//! The text of a code is `diagnostic-<name>` in `www/locales/*/diagnostics.ftl`, where `.meaning` gives the consequence and
//! `.fix` the fix.

/// The severity of a diagnostic.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Severity {
    /// Something fails to start, or does not work as intended.
    Error,
    /// The project starts, but may behave unexpectedly.
    Warning,
    /// Information that needs no action.
    Hint,
}

macro_rules! codes {
    ($( $(#[$doc:meta])* $name:ident = $severity:ident $text:literal; )*) => {
        /// The kind of a diagnostic. Diagnostics of one place and severity are listed in this order.
        ///
        /// A name in braces, such as `{port}`, stands for that entry of [`Diagnostic::args`](super::Diagnostic::args).
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum DiagnosticCode { $( $(#[$doc])* $name, )* }

        impl DiagnosticCode {
            /// Every code, in declaration order.
            pub const ALL: &[DiagnosticCode] = &[$(DiagnosticCode::$name),*];

            /// The code's name, such as `file-too-large`.
            pub const fn name(self) -> &'static str {
                match self { $( DiagnosticCode::$name => $text, )* }
            }
            /// The severity of diagnostics with this code.
            pub const fn severity(self) -> Severity {
                match self { $( DiagnosticCode::$name => Severity::$severity, )* }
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
    /// There is no `services:`.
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

    // -- limits, and problems with a more precise cause
    /// The project exceeds Slotlab's limit of `{max}` `{unit}`, and the rest is left out.
    LimitExceeded = Warning "limit-exceeded";
    /// The file is a Kubernetes manifest.
    KubernetesManifest = Error "kubernetes-manifest";
    /// `{key}` names `{file}` as the output of `--cluster create`, but it is not in the project.
    CreateOutputMissing = Error "create-output-missing";
    /// The output that `{key}` names lacks the list of nodes, or has shortened node IDs.
    CreateOutputIncomplete = Error "create-output-incomplete";
    /// The output that `{key}` names lists other nodes than the project has.
    CreateOutputNodes = Error "create-output-nodes";
    /// The project's `--cluster create` cannot produce the pairs in the output that `{key}` names.
    CreateOutputPairs = Error "create-output-pairs";
    /// `{address}`, an argument of `--cluster create`, is not `host:port`.
    CreateInvalidAddress = Error "create-invalid-address";
    /// A line break ends a command, so `{word}`, one of its arguments, is run as a command.
    CommandSplit = Error "command-split";
    /// The server rejects the directive `{line}`, which has a shell variable.
    ConfigVariable = Error "config-variable";
    /// A server must listen on `{address}`, which its container does not have.
    BindForeign = Error "bind-foreign";
    /// A real server exits because of `{directive}`, and prints `{reason}`.
    StartFails = Error "start-fails";
    /// The volume `{volume}` is not declared under the top-level `volumes:`.
    VolumeUndefined = Error "volume-undefined";
    /// `{name}` is not declared under the top-level `{section}`, which is `configs` or `secrets`.
    DefinitionMissing = Error "definition-missing";
    /// Compose refuses the value of `{key}`, and would accept `{example}`.
    ValueInvalid = Error "value-invalid";
    /// `{subnet}` overlaps the subnet of the network `{first}`.
    SubnetOverlap = Error "subnet-overlap";
    /// The command of `{service}` needs `{program}`, which `{image}` lacks.
    ProgramMissing = Error "program-missing";
    /// Another service waits for `{service}` to be healthy, but its check always fails with `{reason}`.
    HealthcheckFails = Error "healthcheck-fails";
    /// The mapping under `{key}` lacks the required key `{name}`.
    KeyMissing = Error "key-missing";
    /// A service has both `{key}` and `{other}`, which exclude each other.
    KeyConflict = Error "key-conflict";
    /// A list has `{item}` twice, first on line `{first}`.
    DuplicateItem = Error "duplicate-item";
    /// The containers of `{service}` exit at the start with `{code}`, after printing `{text}`.
    ContainerExits = Error "container-exits";
    /// The server of `{service}` never starts, although no container has exited.
    ServerNotStarted = Error "server-not-started";
    /// There is no cluster, and the job of `{service}` has exited with `{code}` after printing `{text}`.
    JobFails = Error "job-fails";
    /// There is no cluster, and the job of `{service}` does not end. It last printed `{text}`.
    JobWaits = Error "job-waits";
    /// `replica-priority` is set, which only Sentinel reads.
    ReplicaPriority = Warning "replica-priority";
}

impl DiagnosticCode {
    /// Whether it is one of these codes.
    pub fn is_any(self, codes: &[DiagnosticCode]) -> bool {
        codes.contains(&self)
    }
}
