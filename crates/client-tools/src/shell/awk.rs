//! `awk`, as GNU awk runs the programs of a command line: patterns, fields, arrays, loops and the string functions.
//!
//! `for (key in array)` visits integer keys in ascending order and then the others sorted; real awks leave the order open.
//! Absent: user-defined functions, `getline`, `system`, pipes, output to files, and the mathematical functions except
//! `int` and `sqrt`.

mod functions;
mod lex;
mod parse;
mod run;
mod syntax;
mod value;

use super::text::args::Args;
use super::text::tool::{Tool, ToolResult, require, supported};
use run::Interpreter;

pub(super) fn awk(tool: &mut Tool, words: &[String]) -> ToolResult {
    let mut args = Args::parse(words, "F|field-separator= v|assign= f|file=")?;
    let script = match args.value("f") {
        Some(path) => supported(tool.open(path)?)?.to_string(),
        None if args.operands.is_empty() => return require(false),
        None => args.operands.remove(0).to_owned(),
    };
    // After the program, a word like `-F:` would be the name of a file.
    let after_program = words.iter().skip_while(|word| **word != script).skip(1);
    require(after_program.into_iter().all(|word| word == "-" || !word.starts_with('-')))?;
    require(args.options.iter().filter(|(name, _)| *name == "f").count() <= 1)?;
    let rules = supported(parse::program(&script))?;
    // Errors name the line of the program, which is known only if there is one.
    let is_one_line = !args.has("f") && !script.contains('\n');
    let mut interpreter = Interpreter::new(tool, is_one_line);
    for &(name, value) in &args.options {
        match name {
            "F" => interpreter.assign_argument("FS", value)?,
            "v" => {
                let (name, value) = supported(value.split_once('='))?;
                interpreter.assign_argument(name, value)?;
            }
            _ => {}
        }
    }
    interpreter.run(&rules, &args.operands)
}
