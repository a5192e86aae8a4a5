//! Reads the `design` and `failures` blocks, and the line that states a design.

use slotlab_client_tools::key_set::KeySet;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::World;
use slotlab_what_if::analysis::failure_test::{FailureKind, FailureSpec, Target};
use slotlab_what_if::checks::error::LessonError;
use slotlab_what_if::checks::tokens::parse_duration;
use slotlab_what_if::design::{Design, DesignError, DesignSpec, MAX_HOSTS, MAX_NODES, Setting};

const FIELDS: [&str; 5] = ["hosts", "nodes", "start", "edit", "keys"];
/// The suffix of a `design` line that is skipped if the world has servers.
const IF_EMPTY: &str = " if-empty";
/// The limit on a design's keys, because the page waits while they are written.
const MAX_KEYS: u32 = 5000;

const FAILURES: [(&str, Target, FailureKind); 9] = [
    ("- each host loses power", Target::Host, FailureKind::Loss),
    ("- each zone loses power", Target::Zone, FailureKind::Loss),
    ("- each node is killed", Target::Node, FailureKind::Loss),
    ("- each master is killed", Target::Master, FailureKind::Loss),
    ("- each host is isolated", Target::Host, FailureKind::Isolation),
    ("- each zone is isolated", Target::Zone, FailureKind::Isolation),
    ("- each node is isolated", Target::Node, FailureKind::Isolation),
    ("- each master is isolated", Target::Master, FailureKind::Isolation),
    ("- each master is killed, then its successor", Target::Master, FailureKind::LossWithSuccessor),
];
const SERVES_KEYS: &str = "! keys are served";
const KEEPS_WRITES: &str = "! no confirmed write is lost";
const RESUMES_WRITES: &str = "! writes resume within";

fn error_at(line: usize, error: &DesignError) -> LessonError {
    let (id, args) = error.message();
    args.into_iter().fold(LessonError::new(line, id), |error, (name, arg)| error.with(name, arg))
}

/// Parses the text after the word `design` in a lesson's line.
#[inline(never)]
pub(crate) fn line(line: usize, text: &str) -> Result<Design, LessonError> {
    let design = text.strip_suffix(IF_EMPTY).unwrap_or(text).parse::<Design>();
    design.and_then(|it| it.validate().map(|()| it)).map_err(|error| error_at(line, &error))
}

/// `None` unless `text` is a `design` line; then the design to build in this world, or `Some(None)` if it is skipped.
pub(crate) fn design_of_line(text: &str, world: &World) -> Option<Option<Design>> {
    let design = line(0, text.strip_prefix("design ")?).ok()?;
    Some((!text.ends_with(IF_EMPTY) || world.spec().servers().next().is_none()).then_some(design))
}

#[inline(never)]
pub(crate) fn design(line: usize, lines: &[(usize, &str)]) -> Result<DesignSpec, LessonError> {
    let (mut spec, mut names) = (DesignSpec::default(), Vec::new());
    for &(line, text) in lines {
        let (name, value) = text.trim().split_once(':').unwrap_or((text, ""));
        if names.contains(&name) {
            return Err(error_at(line, &DesignError::Repeated(name.into())));
        }
        names.push(name);
        set_field(&mut spec, line, name, value.trim())?;
    }
    if let Some(start) = spec.start.clone() {
        spec.check_limits(&spec.draft_of(start)).map_err(|error| error_at(line, &error))?;
    }
    Ok(spec)
}

fn set_field(
    spec: &mut DesignSpec,
    line: usize,
    name: &str,
    value: &str,
) -> Result<(), LessonError> {
    let count = |max: usize| {
        let error = LessonError::new(line, "design-error-range").with("name", name);
        let count = value.parse().ok().filter(|count| (1..=max).contains(count));
        count.ok_or_else(|| error.with("min", 1_usize).with("max", max))
    };
    let invalid = |error: DesignError| error_at(line, &error);
    match (name, Setting::named(name)) {
        ("hosts", _) => spec.hosts = count(MAX_HOSTS)?,
        ("nodes", _) => spec.max_nodes = count(MAX_NODES)?,
        ("start", _) => spec.start = Some(value.parse().map_err(invalid)?),
        ("edit", _) if ["nodes", "pairs"].contains(&value) => spec.is_fixed = value == "pairs",
        ("edit", _) => return Err(LessonError::new(line, "wrong-design-edit").with("found", value)),
        ("keys", _) => {
            let keys = KeySet::parse(value).ok().filter(|keys| keys.count() <= MAX_KEYS);
            let error =
                LessonError::new(line, "wrong-design-keys").with("max", u64::from(MAX_KEYS));
            spec.keys = Some(keys.ok_or(error)?);
        }
        (_, Some(setting)) if value.is_empty() => {
            return Err(invalid(DesignError::OutOfRange(setting)));
        }
        (_, Some(setting)) => {
            let values = value.split_whitespace().map(|it| setting.parse(it).map_err(invalid));
            spec.settings.push((setting, values.collect::<Result<_, _>>()?));
        }
        _ => {
            let known = FIELDS.into_iter().chain(Setting::ALL.map(Setting::name));
            return Err(LessonError::unknown(line, "wrong-name", name, known));
        }
    }
    Ok(())
}

pub(crate) fn failures(line: usize, lines: &[(usize, &str)]) -> Result<FailureSpec, LessonError> {
    let mut spec = FailureSpec::default();
    for &(line, text) in lines {
        let text = text.trim();
        let is_repeated = if let Some(&(_, target, kind)) = FAILURES.iter().find(|it| it.0 == text)
        {
            let is_known = spec.failures.contains(&(target, kind));
            spec.failures.push((target, kind));
            is_known
        } else if let Some(limit) = text.strip_prefix(RESUMES_WRITES) {
            let error = || LessonError::new(line, "wrong-no-span").with("name", "within");
            let micros = parse_duration(limit.trim()).ok_or_else(error)?;
            spec.max_write_outage.replace(Millis(micros / 1000)).is_some()
        } else if text == KEEPS_WRITES {
            std::mem::replace(&mut spec.keeps_writes, true)
        } else if text == SERVES_KEYS {
            false
        } else {
            let known =
                FAILURES.iter().map(|it| it.0).chain([SERVES_KEYS, KEEPS_WRITES, RESUMES_WRITES]);
            return Err(LessonError::unknown(line, "wrong-failure", text, known));
        };
        if is_repeated {
            return Err(error_at(line, &DesignError::Repeated(text.into())));
        }
    }
    if spec.failures.is_empty() {
        Err(LessonError::new(line, "wrong-no-failure"))
    } else {
        Ok(spec)
    }
}
