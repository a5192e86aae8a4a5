//! The public API of `slotlab_engine::data`.

use slotlab_engine::data::{Db, List};
use slotlab_engine::node::Node;

api! {
    slotlab_engine::data {
        Answer, Digest, Keyspace, List, REGISTERS, StreamId, Typed, estimate, matches,
        Db struct {
            keys, now, rng, expired, in_cluster, longest, counts_lookups, published, in_script,
            wait,
        } impl {
            again(_, fn(&mut Db)), also, changed, changed_anyway, changed_by, changed_quietly,
            clear, deadline, delete, drop_if_empty, finish, flushed, force, get<List>,
            get_mut<List>, get_or_make<List>, has, has_looked_up, hides, is_alive, is_over, look_at,
            look_up, new, nothing_else, now_ms, obeys, put, refuse_if_missing, removed, rewrite,
            set(_, _, List), set_all(_, _, List, _), set_keeping_deadline(_, _, List), signal,
            stays(_, _, List), tell, value,
        },
        Hash struct { fields } impl { set },
        Hll impl {
            add, count, estimate, forget_estimate, is_dense, make_dense, parse, raise, registers,
            runs, to_bytes,
        },
        KeyEntry struct { value, expires },
        KeyPlaces enum {
            None, Range(first last step), Counted(count store), Sort, Radius, Migrate, Streams,
        } impl {
            places,
        },
        NoHll enum { Other, Corrupt },
        Refused enum {
            WrongType, NotInteger, NotFloat, BadRangeFloat, Overflow, Syntax, NoSuchKey, NotInTime,
            IndexOutOfRange, OffsetOutOfRange, WrongArity(0), UnknownSubcommand(sub of),
            UnknownOrArity(sub of), InvalidExpire(0), ClusterOff, ReadOnlyReplica, BusyKey, Text(0),
        } impl {
            text(String),
        },
        Score impl { get, new },
        Set impl { at, contains, insert, is_empty, iter, len, remove },
        Stream struct {
            marks,
        } impl {
            add, add_group, delete, first_ever, get, group, group_mut, groups, is_copy_of,
            last_entry, nodes, note_first, of, range, range_back, remove_group, tree_nodes, trim,
            with_group(_, _, fn(&_, &mut _)),
        },
        StringForm enum { Whole, Plain, Edited },
        Text struct { bytes, form },
        Value enum { Text, List, Set, Hash, Zset, Stream },
        Zset impl { grow, is_empty, is_large, iter, len, members, rank, remove, score, set },
    }
    slotlab_engine::data::arguments {
        atoi, clip, clip_bytes, command, deadline, float, int, is, lower, number_word, text,
    }
    slotlab_engine::data::commands {}
    slotlab_engine::data::commands::bitfield { rows }
    slotlab_engine::data::commands::bits { rows }
    slotlab_engine::data::commands::geo { rows }
    slotlab_engine::data::commands::geo_search { rows }
    slotlab_engine::data::commands::hashes { rows }
    slotlab_engine::data::commands::hyperloglog { rows }
    slotlab_engine::data::commands::keys { rows }
    slotlab_engine::data::commands::lists { rows }
    slotlab_engine::data::commands::mpop { rows }
    slotlab_engine::data::commands::picks { rows }
    slotlab_engine::data::commands::restore { rows }
    slotlab_engine::data::commands::sets { rows }
    slotlab_engine::data::commands::sort { rows }
    slotlab_engine::data::commands::streams { rows }
    slotlab_engine::data::commands::strings { rows }
    slotlab_engine::data::commands::zset_algebra { rows }
    slotlab_engine::data::commands::zset_range { rows }
    slotlab_engine::data::commands::zsets { rows }
    slotlab_engine::data::db {
        Db, KeyEvent,
        Effects struct { commands, ended, touched, flushed, ready, events, changes, lookups },
        Expired enum { IsDeleted, IsHidden, IsThere },
        Lookups struct { hits, misses, expired },
    }
    slotlab_engine::data::dump {
        dump, encode, is_whole, memory_usage, payload, put, put_len, restore, sign,
    }
    slotlab_engine::data::geohash {
        LATITUDE, LONGITUDE, STEPS,
        Cell struct { steps, x, y } impl { scores },
        Edges struct { west, south, east, north },
        GeoPoint struct {
            longitude, latitude,
        } impl {
            cell, cells, distance, letters, of_score, score,
        },
    }
    slotlab_engine::data::memory { size_class }
    slotlab_engine::data::number {
        float, integer, show_float,
        Extended impl { parse, plus },
    }
    slotlab_engine::data::row {
        BUT_LAST, CommandFlags, DERIVE, Executor, GROW, GROW_FAST, READ, READ_FAST, TWO, WRITE,
        WRITE_FAST, data, group, help, key, keys_from,
        CommandRow<Node> struct {
            name, arity, flags, keys, handler, subcommands,
        } impl {
            container, may_have_keys, reads_values, short_name, takes,
        },
        Handler<Node> enum { Data(0), Server(0), Help, Container },
    }
    slotlab_engine::data::stream {
        NODE_ENTRIES, Stream, StreamId,
        Consumer struct { seen_ms, pending },
        ConsumerGroup struct {
            last, read,
        } impl {
            add_consumer, consumers, give, new, pending, remove_consumer, see, show_again,
            take_back,
        },
        Keep enum { Newest(0), From(0) },
        Marks struct {
            len, first, last, max_deleted, added,
        } impl {
            added_until, has_deleted_from, lag, read_to,
        },
        PendingEntry struct { consumer, delivered_ms, deliveries },
        StreamEntry struct { id, words, same_fields, deleted },
        StreamNode struct {
            fields, entries,
        } impl {
            delete, deleted, has_fields_of, is_full_for, live, new, push, size,
        },
        Trim struct { keep, nearly, limit },
    }
    slotlab_engine::data::value {
        Hash, List, Set, Text, Typed,
        StringForm enum { Whole, Plain, Edited },
        Value enum { Text, List, Set, Hash, Zset, Stream },
    }
    slotlab_engine::data::wait {
        GroupReader,
        KeyWait struct { wants, keys, until },
        StreamReader struct { by } impl { command, serve },
        Wants enum { Pop(0), Read(0) } impl { writes },
    }
}
