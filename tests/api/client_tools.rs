//! The public API of `cli`, `compose`, `manager`, `paste` and `shell`.

use slotlab::cli::tape::Flow;
use slotlab::manager::shell::ManagerIo;
use slotlab::words::Argv;

api! {
    slotlab::cli, slotlab_engine::cli {
        CliAnswer enum {
            Connected, NotConnected(0), Reply(0), Closed, Done, NotWritten(0), Resolved(0), Line(0),
            Interrupted,
        },
        CliEnv struct { term_xterm, yes_env, stdin_tty, stdout_tty },
        CliSession impl { address, prompt, refused, resume, start, with_options },
        CliStep struct { printed, then },
        LinkId struct { 0 },
        Output struct { stream, bytes },
        OutputStream enum { Stdout, Stderr },
        Request enum {
            Connect(link host port), Call(link argv), Listen(link), Sleep(0), Resolve(host),
            WriteFile(path bytes), ReadLine(prompt), ReadBytes(most),
        },
        Then enum { Ask(0), Exit(0) },
    }
    slotlab::cli::args, slotlab_engine::cli::args {
        PASSWORD_WARNING, USAGE, atof, atoi, parse, reads_commands,
        ClusterCommand struct { name, args },
        ClusterOptions struct {
            replicas, yes, search_multiple_owners, fix_with_unreachable_masters, from, from_user,
            from_pass, from_askpass, to, slots, timeout_ms, pipeline, threshold, weights, simulate,
            use_empty_masters, replace, copy, slave, master_id, only_masters, only_replicas,
        },
        Ended struct { stream, text, code },
        Options struct {
            host, port, auth, user, warn_of_auth, repeat, interval, db, follow, errors_exit, resp3,
            quoted_input, verbose, format, command, cluster, cluster_options,
        },
        ReplyFormat enum { Standard, Raw, Csv, Json },
    }
    slotlab::cli::connection, slotlab_engine::cli::connection {
        LINK,
        CliConnection struct {
            host, port, open, wanted_db, db, in_multi, db_before_multi, protocol,
        } impl {
            asking, lost, move_to, new, open, prompt, select,
        },
        OnFailure enum { Quiet, Tell },
    }
    slotlab::cli::format, slotlab_engine::cli::format { as_received, format }
    slotlab::cli::help, slotlab_engine::cli::help {
        command, commands, complete, help, hint, own_help,
        HelpRow struct { name, arguments, since, group },
    }
    slotlab::cli::io, slotlab_engine::cli::io {
        CliEnv, CliStep, LinkId, Output,
        CliAnswer enum {
            Connected, NotConnected, Reply, Closed, Done, NotWritten, Resolved, Line, Interrupted,
        },
        OutputStream enum { Stdout, Stderr },
        Request enum { Connect, Call, Listen, Sleep, Resolve, WriteFile, ReadLine, ReadBytes },
        Then enum { Ask, Exit },
    }
    slotlab::cli::issue, slotlab_engine::cli::issue { issue, listen }
    slotlab::cli::session, slotlab_engine::cli::session { CliSession }
    slotlab::cli::state, slotlab_engine::cli::state {
        CliPhase enum { Begin, Prompt, Issue(0), Listen(0), Done(ok since) },
        Issue impl { new },
        SessionState struct { setup, connection, shutdown_sent },
        Setup struct { options, format, interactive } impl { format_is_raw },
    }
    slotlab::cli::tape, slotlab_engine::cli::tape {
        Flow, TapeMark,
        Stop enum { Ask(0), Exit(0) },
        Tape impl {
            ask, begin, call(_, _, Argv), err(_, String), finish(_, _, ()), forget, new, now,
            out(_, String), print(_, _, String), record, rewind, skip<()>, step,
        },
    }
    slotlab::compose, slotlab_engine::compose {
        pipelines, read, read_for,
        Caller struct { variables, files, env_files, profiles, folder },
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
        } impl {
            ALL, name, severity,
        },
        FilePlace struct { file, line, column } impl { file, line },
        Files impl {
            compose_file, get, get_key_value, home, insert(_, _, String), insert_bytes, is_empty,
            iter, new, override_file, remove, with(_, _, String), without_common_folder,
        },
        LabFile struct {
            title, project, start_ms, utc_offset_minutes, ids, profiles, stopped, known,
        } impl {
            starts,
        },
        Reading struct { spec, configs, remarks, lab },
        Remark struct { at, code, args } impl { severity, told },
        Severity enum { Error, Warning, Hint },
    }
    slotlab::compose::lab, slotlab_engine::compose::lab { LAB_FILE, LabFile }
    slotlab::compose::labs, slotlab_engine::compose::labs {
        LABS, find, ready, translated,
        ReadyLab struct { name, title } impl { files, files_in },
    }
    slotlab::compose::print, slotlab_engine::compose::print {
        COLUMNS, WIDEST, daemon_refuses, exited, log_line, progress, stamped, up, version_obsolete,
        warning, warnings,
        RowProgress enum { Working, Done, Failed },
        UpRow struct { what, status, progress, ms },
    }
    slotlab::compose::remark, slotlab_engine::compose::remark {
        FilePlace, Remark,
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
        Remarks impl { about, add(_, _, _, [_; 0]), add_once(_, _, _, [_; 0]), has, sorted },
        Severity enum { Error, Warning, Hint },
    }
    slotlab::manager, slotlab_engine::manager {
        start, with_options,
        ManagerProcess impl { resume, start },
        Process enum { Session(0), Manager(0) } impl { address, new, resume, start },
    }
    slotlab::manager::add_node, slotlab_engine::manager::add_node { command }
    slotlab::manager::affinity, slotlab_engine::manager::affinity {
        SAME_HOST_AS_MASTER, optimise,
        Placement impl { masters, new, score },
    }
    slotlab::manager::allocate, slotlab_engine::manager::allocate {
        group_by_host, interleave, slot_ranges,
    }
    slotlab::manager::apply, slotlab_engine::manager::apply {
        configure, introduce, meet, replicate,
    }
    slotlab::manager::assign, slotlab_engine::manager::assign {
        Pair, assign,
        Assignment struct { pairs, extra },
    }
    slotlab::manager::attempt, slotlab_engine::manager::attempt {
        Attempt, outcome,
        Halt enum { Stop(0), Failed },
    }
    slotlab::manager::backup, slotlab_engine::manager::backup { command }
    slotlab::manager::balance, slotlab_engine::manager::balance {
        close, weigh,
        SlotShare struct { node, slots, weight, balance },
    }
    slotlab::manager::call, slotlab_engine::manager::call { command }
    slotlab::manager::check, slotlab_engine::manager::check {
        check, command,
        Blocks enum { Show, Hide },
    }
    slotlab::manager::cluster, slotlab_engine::manager::cluster {
        ManagedCluster struct {
            nodes, unreachable_masters, free_link,
        } impl {
            addresses, covered, find, masters, moved, uncovered, with_fewest_replicas,
        },
        Move struct { slot, source, target },
    }
    slotlab::manager::commands, slotlab_engine::manager::commands { INVALID_HOST, run }
    slotlab::manager::create, slotlab_engine::manager::create { create }
    slotlab::manager::del_node, slotlab_engine::manager::del_node { command }
    slotlab::manager::findings, slotlab_engine::manager::findings {
        CheckFindings struct { in_order, errors },
        Fix enum { No, Yes },
    }
    slotlab::manager::fix_coverage, slotlab_engine::manager::fix_coverage { fix }
    slotlab::manager::fix_open, slotlab_engine::manager::fix_open {
        carry_out, fix_all, refuse_if_unreachable,
    }
    slotlab::manager::glibc_rand, slotlab_engine::manager::glibc_rand {
        GlibcRand impl { draw, index, new },
    }
    slotlab::manager::import, slotlab_engine::manager::import { command }
    slotlab::manager::info, slotlab_engine::manager::info { command, show_masters }
    slotlab::manager::join, slotlab_engine::manager::join { agree, wait_until_joined }
    slotlab::manager::load, slotlab_engine::manager::load {
        load_cluster, load_from, load_newcomer, parse_address,
    }
    slotlab::manager::migrate, slotlab_engine::manager::migrate { login, migrate_keys, texts }
    slotlab::manager::move_slot, slotlab_engine::manager::move_slot {
        move_slot,
        MoveStyle struct { line, dots, cold, tell_errors } impl { COLD, FIX, REBALANCE, RESHARD },
    }
    slotlab::manager::node, slotlab_engine::manager::node {
        bracketed,
        ManagedNode struct {
            link, host, port, bus_port, id, flags, is_slave, is_lost, replicates, slots, slot_count,
            replica_count, migrating, importing, epoch, dirty,
        } impl {
            address, describe, friend, give, new, read_own_line,
        },
    }
    slotlab::manager::owners, slotlab_engine::manager::owners { search }
    slotlab::manager::plan, slotlab_engine::manager::plan { plan }
    slotlab::manager::print, slotlab_engine::manager::print {
        log,
        PrintLevel enum { Info, Warn, Error, Success },
    }
    slotlab::manager::prompt, slotlab_engine::manager::prompt {
        confirm, is_yes,
        Stdin impl { ask },
    }
    slotlab::manager::rebalance, slotlab_engine::manager::rebalance { command }
    slotlab::manager::reshard, slotlab_engine::manager::reshard { command }
    slotlab::manager::reshard_plan, slotlab_engine::manager::reshard_plan { plan }
    slotlab::manager::set_timeout, slotlab_engine::manager::set_timeout { command }
    slotlab::manager::shell, slotlab_engine::manager::shell {
        Failure, info_number,
        Job struct { options, colour, yes } impl { cluster_args, is_fix },
        ManagerIo struct {
            job, tape,
        } impl {
            call(_, _, Argv), call_for_text(_, _, Argv), connect, count_keys, delete_slot,
            each(_, &[()], fn(&mut ManagerIo, &()) -> Flow<Option<()>>), entry_address,
            error(_, String), exit<()>, info(_, String), is_served, node_error, ok(_, String),
            once(_, fn(&mut ManagerIo) -> Flow<()>), order(_, _, Argv), plain(_, String), report,
            set_owner, set_slot, set_stable, show_nodes, warn(_, String), with_most_keys,
        },
    }
    slotlab::manager::siphash_dict, slotlab_engine::manager::siphash_dict {
        order_after_replacing, siphash_1_2,
        Dict impl { find, keys, new, replace },
    }
    slotlab::paste, slotlab_engine::paste {
        LARGEST, quarrels, read,
        PasteNote struct { line, id, args } impl { told },
        PasteSource enum { Nodes, Shards, Slots, Check },
        Pasted struct { views, notes } impl { best, join },
        PastedView struct { source, line, known, current_epoch, last_vote_epoch } impl { teller },
        Summary struct {
            source, views, nodes, masters, failed, open, lost, free, alone,
        } impl {
            nothing, of, told,
        },
    }
    slotlab::paste::lab, slotlab_engine::paste::lab {
        MOST_NODES, project,
        PastedProject struct { files, notes },
    }
    slotlab::shell, slotlab_engine::shell {
        is_program, program,
        Pause enum { Ask(0), Ended(0), Spent },
        ScriptRun impl { files, go, guessing, hear, new, take_printed },
        Syscall enum {
            Cli(argv input password shown), Serve(argv folder background), Sleep(0), Resolve(0),
            Now, Reach(0), Knock(host port), Unknown(0), Forever,
        },
        SyscallResult enum { Ended(code out err), Found(0), At(0), Done(0) } impl { says },
    }
}
