//! The public API of `seam::view`.

api! {
    slotlab::seam::view, slotlab_seam::view {}
    slotlab::seam::view::article, slotlab_seam::view::article {
        PICTURE, Snippet,
        First enum { Nothing, Pen, Picture },
    }
    slotlab::seam::view::author, slotlab_seam::view::author { AuthorView }
    slotlab::seam::view::caption, slotlab_seam::view::caption { Caption }
    slotlab::seam::view::chapters, slotlab_seam::view::chapters { ChapterBox, Chapters }
    slotlab::seam::view::class, slotlab_seam::view::class {
        Button, CheckView, ClassView, Counted, Hint, MomentLink, PartMark,
        PieceView enum { Text, Do, Output, Why },
        TaskView enum { Read, Ask, Watch, Seen, Counted, Work },
    }
    slotlab::seam::view::client, slotlab_seam::view::client { ClientSign }
    slotlab::seam::view::console, slotlab_seam::view::console {
        Console, ConsoleLine, Entering, InkSpan, WayOn,
        Ink enum { Plain, Bold, Red, Green, Yellow },
    }
    slotlab::seam::view::curve, slotlab_seam::view::curve { Point, angle_of }
    slotlab::seam::view::deeds, slotlab_seam::view::deeds {
        Advice, Deeds, NodeButton, by_key, is_key,
    }
    slotlab::seam::view::desk, slotlab_seam::view::desk { DeskView, progress }
    slotlab::seam::view::disc, slotlab_seam::view::disc {
        Disc,
        DiscMark enum { Fail, Pfail, Bars, Part, Second, Behind, Takes, Vote },
    }
    slotlab::seam::view::drill, slotlab_seam::view::drill { DrillChoice, DrillView }
    slotlab::seam::view::embed, slotlab_seam::view::embed { EmbedView }
    slotlab::seam::view::exercise, slotlab_seam::view::exercise { HandInView, HandedTask, Offer }
    slotlab::seam::view::grades, slotlab_seam::view::grades {
        Bars, GradeRow,
        GradeOutcome enum { Solved, NotYet, Refused },
    }
    slotlab::seam::view::hand, slotlab_seam::view::hand {
        Hand, MoveCard,
        Grip struct { slot, key } impl { take },
    }
    slotlab::seam::view::help, slotlab_seam::view::help { HelpButton }
    slotlab::seam::view::inspector, slotlab_seam::view::inspector {
        BeliefRow, Inspector, ServerChoice,
        TabView enum { Nodes, Keys, Log, Empty },
    }
    slotlab::seam::view::keymap, slotlab_seam::view::keymap { Keymap }
    slotlab::seam::view::keys, slotlab_seam::view::keys { FormView, KeyRow, KeysListing, ValueView }
    slotlab::seam::view::labels, slotlab_seam::view::labels {
        Area, Label, LabelLine,
        Anchor enum { Start, Middle, End },
    }
    slotlab::seam::view::lanes, slotlab_seam::view::lanes {
        LaneChoice, LanesLabel, OtherLane, THIS_RUN,
    }
    slotlab::seam::view::loupe, slotlab_seam::view::loupe { Loupe }
    slotlab::seam::view::map, slotlab_seam::view::map {
        LessonCard, Map, MapChapter,
        LessonStatus enum { New, Open, Done, Skipped },
    }
    slotlab::seam::view::marks, slotlab_seam::view::marks {
        TrackMark, Window,
        Lack enum { Some, All, Wall },
    }
    slotlab::seam::view::menu, slotlab_seam::view::menu { Menu }
    slotlab::seam::view::moment, slotlab_seam::view::moment { Moment }
    slotlab::seam::view::outline, slotlab_seam::view::outline { Outline }
    slotlab::seam::view::packets, slotlab_seam::view::packets {
        Flight, GHOST_US, Ghost, LOUD_GHOST_US, Packets, Traffic, Utterance,
        Glyph enum {
            Ping, Pong, Meet, Fail, AuthRequest, AuthAck, Update, MfStart, Publish, Stream, Request,
            Reply, Handshake,
        },
    }
    slotlab::seam::view::part, slotlab_seam::view::part {
        StoryPart enum {
            Silence, CutOff, Handover, Suspected, Agreed, Votes, Promoted, Served, Returned,
            SteppedDown, Migrated,
        },
    }
    slotlab::seam::view::partition, slotlab_seam::view::partition {
        Choice, ClientGets, PartitionNote,
    }
    slotlab::seam::view::paste, slotlab_seam::view::paste { Paste }
    slotlab::seam::view::qr, slotlab_seam::view::qr { Code }
    slotlab::seam::view::rail, slotlab_seam::view::rail {
        FileTab, Rail, RemarkView, SourceLine, SpreadView,
    }
    slotlab::seam::view::rails, slotlab_seam::view::rails { ReplicationRail, Stem }
    slotlab::seam::view::reel, slotlab_seam::view::reel { Look, Reel, STAGE, Shot }
    slotlab::seam::view::ring, slotlab_seam::view::ring {
        Arc, Curved, KeyTick, OnTheWay,
        ArcService enum { Served, Held, Silent, Refused, Unowned },
    }
    slotlab::seam::view::share, slotlab_seam::view::share { GuestCard, OpeningView, Share }
    slotlab::seam::view::shelf, slotlab_seam::view::shelf { LabListing, Mine, Ready, ShelfMenu }
    slotlab::seam::view::stage, slotlab_seam::view::stage { Ring, Seated, Stage }
    slotlab::seam::view::steps, slotlab_seam::view::steps {
        Step, StepButton, StepsView,
        StepStatus enum { Done, Current, Later },
    }
    slotlab::seam::view::story_card, slotlab_seam::view::story_card {
        Besides, FigureRow, StoryCard,
    }
    slotlab::seam::view::telling, slotlab_seam::view::telling {
        Help, Telling, Voter,
        Vote enum { Asked, Yes, No, Away },
    }
    slotlab::seam::view::terms, slotlab_seam::view::terms {
        TERMS, Term, TermCard, find, found, of_protocol, search,
    }
    slotlab::seam::view::timeline, slotlab_seam::view::timeline { TimelineView }
    slotlab::seam::view::tool, slotlab_seam::view::tool {
        Tool,
        ToolSign enum { Add, Write, Cut, Heal },
    }
    slotlab::seam::view::top, slotlab_seam::view::top { Top }
    slotlab::seam::view::transport, slotlab_seam::view::transport { Transport, speed }
    slotlab::seam::view::undo, slotlab_seam::view::undo { Toast, Undo }
    slotlab::seam::view::wall, slotlab_seam::view::wall { Arrow, Wall }
    slotlab::seam::view::width, slotlab_seam::view::width {
        width,
        Typeface enum { Small, SmallBold, Bold, Title, Mono, MonoBold, MonoSmall },
    }
    slotlab::seam::view::writes, slotlab_seam::view::writes {
        WritesLane,
        Fate enum { Fine, Redirected, Refused, Unanswered, Lost },
    }
}
