//! The public API of `say`, `shapes` and `words`.

api! {
    slotlab_common {}
    slotlab_common::say {
        StoryPiece, built_in, does, fact, fetch_with, ids, moment, nearest_first, seconds, since,
        text, why, word,
        Arg enum { Text, Count },
        Lang enum { En, Ko },
    }
    slotlab_common::shapes {
        Card, CardNo, Cards, Config, ContainerIx, Epoch, Message, NodeLine, Spec, Topology,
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
    }
    slotlab_common::shapes::action {
        ClientId, PacketId, Rule,
        Action enum {
            Kill, Crash, KillProcess, Terminate, Stop, Start, Restart, Remove, Pause, Resume,
            LoseDisk, LosePower, Clock, AddServer, Rule, Lift, Heal, Latency, DropPacket,
            DelayPacket, DeliverNow, OpenClient, Shell, Type, Interrupt, CloseClient, Command,
            RunJob, Dial, Bytes, Took, StartLoad, StartApplication,
        },
        ClockChange enum { Jump, Drift, Right },
        Group enum { Everyone, These, AllBut },
        Place enum { Host, Container },
        Refusal enum {
            NoSuchContainer, AlreadyRunning, NotRunning, AlreadyPaused, NotPaused, DiskInUse,
            NotAServer, NoSuchPacket, NoSuchClient, EmptyCommand, NoKeys, NoSuchRule, NoRoom,
        },
        Verdict enum { Drop, Reject, Reset, Slow, Lossy, Pass },
    }
    slotlab_common::shapes::card { Card, CardNo, Cards }
    slotlab_common::shapes::config {
        Config, ConfigDirective, DIRECTIVES, Events, OutputLimit, OutputLimits, directive, memory,
        strict_integer,
        Allowed enum { No, Yes, Local },
        AppendFsync enum { Always, EverySec, No },
        ClientClass enum { Normal, Replica, Pubsub },
        Complaint enum {
            Unknown, ModuleWithoutValue, WrongCount, NotBool, NotInteger, NotMemory,
            NotMemoryOrPercent, OutOfRange, NotOneOf, NotHostname, HostnameTooLong, CannotBind,
            SavePoints, SaveAndNot, EventClass, LimitWords, LimitClass, LimitNumbers, Immutable,
            Protected, ReplicaOfInCluster, PortTooHigh,
        },
        ConfigFile enum { None, Ours, NotOurs },
        EndpointType enum { Ip, Hostname, UnknownEndpoint },
        Mutability enum { Anytime, AtStart, Protected },
        Shape enum {
            Bool, Integer, Memory, MemoryFrom, MemoryOrPercent, OneOf, Shutdown, Events, Text,
            Hostname, Addresses, SavePoints, OutputLimits, List,
        },
    }
    slotlab_common::shapes::config::table {
        ConfigDirective, DIRECTIVES,
        Mutability enum { Anytime, AtStart, Protected },
    }
    slotlab_common::shapes::fact {
        CannotWhy enum { DataTooOld, WaitingDelay, Expired, WaitingVotes },
        ClearedWhy enum { ReplicaReachable, MasterWithoutSlots, NobodyServesItsSlots },
        Denial enum {
            IAmReplica, NoSlots, StaleEpoch, AlreadyVoted, CandidateIsMaster, MasterUnknown,
            MasterIsUp, VotedRecently, NewerClaim,
        },
        DiskKind enum { Aof, Rdb },
        DownWhy enum { SlotUnassigned, SlotOwnerFailed, Minority },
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
    slotlab_common::shapes::files { Files, clean, is_noise, unzip, zip }
    slotlab_common::shapes::flaw {
        Flaw enum {
            NotARun, Damaged, OtherForm, TooLarge, NotARecording, NoServers, TooManyContainers,
            TooManyActions, TooLong, Impossible, OutOfOrder, Refused, TooMuch,
        },
    }
    slotlab_common::shapes::history { LaneId, MARK, MOST_FILES, MOST_JSON }
    slotlab_common::shapes::message {
        Epoch, Flags, Gossip, Header, HeaderCards, Message,
        Body enum { Ping, Pong, Meet, Fail, AuthRequest, AuthAck, Update, MfStart, Publish },
        MessageKind enum {
            Ping, Pong, Meet, Fail, Publish, AuthRequest, AuthAck, Update, MfStart, PublishShard,
        },
    }
    slotlab_common::shapes::spec {
        Container, ContainerIx, Dependency, Latency, Namespace, NamespaceIx, Network, NetworkIx,
        Publish, Server, Spec, Wait,
        Port enum { Bus, Client },
        Program enum { Server, Cli, Shell, Other },
        Restart enum { No, Always, UnlessStopped, OnFailure },
        Until enum { Started, Healthy, Completed },
    }
    slotlab_common::shapes::start { Start }
    slotlab_common::shapes::stream {
        Dataset,
        ClientData enum { Request, Bytes, Reply, Stream },
        ReplData enum { FullResync, Continue, Dataset, Commands, Newline },
    }
    slotlab_common::shapes::topology {
        Address, NodeLine, NotATopology, OpenSlot, Topology, as_own,
        SlotDirection enum { Migrating, Importing },
    }
    slotlab_common::shapes::workload { Application, Load }
    slotlab_common::words {
        Argv, HostPort, Millis, NodeId, ReplId, Rng, Seed, Slot, SlotSet, Time, from_json,
        Host enum { Ip, Name },
        Reply enum {
            Simple, Error, Int, Bulk, Verbatim, Nil, NilArray, Array, Map, ByProtocol, Said, Set,
            Double, Push,
        },
    }
    slotlab_common::words::argv { Argv }
    slotlab_common::words::glob { matches }
    slotlab_common::words::host {
        HostPort, Name,
        Host enum { Ip, Name },
    }
    slotlab_common::words::id { NodeId, NotAnId, ReplId }
    slotlab_common::words::order { Arrange, Gather, Sorted }
    slotlab_common::words::quote { for_shell, is_space, quoted, split }
    slotlab_common::words::quote::serde_bytes { deserialize, serialize }
    slotlab_common::words::request {
        Limits, Requests,
        Malformed enum {
            InlineTooBig, UnbalancedQuotes, CountTooBig, InvalidCount, UnauthenticatedCount,
            BulkCountTooBig, NoDollar, InvalidBulk, UnauthenticatedBulk,
        },
    }
    slotlab_common::words::resp {
        Protocol enum { Resp2, Resp3 },
        Reply enum {
            Simple, Error, Int, Bulk, Verbatim, Nil, NilArray, Array, Map, ByProtocol, Said, Set,
            Double, Push,
        },
        RespChunk enum { Small, Whole },
    }
    slotlab_common::words::rng { Rng, Seed }
    slotlab_common::words::slot { Slot, SlotSet, hash_tag }
    slotlab_common::words::summary { find, of }
    slotlab_common::words::time { Millis, Time }
    slotlab_common::words::token { Token, Tokens, deserialize, serialize }
}
