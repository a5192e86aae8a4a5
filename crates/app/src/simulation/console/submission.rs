//! Adds typed and pasted text to the console's queue, and runs each command once the previous one has finished.

use super::input::{ConsoleHandler, PanelAutoOpen};
use super::pasted_lines::{Command, Recipient};
use super::queue::{Blocker, is_question};
use super::shell::command::{is_docker, starts_redis_cli};
use super::shell::direct::docker_call;
use super::terminal::Foreground;
use crate::simulation::run::Run;
use slotlab_client_tools::compose;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::Place;

/// How far a queued command may advance the simulation, so that a quick predecessor needs no Play or Next.
const CATCH_UP: Millis = Millis(2000);

impl ConsoleHandler<'_> {
    /// Queues the commands of a text.
    pub(crate) fn enqueue(&mut self, text: &str) {
        let for_shell = matches!(self.prompt().foreground(), Some(Foreground::Shell(_)));
        self.queue.add(text, for_shell, self.cx.run.as_ref().is_some_and(is_question));
    }

    /// The next command, if the one before it has ended.
    pub(crate) fn next_command(&mut self) -> Option<Command> {
        let run = self.cx.run.as_mut()?;
        let playback = &mut *self.cx.playback;
        let blocker = self.queue.blocker(run).filter(|blocker| *blocker != Blocker::Question);
        if blocker.is_some() && !std::mem::replace(&mut self.queue.has_fast_forwarded, true) {
            let end = run.world().now() + CATCH_UP;
            while run.world().now() < end && self.queue.blocker(run) == blocker {
                run.advance(run.world().now() + Millis(1), playback.wall_us);
            }
            playback.auto_speed.mark_all_shown(0, run.narration_steps());
            if self.queue.blocker(run) == blocker && !self.in_lesson {
                playback.play();
            }
        }
        self.queue.pop(run)
    }

    /// Sends a command to the program that its prompt names.
    pub(crate) fn run_command(&mut self, Command { text, recipient: reader }: Command) {
        let Some(front) = self.prompt().foreground() else { return };
        let is_in_script = matches!((front, &*self.cx.run), (Foreground::Cli(client), Some(run))
            if run.world().is_script(client) && run.is_at_prompt(client));
        match (reader, front) {
            // Docker only exists on the host, so the pasted text must have left its container without an `exit`.
            (Recipient::Shell, _) if is_docker(&text) => {
                self.send_to_shell(Foreground::Shell(Place::Host), text)
            }
            (Recipient::Shell, _) if !is_in_script && text != "exit" => {
                self.send_to_shell(front, text)
            }
            (Recipient::Redis(address), Foreground::Shell(_)) => {
                let (host, port) = address.rsplit_once(':').unwrap_or(("127.0.0.1", &address));
                self.send_to_shell(
                    front,
                    format!(
                        "redis-cli -c -h {} -p {port}",
                        slotlab_common::primitives::quote::for_shell(host)
                    ),
                );
                self.queue.push_front(Command { text, recipient: Recipient::Any });
            }
            (Recipient::Redis(_), Foreground::Cli(client)) if starts_redis_cli(&text) => {
                self.type_to(client, text)
            }
            _ => self.send_to_foreground(text),
        }
        self.await_reply(PanelAutoOpen::Armed);
    }

    /// Gives the host the project's files, if `line` lists containers and their tags are not known without them.
    pub(super) fn copy_image_tags(&mut self, line: &str) {
        let is_ps = docker_call(line).is_some_and(|call| call.verb == "ps");
        let Some(world) = self.cx.run.as_ref().map(Run::world).filter(|_| is_ps) else { return };
        for action in world.file_updates(self.files, "ps", Place::Host) {
            self.cx.act(action);
        }
    }

    /// Gives the host the edited files, if `line` starts a server whose configuration is among them.
    pub(super) fn copy_changed_configs(&mut self, line: &str) {
        let is_start =
            docker_call(line).is_some_and(|call| ["start", "restart"].contains(&call.verb));
        let Some(world) = self.cx.run.as_ref().map(Run::world).filter(|_| is_start) else { return };
        let parsed = compose::read(self.files);
        if world.spec().servers().any(|(ix, _)| world.reloaded_server(ix, &parsed).is_some()) {
            for action in world.file_updates(self.files, line, Place::Host) {
                self.cx.act(action);
            }
        }
    }
}
