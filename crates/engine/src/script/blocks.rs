//! Parses transcripts into blocks of comment, directive and output, and regenerates their output.
//!
//! The output ends at a blank line. Output that contains blank lines is enclosed in doubled `----` lines, as in
//! cockroachdb/datadriven. Of the directives, only the body of `file` may contain blank lines.

const RULE: &str = "----";

/// One block of a transcript: a directive and its expected output.
#[derive(Debug, PartialEq, Eq, Clone, Default)]
pub struct Block {
    /// The comment lines before the directive, including their `#`.
    pub comment: String,
    /// The directive and its body. Empty if the block is only a comment.
    pub input: String,
    /// The expected output. Every line ends with a newline.
    pub output: String,
}

/// Splits a transcript into its blocks.
pub fn blocks(text: &str) -> Vec<Block> {
    let mut found = Vec::new();
    let mut lines = text.lines().peekable();
    while lines.peek().is_some() {
        let mut block = Block::default();
        let mut in_input = false;
        for line in lines.by_ref() {
            if line == RULE {
                block.output = output(&mut lines);
                break;
            }
            if !in_input && line.starts_with('#') {
                block.comment += line;
                block.comment.push('\n');
            } else if line.is_empty() && !block.input.starts_with("file ") {
                break;
            } else {
                in_input = true;
                block.input += line;
                block.input.push('\n');
            }
        }
        block.input = block.input.trim_end().to_owned();
        if block != Block::default() {
            found.push(block);
        }
    }
    found
}

/// Reads a block's expected output, starting after its first `----` line.
fn output<'a>(lines: &mut std::iter::Peekable<impl Iterator<Item = &'a str>>) -> String {
    let is_doubled = lines.next_if(|line| *line == RULE).is_some();
    let mut output = String::new();
    while let Some(line) = lines.next() {
        if is_doubled && line == RULE && lines.next_if(|next| *next == RULE).is_some() {
            break;
        }
        if !is_doubled && line.is_empty() {
            break;
        }
        output += line;
        output.push('\n');
    }
    output
}

/// Returns the transcript with each block's output replaced by what `run` returns for its input.
///
/// To run a transcript, pass a closure that calls [`Runner::run`](super::Runner::run).
pub fn rewritten(text: &str, mut run: impl FnMut(&str) -> String) -> String {
    let mut out = String::new();
    for block in blocks(text) {
        out += &block.comment;
        if !block.input.is_empty() {
            let printed = run(&block.input);
            let printed = printed.trim_end_matches('\n');
            // A line of `INFO` that consists of only `\r\n` also reads back as blank.
            let is_doubled = printed.lines().any(str::is_empty) || printed.is_empty();
            let (open, close) =
                if is_doubled { ("----\n----\n", "\n----\n----\n") } else { ("----\n", "\n") };
            out += &format!("{}\n{open}{printed}{close}", block.input);
        }
        out.push('\n');
    }
    format!("{}\n", out.trim_end())
}
