//! The public API of the keyspace package and the packages in `crates/server/`.

use slotlab_engine::node::Node;

api! {
    slotlab_data {
        Answer, Db, Digest, Hash, Hll, KeyEntry, Keyspace, List, REGISTERS, Score, Set, Stream,
        StreamId, Text, Typed, Zset, estimate, matches,
        KeyPlaces enum { None, Range, Counted, Sort, Radius, Migrate, Streams },
        NoHll enum { Other, Corrupt },
        Refused enum {
            WrongType, NotInteger, NotFloat, BadRangeFloat, Overflow, Syntax, NoSuchKey, NotInTime,
            IndexOutOfRange, OffsetOutOfRange, WrongArity, UnknownSubcommand, UnknownOrArity,
            InvalidExpire, ClusterOff, ReadOnlyReplica, BusyKey, Text,
        },
        StringForm enum { Whole, Plain, Edited },
        Value enum { Text, List, Set, Hash, Zset, Stream },
    }
    slotlab_data::arguments {
        atoi, clip, clip_bytes, command, deadline, float, int, is, lower, number_word, text,
    }
    slotlab_data::commands {}
    slotlab_data::commands::bitfield { rows }
    slotlab_data::commands::bits { rows }
    slotlab_data::commands::geo { rows }
    slotlab_data::commands::geo_search { rows }
    slotlab_data::commands::hashes { rows }
    slotlab_data::commands::hyperloglog { rows }
    slotlab_data::commands::keys { rows }
    slotlab_data::commands::lists { rows }
    slotlab_data::commands::mpop { rows }
    slotlab_data::commands::picks { rows }
    slotlab_data::commands::restore { rows }
    slotlab_data::commands::sets { rows }
    slotlab_data::commands::sort { rows }
    slotlab_data::commands::streams { rows }
    slotlab_data::commands::strings { rows }
    slotlab_data::commands::zset_algebra { rows }
    slotlab_data::commands::zset_range { rows }
    slotlab_data::commands::zsets { rows }
    slotlab_data::db {
        Db, Effects, KeyEvent, Lookups,
        Expired enum { IsDeleted, IsHidden, IsThere },
    }
    slotlab_data::dump {
        dump, encode, is_whole, memory_usage, payload, put, put_len, restore, sign,
    }
    slotlab_data::geohash { Cell, Edges, GeoPoint, LATITUDE, LONGITUDE, STEPS }
    slotlab_data::memory { size_class }
    slotlab_data::number { Extended, float, integer, show_float }
    slotlab_data::row {
        BUT_LAST, CommandFlags, CommandRow, DERIVE, Executor, GROW, GROW_FAST, READ, READ_FAST, TWO,
        WRITE, WRITE_FAST, data, group, help, key, keys_from,
        Handler<Node> enum { Data, Server, Help, Container },
    }
    slotlab_data::stream {
        Consumer, ConsumerGroup, Marks, NODE_ENTRIES, PendingEntry, Stream, StreamEntry, StreamId,
        StreamNode, Trim,
        Keep enum { Newest, From },
    }
    slotlab_data::value {
        Hash, List, Set, Text, Typed,
        StringForm enum { Whole, Plain, Edited },
        Value enum { Text, List, Set, Hash, Zset, Stream },
    }
    slotlab_data::wait {
        GroupReader, KeyWait, StreamReader,
        Wants enum { Pop, Read },
    }
    slotlab_hall { VERSION }
    slotlab_hall::conn_table {
        ConnTable<()> impl {
            entry, get, get_mut, insert, is_empty, iter, keep_if(_, _, fn(&mut _) -> _), len,
            remove, with_places,
        },
    }
    slotlab_hall::dataset {
        CACHED_MYSELF, Former, History, Saved, Snapshot, tell_of_cow, tell_of_keys, tell_of_rdb,
        travel_time, used_memory,
    }
    slotlab_hall::io {
        ConnId, Outbox, Scratch,
        Effect enum { Connect, SendBus, SendClient, Close, Sleep, Exit },
        Input enum {
            Cron, Connected, ConnectFailed, Accepted, Closed, Bus, Unsent, Undelivered, Writable,
            Client, Terminate,
        },
        Port enum { Bus, Client },
    }
    slotlab_hall::log {
        Line, LogFilter, PID, ServerLog, tell,
        Level enum { Debug, Verbose, Notice, Warning },
        LogWriter enum { Early, Master, Replica, Child, Signal, Raw },
    }
    slotlab_hall::replica_links { ReplicaLinks }
    slotlab_hall::scratch {
        Scratch,
        Sample impl { names_first, of },
    }
    slotlab_hall::turn { Turn<()> struct { now, config, rng, out, beside } impl { with(_, ()) } }
    slotlab_clients {
        Client, ClientPause, ClientTurn, Clients, Occasion, Queued, Tracking, Transaction, Watched,
        Blocked enum { Keys, Replicas, Paused, Migration },
        ChannelKind enum { Channel, Pattern, Shard },
        ClientType enum { Normal, Replica, Pubsub, Master },
        Dismissal enum { Orderly, AtOnce },
        Ending enum { Done, Failed, Waits },
        PauseKind enum { Writes, Everything },
        PausePurpose enum { Command, Shutdown },
        TrackingMode enum { Plain, OptIn, OptOut, Broadcast },
    }
    slotlab_cluster {
        BusLink, BusTurn, Cluster, Counters, DataSide, FailureReport, FoundConf, LinkRow,
        LoadedConf, Peer, PeerIx, Stamp, read_common,
        Consequence enum { Follow, Lead, Flush, DropKeys, EndChannels, Deliver },
    }
    slotlab_migrate {
        MigrateRequest struct { db, copy, replace, auth, keys, timeout },
        Migrated struct { client, argv, gone, reply },
        Migrations impl {
            answer, begin, cached, connected, cron, deadline, is_running, lost, owns,
        },
    }
    slotlab_persistence { Disk, DiskTurn, InMemory, Persistence, READY }
    slotlab_replication {
        GETACK, Partners, Replication, SyncTurn, Syncs,
        Enlisted enum { Follows, Waits, NeedsFork },
        FromMaster enum { Dataset, Commands },
    }
    slotlab_replication::backlog { Backlog }
}
