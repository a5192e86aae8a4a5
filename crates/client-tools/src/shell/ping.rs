//! The `ping` command. It follows BusyBox, which Redis's Alpine images include; the Debian images have no `ping`.
//!
//! Reachability is tested like a connection attempt: a host that refuses the connection counts as reachable.

use super::run::Shell;
use super::tools::split;
use crate::shell::replay_log::{ShellFlow, Syscall, SyscallResult};
use slotlab_common::primitives::Millis;

/// A file that is there once a package manager has installed iputils.
pub(super) const IPUTILS: &str = "/usr/share/doc/iputils-ping/copyright";

impl Shell<'_> {
    /// Runs `ping` and returns its exit code, which is 0 if there was any reply.
    pub(super) fn ping(&mut self, words: &[String]) -> ShellFlow<i32> {
        let (options, operands) = split(words, "cswWiItpm");
        let quiet = options.iter().any(|(option, _)| *option == 'q');
        let count = options.iter().find(|(option, _)| *option == 'c');
        let count: Option<u64> = count.and_then(|(_, count)| count.parse().ok());
        let host = operands.first().copied().unwrap_or_default();
        let Some(address) = self.resolve(host)? else {
            self.print_error(&format!("ping: bad address '{host}'\n"))?;
            return Ok(1);
        };
        // Without iputils it is BusyBox's.
        let is_iputils = self.state.read(IPUTILS).is_some() || self.start.hostname == "localhost";
        let (size, counter) = if is_iputils {
            (" 56(84) bytes of data.", "icmp_seq")
        } else {
            (": 56 data bytes", "seq")
        };
        self.print_stdout(&format!("PING {host} ({address}){size}\n"))?;
        let (mut sent, mut round_trips) = (0, Vec::new());
        while count.is_none_or(|count| sent < count) {
            if 0 < sent {
                self.syscall(Syscall::Sleep(Millis(1000)))?;
            }
            let sent_at = self.now()?;
            let has_reply =
                self.syscall(Syscall::Ping(address.clone()))? == SyscallResult::Done(true);
            if has_reply {
                let millis = self.now()?.micros_since(sent_at) as f64 / 1000.0;
                round_trips.push(millis);
                let number = sent + u64::from(is_iputils);
                let line = format!(
                    "64 bytes from {address}: {counter}={number} ttl=64 time={millis:.3} ms\n"
                );
                self.print_stdout(if quiet { "" } else { &line })?;
            }
            sent += 1;
            self.charge_steps(1)?;
        }
        let loss_percent = (sent - round_trips.len() as u64) * 100 / sent.max(1);
        self.print_stdout(&format!(
            "\n--- {host} ping statistics ---\n{sent} packets transmitted, {} {}received, {loss_percent}% packet loss\n", round_trips.len(), if is_iputils { "" } else { "packets " }
        ))?;
        if !round_trips.is_empty() {
            let fastest = round_trips.iter().copied().fold(f64::MAX, f64::min);
            let (slowest, sum) =
                (round_trips.iter().copied().fold(0.0, f64::max), round_trips.iter().sum::<f64>());
            let mean = sum / round_trips.len() as f64;
            self.print_stdout(&format!(
                "round-trip min/avg/max = {fastest:.3}/{mean:.3}/{slowest:.3} ms\n"
            ))?;
        }
        Ok(i32::from(round_trips.is_empty()))
    }
}
