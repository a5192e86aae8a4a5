//! `check` uses the settings and the supervisor that its input shows.
