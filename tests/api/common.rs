//! The public API of `say`, `shapes` and `words`.

use slotlab::words::Host;
use slotlab::words::resp::RespChunk;

api! {
    slotlab {}
    slotlab::say, slotlab::seam::say, slotlab_engine::say, slotlab_seam::say {
        built_in, does, fact, fetch_with, ids, moment, nearest_first, seconds, since, text, why,
        word,
        Arg enum { Text(0), Count(0) },
        Lang enum { En, Ko } impl { ALL, of_tag, tag },
        StoryPiece struct { text, at },
    }
    slotlab::shapes, slotlab::seam::shapes, slotlab_engine::shapes, slotlab_seam::shapes {
        Card struct { node, ip, port, bus_port } impl { named },
        CardNo impl { FIRST, index },
        Cards impl { get, number },
        Config struct {
            port, bind, bind_source_addr, cluster_enabled, cluster_config_file,
            cluster_node_timeout, cluster_port, replica_validity_factor, migration_barrier,
            allow_replica_migration, require_full_coverage, replica_no_failover,
            allow_reads_when_down, allow_pubsubshard_when_down, link_sendbuf_limit, announce_ip,
            announce_hostname, announce_port, announce_bus_port, replica_announce_ip,
            replica_announce_port, replica_announced, preferred_endpoint_type, appendonly,
            appendfsync, save, repl_diskless_sync, repl_diskless_sync_delay,
            repl_ping_replica_period, repl_timeout, repl_backlog_size, repl_backlog_ttl,
            replica_serve_stale_data, replica_read_only, min_replicas_to_write,
            min_replicas_max_lag, shutdown_timeout, hz, enable_debug_command, requirepass,
            masterauth, client_output_limits, query_buffer_limit, max_bulk_len, max_clients,
            idle_timeout, tracking_table_max_keys, slowlog_slower_than, slowlog_max_len,
            notify_keyspace_events, file, others,
        } impl {
            apply, bus_port, check, endpoint_name, get, misfit, oldest_data, read, set, voting_time,
        },
        ContainerIx struct { 0 },
        Epoch struct { 0 } impl { next },
        Fact enum {
            Started(role), Refused(text), OwnAddress(ip), HandshakeStarted(ip port),
            NodeJoined(peer), HandshakeExpired(ip port), AddressChanged(peer ip port),
            AddressLost(peer), Forgotten(peer), LinkOverLimit(peer outbound bytes), Pfail(peer),
            PfailCleared(peer), FailureReported(peer by), Fail(peer reports needed),
            FailHeard(peer from), FailCleared(peer why), StateOk, StateFail(why),
            EpochBumped(epoch), EpochCollision(peer epoch), SlotsMoved(to first count epoch),
            StaleClaim(peer owner), DirtyKeysDeleted(count), SlotAdopted(slot),
            SlotHeldForOther(slot owner), RoleSeen(peer role), BecameReplica(master why),
            ElectionScheduled(delay rank offset), RankUpdated(rank added),
            ElectionStarted(epoch needed), Voted(candidate epoch), VoteDenied(candidate why),
            VoteReceived(from votes needed), ElectionWon(epoch), Promoted(epoch slots),
            CannotFailOver(why), ManualRequested(mode), ManualPaused(replica), ManualOffset(offset),
            ManualCaughtUp, ManualTimedOut, Migrating(to), SyncStarted(master),
            PartialResync(replica bytes), FullResync(replica why), SyncDelayed(seconds),
            SyncDone(master replid offset full), ClientOverLimit(class address bytes),
            MasterLinkDown(offset), ReplicaLost(replica), WriteLost(key), Loaded(keys from),
            StartedEmpty,
        },
        Message struct { header, body, cards } impl { about, gossip, kind, wire_len },
        NodeLine struct {
            id, address, flags, master, ping_sent, pong_received, config_epoch, connected, slots,
            open,
        },
        Spec struct {
            project, start, networks, namespaces, containers, host, known, latency, disk_sync,
            wake_up,
        } impl {
            add_beside, address_of, check, container, find, is_fresh, is_plain, loopback,
            machine_of, servers,
        },
        Topology struct { nodes } impl { myself, node },
    }
    slotlab::shapes::action, slotlab::seam::shapes::action, slotlab_engine::shapes::action,
    slotlab_seam::shapes::action {
        Action enum {
            Kill(0), Crash(0), KillProcess(0), Terminate(0), Stop(0), Start(0), Restart(0),
            Remove(node volumes), Pause(0), Resume(0), LoseDisk(0), LosePower(0),
            Clock(node change), AddServer(like), Rule(0), Lift(0), Heal, Latency(0), DropPacket(0),
            DelayPacket(0 1), DeliverNow(0), OpenClient(at argv), Shell(at line), Type(client line),
            Interrupt(0), CloseClient(0), Command(node argv), RunJob(at argv stdin), Dial(to),
            Bytes(client bytes), Took(client bytes), StartLoad(at door load),
            StartApplication(at door application),
        } impl {
            container, partition,
        },
        ClientId struct { 0 },
        ClockChange enum { Jump(0), Drift(0), Right },
        Group enum { Everyone, These(0), AllBut(0) } impl { all_but(Vec<_>), has, of(Vec<_>) },
        PacketId struct { 0 },
        Place enum { Host, Container(0) },
        Refusal enum {
            NoSuchContainer(0), AlreadyRunning(0), NotRunning(0), AlreadyPaused(0), NotPaused(0),
            DiskInUse(0), NotAServer(0), NoSuchPacket(0), NoSuchClient(0), EmptyCommand, NoKeys,
            NoSuchRule, NoRoom,
        },
        Rule struct { from, to, port, verdict, both_ways } impl { matches },
        Verdict enum { Drop, Reject, Reset, Slow(0), Lossy(0), Pass },
    }
    slotlab::shapes::card, slotlab::seam::shapes::card, slotlab_engine::shapes::card,
    slotlab_seam::shapes::card {
        Card, CardNo, Cards,
    }
    slotlab::shapes::config, slotlab::seam::shapes::config, slotlab_engine::shapes::config,
    slotlab_seam::shapes::config {
        Config, DIRECTIVES, directive, memory, strict_integer,
        Allowed enum { No, Yes, Local } impl { includes },
        AppendFsync enum { Always, EverySec, No },
        ClientClass enum { Normal, Replica, Pubsub } impl { ALL, word },
        Complaint enum {
            Unknown, ModuleWithoutValue, WrongCount, NotBool, NotInteger, NotMemory,
            NotMemoryOrPercent, OutOfRange(min max), NotOneOf(0), NotHostname, HostnameTooLong,
            CannotBind, SavePoints, SaveAndNot, EventClass, LimitWords, LimitClass, LimitNumbers,
            Immutable, Protected, ReplicaOfInCluster, PortTooHigh,
        },
        ConfigDirective struct { name, alias, shape, when } impl { is_called },
        ConfigFile enum { None, Ours, NotOurs },
        EndpointType enum { Ip, Hostname, UnknownEndpoint },
        Events impl { has, tell },
        Mutability enum { Anytime, AtStart, Protected },
        OutputLimit struct { hard, soft, seconds },
        OutputLimits impl { of },
        Shape enum {
            Bool, Integer(min max), Memory, MemoryFrom(0), MemoryOrPercent, OneOf(0), Shutdown(0),
            Events, Text, Hostname, Addresses, SavePoints, OutputLimits, List,
        },
    }
    slotlab::shapes::config::table, slotlab::seam::shapes::config::table,
    slotlab_engine::shapes::config::table, slotlab_seam::shapes::config::table {
        ConfigDirective, DIRECTIVES,
        Mutability enum { Anytime, AtStart, Protected },
    }
    slotlab::shapes::fact, slotlab::seam::shapes::fact, slotlab_engine::shapes::fact,
    slotlab_seam::shapes::fact {
        CannotWhy enum { DataTooOld, WaitingDelay, Expired, WaitingVotes },
        ClearedWhy enum { ReplicaReachable, MasterWithoutSlots, NobodyServesItsSlots },
        Denial enum {
            IAmReplica, NoSlots, StaleEpoch(asked current), AlreadyVoted(epoch), CandidateIsMaster,
            MasterUnknown, MasterIsUp, VotedRecently(wait), NewerClaim(slot have asked),
        },
        DiskKind enum { Aof, Rdb },
        DownWhy enum {
            SlotUnassigned(slot), SlotOwnerFailed(slot owner), Minority(reachable needed),
        },
        Fact enum {
            Started, Refused, OwnAddress, HandshakeStarted, NodeJoined, HandshakeExpired,
            AddressChanged, AddressLost, Forgotten, LinkOverLimit, Pfail, PfailCleared,
            FailureReported, Fail, FailHeard, FailCleared, StateOk, StateFail, EpochBumped,
            EpochCollision, SlotsMoved, StaleClaim, DirtyKeysDeleted, SlotAdopted, SlotHeldForOther,
            RoleSeen, BecameReplica, ElectionScheduled, RankUpdated, ElectionStarted, Voted,
            VoteDenied, VoteReceived, ElectionWon, Promoted, CannotFailOver, ManualRequested,
            ManualPaused, ManualOffset, ManualCaughtUp, ManualTimedOut, Migrating, SyncStarted,
            PartialResync, FullResync, SyncDelayed, SyncDone, ClientOverLimit, MasterLinkDown,
            ReplicaLost, WriteLost, Loaded, StartedEmpty,
        },
        FullWhy enum { FirstSync, OtherHistory, BeyondMyHistory, NotInBacklog },
        ManualMode enum { Default, Force, Takeover },
        ReplicaWhy enum { Told, LostItsSlots, MasterLostItsSlots, MasterIsReplica, Migrated },
        Role enum { Master, Replica },
    }
    slotlab::shapes::files, slotlab::seam::shapes::files, slotlab_engine::shapes::files,
    slotlab_seam::shapes::files {
        Files, clean, is_noise, unzip, zip,
    }
    slotlab::shapes::flaw, slotlab::seam::shapes::flaw, slotlab_engine::shapes::flaw,
    slotlab_seam::shapes::flaw {
        Flaw enum {
            NotARun, Damaged, OtherForm(form), TooLarge(most), NotARecording(0), NoServers,
            TooManyContainers(count most), TooManyActions(most), TooLong(days), Impossible(0),
            OutOfOrder(nth), Refused(nth who refusal), TooMuch,
        },
    }
    slotlab::shapes::history, slotlab::seam::shapes::history, slotlab_engine::shapes::history,
    slotlab_seam::shapes::history {
        MARK, MOST_FILES, MOST_JSON,
        LaneId struct { 0 },
    }
    slotlab::shapes::message, slotlab::seam::shapes::message, slotlab_engine::shapes::message,
    slotlab_seam::shapes::message {
        Epoch, Message,
        Body enum {
            Ping(0), Pong(0), Meet(0), Fail(0), AuthRequest, AuthAck,
            Update(node config_epoch slots), MfStart, Publish(channel message shard),
        },
        Flags struct {
            0,
        } impl {
            FAIL, HANDSHAKE, MASTER, MEET, MIGRATE_TO, MYSELF, NOADDR, NOFAILOVER, PFAIL, REPLICA,
            WORDS, has, insert, only, remove, with, without,
        },
        Gossip struct { card, ping_sent_s, pong_received_s, flags },
        Header struct {
            sender, current_epoch, config_epoch, offset, slots, master, announced_ip, port,
            bus_port, flags, state_ok, paused, force_ack, hostname,
        },
        HeaderCards struct { sender, owner },
        MessageKind enum {
            Ping, Pong, Meet, Fail, Publish, AuthRequest, AuthAck, Update, MfStart, PublishShard,
        } impl {
            ALL, number,
        },
    }
    slotlab::shapes::spec, slotlab::seam::shapes::spec, slotlab_engine::shapes::spec,
    slotlab_seam::shapes::spec {
        ContainerIx, Spec,
        Container struct {
            service, name, namespace, depends_on, restart, program, inside, down, variables,
        } impl {
            has_own_disk, volume,
        },
        Dependency struct { on, until },
        Latency struct { base_us, jitter_us },
        Namespace struct { owner, addresses, drawn, published, names } impl { host },
        NamespaceIx struct { 0 },
        Network struct { name, subnet, prefix, gateway },
        NetworkIx struct { 0 },
        Port enum { Bus, Client },
        Program enum { Server(0), Cli(argv stdin sleep), Shell(0), Other(image) },
        Publish struct { host_ip, host_port, container_port },
        Restart enum { No, Always, UnlessStopped, OnFailure(0) },
        Server struct { config, disk, node_id, nodes_conf, fatal, aborts },
        Until enum { Started, Healthy(interval), Completed },
        Wait struct { base_us, half_us } impl { draw, none },
    }
    slotlab::shapes::start, slotlab::seam::shapes::start, slotlab_engine::shapes::start,
    slotlab_seam::shapes::start {
        Start struct { argv, input, variables, folder, files, hostname, addresses },
    }
    slotlab::shapes::stream, slotlab::seam::shapes::stream, slotlab_engine::shapes::stream,
    slotlab_seam::shapes::stream {
        ClientData enum {
            Request(0), Bytes(0), Reply(reply protocol), Stream(0),
        } impl {
            wire_len,
        },
        Dataset struct { 0 },
        ReplData enum {
            FullResync(replid offset), Continue(replid), Dataset(0), Commands(commands bytes),
            Newline,
        },
    }
    slotlab::shapes::topology, slotlab::seam::shapes::topology, slotlab_engine::shapes::topology,
    slotlab_seam::shapes::topology {
        NodeLine, Topology, as_own,
        Address struct { ip, port, bus_port, hostname },
        NotATopology struct { field, text },
        OpenSlot struct { slot, way, peer },
        SlotDirection enum { Migrating, Importing },
    }
    slotlab::shapes::workload, slotlab::seam::shapes::workload, slotlab_engine::shapes::workload,
    slotlab_seam::shapes::workload {
        Application struct { every, keys, patience, seed },
        Load struct { writes, keys, every, seed },
    }
    slotlab::words, slotlab::seam::words, slotlab_engine::words, slotlab_seam::words {
        from_json,
        Argv impl { encoded_len, name, new(Vec<String>) },
        Host enum { Ip(0), Name(0) } impl { ip, read },
        HostPort impl { host, new(Host, _), port },
        Millis struct { 0 } impl { from_s, micros },
        NodeId struct { 0 } impl { ZERO, from_hex, random },
        ReplId struct { 0 } impl { ZERO, from_hex, random },
        Reply enum {
            Simple(0), Error(0), Int(0), Bulk(0), Verbatim(0), Nil, NilArray, Array(0), Map(0),
            ByProtocol(0), Said(0 1), Set(0), Double(0), Push(0),
        } impl {
            OK, as_error, bulk(String), encode, encode_into, encoded_len, error(String),
            pairs(Vec<_>), pieces(_, _, &mut fn(RespChunk)),
        },
        Rng impl { below, bytes20, new, next_u64 },
        Seed struct { 0 },
        Slot impl { COUNT, all, index, new, number, of },
        SlotSet impl {
            EMPTY, contains, insert, insert_range, is_empty, iter, len, of_ranges, ranges, remove,
            without,
        },
        Time struct {
            0,
        } impl {
            LATEST_START, from_unix_ms, from_unix_s, micros_since, plus_micros, since, unix_ms,
            unix_s,
        },
    }
    slotlab::words::argv, slotlab::seam::words::argv, slotlab_engine::words::argv,
    slotlab_seam::words::argv {
        Argv,
    }
    slotlab::words::glob, slotlab::seam::words::glob, slotlab_engine::words::glob,
    slotlab_seam::words::glob {
        matches,
    }
    slotlab::words::host, slotlab::seam::words::host, slotlab_engine::words::host,
    slotlab_seam::words::host {
        HostPort,
        Host enum { Ip, Name },
        Name impl { as_str },
    }
    slotlab::words::id, slotlab::seam::words::id, slotlab_engine::words::id,
    slotlab_seam::words::id {
        NodeId, NotAnId, ReplId,
    }
    slotlab::words::order, slotlab::seam::words::order, slotlab_engine::words::order,
    slotlab_seam::words::order {
        Arrange, Gather, Sorted,
    }
    slotlab::words::quote, slotlab::seam::words::quote, slotlab_engine::words::quote,
    slotlab_seam::words::quote {
        for_shell, is_space, quoted, split,
    }
    slotlab::words::quote::serde_bytes, slotlab::seam::words::quote::serde_bytes,
    slotlab_engine::words::quote::serde_bytes, slotlab_seam::words::quote::serde_bytes {
        deserialize, serialize,
    }
    slotlab::words::request, slotlab::seam::words::request, slotlab_engine::words::request,
    slotlab_seam::words::request {
        Limits struct { must_log_in, largest_bulk },
        Malformed enum {
            InlineTooBig, UnbalancedQuotes, CountTooBig, InvalidCount, UnauthenticatedCount,
            BulkCountTooBig, NoDollar(0), InvalidBulk, UnauthenticatedBulk,
        } impl {
            text,
        },
        Requests impl { feed, next, rest },
    }
    slotlab::words::resp, slotlab::seam::words::resp, slotlab_engine::words::resp,
    slotlab_seam::words::resp {
        Protocol enum { Resp2, Resp3 },
        Reply enum {
            Simple, Error, Int, Bulk, Verbatim, Nil, NilArray, Array, Map, ByProtocol, Said, Set,
            Double, Push,
        },
        RespChunk enum { Small(0), Whole(0) },
    }
    slotlab::words::rng, slotlab::seam::words::rng, slotlab_engine::words::rng,
    slotlab_seam::words::rng {
        Rng, Seed,
    }
    slotlab::words::slot, slotlab::seam::words::slot, slotlab_engine::words::slot,
    slotlab_seam::words::slot {
        Slot, SlotSet, hash_tag,
    }
    slotlab::words::summary, slotlab::seam::words::summary, slotlab_engine::words::summary,
    slotlab_seam::words::summary {
        find, of,
    }
    slotlab::words::time, slotlab::seam::words::time, slotlab_engine::words::time,
    slotlab_seam::words::time {
        Millis, Time,
    }
    slotlab::words::token, slotlab::seam::words::token, slotlab_engine::words::token,
    slotlab_seam::words::token {
        Token, Tokens, deserialize, serialize,
    }
    slotlab_engine {}
}
