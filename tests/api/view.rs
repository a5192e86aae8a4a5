//! The public API of `view`.

api! {
    slotlab::view {
        notice, of,
        View struct {
            outline, keymap, top, stage, taken, caption, class, map, drill, offer, hand_in, author,
            desk, steps, advice, telling, card, chapters, transport, timeline, inspector, nodes,
            console, menu, shelf, undo, term, partition, deeds, notice, share, embed, pasted,
            opening, guest,
        },
    }
    slotlab::view::article {
        PICTURE,
        First enum { Nothing, Pen(0), Picture(0) },
        Snippet struct { place, how, code, first },
    }
    slotlab::view::author {
        draw,
        AuthorView struct { title, task, checks, begins, offers, lights, works },
    }
    slotlab::view::beginning { says }
    slotlab::view::beside, slotlab::seam::view::beside, slotlab_seam::view::beside {
        beside,
        ScreenRect struct { left, top, width, height },
    }
    slotlab::view::caption {
        draw,
        Caption struct { at, text, urgent },
    }
    slotlab::view::chapters {
        bar, draw,
        ChapterBox struct { part, name, time, is_current, of, spoken },
        Chapters struct { boxes, current, usual },
    }
    slotlab::view::class {
        draw,
        Button struct { label, msg, works },
        CheckView struct { text, holds, says, miss },
        ClassView struct {
            place, lesson, title, parts, before, body, after, main, side, back, status,
        },
        Counted struct { text, hands, happened },
        Hint struct { title, says, is_next },
        MomentLink struct { at, time, text, is_code, msg, is_current },
        PartMark struct { title, is_current, is_behind, is_skipped, to },
        PieceView enum { Text(0), Do(0), Output(0), Why(question choices says) },
        TaskView enum {
            Read, Ask(question choices), Watch(question guess), Seen(guess happened moments cause),
            Counted(question choices counts other moments cause), Work(goals rules hints solved),
        },
    }
    slotlab::view::class::present { Counted, turn }
    slotlab::view::client {
        draw,
        ClientSign struct { frame, at, name, cut, says, tip_at },
    }
    slotlab::view::clock { fine, moment, row, seconds }
    slotlab::view::console {
        draw, printed, so_far, transcript,
        Console struct {
            open, height, most, tab, lines, entry, choices, ways_in, services, follow,
        },
        ConsoleLine struct { time, prompt, spans, class, at } impl { text, with },
        Entering struct {
            prompt, node, line, hint, does, ghost, works, busy, empty, searches, answer, more,
            choice, inside, outside, playing,
        },
        Ink enum { Plain, Bold, Red, Green, Yellow } impl { class },
        InkSpan struct { text, ink },
        WayOn struct { why, label, plays, inside },
    }
    slotlab::view::curve {
        arc, arc_back, hull,
        Chord impl { at, new, path, split, trimmed, turn },
        Point struct { x, y } impl { distance, polar, step_to, svg, toward, translate },
    }
    slotlab::view::cuts {
        Cuts impl { blocks, line, new, of },
        WallKind enum { Stops, Slows(0), Loses(0) },
    }
    slotlab::view::deeds {
        advice, by_key, for_key, is_key, of,
        Advice struct { says, deeds },
        Deeds struct { first, more, join },
        NodeButton struct { key, label, command, says, msg, danger },
    }
    slotlab::view::desk {
        draw, progress,
        DeskView struct {
            exercises, title, handout, link, only_here, present, is_own, taken, code, says,
            progress, columns, rows, bars, csv,
        },
    }
    slotlab::view::disc {
        draw,
        Disc struct {
            ix, at, radius, class, name, face, count, selected, pressed, marks, spoken, tip_at,
        } impl {
            reach,
        },
        DiscMark enum { Fail(hatch), Pfail, Bars, Part(0), Second, Behind, Takes(0), Vote(0 1) },
    }
    slotlab::view::drill {
        draw,
        DrillChoice struct { text, is_right, is_chosen, msg },
        DrillView struct { topics, score, question, shown, choices, verdict, why },
    }
    slotlab::view::embed {
        draw,
        EmbedView struct { preview, height, rows, shows, lessons, task, ways, warning, moves },
    }
    slotlab::view::exercise {
        hand_in, offer,
        HandInView struct { title, tasks, link, code },
        HandedTask struct { title, back },
        Offer struct { title, says, name, is_own_run, works },
    }
    slotlab::view::grades {
        COLUMNS, bars, csv, headline, rows, told, trouble,
        Bars struct { question, choices },
        GradeOutcome enum { Solved, NotYet, Refused },
        GradeRow struct {
            nth, name, came, result, way, hints, seconds, time, predicted, wrong, notes, link,
            checks,
        } impl {
            cells,
        },
    }
    slotlab::view::ground { Ground struct { center, walls, desk } impl { crossings, stop, way } }
    slotlab::view::help {
        deeds,
        HelpButton struct { title, says, does },
    }
    slotlab::view::home {
        angle_of,
        Home enum { Ring(0), Outside(0) },
    }
    slotlab::view::inspector {
        draw, entries,
        BeliefRow struct { name, flags, of, epoch, slots, class },
        Inspector struct { name, title, sub, disc, whose, values, tab, key_count, body, deeds },
        ServerChoice struct { node, name, says, disc },
        TabView enum { Nodes(rows text), Keys(0), Log(lines text), Empty(0) },
    }
    slotlab::view::keymap {
        draw, message,
        Keymap struct { 0 } impl { get },
    }
    slotlab::view::keys {
        draw,
        FormView struct { name, value, count, spreads, goes, send, ready },
        KeyRow struct { key, slot, kind, open },
        KeysListing struct { form, rows, note, open },
        ValueView struct { key, facts, lines, rest, moves },
    }
    slotlab::view::labels {
        around,
        Anchor enum { Start, Middle, End } impl { class },
        Area struct {
            x, y, width, height,
        } impl {
            distance, grown, is_crossed, is_nearer, meets, middle, nearest, reach,
        },
        Label struct { area, lines, anchor, pill, tail },
        LabelLayout impl { avoid, avoid_ring, is_clear, is_free, keep, keep_disc, new, place },
        LabelLine struct { text, face, tone, at } impl { new(String, _, _) },
        LabelSpot struct { at, anchor, down },
        LabelWords impl {
            beside, is_pill, new, off_ring, only_where_nothing_is, or_only, pill, shorter,
        },
    }
    slotlab::view::ledger, slotlab::seam::view::ledger, slotlab_seam::view::ledger {
        draw,
        ClaimArea struct { name, rows },
        ClaimRow struct { says, source, test, state },
        Ledger struct { states, shown, areas },
        StateFilter struct { which, text, chosen },
    }
    slotlab::view::loupe {
        draw,
        Loupe struct { from, to, head, marks },
    }
    slotlab::view::map {
        draw,
        LessonCard struct { id, title, says, stands, is_found },
        LessonStatus enum { New, Open, Done, Skipped },
        Map struct { wanted, found, says, failed, done, came, resume, chapters },
        MapChapter struct { title, says, done, lessons },
    }
    slotlab::view::member {
        Belief enum { None, Of(0 1), Told(0) },
        Candidate struct { epoch, votes, needed },
        Member struct {
            ix, container, name, port, cluster_ok, id, state, isolated, me, doubts, belief, theirs,
            linked, last, candidate,
        } impl {
            answers, has_met, is_alone, line, lines, myself,
        },
        Members struct { 0 } impl { get, is_doubted, line, master_of, name, new, of, place },
        Opinions struct { pfail, only, fail, of, masters, needed },
        PeerBelief struct { id, flags, reports, master, config_epoch, slots },
        ProcessState enum { Off, Loading, Up, Paused },
    }
    slotlab::view::menu {
        draw,
        Menu struct { node, title, sub, deeds, at },
    }
    slotlab::view::moment {
        draw,
        Moment struct { clock, pace, past, bar, loupe, head, packets },
    }
    slotlab::view::outline {
        Outline struct { lang, theme, open, dialog, ledger, article, on_wall, drafting, warns },
    }
    slotlab::view::owners {
        hue, of_shards, runs, trips,
        OwnedSlots struct { first, last, owner, answer } impl { is_empty, len },
        Trip struct { first, last, from, to },
    }
    slotlab::view::packets {
        draw,
        Flight struct { id, glyph, at, turn, behind, ahead, tip, title, means, acts, menu_at },
        Ghost struct { key, glyph, at, turn, trail, held, trail_class, title },
        Glyph enum {
            Ping, Pong, Meet, Fail, AuthRequest, AuthAck, Update, MfStart, Publish, Stream, Request,
            Reply, Handshake,
        } impl {
            loud, means, name, points, quiet, rank, words,
        },
        PacketSight struct { id, glyph, ends, about, from, to, done, bad, held, ended },
        Packets struct { flights, ghosts, said, resting } impl { take_traffic },
        Traffic struct { flights, ghosts },
    }
    slotlab::view::packets::talk {
        Speech,
        Utterance struct { key, label, past },
    }
    slotlab::view::part {
        of,
        StoryPart enum {
            Silence, CutOff, Handover, Suspected, Agreed, Votes, Promoted, Served, Returned,
            SteppedDown, Migrated,
        } impl {
            name, rank,
        },
    }
    slotlab::view::partition {
        draw,
        Choice struct { label, msg, on },
        PartitionNote struct {
            drawing, since, title, text, keys, past, who, does, choices, way_says, acts, clients,
        },
    }
    slotlab::view::paste {
        draw,
        Paste struct { given, says, flaws, quarrels, differs, opens },
    }
    slotlab::view::place {
        Layout struct { ring, seats, host } impl { new, unfolded },
        Ring struct { center, radius, band, master, replica, out },
        Seat struct { at, radius, angle, on_ring },
    }
    slotlab::view::qr {
        of,
        Code struct { side, path },
    }
    slotlab::view::rail {
        draw,
        FileTab struct { path, open, remarks },
        Rail struct {
            files, open, text, lines, readers, remarks, gravest, line, spread, boot, boot_says,
        },
        RemarkView struct { severity, says, more, place, make, file, line },
        SourceLine struct { pieces, remark },
        SpreadView struct { label, settings },
    }
    slotlab::view::rails {
        ReplicationRail struct { paths, ends, cut, says, tip_at },
        Stem struct { hue, path, ends },
    }
    slotlab::view::reel {
        STAGE, of, of_session,
        Look struct { lang, theme, moves },
        Reel struct { look, shots },
        Shot struct { stage, packets, title, says, lasts },
    }
    slotlab::view::rich, slotlab::seam::view::rich, slotlab_seam::view::rich {
        text,
        Rich struct { 0 } impl { marked, of, to_text, told },
        RichPiece enum { Text(0), Code(0), Term(id text) },
    }
    slotlab::view::ring {
        Arc struct { first, last, owner, hue, service, path, edges, says, tip_at },
        ArcService enum { Served, Held, Silent, Refused, Unowned },
        Curved struct { id, path, text, class, areas },
        KeyTick struct { name, slot, path, says, tip_at },
        OnTheWay struct { hue, path, says, tip_at },
    }
    slotlab::view::scene {
        Seated,
        Scene struct {
            members, parts, layout, shards, service, cuts, size, selected, keys, client, drawing,
            hand, trips, writing, lang,
        } impl {
            is_cut, is_off, opinions, tip_at,
        },
    }
    slotlab::view::sentence { of }
    slotlab::view::share {
        guest, opening, share,
        GuestCard struct { title, greeting, is_hand_in, what, files, back, same },
        OpeningView struct { title, says, mend, percent, close },
        Share struct { link, says, works, only_here },
    }
    slotlab::view::shelf {
        draw,
        LabListing struct { ready, mine, gone },
        Mine struct { id, title, says, open, earlier },
        Ready struct { name, title, learn },
        ShelfMenu struct { name, list },
    }
    slotlab::view::sides { ClientGets struct { title, answer, bad, text } }
    slotlab::view::stage {
        draw,
        Stage struct {
            width, height, ring, band, arcs, bounds, ranges, on_the_way, hand, keys, rails, stems,
            walls, discs, labels, client, seats, tools, drawing, spoken,
        } impl {
            disc_at, grip_at, under,
        },
    }
    slotlab::view::stage::hand {
        Hand struct { path, says, card },
        MoveCard struct { title, sub, says, takers, much, at },
    }
    slotlab::view::state {
        of,
        PillState struct { tone, title, detail },
    }
    slotlab::view::steps {
        draw,
        Step struct { stands, title, says, button },
        StepButton struct { label, code, msg, danger },
        StepStatus enum { Done, Current, Later },
        StepsView struct { says, news, nth, steps, done, goes_on },
    }
    slotlab::view::story { client, deletes, known_keys, pinned_keys, refusal, writes_since }
    slotlab::view::story_card {
        draw,
        Besides struct { story, title },
        FigureRow struct { label, value, at, moment, is_here, why },
        StoryCard struct {
            story, title, began, rows, reason, returned, stuck, help, besides, plain, key,
        },
    }
    slotlab::view::stroke, slotlab::seam::view::stroke, slotlab_seam::view::stroke { behind }
    slotlab::view::telling {
        draw,
        Help struct { label, msg },
        Telling struct { place, title, says, stuck, help, voters },
        Vote enum { Asked, Yes, No, Away },
        Voter struct { name, says, vote },
    }
    slotlab::view::terms {
        TERMS, card, find, found, search,
        Term struct { id } impl { name, says },
        TermCard struct { of, name, says, see },
    }
    slotlab::view::timeline {
        draw,
        TimelineView struct {
            width, start, span, ticks, seen, until, windows, marks, writes, lanes, label, empty,
            is_near, lens,
        } impl {
            shows, time_at, x,
        },
    }
    slotlab::view::timeline::lanes {
        MOST, draw, drawn, label,
        LaneChoice struct { lane, name, until, is_here },
        LanesLabel struct { text, all, next },
        OtherLane struct {
            id, y, ends, parts, windows, marks, reach, name, name_at, anchor, spoken,
        },
    }
    slotlab::view::timeline::marks {
        Lack enum { Some, All, Wall },
        TrackMark struct { x, at, part, of, text },
        Window struct { from, to, lack },
    }
    slotlab::view::timeline::writes {
        Fate enum { Fine, Redirected, Refused, Unanswered, Lost } impl { ALL, id },
        WritesLane struct { ticks, legend },
    }
    slotlab::view::tool {
        Tool struct { sign, text, below, says, on, msg, area },
        ToolSign enum { Add, Write, Cut, Heal },
    }
    slotlab::view::top {
        draw,
        Top struct { tone, state, detail, log },
    }
    slotlab::view::transport {
        clock, draw, is_past, speed,
        Transport struct { playing, tempo },
    }
    slotlab::view::undo {
        draw,
        Toast struct { says, button, keys, msg },
        Undo struct { undo, redo, toast },
    }
    slotlab::view::wall {
        Arrow struct { path, head, open },
        Wall struct { path, lines, class, crosses, arrows, rounds, labels, says, tip_at },
    }
    slotlab::view::way {
        Trail impl { new },
        Way enum { Bent(0), Led(0) } impl { at, path, split, trimmed, turn },
    }
    slotlab::view::width {
        fit, width,
        Typeface enum {
            Small, SmallBold, Bold, Title, Mono, MonoBold, MonoSmall,
        } impl {
            ascent, class, height,
        },
    }
}
