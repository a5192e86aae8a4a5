//! Builds the view of a presentation: its position, its votes, and the slides without a cluster (the opening, "Your
//! turn" and the homework).

use crate::Session;
use crate::formats::{ContentBlock, Handout, Task};
use crate::labs::sharing::view::qr;
use crate::lessons::presentation::Presentation;
use crate::lessons::presentation::deck::{Deck, Slide, SlideKind};
use crate::lessons::presentation::saved::{Ballot, Cursor, Round, Source};
use crate::lessons::{PartPhase, ValuesAt};
use crate::links;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::presentation::{
    Countdown, PresentationView, SlideContent, SlideLink, TextSlide, TimerAction, TimerView,
    VoteChoice, VoteView, letter,
};
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};

/// The longest URL that is shown in full. Students would not type a longer one from a projector.
const MAX_TYPED_ADDRESS: usize = 100;
const MAX_LISTED_EXERCISES: usize = 8;

pub(crate) fn draw(session: &Session) -> Option<PresentationView> {
    of_presentation(session, session.lessons.presentation.as_ref()?)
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
        section: slide_title(lang, slide, slide.section.clone()),
        slide: saved.slide,
        slides: deck.slides.iter().map(|it| slide_title(lang, it, title(lang, deck, it))).collect(),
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
            SlideKind::Question(it) => titled(TextSlide {
                paragraphs: vec![Rich::from_markup(it)],
                ..TextSlide::default()
            }),
            SlideKind::Closing => titled(closing(session, presentation)),
        },
    })
}

fn slide_title(lang: Lang, slide: &Slide, title: String) -> String {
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

fn interpolate(session: &Session, when: ValuesAt, text: &str) -> Rich {
    Rich::from_markup(&session.lesson_state().interpolate(session.page.lang, when, text))
}

fn step(session: &Session, presentation: &Presentation) -> Option<SlideContent> {
    let (state, lang) = (session.lesson_state(), session.page.lang);
    let (part, cursor) = (state.part()?, state.cursor()?);
    let watched = if let PartPhase::Watched(prediction) = session.lessons.active.as_ref()?.phase {
        Some(prediction)
    } else {
        None
    };
    Some(match (cursor, &part.task) {
        (Cursor::FollowUp(_) | Cursor::Answered, _) => {
            let (why, rich) = (part.why_question()?, |it: &String| {
                interpolate(session, watched.map_or(ValuesAt::Now, ValuesAt::End), it)
            });
            let mut view = vote(
                lang,
                presentation,
                rich(&why.question),
                why.choices.iter().map(rich).collect(),
            );
            if cursor == Cursor::Answered {
                view.choices.get_mut(why.correct_index)?.verdict =
                    Some(word(lang, "present-correct"));
                view.instruction = rich(&why.explanation);
            }
            SlideContent::Vote(view)
        }
        (_, Task::Read) => SlideContent::Task,
        _ if state.shown_text().is_some() => SlideContent::Explanation,
        (_, Task::Exercise(_)) => SlideContent::Task,
        (_, Task::Predict(predict)) => {
            let rich = |it: &str| interpolate(session, ValuesAt::PartStart, it);
            let mut view = vote(
                lang,
                presentation,
                rich(&predict.question),
                predict.choices.iter().map(|it| rich(&it.0)).collect(),
            );
            if let Some(happened) =
                watched.and_then(|it| it.outcome).filter(|_| Cursor::Result(0) < cursor)
            {
                view.choices.get_mut(happened)?.verdict = Some(word(lang, "classroom-happened"));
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
    let hands = |round, choice| {
        saved.vote_count(Ballot { slide: saved.slide, is_follow_up, round, choice })
    };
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
        instruction: instruction.map(|id| Rich::from_markup(&word(lang, id))).unwrap_or_default(),
        columns: rounds.iter().map(|it| word(lang, it.1)).collect(),
        open_column: rounds.iter().position(|it| open == Some(it.0)),
        choices: choices.into_iter().enumerate().map(choice).collect(),
    }
}

fn opening(session: &Session, Presentation { deck, saved }: &Presentation) -> TextSlide {
    let lang = session.page.lang;
    let unfinished = session.lessons.last_presentation.as_ref().filter(|it| {
        (&it.source, it.deck_checksum) == (&saved.source, saved.deck_checksum)
            && it.slide < deck.slides.len() - 1
    });
    TextSlide {
        paragraphs: vec![Rich::from_markup(&deck.intro)],
        items: match saved.source {
            Source::Class(_) => deck.goals.iter().map(|it| Rich::from_markup(it)).collect(),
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
    let ((lesson, at), part) = (session.lessons.open_lesson()?, session.lesson_state().part()?);
    let (translate, rich) = (
        |id| word(session.page.lang, id),
        |it: &str| interpolate(session, ValuesAt::PartStart, it),
    );
    let paragraph =
        |it: &ContentBlock| if let ContentBlock::Text(text) = it { Some(rich(text)) } else { None };
    // A challenge opens without asking for a name.
    let is_listed =
        lesson.challenge.is_some() && session.lessons.library().iter().any(|it| it.id == lesson.id);
    let is_file = links::is_file(&session.page);
    let link_suffix =
        if is_listed && !is_file { format!("?lesson={}", lesson.id) } else { handout.to_link() };
    let mut link = link(session, &link_suffix, "present-open-task");
    if is_listed && is_file {
        link.code = Err(text(
            session.page.lang,
            "present-find-task",
            &[("title", lesson.title.as_str().into())],
        ));
    }
    let toggle = match countdown {
        Countdown::Paused { .. } => (translate("present-timer-resume"), TimerAction::Run),
        Countdown::New { .. } | Countdown::Running { .. } => {
            (translate("present-timer-pause"), TimerAction::Pause)
        }
    };
    Some(TextSlide {
        paragraphs: part.above_task.iter().filter_map(paragraph).collect(),
        items: match &part.task {
            Task::Exercise(it) => it.goals.iter().chain(&it.rules).map(|it| rich(&it.0)).collect(),
            Task::Read | Task::Predict(_) => Vec::new(),
        },
        note: at.values.as_ref().map(|_| translate("present-sample")).unwrap_or_default(),
        warning: warning(session),
        link: Some(link),
        timer: Some(TimerView {
            countdown,
            label: translate("present-timer"),
            expired_label: translate("present-timer-over"),
            buttons: [toggle, (translate("present-timer-add"), TimerAction::AddMinute)],
        }),
        ..TextSlide::default()
    })
}

fn closing(session: &Session, Presentation { deck, .. }: &Presentation) -> TextSlide {
    let lang = session.page.lang;
    if deck.homework.is_empty() {
        return TextSlide {
            items: deck.goals.iter().map(|it| Rich::from_markup(it)).collect(),
            ..TextSlide::default()
        };
    }
    let link = deck.homework_link.as_ref().map(|it| link(session, it, "present-open-homework"));
    TextSlide {
        paragraphs: vec![Rich::from_markup(&word(lang, "present-homework-steps"))],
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

fn link(session: &Session, suffix: &str, label_id: &str) -> SlideLink {
    let (lang, address) = (session.page.lang, links::prefix(&session.page) + suffix);
    if links::is_file(&session.page) {
        let code = Err(word(lang, "present-paste"));
        return SlideLink { address, href: suffix.to_owned(), label: word(lang, label_id), code };
    }
    let short = address.trim_start_matches("https://").trim_start_matches("http://");
    SlideLink {
        label: if short.len() <= MAX_TYPED_ADDRESS { short.into() } else { word(lang, label_id) },
        code: qr::of(&address)
            .ok_or_else(|| qr::missing_reason(lang, &address).unwrap_or_default()),
        href: address.clone(),
        address,
    }
}

fn warning(session: &Session) -> Option<String> {
    let page = &session.page;
    (links::is_local_address(&page.address) && !links::is_file(page))
        .then(|| word(page.lang, "present-local"))
}
