//! The public API of `seam`, except for `seam::view`.

api! {
    slotlab::seam, slotlab_seam {
        Crossing, pack, unpack, with_parts,
        Cadence enum { Rests, Drifts, Plays, Works },
        Changes struct {
            outline, keymap, transport, top, stage, caption, steps, advice, telling, card, chapters,
            timeline, inspector, nodes, console, menu, shelf, partition, class, map, drill, offer,
            hand_in, desk, author, undo, term, deeds, notice, share, embed, pasted, opening, guest,
            rail, reel, moment, packets, traffic,
        } impl {
            sift,
        },
        Down enum { Msg(0), NodeKey(node key), Door, Asked(0) },
        Farewell struct { 0 } impl { follow, outdate, take },
        Hello struct { kept, page },
        Packed<slotlab::view::timeline::TimelineView> impl { is_new, of, open },
        Parting enum { Whole(0), Postscript(0) },
        Up struct { changes, wishes, parting, told, cadence },
    }
    slotlab::seam::request, slotlab_seam::request {
        ApiRequest,
        ApiOrder enum { Run, Act, Seek, Play, Pause, Undo, State, Share, Begin },
    }
    slotlab::seam::scorm, slotlab_seam::scorm { package }
    slotlab::seam::wish, slotlab_seam::wish {
        Kept,
        Visit enum { Step, Same, Opened },
        Wish enum {
            Keep, Forget, Note, Save, Transcript, HandOver, Pack, Copy, Focus, Select, See, Read,
            Nodes, Top, Address, Dress, Window, Lessons,
        },
    }
}
