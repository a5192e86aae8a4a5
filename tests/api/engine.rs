//! The public API of `export`, `node`, `script`, `sim`, `story` and `timeline`.

use slotlab::node::clients::ClientTurn;
use slotlab::words::{Argv, HostPort};

api! {
    slotlab::export, slotlab_engine::export { TRANSCRIPT, cell, folder, unzip, zip }
    slotlab::node, slotlab_engine::node {
        VERSION,
        Node impl {
            before_sleep, boot, boot_with, clients, clock_was_set, cluster, config, disk, keyspace,
            persistence, read, replication, restore_inbound, restore_link, stance, step,
        },
        Stance enum { Serves, Holds, Refuses(0) },
    }
    slotlab::node::clients, slotlab_engine::node::clients {
        ClientPause, ClientTurn,
        Blocked enum {
            Keys(wants keys until place), Replicas(wanted offset until), Paused(argv), Migration,
        },
        ChannelKind enum { Channel, Pattern, Shard },
        Client struct {
            id, peer, local, since, asked, has_asked, name, protocol, authenticated, asking,
            readonly, silence, transaction, watched, watch_broken, close_after_reply, tracking,
            never_evicted, blocked, waiting, unread, wrote_to, last_command,
        } impl {
            discard, has_deadline, is_closing, is_done, is_told_nothing, may_be_unblocked,
            next_may_not_cache,
        },
        ClientType enum { Normal, Replica, Pubsub, Master } impl { named },
        Clients struct {
            subscriptions, monitors, effects, events, ready, active_expire, kept, stats,
        } impl {
            accepted, answer_exec, begin_execution, block, blocked(_, fn(&_) -> _),
            broadcast_changes, check_output, closed, deliver_published, describe, due_for_cron,
            end_round, end_shard_channels, ended, ends_round_with_work, get, get_mut, has,
            has_blocked, invalidate, invalidate_all, is_in_transaction, is_monitor, is_subscriber,
            iter, keep_unsent, limit_kept, may_have_blocked, next_queued, note_effects, pause,
            paused, peer, publish_events, queued_has_run, reply, show, signal, stop_tracking,
            subscribe, tell_of_changes, tell_of_own_changes, tend_next, touch, touch_all,
            touch_watchers, tracking_count, type_of, unpause, unsubscribe, wait_for_keys,
            waiting_for, with_id, writable,
        },
        Dismissal enum { Orderly(0), AtOnce(0) },
        Ending enum { Done, Failed, Waits },
        Occasion struct { now, request, replicas },
        PauseKind enum { Writes, Everything },
        PausePurpose enum { Command, Shutdown },
        Queued struct { flags, keys, argv },
        Tracking struct {
            mode, redirect, no_loop, broken, caching,
        } impl {
            letters, redirect, remembers,
        },
        TrackingMode enum { Plain, OptIn, OptOut, Broadcast },
        Transaction struct { commands, broken },
        Watched struct { key, had_expired },
    }
    slotlab::node::cluster, slotlab_engine::node::cluster {
        BusTurn, DataSide, read_common,
        BusLink struct { conn, up, created },
        Cluster impl {
            accepted, add_slots, all_importing, all_migrating, assigned, before_sleep,
            begin_manual_failover, boot, bump_epoch_and_save, bus_address, check, clock_was_set,
            closed, configure, connected, counters, cron, current_epoch, del_slots, drop_packets,
            failure_reports, find, flush_slots, forget, importing, is_replica, kill_links, known,
            last_vote_epoch, links, links_memory, links_over_limit, manual_failover_is_on, me, meet,
            migrating, missed, my_master, myself, node_line, owner, peer, peers, publish, receive,
            replicate, reset, restore_inbound, restore_link, rows_for, save_config, saved_conf,
            send_buffer, set_config_epoch, set_importing, set_migrating, set_slot_owner, set_stable,
            shown_epoch, size, sleeps_at_once, state_ok, topology, unsent, verify_config_with_data,
            writable, writes_paused,
        },
        Consequence enum {
            Follow(master at), Lead, Flush, DropKeys(0), EndChannels(0),
            Deliver(channel message shard),
        },
        Counters impl { received, sent, total_received, total_sent },
        FailureReport struct { by, at },
        FoundConf struct { conf, me },
        LinkRow struct { peer, outbound, link },
        LoadedConf impl { has },
        Peer impl {
            bus_port, client_addr, config_epoch, created, data_received, fail_time, flags,
            has_failed, has_replicas, hostname, id, in_handshake, inbound, ip, is_awaited,
            is_linked, is_master, is_replica, link, master, offset, owns_slots, ping_sent,
            pong_received, port, replicas, shown_connected, slots,
        },
        PeerIx impl { MYSELF, index },
        Stamp impl { NEVER, is_set, ms, new, since },
    }
    slotlab::node::commands, slotlab_engine::node::commands {
        COMMANDS, Command, find, keys_of,
        Call struct { now, conn, argv, command, may_block, out },
        Outcome enum { Reply(0), Silent, Blocked },
    }
    slotlab::node::commands::table, slotlab_engine::node::commands::table {
        Command,
        CommandFlags impl {
            ADMIN, ALLOW_BUSY, ASKING, BLOCKING, COUNTS_LOOKUPS, DENYOOM, FAST, LOADING,
            MAY_REPLICATE, MOVABLE, NEVER_QUEUED, NONE, NOSCRIPT, NO_ASYNC_LOADING, NO_AUTH,
            NO_MANDATORY_KEYS, NO_MULTI, PROTECTED, PUBSUB, READONLY, RUNS_SCRIPT, SERVED_UNCOUNTED,
            SHARD_CHANNELS, SKIP_MONITOR, SKIP_SLOWLOG, STALE, TELLS_KEY_USE, WHILE_SUBSCRIBED,
            WRITE, has, or, words,
        },
    }
    slotlab::node::dataset, slotlab_engine::node::dataset {
        CACHED_MYSELF, tell_of_cow, tell_of_keys, tell_of_rdb, travel_time, used_memory,
        Former struct { id, until },
        History struct { id, offset, former } impl { begin, includes, rename, renew, shift },
        Saved impl { new, snapshot },
        Snapshot struct {
            keyspace, history, made, from_file,
        } impl {
            from_dataset, into_dataset, new, rdb,
        },
    }
    slotlab::node::io, slotlab_engine::node::io {
        ConnId struct { 0 } impl { connection, other },
        Effect enum {
            Connect(conn to port), SendBus(conn message), SendClient(conn data), Close(conn),
            Sleep(0), Exit(code),
        },
        Input enum {
            Cron, Connected(conn local), ConnectFailed(conn why), Accepted(conn port peer local),
            Closed(conn), Bus(conn message), Unsent(conn messages written),
            Undelivered(conn data written), Writable(conn), Client(conn data), Terminate,
        },
        Outbox struct {
            effects, facts, log, next_connection, disk_syncs, stirred, cards, scratch,
        } impl {
            close, connect(_, HostPort, _), is_routine, note, send_bus, send_client, take_packet,
        },
        Port enum { Bus, Client },
        Scratch impl { is_new_teller(_, &[()]), packet, sample, take_back },
    }
    slotlab::node::keyspace, slotlab_engine::node::keyspace {
        Keyspace impl {
            approximate_bytes, by_age, clear, clear_slot, count_in_slot, digest, digest_of,
            expiring, first_deadline, get, has_keys_in, is_empty, len, next_slot, put, remove,
            same_value, set_deadline, slot_keys, value_mut,
        },
        StreamId struct {
            ms, seq,
        } impl {
            MAX, MIN, after_first, from_bytes, from_first, next, parse, parse_open, previous,
            to_bytes,
        },
        Value enum {
            Text(0), List(0), Set(0), Hash(0), Zset(0), Stream(0),
        } impl {
            approximate_bytes, encoding, parts, type_name,
        },
    }
    slotlab::node::log, slotlab_engine::node::log {
        PID, tell,
        Level enum { Debug, Verbose, Notice, Warning },
        Line struct { level, writer, text } impl { raw, shown },
        LogFilter impl { new, replicating },
        LogWriter enum { Early, Master, Replica, Child(0), Signal, Raw },
        ServerLog struct {
            lines, filter,
        } impl {
            announce, is_heard, open, write(_, _, String), write_as(_, _, _, String),
        },
    }
    slotlab::node::persistence, slotlab_engine::node::persistence {
        DiskTurn, READY,
        Disk struct { nodes_conf, aof, aof_files, rdb, redis_conf },
        InMemory struct { keys, history },
        Persistence impl {
            before_sleep, boot, changed, changes, cron, disk, end_start, forget_changes_since, fork,
            is_starting, load, move_work(_, fn(_) -> _), propagates, received, rewrite_aof,
            rewrite_config, save_and_tell, save_in_background, saved_at, starts_until,
        },
    }
    slotlab::node::replication, slotlab_engine::node::replication {
        GETACK, SyncTurn,
        Enlisted enum { Follows, Waits, NeedsFork },
        FromMaster enum { Dataset(0), Commands(0) },
        Partners struct { master, dropped },
        Replication impl {
            acked_count, acknowledge, acks_are_asked, advance_transfer, all_caught_up, append,
            attach, begin_backlog, begin_fork, boot, bus_offset, change_id, confirm_sync,
            data_age_ms, dataset_arrived, end_fork, forget_syncs, gives_up_on_master, good_replicas,
            history, info, is_loading, is_master_link, is_replica_link, keep_unsent, leave_master,
            link_closed, link_connected, link_data, link_failed, link_is_up, loading, master,
            master_conn, master_link, may_be_copied, move_work(_, fn(_) -> _), moves_a_dataset,
            note_lost_writes, offset, ping_is_due, psync, replconf,
            replica_closed(_, _, &mut ClientTurn), replid, restore, role_reply, selects,
            send_stream, set_master, stop_replicating, syncs, tell_of_laggards, tend_master,
            tend_replicas, unsent_blocks, want_acks, wants_acks,
        },
        Syncs struct { full, partial, refused },
    }
    slotlab::node::replication::backlog, slotlab_engine::node::replication::backlog {
        Backlog impl { after, append, begin, first, holds, is_empty, len, trim },
    }
    slotlab::node::route, slotlab_engine::node::route {
        endpoint, route,
        Endpoint struct { host, port },
        Query struct {
            keys, writes, is_write_command, is_shard_pubsub, is_migrate, asking, readonly,
        },
        Route enum {
            Here, CrossSlot, TryAgain, NotServed, Down, DownForWrites, Moved(slot to), Ask(slot to),
        } impl {
            plain,
        },
    }
    slotlab::script, slotlab_engine::script {
        DIRECTIVES, PATIENCE, ScriptError, blocks, fingerprint, flaw, line, live, load_report,
        loopback, refusal, refused, rewritten, sentence, told, who, write_told,
        Block struct { comment, input, output },
        Catch impl { in_flight },
        Directive struct { name, args, says } impl { is_live },
        Runner impl { run, timeline },
        ScriptRequest enum { Act(0), Catch(0), Said(0) },
    }
    slotlab::sim, slotlab_engine::sim {
        Application, ClientId, Load, Log, PacketId, Rule, why,
        Action enum {
            Kill, Crash, KillProcess, Terminate, Stop, Start, Restart, Remove, Pause, Resume,
            LoseDisk, LosePower, Clock, AddServer, Rule, Lift, Heal, Latency, DropPacket,
            DelayPacket, DeliverNow, OpenClient, Shell, Type, Interrupt, CloseClient, Command,
            RunJob, Dial, Bytes, Took, StartLoad, StartApplication,
        },
        Cause enum { Tick, Packet(packet kind from sent_at because), Entry(0) } impl { because },
        ClientView struct { id, place, is_program, prompt, listens, writes, cut, address },
        ClockChange enum { Jump, Drift, Right },
        ContainerState enum {
            Absent, Created, Starting, Loading, Running, Asleep(0), Paused, Exited(0),
        },
        DialState enum { Opening, Open, Closed },
        Done struct { entry, client },
        Entry impl { because, fact, logged },
        EntryId struct { 0 },
        Group enum { Everyone, These, AllBut },
        Life enum {
            Created, Starting, Started, Ready, Exited(0), RestartPlanned(in_ms), NoNetworkToJoin,
            AddressInUse, PortAllocated(port), LostItsNetwork, Paused, Resumed, Removed, DiskLost,
        },
        Noted struct { id, at, who, what, cause },
        OutsideReply struct { nth, at, after, to, reply, protocol },
        PacketEvent enum { Sent(0 1), Delivered(0 1), Held(0 1) },
        PacketKind enum { Syn, SynAck, Bus(0), Request, Reply, Stream, Fin },
        PacketNote struct {
            id, kind, port, from, to, sent_at, arrives_at, mentions, about, lost_at,
        } impl {
            ended_at,
        },
        Place enum { Host, Container },
        Refusal enum {
            NoSuchContainer, AlreadyRunning, NotRunning, AlreadyPaused, NotPaused, DiskInUse,
            NotAServer, NoSuchPacket, NoSuchClient, EmptyCommand, NoKeys, NoSuchRule, NoRoom,
        },
        Report enum { Written(acknowledged unsure refused detours), Checked(0) },
        Service struct {
            spans, cut_off,
        } impl {
            answers, count(_, fn(_) -> _), is_off, new, of, owners, served, up,
        },
        Verdict enum { Drop, Reject, Reset, Slow, Lossy, Pass },
        What enum {
            Fact(0), Logged(0), Action(0), Life(0), Output(0), Reply(0), NoReply(0), Ended(0),
            Load(0), Write(0),
        },
        Who enum { Person, Container(0), Client(0) },
        World impl {
            all_on, answer_beside, answer_from, answer_of, apply, arrived, call(_, _, Argv),
            call_logged(_, _, Argv, _), clients, clock_error, container_ixs, container_of,
            door_from, events_handled, find, front_door, had_id, hang_up, has_formed, is_copying,
            is_ok_for, is_served, is_settled, is_up, is_whole, job_of, last_belief, line,
            made_within, name, name_of, new, next_event_time, node, node_id, nodes, now, open,
            packets, packets_sent, ready, ready_at, receive_reply, replies, rules, run_until, seed,
            send(_, _, Argv), server, service, spec, state, step_event, stirs, watch_packets,
            weight,
        },
        Write struct { nth, key, slot, sent_at, came },
        WriteOutcome enum { Fine, Redirected(moved asked), Refused(0), NoAnswer, Lost },
    }
    slotlab::sim::client, slotlab_engine::sim::client { DialState enum { Opening, Open, Closed } }
    slotlab::sim::docker, slotlab_engine::sim::docker {
        refusal,
        ComposeUp impl { error, hear, new, over, rows },
    }
    slotlab::sim::entry, slotlab_engine::sim::entry {
        Entry, Log, Noted, OutsideReply, PacketNote,
        Cause enum { Tick, Packet, Entry },
        Life enum {
            Created, Starting, Started, Ready, Exited, RestartPlanned, NoNetworkToJoin,
            AddressInUse, PortAllocated, LostItsNetwork, Paused, Resumed, Removed, DiskLost,
        },
        PacketEvent enum { Sent, Delivered, Held },
        PacketKind enum { Syn, SynAck, Bus, Request, Reply, Stream, Fin },
        What enum { Fact, Logged, Action, Life, Output, Reply, NoReply, Ended, Load, Write },
        Who enum { Person, Container, Client },
    }
    slotlab::sim::service, slotlab_engine::sim::service {
        Service,
        Samples struct { list } impl { look, until },
        Silence enum { Gone, Loading, Paused, Busy, Cut, NoPort, Held },
        SlotAnswer enum {
            Served, Silent(0), Refused(0), Unowned,
        } impl {
            HELD, is_read_only, is_up,
        },
        SlotSpan struct { first, last, owner, answer } impl { count },
    }
    slotlab::sim::workload, slotlab_engine::sim::workload {
        Application, Load, PROMPT, Write,
        Detours struct { moved, asked, waited, cut },
        Findings struct { lists, kept, lost, unsure_kept, strange, unreadable },
        Loss struct { key, value },
        Report enum { Written, Checked },
        RunningApplication impl { new, patience, resume, start, take_writes },
        Workload impl { new, resume, start, take_reports },
        WriteOutcome enum { Fine, Redirected, Refused, NoAnswer, Lost },
    }
    slotlab::story, slotlab_engine::story {
        Ballot struct { by, at, denial, instead, counted },
        Chapter struct { kind, at, entry, who },
        ChapterKind enum {
            Silence, Handover, Suspected, Agreed, Asks, Vote, Refusal(0), Promoted, ServedAgain,
            Returned, Migrated(0),
        } impl {
            is_afterword,
        },
        ElectionDelay struct { rank, delay, offset },
        Fault enum { Died, Stopped, Paused, CutOff, Unreached, Unheard, Handover },
        Hindrance enum {
            NoReplica, ReplicasGone(0), NoCopyYet(0), DataTooOld(0), Forbidden(0),
            FewMasters(needed of left), NotMissed, TimedOut,
        },
        Measure enum {
            Noticed, Agreed, Elected, WithoutService, AllRefused, Refused, Unanswered, Lost,
        },
        Number struct { measure, value, at },
        Outage struct { from, to },
        Reason enum { Only, OnlyLeft, Data(0 1 2), Luck(0 1 2), Chance(0 1 2), Second(0), Late(0) },
        Rival struct { who, turn, away },
        Stories impl { all, hear, read, see, told },
        Story struct {
            of, with, fault, began, slots, beside, masters, chapters, agreed, elections, outcome,
            outage, down, strict, forced, timeout, writes, over,
        } impl {
            first(_, fn(_) -> _), is_orderly, is_told, numbers, reason, settled, slot_count, until,
            voters, was(_, fn(&_) -> _), won,
        },
        StoryOutcome enum { Open, TookOver(by at), CameBack(at), Spare, Stuck(why since) },
        ToldChapter struct { title, says, line },
        ToldElection struct { candidate, epoch, at, needed, masters, away, ballots, turn, rivals },
        Writes struct { watched, refused, unanswered, lost },
    }
    slotlab::story::tell, slotlab_engine::story::tell {
        StoryPiece,
        Teller struct {
            lang, zero, now, name,
        } impl {
            ballots, began, chapter, masters, moment, names, parts, plain, reason, returned,
            setting, slots, span, stuck, summary, title,
        },
    }
    slotlab::timeline, slotlab_engine::timeline {
        LaneId,
        Answered struct { nth, at, after, to, reply, protocol },
        Branches impl { actions, others, read, to_text },
        Flaw enum {
            NotARun, Damaged, OtherForm, TooLarge, NotARecording, NoServers, TooManyContainers,
            TooManyActions, TooLong, Impossible, OutOfOrder, Refused, TooMuch,
        },
        HistoryMark struct { lane, at, played },
        LaneView struct { id, parted, horizon, actions },
        Recording struct {
            spec, seed, actions, at, fingerprint, zero, setting,
        } impl {
            check, new, read, to_json, to_link,
        },
        Setting struct { name, ready, files, lang, panels },
        Timeline impl {
            act, actions, actions_played, anchor, answers, approach, branches, current_lane,
            exchange, go_without, horizon, lanes, lay_out, log, log_of, mark, new,
            next_event(_, fn(&_) -> _), now, origin, part_again, parting,
            previous_event(_, fn(&_) -> _), recording, rest, seek, services, services_of, snapshots,
            switch, take_in, whole_log, whole_recording, world,
        },
    }
    slotlab::timeline::branches, slotlab_engine::timeline::branches {
        Branches,
        Apart impl { lane, now },
        Branch impl { lane, like },
    }
    slotlab::timeline::check, slotlab_engine::timeline::check {
        LONGEST_DAYS, MOST_ACTIONS, MOST_CONTAINERS, MOST_SERVERS,
    }
    slotlab::timeline::link, slotlab_engine::timeline::link {
        LONGEST_LINK, MARK, MOST_JSON, pack, unpack,
    }
    slotlab::timeline::setting, slotlab_engine::timeline::setting {
        MOST_BYTES, MOST_FILES, Setting,
    }
}
