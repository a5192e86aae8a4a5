//! Builds the view of a presentation: its position, its votes, and the slides without a cluster (the opening, "Your
//! turn" and the homework).

use crate::Session;
use crate::labs::sharing::view::qr;
use crate::lessons::presentation::Presentation;
use crate::lessons::presentation::deck::{Deck, Slide, SlideKind};
use crate::lessons::presentation::saved::{Ballot, Cursor, Round, Source};
use crate::lessons::{PartPhase, When};
use crate::links;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::presentation::{Countdown, PresentationView, SlideContent, SlideLink, TextSlide, TimerAction, TimerView, VoteChoice, VoteView, letter};
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};
use crate::formats::{Handout, Piece, Task};

/// The longest URL that is shown in full. Students would not type a longer one from a projector.
const MAX_TYPED_ADDRESS: usize = 100;
const MAX_LISTED_EXERCISES: usize = 8;

pub(crate) fn draw(session: &Session) -> Option<PresentationView> {
    of_presentation(session, session.class.presentation.as_ref()?)
}

#[inline(never)]
fn of_presentation(session: &Session, presentation: &Presentation) -> Option<PresentationView> {
    let (lang, Presentation { deck, saved }, slide) =
        (session.page.lang, presentation, presentation.slide());
    let titled = |it: TextSlide| {
        SlideContent::Text(Box::new(TextSlide { title: title(lang, deck, slide), ..it }))
    };
    Some(PresentationView {
        title: deck.title.clone(),
        section: marked(lang, slide, slide.section.clone()),
        slide: saved.slide,
        slides: deck.slides.iter().map(|it| marked(lang, it, title(lang, deck, it))).collect(),
        position: text(
            lang,
            "present-position",
            &[("nth", (saved.slide + 1).into()), ("of", deck.slides.len().into())],
        ),
        end_label: word(lang, "present-end"),
        content: match &slide.kind {
            SlideKind::Step => step(session, presentation)?,
            SlideKind::Opening => titled(opening(session, presentation)),
            SlideKind::YourTurn { handout, .. } => {
                titled(your_turn(session, handout, *saved.timers.get(&saved.slide)?)?)
            }
            SlideKind::Question(it) => {
                titled(TextSlide { paragraphs: vec![Rich::marked(it)], ..TextSlide::default() })
            }
            SlideKind::Closing => titled(closing(session, presentation)),
        },
    })
}

fn marked(lang: Lang, slide: &Slide, title: String) -> String {
    if slide.is_optional {
        text(lang, "present-optional", &[("title", title.into())])
    } else {
        title
    }
}

pub(super) fn title(lang: Lang, deck: &Deck, slide: &Slide) -> String {
    let lesson = &deck.lessons[slide.lesson];
    match slide.kind {
        SlideKind::Question(_) => slide.section.clone(),
        SlideKind::Opening => deck.title.clone(),
        SlideKind::Step => lesson.parts[slide.part].title.clone(),
        SlideKind::YourTurn { .. } => {
            text(lang, "present-your-turn", &[("title", lesson.title.as_str().into())])
        }
        SlideKind::Closing if deck.homework.is_empty() => word(lang, "present-summary"),
        SlideKind::Closing => word(lang, "present-homework"),
    }
}

fn filled(session: &Session, when: When, text: &str) -> Rich {
    Rich::marked(&session.lesson_state().filled(session.page.lang, when, text))
}

fn step(session: &Session, presentation: &Presentation) -> Option<SlideContent> {
    let (state, lang) = (session.lesson_state(), session.page.lang);
    let (part, cursor) = (state.part()?, state.cursor()?);
    let seen = if let PartPhase::Seen(seeing) = session.class.at.as_ref()?.stage {
        Some(seeing)
    } else {
        None
    };
    Some(match (cursor, &part.task) {
        (Cursor::FollowUp(_) | Cursor::Answered, _) => {
            let (why, rich) = (part.follow_up()?, |it: &String| {
                filled(session, seen.map_or(When::Now, When::End), it)
            });
            let mut view = vote(
                lang,
                presentation,
                rich(&why.question),
                why.choices.iter().map(rich).collect(),
            );
            if cursor == Cursor::Answered {
                view.choices.get_mut(why.right)?.verdict = Some(word(lang, "present-correct"));
                view.instruction = rich(&why.says);
            }
            SlideContent::Vote(view)
        }
        (_, Task::Read) => SlideContent::Task,
        _ if state.shown_text().is_some() => SlideContent::Explanation,
        (_, Task::Exercise(_)) => SlideContent::Task,
        (_, Task::Predict(predict)) => {
            let rich = |it: &str| filled(session, When::Begin, it);
            let mut view = vote(
                lang,
                presentation,
                rich(&predict.question),
                predict.choices.iter().map(|it| rich(&it.0)).collect(),
            );
            if let Some(happened) =
                seen.and_then(|it| it.happened).filter(|_| Cursor::Result(0) < cursor)
            {
                view.choices.get_mut(happened)?.verdict = Some(word(lang, "desk-happened"));
            }
            // The moments of the run take the place of the other choices.
            view.choices.retain(|it| cursor <= Cursor::Result(1) || it.verdict.is_some());
            SlideContent::Vote(view)
        }
    })
}

/// Builds the table of a vote. A round that is closed and has no counted votes gets no column.
fn vote(
    lang: Lang,
    Presentation { saved, .. }: &Presentation,
    question: Rich,
    choices: Vec<Rich>,
) -> VoteView {
    let is_follow_up = Cursor::FollowUp(Round::First) <= saved.cursor;
    let open = if let Cursor::Vote(round) | Cursor::FollowUp(round) = saved.cursor {
        Some(round)
    } else {
        None
    };
    let hands =
        |round, choice| saved.hands(Ballot { slide: saved.slide, is_follow_up, round, choice });
    let mut rounds = vec![(Round::First, "present-first"), (Round::Second, "present-second")];
    rounds.retain(|it| {
        open == Some(it.0) || (0..choices.len()).any(|choice| 0 < hands(it.0, choice))
    });
    let instruction = open.map(|round| match round {
        Round::First => "present-first-vote",
        Round::Discussion => "present-discussion",
        Round::Second => "present-second-vote",
    });
    let choice = |(index, text)| VoteChoice {
        letter: letter(index),
        text,
        counts: rounds.iter().map(|it| hands(it.0, index)).collect(),
        verdict: None,
    };
    VoteView {
        question,
        instruction: instruction.map(|id| Rich::marked(&word(lang, id))).unwrap_or_default(),
        columns: rounds.iter().map(|it| word(lang, it.1)).collect(),
        open_column: rounds.iter().position(|it| open == Some(it.0)),
        choices: choices.into_iter().enumerate().map(choice).collect(),
    }
}

fn opening(session: &Session, Presentation { deck, saved }: &Presentation) -> TextSlide {
    let lang = session.page.lang;
    let unfinished = session.class.last_presentation.as_ref().filter(|it| {
        (&it.source, it.outline) == (&saved.source, saved.outline)
            && it.slide < deck.slides.len() - 1
    });
    TextSlide {
        paragraphs: vec![Rich::marked(&deck.intro)],
        items: match saved.source {
            Source::Class(_) => deck.goals.iter().map(|it| Rich::marked(it)).collect(),
            Source::Assignment { .. } | Source::Exercise(_) => exercises(lang, deck),
        },
        note: word(lang, "present-keys"),
        warning: warning(session)
            .or_else(|| links::is_file(&session.page).then(|| word(lang, "present-needs-file"))),
        resume: unfinished.map(|it| {
            text(
                lang,
                "present-resume",
                &[("title", title(lang, deck, &deck.slides[it.slide]).into())],
            )
        }),
        ..TextSlide::default()
    }
}

fn your_turn(session: &Session, handout: &Handout, countdown: Countdown) -> Option<TextSlide> {
    let ((lesson, at), part) = (session.class.open_lesson()?, session.lesson_state().part()?);
    let (say, rich) =
        (|id| word(session.page.lang, id), |it: &str| filled(session, When::Begin, it));
    let paragraph = |it: &Piece| if let Piece::Text(text) = it { Some(rich(text)) } else { None };
    // A challenge opens without asking for a name.
    let is_listed =
        lesson.challenge.is_some() && session.class.library().iter().any(|it| it.id == lesson.id);
    let is_file = links::is_file(&session.page);
    let end =
        if is_listed && !is_file { format!("?lesson={}", lesson.id) } else { handout.to_link() };
    let mut link = link(session, &end, "present-open-task");
    if is_listed && is_file {
        link.code = Err(text(
            session.page.lang,
            "present-find-task",
            &[("title", lesson.title.as_str().into())],
        ));
    }
    let toggle = match countdown {
        Countdown::Paused { .. } => (say("present-timer-resume"), TimerAction::Run),
        Countdown::New { .. } | Countdown::Running { .. } => {
            (say("present-timer-pause"), TimerAction::Pause)
        }
    };
    Some(TextSlide {
        paragraphs: part.before.iter().filter_map(paragraph).collect(),
        items: match &part.task {
            Task::Exercise(it) => it.goals.iter().chain(&it.rules).map(|it| rich(&it.0)).collect(),
            Task::Read | Task::Predict(_) => Vec::new(),
        },
        note: at.values.as_ref().map(|_| say("present-sample")).unwrap_or_default(),
        warning: warning(session),
        link: Some(link),
        timer: Some(TimerView {
            countdown,
            label: say("present-timer"),
            expired_label: say("present-timer-over"),
            buttons: [toggle, (say("present-timer-add"), TimerAction::AddMinute)],
        }),
        ..TextSlide::default()
    })
}

fn closing(session: &Session, Presentation { deck, .. }: &Presentation) -> TextSlide {
    let lang = session.page.lang;
    if deck.homework.is_empty() {
        return TextSlide {
            items: deck.goals.iter().map(|it| Rich::marked(it)).collect(),
            ..TextSlide::default()
        };
    }
    let link = deck.homework_link.as_ref().map(|it| link(session, it, "present-open-homework"));
    TextSlide {
        paragraphs: vec![Rich::marked(&word(lang, "present-homework-steps"))],
        items: exercises(lang, deck),
        warning: if link.is_some() {
            warning(session)
        } else {
            Some(word(lang, "present-no-link"))
        },
        link,
        ..TextSlide::default()
    }
}

fn exercises(lang: Lang, deck: &Deck) -> Vec<Rich> {
    let mut titles = deck.homework.clone();
    if MAX_LISTED_EXERCISES < titles.len() {
        let more = titles.split_off(MAX_LISTED_EXERCISES - 1).len();
        titles.push(text(lang, "present-more", &[("n", more.into())]));
    }
    titles.into_iter().map(|it| Rich(vec![RichPiece::Text(it)])).collect()
}

fn link(session: &Session, end: &str, label: &str) -> SlideLink {
    let (lang, address) = (session.page.lang, links::prefix(&session.page) + end);
    if links::is_file(&session.page) {
        let code = Err(word(lang, "present-paste"));
        return SlideLink { address, href: end.to_owned(), label: word(lang, label), code };
    }
    let short = address.trim_start_matches("https://").trim_start_matches("http://");
    SlideLink {
        label: if short.len() <= MAX_TYPED_ADDRESS { short.into() } else { word(lang, label) },
        code: qr::of(&address).ok_or_else(|| qr::why_missing(lang, &address).unwrap_or_default()),
        href: address.clone(),
        address,
    }
}

fn warning(session: &Session) -> Option<String> {
    let page = &session.page;
    (links::is_local_address(&page.address) && !links::is_file(page))
        .then(|| word(page.lang, "present-local"))
}
