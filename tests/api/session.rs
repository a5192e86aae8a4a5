//! The public API of `session`.

use slotlab::teach::Seen;

api! {
    slotlab::session {
        Msg enum {
            Frame(elapsed), TogglePlay, Next, Back, Chapter(0 1), Event(0), Watch(0), Card(0),
            CloseCard, Copy(0), Hold(0), Zoom(0), Now, Start, Seek(0), Lane(0), Nudge(0), Tempo(0),
            Faster(0), Boot, OpenFile(0), ShowRemark(file line), Edit(file text), OpenLab(0),
            Files(0), Shelf(0), Undo, Redo, Leave, Window, Elsewhere(key value), NotKept(wish full),
            Open(0), Paste(0), PasteInPrompt(text before), Cluster(0), Fail(0), CloseOpening,
            Embed(0), Shoot(moves), Save, Export, Transcript, Act(0), AddServer, LoseDisk(0),
            Application(0), MoveSlots(first last to), Slots(0), Keys(0), Isolate(0), Select(0),
            Pick(0), Enter(0), EnterShard(0), Unfold(0), Deselect, Menu(0), CloseMenu,
            OpenTerminal(0), Prompt, Nodes, Partition(0), Input(0), Submit, Say(0), Press(0),
            Follow(0), ConsoleHeight(0), WatchBoot, LogsOf(0), Console(0), Inspector(0), Panel(0),
            Show(0), Dialog(0), LedgerWords(0), LedgerState(0), Explain(0), CloseTerm(0), Dismiss,
            Greeted, Class(0), Desk(0), Drill(0), Author(0), Steps(0), Lang(0), Theme(0),
            Resized(window stage track),
        },
        Notice enum {
            Refused(0), NothingToRun, NotKept(full), Stopped, NothingAhead, Flood, Full,
            NoSuchLab(0), Miscued(0),
        },
        OpenMenu struct { node },
        Session struct {
            bench, run, playback, lens, card, selected, asked, follow, typing, unfold, wiped, page,
            class, desk, draft, steps, menu, drawing, notice, share, pasted, opening, guest,
            article, embedding, shelf, bin, keys, hand, moving, unfolded, past, practice, waits,
        } impl {
            asked, beside, checks, cut, fits, for_reader, foreground, given, has_skipped, is_busy,
            is_changed, is_cued, is_foreseen, is_held, is_opening, is_paused, is_writing,
            last_wishes, lesson, new, next_of_answer, note_shown, offer, only_waited, parts_behind,
            recording, report, shows_hand_in, spread, stand, stands, start, take_wishes,
            tries_draft, types_to_redis, update, with_seen(_, fn(&Seen)),
            with_seen_at(_, _, fn(&Seen)),
        },
    }
    slotlab::session::arrival { missing }
    slotlab::session::article, slotlab::seam::article, slotlab_seam::article {
        VERSION,
        Article struct {
            lab, lang, theme, panels, task, steps, script, at, lesson, ring_alone, without,
        } impl {
            dress, read,
        },
        Control enum { Bar, Tools, Time, Prompt } impl { ALL, name },
    }
    slotlab::session::beat {
        view_at, view_of,
        Beat struct { at, pace, stands, begins, of },
        Pace enum { Packets, Waiting },
    }
    slotlab::session::beginning {}
    slotlab::session::bin { Bin impl { labs } }
    slotlab::session::card {
        goes_on,
        Beside enum { Chapter(0 1), Card(0) },
        ToldStory impl { is_chosen },
    }
    slotlab::session::class {
        LessonVisit,
        Attended struct { id, back, part, passed, stage, hints, why, presented } impl { begin },
        Begin struct { at },
        Class struct {
            failed, wanted, progress, came, at, trouble, flaw, offered, student,
        } impl {
            find, lesson, lessons, offer, presented,
        },
        ClassMsg enum {
            Book(0 1), Fetch, Search(0), Enter(0), Leave, Guess(0), Lock, End, Next, Part(0), Hint,
            ToWhy, Why(0), Do(0), Present(0), Hands(0 1), Reveal(0 1 2), Answer, Accept(0), HandIn,
            SaveHandIn, SaveProgress,
        } impl {
            is_deed,
        },
        Given struct { hand, was_at_end } impl { has_solved },
        LessonProgress struct { part, of, done, unsolved, date },
        PartPhase enum { Read, Ask(guess), Watch(0), Seen(0), Work, Solved },
        Presented struct { shown, asked, lines } impl { hands },
        Progress struct { 0 } impl { last, of },
        Seeing struct { guess, happened, end } impl { lane },
        When enum { Begin, Now, End(0) },
    }
    slotlab::session::class::author {
        DraftCheck struct { says, ask, stays },
        Draw enum {
            Open, Anew, Title(0), Task(0), Add(0), Says(0 1), Asks(0 1), Drop(0), Save, HandOut,
        },
        ExerciseDraft struct { title, task, checks } impl { begins_at, flaw, text },
        Stand enum { Wrong(0), Known(0 1) },
    }
    slotlab::session::class::drawer {
        Drawer struct { exercises, taken },
        OwnExercise struct { digest, title, text },
        TakenAway struct { title, hand_ins },
    }
    slotlab::session::class::grade {
        Grade struct { hand, tasks, guesses, is_borrowed } impl { hints, is_solved, wrong },
        Grading impl { finish, go_on, new },
        Guess struct { part, guess, happened },
        Judged struct { part, goals, rules, way, wrong, took, same, link } impl { is_solved },
        Wrong enum { Refused(0 1), Broke(0 1) },
    }
    slotlab::session::class::marks {
        ClassMarks struct { 0 } impl { add, like, solved },
        Marked struct { from, came, like },
    }
    slotlab::session::class::pile {
        GradedPaper,
        LentPaper impl { grade },
    }
    slotlab::session::console {
        HEIGHT, ROOM,
        Press enum {
            Offer, Older, Newer, Complete, Interrupt, EndOfInput, Clear, Search, Take, Forget,
        },
        Unfold enum { Rests, May, Did, Never },
    }
    slotlab::session::controls {}
    slotlab::session::cut {
        Cut struct { behind, scope, way, harm } impl { latest(std::iter::Empty<_>), of, rule },
        CutDirection enum { Both, Out, In } impl { between },
        Harm enum { Stop, Slow, Lose } impl { ALL, verdict },
        Scope enum { Others, Pair },
    }
    slotlab::session::deed {
        Deed enum {
            Acted(0), Slots(slots to), Booted, Opened, Switched(0), Edited(0), Made(0), Moved(0 1),
            Removed(0), Joined(0), Spread(0), Named(0), Deleted(0), Copied(0), Restored(0),
        },
    }
    slotlab::session::desk {
        Desk struct {
            exercise, marks, sorted, found_none, drawer,
        } impl {
            count, is_busy, lend, own_exercise, take_back,
        },
        DeskMsg enum { Take(0), Choose(0), Sort(0), Save(0), Watch(0), Clear, Remove, Restore },
    }
    slotlab::session::director {
        Director impl { bar, beat, has_stood, is_done, magnified, rests_since, told },
        Next enum { At(0), Far, Hidden },
    }
    slotlab::session::drill {
        DrillMsg enum { Begin(0), Answer(0), Next },
        Practice struct { topic, drill, answer, answered, right },
    }
    slotlab::session::embedding {
        Embedding struct { article, launch, height, first_sketch },
        LoadWhen enum { Click, Seen, Now },
        Pick enum {
            Moment, Beginning, Lesson(0), Launch(0), Control(0), Story, Steps, Task(0), Height(0),
            Lang(0), Theme(0),
        },
    }
    slotlab::session::forecast {
        parts,
        Forecast impl { look, new },
        FutureRole enum { Master(first last), ReplicaOf(0), Alone, Joined } impl { host },
    }
    slotlab::session::guest { Guest struct { actions, at, same, before, greets, student } }
    slotlab::session::handful {
        PIECE, owner, takers,
        Handful struct { slots, run, key, owner, takers, over, carried } impl { is_part },
        SlotsMsg enum { Take(at key carried), All(0), Over(0), Drop, Leave },
    }
    slotlab::session::index {
        until,
        Index impl { at_least, ended, logged, of, printed, terminals, typed, up_steps, writes },
        Printed struct { place, of, says },
        Says enum { Line(0), Exited(0), Refused(0) },
    }
    slotlab::session::keeping {}
    slotlab::session::kept_lab {
        KeptRun struct { nth, link, at, clock, acts, date, stopped, lanes, aside, numbers, life },
        Lab struct {
            name, ready, nth, files, runs, date, past, lesson,
        } impl {
            is_used, project, title,
        },
    }
    slotlab::session::keys {
        MOST, word,
        KeySpread enum { One, Even, Hot, Tag } impl { ALL },
        KeysForm struct { name, value, count, spread, open } impl { commands, names },
        KeysMsg enum { Name(0), Value(0), Count(0), Spread(0), Send, Open(0), Delete(0) },
    }
    slotlab::session::lab {
        SEED, with_bus_ports,
        Change enum { New(0), Rename(from to), Delete(0), Take(0), Spread, OpenBus },
        Workbench impl { files, line, new, open_file, readers, reading, revision, tutorial },
    }
    slotlab::session::lens {
        Lens impl { is_near, window },
        Zoom enum { By(0 1), Pan(0), Toggle },
    }
    slotlab::session::lesson {
        key,
        Goal enum {
            LoseMachine, TakeOver, LoseMajority, AskNode, OpenBus, Join, Plan, Agree, Write,
            LoseMaster, AllRefuse, ServeRest,
        },
        Tour struct { lab, goals, done },
    }
    slotlab::session::moving {
        Arrival struct { slots, from, to, keys },
        MoveStep enum { Type(0), Pipe(0 1), Keys(0), Ask, AskFor(0 1), Wait, Arrived(0) },
        Moving impl { is_over, next, plan },
    }
    slotlab::session::msg, slotlab::seam::msg, slotlab_seam::msg {
        Msg enum {
            Frame, TogglePlay, Next, Back, Chapter, Event, Watch, Card, CloseCard, Copy, Hold, Zoom,
            Now, Start, Seek, Lane, Nudge, Tempo, Faster, Boot, OpenFile, ShowRemark, Edit, OpenLab,
            Files, Shelf, Undo, Redo, Leave, Window, Elsewhere, NotKept, Open, Paste, PasteInPrompt,
            Cluster, Fail, CloseOpening, Embed, Shoot, Save, Export, Transcript, Act, AddServer,
            LoseDisk, Application, MoveSlots, Slots, Keys, Isolate, Select, Pick, Enter, EnterShard,
            Unfold, Deselect, Menu, CloseMenu, OpenTerminal, Prompt, Nodes, Partition, Input,
            Submit, Say, Press, Follow, ConsoleHeight, WatchBoot, LogsOf, Console, Inspector, Panel,
            Show, Dialog, LedgerWords, LedgerState, Explain, CloseTerm, Dismiss, Greeted, Class,
            Desk, Drill, Author, Steps, Lang, Theme, Resized,
        },
    }
    slotlab::session::msg::author, slotlab::seam::msg::author, slotlab_seam::msg::author {
        DraftCheck,
        Draw enum { Open, Anew, Title, Task, Add, Says, Asks, Drop, Save, HandOut },
    }
    slotlab::session::msg::class, slotlab::seam::msg::class, slotlab_seam::msg::class {
        EXERCISE, HAND_IN,
        ClassMsg enum {
            Book, Fetch, Search, Enter, Leave, Guess, Lock, End, Next, Part, Hint, ToWhy, Why, Do,
            Present, Hands, Reveal, Answer, Accept, HandIn, SaveHandIn, SaveProgress,
        },
        LessonLine enum { Type(0), Do(0), Wait(0), Again, Application },
    }
    slotlab::session::msg::console, slotlab::seam::msg::console, slotlab_seam::msg::console {
        HEIGHT, edit,
        Press enum {
            Offer, Older, Newer, Complete, Interrupt, EndOfInput, Clear, Search, Take, Forget,
        },
    }
    slotlab::session::msg::desk, slotlab::seam::msg::desk, slotlab_seam::msg::desk {
        DeskMsg enum { Take, Choose, Sort, Save, Watch, Clear, Remove, Restore },
    }
    slotlab::session::msg::drill, slotlab::seam::msg::drill, slotlab_seam::msg::drill {
        DrillMsg enum { Begin, Answer, Next },
        Topic enum { Route, Tags, Together, Moving, Nodes } impl { ALL, id },
    }
    slotlab::session::msg::embedding, slotlab::seam::msg::embedding, slotlab_seam::msg::embedding {
        LoadWhen enum { Click, Seen, Now },
        Pick enum {
            Moment, Beginning, Lesson, Launch, Control, Story, Steps, Task, Height, Lang, Theme,
        },
    }
    slotlab::session::msg::handful, slotlab::seam::msg::handful, slotlab_seam::msg::handful {
        SlotsMsg enum { Take, All, Over, Drop, Leave },
    }
    slotlab::session::msg::keys, slotlab::seam::msg::keys, slotlab_seam::msg::keys {
        KeySpread enum { One, Even, Hot, Tag },
        KeysMsg enum { Name, Value, Count, Spread, Send, Open, Delete },
    }
    slotlab::session::msg::lab, slotlab::seam::msg::lab, slotlab_seam::msg::lab {
        Change enum { New, Rename, Delete, Take, Spread, OpenBus },
    }
    slotlab::session::msg::lens, slotlab::seam::msg::lens, slotlab_seam::msg::lens {
        Zoom enum { By, Pan, Toggle },
    }
    slotlab::session::msg::partition, slotlab::seam::msg::partition, slotlab_seam::msg::partition {
        CutDirection enum { Both, Out, In },
        Harm enum { Stop, Slow, Lose },
        PartitionMsg enum {
            Draw, Key, Mark(0), Shard(0), Slot(0), Around(0), Scope(0), Way(0), Harm(0), Cut, Heal,
            Move,
        },
        Scope enum { Others, Pair },
    }
    slotlab::session::msg::paste, slotlab::seam::msg::paste, slotlab_seam::msg::paste {
        PasteMsg enum { Text(0), Open },
    }
    slotlab::session::msg::shelf, slotlab::seam::msg::shelf, slotlab_seam::msg::shelf {
        LabId struct { 0 },
        ShelfMsg enum {
            List(0), Go(0), Run(0), Return(0), Name(0 1), Delete(0), Restore(0), Copy(0),
        },
        Spot struct { lab, run },
    }
    slotlab::session::open {
        Opening enum { Playing(0), Failed(0) },
        Playing struct { replay, waited } impl { begins },
    }
    slotlab::session::page, slotlab::seam::page, slotlab_seam::page {
        Asked struct { term, place },
        Claims enum { Matches, Differs, Open, Absent } impl { ALL, class, id },
        ConsoleTab enum { Cli, Log, Compose },
        Dialog enum {
            Help, Ledger, Share, Embed, More, Lessons, Exercise, HandIn, Author, Desk, Paste, Drill,
        },
        InspectorTab enum { Nodes, Keys, Log },
        LedgerFilter struct { words, state },
        Page struct {
            lang, theme, console, logs_of, console_height, inspector, open, dialog, ledger, asked,
            address, still, window, stage, track,
        } impl {
            covering, has_room_beside, is_tight, most_console, panels, resize_console, show_panels,
            shown_console, update,
        },
        Panel enum { Files, Console, Node } impl { ALL, name },
        Panels struct { files, console, node } impl { has },
        Theme enum { Dark, Light } impl { name, named },
    }
    slotlab::session::partition {
        PartitionDraft struct { marked, way, harm } impl { scope },
        PartitionMsg enum {
            Draw, Key, Mark, Shard, Slot, Around, Scope, Way, Harm, Cut, Heal, Move,
        },
    }
    slotlab::session::paste {
        PasteDraft struct { given, summary, notes, quarrels, project },
        PasteMsg enum { Text, Open },
    }
    slotlab::session::playback { Playback struct { playing, tempo, wall, director } }
    slotlab::session::reach { address, shell_to }
    slotlab::session::replay {
        MOST_ENTRIES,
        Replay impl { fingerprint, new, play, progress },
    }
    slotlab::session::run {
        GHOST_US, LOUD_GHOST_US,
        Run impl {
            all_beats, arrived, beats, built, busy, container_name, deeds, dialed, foreground,
            index, index_of, is_added, is_at_command, is_at_prompt, lanes, last_id, log, name,
            name_of, new, node_name, number_of, owes, prompt, replica_of, reply, seats, servers,
            start, stories, stories_of, terminal, timeline, warnings, way_to, whole, world, zero,
        },
    }
    slotlab::session::seats { Seats impl { are_settled, moved_to, parts, shard } }
    slotlab::session::share { SharedMoment struct { link } }
    slotlab::session::shelf {
        Shelf struct { listed } impl { date, get, open, used },
        ShelfMsg enum { List, Go, Run, Return, Name, Delete, Restore, Copy },
    }
    slotlab::session::shell {
        INTERRUPT, answer, filtered, is_following, place, prompt,
        LineEffect enum { Nothing, Act(0), Enter(0), Leave },
        LineResult struct { reply, then },
        ShellReply enum {
            Program(0), Text(0), Plan(0), Logs(0 1), Clear, Help, Unknown(0), NoDocker,
        },
    }
    slotlab::session::shell::address { for_a_cluster, inside, port, published, server_at }
    slotlab::session::shell::command {
        is_for_a_shell, of_words, read,
        ConsoleCommand enum {
            Cli(at argv stdin terminal), Errand(0), List(0), Logs(0), Enter(0), Leave, Clear, Help,
            NodesConf(0), Says(0), Unknown(0),
        },
        ContainerTable struct { by, all, quiet, of, format },
        DockerTool enum { Docker, Compose },
        Errand struct { verb, by, to, whole, unknown },
        Logs struct { by, of, follow, tail },
        PipedCommand struct { command, filters },
        Unknown enum { Program(0), Redis(0), Docker(0) },
        Verb enum { Up, Start, Stop, Restart, Kill, Pause, Unpause, Down(0) },
    }
    slotlab::session::shell::complete { lines }
    slotlab::session::shell::errand {
        plan,
        ErrandPlan struct { by, title, steps, made, removed, refused },
        ErrandStep struct { ix, doing, done, when },
        ErrandTime enum { Now, Ended, Started, Removed },
    }
    slotlab::session::shell::filter {
        Filter enum {
            Grep(words any_case without), Head(0), Tail(0), Count, Sort,
        } impl {
            pass, read,
        },
    }
    slotlab::session::shell::silence { asks, awaited, since, why, why_fresh }
    slotlab::session::shell::suggest {
        create, found_it_closed, home, keeper, mend, offer, reconnect_line, was_for, way_in,
        Suggestion enum { Line(0), GoOn(silent why since to line) },
    }
    slotlab::session::shell::tables { id, list }
    slotlab::session::shell::template {
        Template struct { table } impl { fill(_, fn(&str) -> _), read },
    }
    slotlab::session::shell::usage {
        TABLE, does, hint,
        Usage struct { name, arguments, says },
    }
    slotlab::session::speed, slotlab::session::msg::speed, slotlab::seam::msg::speed,
    slotlab_seam::msg::speed {
        LADDER, REAL_TIME,
        Speed struct { virtual_part, wall_part } impl { advance, text },
        Tempo enum { Auto, Fixed(0) } impl { all, kept, of_kept, rung, step },
    }
    slotlab::session::spot { LabId, Spot }
    slotlab::session::spread { EditSpread struct { files, all, settings } }
    slotlab::session::start {}
    slotlab::session::steps {
        Steps struct { shown } impl { progress },
        StepsProgress enum {
            Write, Kill(key master), Watch(key master), Read(key successor), Done(key successor),
        },
    }
    slotlab::session::terminal {
        command, fresh_prompt, is_manager,
        Foreground enum { Cli(0), Fresh(0), Shell(0) },
        Terminal struct { client, node, follow, reads },
        Terminals impl { find, foreground(_, _, _, fn(_) -> _), get },
    }
    slotlab::session::typing {
        edit,
        Typing struct { line } impl { found, searches },
    }
    slotlab::session::undo {
        Past impl { asks_back_then, kept, last, needs_time, next, parted, said },
        UndoToast enum { Done, Undone(stays), Redone, Arrived(0), Asked, Parted(0) },
    }
    slotlab::session::weight {
        weight,
        Weight enum { Quiet, Plain, Major },
    }
    slotlab::session::wish {
        Kept struct { always, noted, lab, date, luck, link, article } impl { follow },
        Visit enum { Step, Same, Opened(0) },
        Wish enum {
            Keep(key value), Forget(0), Note(key value), Save(name text), Transcript,
            HandOver(name text), Pack(name files), Copy(0), Focus(0), Select(0), See(0), Read(0),
            Nodes, Top, Address(0 1), Dress, Window(0), Lessons(0),
        } impl {
            key,
        },
    }
}
