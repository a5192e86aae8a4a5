//! The signals that end `slotlab serve` in an orderly way, so that it can save its recording.

use std::io;

/// Starts to listen for Ctrl-C, `kill` and the closing of the terminal. The future ends at the first of them.
#[cfg(unix)]
pub(crate) fn shutdown() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::unix::{SignalKind, signal};
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = signal(SignalKind::terminate())?;
    // A handler would undo `nohup`. A child inherits an ignored signal, so it shows that without `unsafe`.
    let child = std::process::Command::new("sh").args(["-c", "kill -HUP $$"]).status();
    let is_ignored = child.is_ok_and(|status| status.success());
    let mut hangup =
        signal(if is_ignored { SignalKind::terminate() } else { SignalKind::hangup() })?;
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
            _ = hangup.recv() => {}
        }
    })
}

/// Starts to listen for Ctrl-C and the closing of the console. The future ends at the first of them.
#[cfg(windows)]
pub(crate) fn shutdown() -> io::Result<impl Future<Output = ()>> {
    use tokio::signal::windows::{ctrl_c, ctrl_close};
    let (mut interrupt, mut close) = (ctrl_c()?, ctrl_close()?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = close.recv() => {}
        }
    })
}
