//! The public API of `cli`, `compose`, `manager`, `paste` and `shell`.

api! {
    slotlab_tools {}
    slotlab_tools::cli {
        CliEnv, CliSession, CliStep, LinkId, Output,
        CliAnswer enum {
            Connected, NotConnected, Reply, Closed, Done, NotWritten, Resolved, Line, Interrupted,
        },
        OutputStream enum { Stdout, Stderr },
        Request enum { Connect, Call, Listen, Sleep, Resolve, WriteFile, ReadLine, ReadBytes },
        Then enum { Ask, Exit },
    }
    slotlab_tools::cli::args {
        ClusterCommand, ClusterOptions, Ended, Options, PASSWORD_WARNING, USAGE, atof, atoi, parse,
        reads_commands,
        ReplyFormat enum { Standard, Raw, Csv, Json },
    }
    slotlab_tools::cli::connection {
        CliConnection, LINK,
        OnFailure enum { Quiet, Tell },
    }
    slotlab_tools::cli::format { as_received, format }
    slotlab_tools::cli::help { HelpRow, command, commands, complete, help, hint, own_help }
    slotlab_tools::cli::io {
        CliEnv, CliStep, LinkId, Output,
        CliAnswer enum {
            Connected, NotConnected, Reply, Closed, Done, NotWritten, Resolved, Line, Interrupted,
        },
        OutputStream enum { Stdout, Stderr },
        Request enum { Connect, Call, Listen, Sleep, Resolve, WriteFile, ReadLine, ReadBytes },
        Then enum { Ask, Exit },
    }
    slotlab_tools::cli::issue { issue, listen }
    slotlab_tools::cli::session { CliSession }
    slotlab_tools::cli::state {
        Issue, SessionState, Setup,
        CliPhase enum { Begin, Prompt, Issue, Listen, Done },
    }
    slotlab_tools::cli::tape {
        Flow, Tape, TapeMark,
        Stop enum { Ask, Exit },
    }
    slotlab_tools::compose {
        Caller, FilePlace, Files, LabFile, Reading, Remark, pipelines, read, read_for,
        Code enum {
            FileTooLarge, NotText, YamlBroken, YamlTab, YamlTooDeep, YamlBomb, DuplicateKey,
            WrongType, SeveralDocuments, VariableMissing, VariableRequired, InterpolationBroken,
            EnvLineBroken, EnvFileMissing, NoComposeFile, SourceMissing, SourceCircle,
            ExtendsMissing, ProjectNameInvalid, VersionObsolete, UnknownKey, KeyIgnored, NoServices,
            NoRedis, TooManyContainers, ImageMissing, UnknownImage, ImageLatest, ImageOther,
            BuildUnknown, Sentinel, ServiceMissing, DependencyCycle, HealthcheckMissing,
            ProfileInactive, ProfilesInactive, ContainerNameTwice, ContainerNameScaled,
            NetworkMissing, SubnetInvalid, AddressOutside, AddressTwice, PortInvalid, HostPortTwice,
            PortsWithoutNetwork, PortsOnHost, SharedNamespace, PortUnused, PortTwice,
            BusPortNotPublished, BusPortClosed, AnnounceMissing, AnnounceInnerName,
            AnnounceLoopback, AnnounceHost, AnnounceSame, BindLoopback, ProtectedMode,
            CommandNotUnderstood, ScriptSpent, ShellEnds, ConfigMissing, ConfigNotMounted,
            ConfigFatal, ReplicaofInCluster, PortTooHigh, ClusterDisabled, NodesConfShared,
            DataFolderShared, NodeTimeoutLow, NodeTimeoutHigh, EmptyMasterReturns,
            MasterauthMissing, CreateMissing, CreateBeforeReady, CreateUnknownNode, CreateHostname,
            CreateTooFewMasters, CreateUnconfirmed, CreateRestarts, CreateLeavesOut,
        },
        Severity enum { Error, Warning, Hint },
    }
    slotlab_tools::compose::lab { LAB_FILE, LabFile }
    slotlab_tools::compose::labs { LABS, ReadyLab, find, ready, translated }
    slotlab_tools::compose::print {
        COLUMNS, UpRow, WIDEST, daemon_refuses, exited, log_line, progress, stamped, up,
        version_obsolete, warning, warnings,
        RowProgress enum { Working, Done, Failed },
    }
    slotlab_tools::compose::remark {
        FilePlace, Remark, Remarks,
        Code enum {
            FileTooLarge, NotText, YamlBroken, YamlTab, YamlTooDeep, YamlBomb, DuplicateKey,
            WrongType, SeveralDocuments, VariableMissing, VariableRequired, InterpolationBroken,
            EnvLineBroken, EnvFileMissing, NoComposeFile, SourceMissing, SourceCircle,
            ExtendsMissing, ProjectNameInvalid, VersionObsolete, UnknownKey, KeyIgnored, NoServices,
            NoRedis, TooManyContainers, ImageMissing, UnknownImage, ImageLatest, ImageOther,
            BuildUnknown, Sentinel, ServiceMissing, DependencyCycle, HealthcheckMissing,
            ProfileInactive, ProfilesInactive, ContainerNameTwice, ContainerNameScaled,
            NetworkMissing, SubnetInvalid, AddressOutside, AddressTwice, PortInvalid, HostPortTwice,
            PortsWithoutNetwork, PortsOnHost, SharedNamespace, PortUnused, PortTwice,
            BusPortNotPublished, BusPortClosed, AnnounceMissing, AnnounceInnerName,
            AnnounceLoopback, AnnounceHost, AnnounceSame, BindLoopback, ProtectedMode,
            CommandNotUnderstood, ScriptSpent, ShellEnds, ConfigMissing, ConfigNotMounted,
            ConfigFatal, ReplicaofInCluster, PortTooHigh, ClusterDisabled, NodesConfShared,
            DataFolderShared, NodeTimeoutLow, NodeTimeoutHigh, EmptyMasterReturns,
            MasterauthMissing, CreateMissing, CreateBeforeReady, CreateUnknownNode, CreateHostname,
            CreateTooFewMasters, CreateUnconfirmed, CreateRestarts, CreateLeavesOut,
        },
        Severity enum { Error, Warning, Hint },
    }
    slotlab_tools::manager {
        ManagerProcess, start, with_options,
        Process enum { Session, Manager },
    }
    slotlab_tools::manager::add_node { command }
    slotlab_tools::manager::affinity { Placement, SAME_HOST_AS_MASTER, optimise }
    slotlab_tools::manager::allocate { group_by_host, interleave, slot_ranges }
    slotlab_tools::manager::apply { configure, introduce, meet, replicate }
    slotlab_tools::manager::assign { Assignment, Pair, assign }
    slotlab_tools::manager::attempt {
        Attempt, outcome,
        Halt enum { Stop, Failed },
    }
    slotlab_tools::manager::backup { command }
    slotlab_tools::manager::balance { SlotShare, close, weigh }
    slotlab_tools::manager::call { command }
    slotlab_tools::manager::check {
        check, command,
        Blocks enum { Show, Hide },
    }
    slotlab_tools::manager::cluster { ManagedCluster, Move }
    slotlab_tools::manager::commands { INVALID_HOST, run }
    slotlab_tools::manager::create { create }
    slotlab_tools::manager::del_node { command }
    slotlab_tools::manager::findings {
        CheckFindings,
        Fix enum { No, Yes },
    }
    slotlab_tools::manager::fix_coverage { fix }
    slotlab_tools::manager::fix_open { carry_out, fix_all, refuse_if_unreachable }
    slotlab_tools::manager::glibc_rand { GlibcRand }
    slotlab_tools::manager::import { command }
    slotlab_tools::manager::info { command, show_masters }
    slotlab_tools::manager::join { agree, wait_until_joined }
    slotlab_tools::manager::load { load_cluster, load_from, load_newcomer, parse_address }
    slotlab_tools::manager::migrate { login, migrate_keys, texts }
    slotlab_tools::manager::move_slot { MoveStyle, move_slot }
    slotlab_tools::manager::node { ManagedNode, bracketed }
    slotlab_tools::manager::owners { search }
    slotlab_tools::manager::plan { plan }
    slotlab_tools::manager::print {
        log,
        PrintLevel enum { Info, Warn, Error, Success },
    }
    slotlab_tools::manager::prompt { Stdin, confirm, is_yes }
    slotlab_tools::manager::rebalance { command }
    slotlab_tools::manager::reshard { command }
    slotlab_tools::manager::reshard_plan { plan }
    slotlab_tools::manager::set_timeout { command }
    slotlab_tools::manager::shell { Failure, Job, ManagerIo, info_number }
    slotlab_tools::manager::siphash_dict { Dict, order_after_replacing, siphash_1_2 }
    slotlab_tools::paste {
        LARGEST, PasteNote, Pasted, PastedView, Summary, quarrels, read,
        PasteSource enum { Nodes, Shards, Slots, Check },
    }
    slotlab_tools::paste::lab { MOST_NODES, PastedProject, project }
    slotlab_tools::recording { Recording, Setting }
    slotlab_tools::recording::check { LONGEST_DAYS, MOST_ACTIONS, MOST_CONTAINERS, MOST_SERVERS }
    slotlab_tools::recording::link { LONGEST_LINK, MARK, MOST_JSON, pack, unpack }
    slotlab_tools::recording::setting { MOST_BYTES, MOST_FILES, Setting }
    slotlab_tools::shell {
        ScriptRun, is_program, program,
        Pause enum { Ask, Ended, Spent },
        Syscall enum { Cli, Serve, Sleep, Resolve, Now, Reach, Knock, Unknown, Forever },
        SyscallResult enum { Ended, Found, At, Done },
    }
    slotlab_tools::workload {
        Application, Detours, Findings, Load, Loss, PROMPT, RunningApplication, Workload, Write,
        Report enum { Written, Checked },
        WriteOutcome enum { Fine, Redirected, Refused, NoAnswer, Lost },
    }
}
