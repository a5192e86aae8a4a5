//! Parses the URI of `redis-cli -u redis://user:password@host:port/db`. Every part is optional.
//!
//! In Redis: `parseRedisUri`. As there, an IPv6 address in brackets is not understood.

use super::{EarlyExit, Options, atoi};

pub(super) fn apply(uri: &str, options: &mut Options) -> Result<(), EarlyExit> {
    let (scheme, rest) = uri.split_once("://").unwrap_or_default();
    match scheme.to_ascii_lowercase().as_str() {
        "redis" | "valkey" => {}
        "rediss" | "valkeys" => return Err(EarlyExit::not_simulated("TLS")),
        _ => return Err(EarlyExit::error("Invalid URI scheme\n")),
    }
    let (login, rest) = rest.split_once('@').map_or((None, rest), |(it, rest)| (Some(it), rest));
    if let Some(login) = login {
        let (user, password) = login.split_once(':').unzip();
        options.user = user.map(decode).transpose()?.or(options.user.take());
        options.auth = Some(decode(password.unwrap_or(login))?);
    }
    let (address, db) = rest.split_once('/').unwrap_or((rest, ""));
    if !address.is_empty() {
        let (host, port) = address.split_once(':').unzip();
        options.host = host.unwrap_or(address).to_owned();
        options.port = port.map_or(options.port, atoi);
    }
    if !db.is_empty() {
        options.db = atoi(db).into();
    }
    Ok(())
}

/// Decodes percent escapes such as `%40`.
fn decode(text: &str) -> Result<String, EarlyExit> {
    let (mut out, mut bytes) = (Vec::new(), text.bytes());
    while let Some(byte) = bytes.next() {
        if byte != b'%' {
            out.push(byte);
            continue;
        }
        let mut digit = || bytes.next().map(|byte| char::from(byte).to_digit(16));
        match (digit(), digit()) {
            (Some(Some(high)), Some(Some(low))) => out.push((high * 16 + low) as u8),
            (None, _) => return Err(EarlyExit::error("Incomplete URI encoding\n")),
            _ => return Err(EarlyExit::error("Illegal character in URI encoding\n")),
        }
    }
    Ok(String::from_utf8_lossy(&out).into_owned())
}
