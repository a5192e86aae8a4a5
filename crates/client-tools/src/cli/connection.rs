//! Opens the connection of `redis-cli`, and tracks the client's view of it: its address, whether it is open, and its
//! database, protocol and transaction.
//!
//! In Redis: `cliConnect`, `cliAuth`, `cliSelect`, `cliSwitchProto`, `cliRefreshPrompt`.

use crate::cli::KnownError;
use crate::cli::args::Options;
use crate::cli::io::{CliAnswer, LinkId, Request};
use crate::cli::replay_log::{Flow, ReplayLog};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply};

/// The only connection that a session has.
pub const LINK: LinkId = LinkId(0);

/// Whether a failure to connect is printed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OnFailure {
    /// Print nothing. The next command will try again and report the failure.
    Quiet,
    /// Print the error at once.
    Print,
}

/// A session's connection.
#[derive(Clone, PartialEq, Debug)]
pub struct CliConnection {
    /// The host that it is connected to, or will connect to next.
    pub host: String,
    /// The port that it is connected to, or will connect to next.
    pub port: i32,
    /// Whether it is open, as far as the client has noticed.
    pub is_open: bool,
    /// The database to select.
    pub wanted_db: i64,
    /// The database that is selected.
    pub db: i64,
    /// Whether it is between `MULTI` and `EXEC`.
    pub in_multi: bool,
    /// The database before MULTI.
    pub db_before_multi: i64,
    /// RESP2, or RESP3 after HELLO 3.
    pub protocol: Protocol,
}

impl CliConnection {
    /// A closed connection to the host and port in `options`.
    pub fn new(options: &Options) -> CliConnection {
        CliConnection {
            host: options.host.clone(),
            port: options.port,
            is_open: false,
            wanted_db: options.db,
            db: 0,
            in_multi: false,
            db_before_multi: 0,
            protocol: Protocol::Resp2,
        }
    }
    /// The interactive prompt, such as `127.0.0.1:7001[2](TX)> `.
    pub fn prompt(&self) -> String {
        if !self.is_open {
            return "not connected> ".to_owned();
        }
        let host =
            if self.host.contains(':') { format!("[{}]", self.host) } else { self.host.clone() };
        let db = if self.db == 0 { String::new() } else { format!("[{}]", self.db) };
        let transaction = if self.in_multi { "(TX)" } else { "" };
        format!("{host}:{}{db}{transaction}> ", self.port)
    }
    /// Sets the address for the next connection.
    pub fn move_to(&mut self, host: String, port: i32) {
        self.host = host;
        self.port = port;
    }
    /// Marks the connection as closed after it broke.
    pub fn mark_closed(&mut self) {
        self.is_open = false;
    }

    /// Reconnects, authenticates, selects the database and switches the protocol. Returns whether all of that
    /// succeeded.
    pub fn open(
        &mut self,
        log: &mut ReplayLog,
        options: &Options,
        on_failure: OnFailure,
    ) -> Flow<bool> {
        if self.is_open {
            // Replacing an open connection resets its database and transaction. Otherwise the recorded state is kept.
            self.db = 0;
            self.in_multi = false;
        }
        self.protocol = Protocol::Resp2;
        let request = Request::Connect { link: LINK, host: self.host.clone(), port: self.port };
        if let CliAnswer::NotConnected(reason) = log.request(request)? {
            self.is_open = false;
            if on_failure == OnFailure::Print {
                let (host, port) = (&self.host, self.port);
                log.print_stderr(
                    log.reword(&format!("Could not connect to Redis at {host}:{port}: {reason}\n")),
                );
                log.mark_last(KnownError::of_connection(port, &reason));
            }
            return Ok(false);
        }
        self.is_open = true;
        Ok(self.log_in(log, options)? && self.select(log)? && self.switch_protocol(log, options)?)
    }

    fn log_in(&mut self, log: &mut ReplayLog, options: &Options) -> Flow<bool> {
        let Some(password) = &options.auth else { return Ok(true) };
        let words = ["AUTH"].into_iter().chain(options.user.as_deref()).chain([password.as_str()]);
        let login = Argv::new(words.map(|word| word.as_bytes().to_vec()));
        self.prepare(log, login, "AUTH failed: ")
    }
    /// Selects `wanted_db` unless it is already selected. Returns whether that succeeded.
    pub fn select(&mut self, log: &mut ReplayLog) -> Flow<bool> {
        let db = self.wanted_db;
        if db == self.db {
            return Ok(true);
        }
        let command = Argv::from(format!("SELECT {db}").as_str());
        let selected = self.prepare(log, command, &format!("SELECT {db} failed: "))?;
        if selected {
            self.db = db;
        } else {
            self.wanted_db = self.db;
        }
        Ok(selected)
    }
    fn switch_protocol(&mut self, log: &mut ReplayLog, options: &Options) -> Flow<bool> {
        if !options.resp3 {
            return Ok(true);
        }
        let switched = self.prepare(log, Argv::from("HELLO 3"), "HELLO 3 failed: ")?;
        if switched {
            self.protocol = Protocol::Resp3;
        }
        Ok(switched)
    }
    /// Sends a setup command that the user did not type. Prints only an error, after `error_prefix`, and returns whether
    /// it succeeded.
    fn prepare(&mut self, log: &mut ReplayLog, argv: Argv, error_prefix: &str) -> Flow<bool> {
        match log.call(LINK, argv)? {
            None => {
                log.print_stderr("\nI/O error\n");
                Ok(false)
            }
            Some(Reply::Error(text)) => {
                log.print_stderr([error_prefix.as_bytes(), &text[..], b"\n"].concat());
                Ok(false)
            }
            Some(_) => Ok(true),
        }
    }
    /// Sends `ASKING`, which tells the node that the next command follows an `ASK` redirection. Returns whether it
    /// succeeded.
    pub fn send_asking(&mut self, log: &mut ReplayLog) -> Flow<bool> {
        self.prepare(log, Argv::from("ASKING"), "ASKING failed: ")
    }
}
