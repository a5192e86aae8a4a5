//! What a learner does in a lesson, and how an exercise and a hand-in are told from other texts.

use crate::say::Lang;
use crate::words::Time;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// What the learner does with lessons, and what the browser fetched for them.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ClassMsg {
    /// The lessons in this language are here; None: they could not be fetched.
    Book(Lang, Option<String>),
    /// Asks for the lessons once more.
    Fetch,
    /// Looks for lessons with these words: an error message, or anything else.
    Search(String),
    /// Goes to a lesson, to the part that comes next in it.
    Enter(String),
    /// Back to one's own lab.
    Leave,
    /// Chooses an answer to a prediction.
    Guess(usize),
    /// Shows what happens; with a guess or without.
    Lock,
    /// To the end of what happens.
    End,
    /// On to the next part, or past this one.
    Next,
    /// To this part, from its beginning.
    Part(usize),
    /// One more hint.
    Hint,
    /// To the question about the cause, which may be out of sight.
    ToWhy,
    /// Answers a question about the cause.
    Why(usize),
    /// Does what a lesson offers to do.
    Do(LessonLine),
    /// Puts this lesson on the wall, to lead a class through it.
    Present(String),
    /// So many hands are up for this choice.
    Hands(usize, u32),
    /// Shows the class so much of what happened, at this moment, and where on the page that stands.
    Reveal(usize, Time, #[serde(with = "token")] Token),
    /// Does the next line of an exercise's answer, in front of the class.
    Answer,
    /// Begins the exercise that was handed out, as the student with this name.
    Accept(String),
    /// Shows what is handed in.
    HandIn,
    /// Gives it to the student as a file.
    SaveHandIn,
    /// Gives the learner a file with how far they are in each lesson.
    SaveProgress,
    /// Something in the assignment that is open.
    Assignment(AssignmentMsg),
}

/// What a student does in an assignment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum AssignmentMsg {
    /// Shows the list of exercises, after asking for the name if it is not known.
    List,
    /// Begins or continues the exercise with this index.
    Begin(usize),
    /// Shows the hand-in for all exercises.
    HandIn,
    /// Asks for the name again.
    ChangeName,
    /// Closes the assignment. The work stays saved.
    Leave,
}

impl ClassMsg {
    /// Whether it does something to the run that can be taken back.
    pub const fn is_user_action(&self) -> bool {
        matches!(self, ClassMsg::Do(_) | ClassMsg::Answer)
    }
    #[doc(hidden)]
    pub const fn is_deed(&self) -> bool {
        self.is_user_action()
    }
}

/// What stands before a hand-in, in an address and without one.
pub const HAND_IN: &str = "handin=";

/// What stands before an exercise in an address.
pub const EXERCISE: &str = "#exercise=";

/// What stands before an assignment in an address.
pub const ASSIGNMENT: &str = "#assignment=";

/// Something that a lesson does.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LessonLine {
    /// `$ set user:1 ada`: typed into the console.
    Type(String),
    /// `kill 7001`: a directive, as in a transcript.
    Do(String),
    /// `wait 10 s`: so many virtual microseconds pass.
    Wait(u64),
    /// `again`: back to where the lesson began.
    Again,
    /// `application`: something writes all the time from now on.
    Application,
}
