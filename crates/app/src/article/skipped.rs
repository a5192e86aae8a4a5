//! Finds the commands that an article prints but that must not run, such as installing Redis or a command with
//! placeholders.

use super::Command;
use super::block::Block;
use slotlab_client_tools::shell::prompt::Pattern;

static PLACEHOLDER: Pattern = Pattern::new(
    r#"^(?:[^"'#;&]*-cli [^"'#;&]*)?(?:cluster|CLUSTER) (?:[^"'#;&]*[ :])?(?:<[^ <>(][^<>]*[^ <>]>|\[[^\]]*(?:[Ii][DdPp]|port|PORT|host)\])"#,
);
static ROOT_LOGIN: Pattern = Pattern::new(r"^(?:sudo -[is]|(?:sudo )?su(?: -)?(?: root)?)$");
static DOWNLOAD: Pattern =
    Pattern::new(r"^(?:sudo )?(?:wget|curl|tar) [^;&|]*redis-(?:stable|[\d.]+)\.tar\.gz[^;&|]*$");
static BUILD: Pattern =
    Pattern::new(r"^(?:(?:sudo )?make(?: +(?:install|test|-j\d*|[A-Z_]+=[\w/.-]+))* *(?:&& *)?)+$");

/// Sets [`Command::skip_reason`].
pub(super) fn mark(blocks: &mut [Block], is_empty_lab: bool) {
    let commands: Vec<&Command> = blocks.iter().flat_map(|it| &it.commands).collect();
    let files = blocks.iter().flat_map(|it| &it.files).map(|it| &it.text);
    let texts = commands.iter().flat_map(|it| it.typed_lines.iter().chain(&it.output));
    let texts: Vec<&String> =
        files.chain(texts).chain(commands.iter().map(|it| &it.text)).collect();
    let mentions = |part: &str| texts.iter().any(|it| it.contains(part));
    // Skip unused networks, because only the first network can get the subnet that the article shows.
    let needs_subnet = is_empty_lab
        && mentions("compose")
        && (mentions("172.") || mentions("192.168."))
        && !["external", "--net", "network_mode", "network ls"].into_iter().any(mentions);
    let builds_redis = is_empty_lab && commands.iter().any(|it| DOWNLOAD.is_match(&it.text));
    let reason = |(at, command): (usize, &&Command)| {
        let text = command.text.as_str();
        if builds_redis && (DOWNLOAD.is_match(text) || BUILD.is_match(text)) {
            Some("block-skipped-install")
        } else if ROOT_LOGIN.is_match(text) {
            Some("block-skipped-login")
        } else if needs_subnet && creates_unused_network(text, &commands) {
            Some("block-skipped-network")
        } else if command.output.is_empty() && !text.contains('\n') && PLACEHOLDER.is_match(text) {
            Some("block-skipped-placeholder")
        } else {
            let next = commands.get(at + 1).filter(|next| is_repeated_in_transcript(command, next));
            next.map(|_| "block-skipped-repeated")
        }
    };
    let reasons: Vec<_> = commands.iter().enumerate().map(reason).collect();
    for (command, reason) in blocks.iter_mut().flat_map(|it| &mut it.commands).zip(reasons) {
        command.skip_reason = reason;
    }
}

/// The folder that a `tar` of the sources of Redis would make.
pub(crate) fn unpacked_folder(text: &str) -> Option<String> {
    let (before, after) = text.split_once("tar ")?.1.split_once(".tar.gz")?;
    let parent = after.split_once("-C ").map_or(".", |it| it.1.trim());
    Some(format!("{parent}/{}", before.rsplit([' ', '/']).next()?))
}

fn creates_unused_network(text: &str, commands: &[&Command]) -> bool {
    let Some(rest) = text.trim_start_matches("sudo ").strip_prefix("docker network create ") else {
        return false;
    };
    let name = rest.trim_start_matches("-d bridge ").trim_start_matches("--driver bridge ");
    commands.iter().filter(|it| it.text.split_whitespace().any(|word| word == name)).count() == 1
}

/// Whether a command that can succeed only once is printed first by itself, and then in a transcript.
fn is_repeated_in_transcript(command: &Command, next: &Command) -> bool {
    !command.is_compared
        && ["create", "add-node", "del-node"]
            .iter()
            .any(|it| command.text.contains(&format!("--cluster {it} ")))
        && command.text.split_whitespace().eq(next.text.split_whitespace())
        && next.output.iter().any(|it| it.contains(">>> "))
        && next.output.iter().all(|it| !it.contains("ERR"))
}
