//! Computes the digest that identifies an exercise from its setup, its questions and its checks, and each student's
//! seed.
//!
//! The wording does not count, so that a student with the Korean file and a teacher with the English one have the same
//! exercise. Nor do hints and solutions, which change nothing in a run.

use super::blocks::{BlockKind, blocks};
use super::score::Score;
use sha1::{Digest, Sha1};
use slotlab_what_if::checks::tokens::split_at_arrow;

/// The front matter fields that affect the run.
const FRONT_MATTER_FIELDS: [&str; 6] = ["id:", "server:", "lab:", "start:", "seed:", "run:"];

/// The digest of an exercise, as eight hex digits, from its front matter and its body.
pub(super) fn digest(head: &str, body: &str) -> String {
    let mut content = String::new();
    let mut add = |line: &str| {
        content += line.trim();
        content.push('\n');
    };
    head.lines()
        .filter(|line| FRONT_MATTER_FIELDS.iter().any(|field| line.starts_with(field)))
        .for_each(&mut add);
    for block in blocks(body, 1).unwrap_or_default() {
        match block.kind {
            BlockKind::Heading(_) => add("##"),
            BlockKind::Fence("begin" | "design" | "failures", lines) => {
                lines.iter().for_each(|(_, line)| add(line))
            }
            BlockKind::Fence("predict" | "check", lines) => {
                for (_, line) in lines {
                    match split_at_arrow(line) {
                        Some((description, expression)) => {
                            add(&format!("{description:.1}{expression}"))
                        }
                        None if line.starts_with('>') => add(line),
                        None => {}
                    }
                }
            }
            BlockKind::Fence("values", lines) => {
                lines
                    .iter()
                    .map(|it| it.1.trim())
                    .filter(|it| !it.starts_with('#'))
                    .for_each(&mut add);
            }
            BlockKind::Fence("answer", lines) => {
                for line in lines.iter().map(|it| it.1.trim()).filter(|it| !it.starts_with('*')) {
                    add(&format!("?{}", split_at_arrow(line).map_or(line, |it| it.1)));
                }
            }
            BlockKind::Fence("score", lines) => {
                lines.iter().filter_map(|it| Score::digest_line(it.1)).for_each(&mut add);
            }
            BlockKind::Fence(..) | BlockKind::Paragraph(_) => {}
        }
    }
    short_hash(&content)
}

/// The first eight hex digits of a text's SHA-1.
fn short_hash(text: &str) -> String {
    base16ct::lower::encode_string(&Sha1::digest(text)[..4])
}

/// The seed of a student's run of an exercise. It differs between students and is always the same for one.
pub fn seed_of(name: &str, exercise: &str) -> u64 {
    let name: Vec<String> = name.split_whitespace().map(str::to_lowercase).collect();
    let sum = short_hash(&format!("{exercise}\n{}", name.join(" ")));
    u64::from_str_radix(&sum, 16).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::seed_of;

    #[test]
    fn everybody_has_a_run_of_their_own_however_they_write_their_name() {
        assert_eq!(seed_of("Ada Lovelace", "aa"), seed_of(" ada  lovelace", "aa"));
        assert_ne!(seed_of("Ada", "aa"), seed_of("Grace", "aa"));
        assert_ne!(seed_of("Ada", "aa"), seed_of("Ada", "bb"));
    }
}
