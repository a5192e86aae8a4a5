//! The public API of `api`, `backstage` and `teach`.

api! {
    slotlab::api {
        VERSION,
        ApiAnswer struct { id, outcome },
        ApiEvent enum {
            Ready(version state), Change(state), Step(nth title),
            Predicted(lesson part guess happened), Passed(lesson part hints), Error(message),
            Work(solved of hand_in),
        },
        ApiOrder enum {
            Run(line), Act(what), Seek(to), Play, Pause, Undo, State, Share, Begin(name),
        },
        ApiOutcome enum { Done, Printed(lines open), State(state), Link(link), Error(error) },
        ApiRequest struct { id, order } impl { read },
        ClusterStatus struct { at, playing, cluster, says, nodes } impl { differs, of },
        Door impl { hear, is_busy, tell },
        NodeStatus struct { name, role, up, of, slots },
    }
    slotlab::backstage {
        Backstage impl { desk, hear, session, start },
        Gauges struct { wall, memory },
    }
    slotlab::teach {
        ANSWERS, CHAPTERS, DEEDS, EXERCISE, OWN, TABLE, bundle, exercise, fill, loose_line, read,
        seed_of,
        Evaluated enum { Truth(0), Number(0), Span(0), Text(0) },
        Exercise struct { goals, rules, hints, solution, wrong },
        Expression enum {
            Just(0), Word(0 1), Answered(0), Used(0), Not(0), Join(0 1 2), Compare(0 1 2),
            Within(0 1),
        } impl {
            holds, miss, read, read_value, value,
        },
        ExpressionType enum { Truth, Number, Span, Text, Place } impl { key },
        HandIn struct {
            name, exercise, seed, guesses, works, seconds,
        } impl {
            guess, read, to_text, work_mut,
        },
        Handout enum { Known(0), File(0) } impl { read, to_link },
        Lesson struct {
            id, title, chapter, order, minutes, symptoms, lab, from_boot, seed, begin, run, parts,
            digest, text,
        } impl {
            is_exercise,
        },
        LessonFlaw struct { line } impl { says, why },
        LessonLine enum { Type, Do, Wait, Again, Application },
        Part struct { title, begin, before, task, after },
        Piece enum { Text(0), Do(0), Output(0), Why(0) },
        Predicate struct { name, args, gives, values, past, says } impl { usage },
        Predict struct { question, choices, run },
        Seen struct { world, log, services, since, now, name },
        Task enum { Read, Predict(0), Exercise(0) },
        Why struct { question, choices, right, says },
        Work struct { part, hints, acts, at, seen } impl { check },
    }
    slotlab::teach::ask {
        Expression enum { Just, Word, Answered, Used, Not, Join, Compare, Within },
    }
    slotlab::teach::drill {
        Drill struct { topic, asks, args, shown, choices, right } impl { new },
        Topic enum { Route, Tags, Together, Moving, Nodes },
    }
    slotlab::teach::evaluated { Evaluated enum { Truth, Number, Span, Text } }
    slotlab::teach::hand_in {
        HAND_IN, HandIn, LONGEST, LONGEST_NAME, LONGEST_PART, Work, all, name,
        Trouble enum { None, Damaged, OtherForm, TooMuch, Impossible, OtherExercise },
    }
}
