//! Paths of commit 1f724b2 that were moved or renamed, each with the item it is an alias of.
//!
//! The other paths of that commit are either in the lists of 741d0831 or in `docs/UPGRADING.md`.

/// Two glob imports of one name are ambiguous, and so an error, unless they are the same item.
macro_rules! aliases {
    ($($($module:ident)::+ { $($old:ident = $($new:ident)::+),* $(,)? })*) => {$(
        const _: () = {
            mod old {
                pub(super) use $($module)::+::{$($old),*};
            }
            mod new {
                $(pub(super) use $($new)::+ as $old;)*
            }
            use {new::*, old::*};
            $(use $old as _;)*
        };
    )*};
}

aliases! {
    slotlab::cli {
        Answer = slotlab::cli::CliAnswer,
        Env = slotlab::cli::CliEnv,
        Process = slotlab::manager::Process,
        Session = slotlab::cli::CliSession,
        Step = slotlab::cli::CliStep,
        Stream = slotlab::cli::OutputStream,
    }
    slotlab::cli::args { Format = slotlab::cli::args::ReplyFormat }
    slotlab::cli::connection { Connection = slotlab::cli::connection::CliConnection }
    slotlab::cli::help { Command = slotlab::cli::help::HelpRow }
    slotlab::cli::io {
        Answer = slotlab::cli::CliAnswer,
        Env = slotlab::cli::CliEnv,
        Step = slotlab::cli::CliStep,
        Stream = slotlab::cli::OutputStream,
    }
    slotlab::cli::issue { Issue = slotlab::cli::state::Issue }
    slotlab::cli::process { Process = slotlab::manager::Process }
    slotlab::cli::session {
        Session = slotlab::cli::CliSession,
        Setup = slotlab::cli::state::Setup,
        Stage = slotlab::cli::state::CliPhase,
        State = slotlab::cli::state::SessionState,
        own_help = slotlab::cli::help::own_help,
    }
    slotlab::cli::tape { Mark = slotlab::cli::tape::TapeMark }
    slotlab::compose {
        Lab = slotlab::compose::LabFile,
        Place = slotlab::compose::FilePlace,
    }
    slotlab::compose::files { Files = slotlab::compose::Files }
    slotlab::compose::lab { Lab = slotlab::compose::LabFile }
    slotlab::compose::labs { Project = slotlab::compose::labs::ReadyLab }
    slotlab::compose::print {
        Progress = slotlab::compose::print::RowProgress,
        Row = slotlab::compose::print::UpRow,
    }
    slotlab::compose::remark { Place = slotlab::compose::FilePlace }
    slotlab::manager { Run = slotlab::manager::ManagerProcess }
    slotlab::manager::assign { Draft = slotlab::manager::assign::Assignment }
    slotlab::manager::balance { Share = slotlab::manager::balance::SlotShare }
    slotlab::manager::check {
        Findings = slotlab::manager::findings::CheckFindings,
        Fix = slotlab::manager::findings::Fix,
    }
    slotlab::manager::cluster { Cluster = slotlab::manager::cluster::ManagedCluster }
    slotlab::manager::io {
        Answer = slotlab::cli::CliAnswer,
        Env = slotlab::cli::CliEnv,
        LinkId = slotlab::cli::LinkId,
        Output = slotlab::cli::Output,
        Request = slotlab::cli::Request,
        Step = slotlab::cli::CliStep,
        Stream = slotlab::cli::OutputStream,
        Then = slotlab::cli::Then,
    }
    slotlab::manager::move_slot {
        How = slotlab::manager::move_slot::MoveStyle,
        Move = slotlab::manager::cluster::Move,
    }
    slotlab::manager::print { Level = slotlab::manager::print::PrintLevel }
    slotlab::manager::shell { Shell = slotlab::manager::shell::ManagerIo }
    slotlab::node::cluster {
        Link = slotlab::node::cluster::BusLink,
        Report = slotlab::node::cluster::FailureReport,
    }
    slotlab::node::commands {
        Answer = slotlab_engine::data::Answer,
        Client = slotlab::node::clients::Client,
        Clients = slotlab::node::clients::Clients,
        PauseKind = slotlab::node::clients::PauseKind,
        PausePurpose = slotlab::node::clients::PausePurpose,
        Refused = slotlab_engine::data::Refused,
    }
    slotlab::node::commands::table {
        Flags = slotlab::node::commands::table::CommandFlags,
        Keys = slotlab_engine::data::KeyPlaces,
    }
    slotlab::node::keyspace {
        Db = slotlab_engine::data::Db,
        Digest = slotlab_engine::data::Digest,
        Entry = slotlab_engine::data::KeyEntry,
        Form = slotlab_engine::data::StringForm,
        Hash = slotlab_engine::data::Hash,
        Hll = slotlab_engine::data::Hll,
        List = slotlab_engine::data::List,
        NoHll = slotlab_engine::data::NoHll,
        REGISTERS = slotlab_engine::data::REGISTERS,
        Score = slotlab_engine::data::Score,
        Set = slotlab_engine::data::Set,
        Stream = slotlab_engine::data::Stream,
        Text = slotlab_engine::data::Text,
        Typed = slotlab_engine::data::Typed,
        Zset = slotlab_engine::data::Zset,
        estimate = slotlab_engine::data::estimate,
        matches = slotlab::words::glob::matches,
    }
    slotlab::node::keyspace::db {
        Db = slotlab_engine::data::Db,
        Effects = slotlab_engine::data::db::Effects,
        Expired = slotlab_engine::data::db::Expired,
        Lookups = slotlab_engine::data::db::Lookups,
    }
    slotlab::node::keyspace::dump {
        dump = slotlab_engine::data::dump::dump,
        encode = slotlab_engine::data::dump::encode,
        is_whole = slotlab_engine::data::dump::is_whole,
        memory_usage = slotlab_engine::data::dump::memory_usage,
        payload = slotlab_engine::data::dump::payload,
        restore = slotlab_engine::data::dump::restore,
        sign = slotlab_engine::data::dump::sign,
    }
    slotlab::node::keyspace::geohash {
        Cell = slotlab_engine::data::geohash::Cell,
        Edges = slotlab_engine::data::geohash::Edges,
        LATITUDE = slotlab_engine::data::geohash::LATITUDE,
        LONGITUDE = slotlab_engine::data::geohash::LONGITUDE,
        Place = slotlab_engine::data::geohash::GeoPoint,
        STEPS = slotlab_engine::data::geohash::STEPS,
    }
    slotlab::node::keyspace::number {
        Extended = slotlab_engine::data::number::Extended,
        float = slotlab_engine::data::number::float,
        integer = slotlab_engine::data::number::integer,
        show_float = slotlab_engine::data::number::show_float,
    }
    slotlab::node::keyspace::stream {
        Consumer = slotlab_engine::data::stream::Consumer,
        Entry = slotlab_engine::data::stream::StreamEntry,
        Group = slotlab_engine::data::stream::ConsumerGroup,
        Keep = slotlab_engine::data::stream::Keep,
        Marks = slotlab_engine::data::stream::Marks,
        NODE_ENTRIES = slotlab_engine::data::stream::NODE_ENTRIES,
        Node = slotlab_engine::data::stream::StreamNode,
        Pending = slotlab_engine::data::stream::PendingEntry,
        Stream = slotlab_engine::data::Stream,
        StreamId = slotlab::node::keyspace::StreamId,
        Trim = slotlab_engine::data::stream::Trim,
    }
    slotlab::node::keyspace::value {
        Form = slotlab_engine::data::StringForm,
        Hash = slotlab_engine::data::Hash,
        List = slotlab_engine::data::List,
        Set = slotlab_engine::data::Set,
        Text = slotlab_engine::data::Text,
        Typed = slotlab_engine::data::Typed,
        Value = slotlab::node::keyspace::Value,
    }
    slotlab::node::log {
        Journal = slotlab::node::log::ServerLog,
        Voice = slotlab::node::log::LogFilter,
        Writer = slotlab::node::log::LogWriter,
    }
    slotlab::node::persistence {
        Saved = slotlab::node::dataset::Saved,
        Snapshot = slotlab::node::dataset::Snapshot,
    }
    slotlab::node::replication::history {
        Former = slotlab::node::dataset::Former,
        History = slotlab::node::dataset::History,
    }
    slotlab::script {
        Deed = slotlab::script::ScriptRequest,
        Trouble = slotlab::script::ScriptError,
    }
    slotlab::session { Menu = slotlab::session::OpenMenu }
    slotlab::session::forecast { Part = slotlab::session::forecast::FutureRole }
    slotlab::session::share {
        Guest = slotlab::session::guest::Guest,
        Opening = slotlab::session::open::Opening,
        Share = slotlab::session::share::SharedMoment,
    }
    slotlab::session::terminal { Typing = slotlab::session::typing::Typing }
    slotlab::shapes::config {
        Directive = slotlab::shapes::config::ConfigDirective,
        When = slotlab::shapes::config::Mutability,
    }
    slotlab::shapes::config::table {
        Directive = slotlab::shapes::config::ConfigDirective,
        When = slotlab::shapes::config::Mutability,
    }
    slotlab::shapes::message { Kind = slotlab::shapes::message::MessageKind }
    slotlab::shapes::topology { Way = slotlab::shapes::topology::SlotDirection }
    slotlab::sim {
        Answer = slotlab::sim::OutsideReply,
        Line = slotlab::sim::DialState,
    }
    slotlab::sim::action {
        Action = slotlab::sim::Action,
        Done = slotlab::sim::Done,
        Group = slotlab::sim::Group,
        Place = slotlab::sim::Place,
        Refusal = slotlab::sim::Refusal,
        Rule = slotlab::sim::Rule,
        Verdict = slotlab::sim::Verdict,
    }
    slotlab::sim::client { Line = slotlab::sim::DialState }
    slotlab::sim::docker { Up = slotlab::sim::docker::ComposeUp }
    slotlab::sim::entry {
        Answer = slotlab::sim::OutsideReply,
        ClientId = slotlab::sim::ClientId,
        EntryId = slotlab::sim::EntryId,
        PacketId = slotlab::sim::PacketId,
    }
    slotlab::timeline::flaw { Flaw = slotlab::timeline::Flaw }
    slotlab::view::console {
        Line = slotlab::view::console::ConsoleLine,
        Span = slotlab::view::console::InkSpan,
    }
    slotlab::view::disc { Mark = slotlab::view::disc::DiscMark }
    slotlab::view::inspector {
        Body = slotlab::view::inspector::TabView,
        Row = slotlab::view::inspector::BeliefRow,
    }
    slotlab::view::lanes {
        Label = slotlab::view::timeline::lanes::LanesLabel,
        MOST = slotlab::view::timeline::lanes::MOST,
        OtherLane = slotlab::view::timeline::lanes::OtherLane,
        THIS_RUN = slotlab::seam::view::lanes::THIS_RUN,
        draw = slotlab::view::timeline::lanes::draw,
        drawn = slotlab::view::timeline::lanes::drawn,
        label = slotlab::view::timeline::lanes::label,
    }
    slotlab::view::ledger {
        Area = slotlab::view::ledger::ClaimArea,
        Choice = slotlab::view::ledger::StateFilter,
        Row = slotlab::view::ledger::ClaimRow,
    }
    slotlab::view::member {
        Line = slotlab::view::member::PeerBelief,
        State = slotlab::view::member::ProcessState,
    }
    slotlab::view::owners { Run = slotlab::view::owners::OwnedSlots }
    slotlab::view::packets { Sight = slotlab::view::packets::PacketSight }
    slotlab::view::place { angle_of = slotlab::view::home::angle_of }
    slotlab::view::stage {
        Arc = slotlab::view::ring::Arc,
        Curved = slotlab::view::ring::Curved,
        KeyTick = slotlab::view::ring::KeyTick,
        Rail = slotlab::view::rails::ReplicationRail,
        Scene = slotlab::view::scene::Scene,
    }
    slotlab::view::story { Caption = slotlab::view::caption::Caption }
    slotlab::view::timeline {
        Mark = slotlab::view::timeline::marks::TrackMark,
        Window = slotlab::view::timeline::marks::Window,
    }
    slotlab::words::resp { Piece = slotlab::words::resp::RespChunk }
}
