//! The syntax tree of a shell script: lists, pipelines, commands, and words that are expanded at run time.

use std::ops::Range;
use std::sync::Arc;

/// A sequence of commands.
pub(super) type CommandList = Arc<[AndOrList]>;

/// `a && b || c`, perhaps in the background.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct AndOrList {
    pub(super) first: Pipeline,
    pub(super) rest: Vec<(Connector, Pipeline)>,
    pub(super) background: bool,
}

/// When the next pipeline runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Connector {
    /// `&&`
    IfTrue,
    /// `||`
    IfFalse,
}

/// `! a | b`
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Pipeline {
    pub(super) negated: bool,
    pub(super) commands: Vec<ShellCommand>,
}

/// A command, and where its input and output go.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ShellCommand {
    pub(super) kind: CommandKind,
    pub(super) redirects: Vec<Redirect>,
    /// Its line in a procedure, from 1; 0 in any other text.
    pub(super) line: u32,
}

/// The kind of a command, with its parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum CommandKind {
    Simple {
        assigns: Vec<Assign>,
        words: Vec<Word>,
    },
    Group(CommandList),
    Subshell(CommandList),
    If {
        branches: Vec<(CommandList, CommandList)>,
        otherwise: Option<CommandList>,
    },
    /// A `while` loop, or an `until` loop if `until` is set.
    Loop {
        until: bool,
        test: CommandList,
        body: CommandList,
    },
    /// A `for` loop over `words`, or over the positional arguments if there are none.
    For {
        name: String,
        words: Option<Vec<Word>>,
        body: CommandList,
    },
    /// `for ((a; b; c))`
    ArithmeticFor {
        parts: [Word; 3],
        body: CommandList,
    },
    Case {
        word: Word,
        arms: Vec<(Vec<Word>, CommandList)>,
    },
    Function {
        name: String,
        body: Arc<ShellCommand>,
    },
    /// `[[ ... ]]`; its operators are words, too.
    Test(Vec<Word>),
    /// `(( ... ))`
    Arithmetic(Word),
}

/// `name=value`, `name+=value`, `name=(a b)`
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Assign {
    pub(super) name: String,
    pub(super) index: Option<Word>,
    pub(super) append: bool,
    pub(super) value: AssignedValue,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum AssignedValue {
    Scalar(Word),
    Array(Vec<Word>),
}

/// An unexpanded word.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Word(pub(super) Vec<WordPart>);

/// A part of a word. Quoted parts are exempt from word splitting and globbing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum WordPart {
    Text {
        text: String,
        quoted: bool,
    },
    Variable {
        name: String,
        index: Option<Word>,
        op: ParameterOp,
        quoted: bool,
    },
    /// `$(...)`
    CommandSubstitution {
        list: CommandList,
        quoted: bool,
    },
    /// `<(...)`: the name of a file that holds the output.
    OutputFile(CommandList),
    /// `>(...)`
    InputFile(CommandList),
    /// `$((...))`
    Arithmetic {
        word: Word,
        quoted: bool,
    },
}

/// The operator of a parameter expansion, `${...}`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ParameterOp {
    Plain,
    /// `${#name}`
    Length,
    /// `${!name}`
    Indirect,
    /// `-`, `=`, `?` or `+`. `empty_is_unset` is set for the forms with a colon, such as `${name:-word}`.
    Fallback {
        operator: char,
        empty_is_unset: bool,
        word: Word,
    },
    /// `#`, `##`, `%`, `%%`
    Trim {
        is_suffix: bool,
        is_longest: bool,
        pattern: Word,
    },
    /// `/from/to`, `//from/to`
    Replace {
        all: bool,
        from: Word,
        to: Word,
    },
    /// `:from:length`
    Slice {
        from: Word,
        length: Option<Word>,
    },
    /// `^`, `^^`, `,`, `,,`
    Case {
        upper: bool,
        all: bool,
    },
}

/// A redirection of the file descriptor `stream`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Redirect {
    pub(super) stream: u8,
    pub(super) kind: RedirectKind,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum RedirectKind {
    /// `< file`
    Input(Word),
    /// `> file`, `>> file`; with `both_streams`: `&> file`
    Output { word: Word, append: bool, both_streams: bool },
    /// `2>&1`, `>&-`
    Duplicate(Word),
    /// `<<EOF`, `<<< word`
    HereDocument(Word),
}

impl Word {
    /// Whether it contains `$?`.
    pub(super) fn has_status(&self) -> bool {
        self.0.iter().any(|part| matches!(part, WordPart::Variable { name, .. } if name == "?"))
    }

    /// A word of unquoted literal text.
    pub(super) fn plain(text: &str) -> Word {
        Word(vec![WordPart::Text { text: text.into(), quoted: false }])
    }
    /// Its text, if it consists only of unquoted literal text. Only such a word can be a keyword.
    pub(super) fn literal(&self) -> Option<&str> {
        match self.0.as_slice() {
            [WordPart::Text { text, quoted: false }] => Some(text),
            _ => None,
        }
    }
}

/// The character that a backslash escape stands for in `$'...'`, `printf` and `echo -e`.
pub(super) fn unescaped(letter: char) -> char {
    match letter {
        'n' => '\n',
        't' => '\t',
        'r' => '\r',
        'a' => '\u{7}',
        'b' => '\u{8}',
        'v' => '\u{b}',
        'f' => '\u{c}',
        'e' => '\u{1b}',
        other => other,
    }
}

/// The byte ranges of the parts of a script.
#[derive(Clone, Debug, Default)]
pub struct Outline {
    /// Each comment, from its `#` on.
    pub comments: Vec<Range<usize>>,
    /// The assignments and words of each simple command, without its redirections.
    pub commands: Vec<Vec<Range<usize>>>,
    /// The lines of each here-document.
    pub heredocs: Vec<Range<usize>>,
}
