//! Applies actions to the world: validates each one, logs it, then executes it.
//!
//! Invariant: a refused action changes nothing, not even the log.

use super::World;
use super::entry::{Cause, ContainerEvent, EntryKind, EntrySource, Log, Trace};
use super::ids::{ActionResult, ClientId, EntryId, PacketId};
use super::network::{FIRST_RETRANSMISSION_US, FIRST_SYN_RETRY_US};
use super::runtime::{Mode, RuntimeState};
use slotlab_client_tools::workload::keys::spec::key_set;
use slotlab_common::model::action::{Action, Place};
use slotlab_common::model::application::WorkloadKind;
use slotlab_common::model::refusal::Refusal;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;

impl World {
    /// Applies an action at the current time, and writes it and its immediate effects to `log`.
    ///
    /// Time does not advance. Call [`World::run_until`] to see how the cluster reacts.
    ///
    /// # Errors
    /// Returns a [`Refusal`] if the action is not possible now, such as killing a server that is
    /// not running. The world and the log are then unchanged.
    pub fn apply(&mut self, action: &Action, log: &mut dyn Log) -> Result<ActionResult, Refusal> {
        let result = self.apply_with_cause(action, None, log)?;
        self.check_survival(log);
        Ok(result)
    }

    /// Applies an action on behalf of a shell script. Such actions are not recorded, and their log entries have a
    /// cause.
    pub(in crate::sim) fn apply_for_script(
        &mut self,
        action: &Action,
        log: &mut dyn Log,
    ) -> Result<ActionResult, Refusal> {
        self.apply_with_cause(action, Some(Cause::Tick), log)
    }

    fn apply_with_cause(
        &mut self,
        action: &Action,
        cause: Option<Cause>,
        log: &mut dyn Log,
    ) -> Result<ActionResult, Refusal> {
        self.check(action)?;
        let entry = self.log_entry(
            EntrySource::User,
            EntryKind::Action(action.clone()),
            &mut Trace::of(cause, log),
        );
        Ok(ActionResult { entry, client: self.execute_action(action, entry, log) })
    }

    /// Whether an action is possible now.
    #[expect(clippy::too_many_lines, reason = "a table: what each action needs to be possible")]
    fn check(&self, action: &Action) -> Result<(), Refusal> {
        match action {
            Action::Kill(ix)
            | Action::Crash(ix)
            | Action::KillProcess(ix)
            | Action::Terminate(ix)
            | Action::Stop(ix) => self.check_running(*ix),
            Action::Restart(ix) => self.check_exists(*ix),
            Action::Remove { node, .. } => match self.spec.container(*node) {
                Some(_) if !matches!(self.runtime(*node).state, RuntimeState::Absent) => Ok(()),
                Some(_) => Err(Refusal::NotRunning(*node)),
                None => Err(Refusal::NoSuchContainer(*node)),
            },
            Action::Start(ix) => match self.check_running(*ix) {
                Ok(()) => Err(Refusal::AlreadyRunning(*ix)),
                Err(Refusal::NotRunning(_)) => Ok(()),
                Err(other) => Err(other),
            },
            Action::Pause(ix) => {
                self.check_frozen(*ix, false).map_err(|_| Refusal::AlreadyPaused(*ix))
            }
            Action::Resume(ix) => self.check_frozen(*ix, true).map_err(|_| Refusal::NotPaused(*ix)),
            Action::LoseDisk(ix) => match self.check_running(*ix) {
                Ok(()) => Err(Refusal::DiskInUse(*ix)),
                Err(Refusal::NotRunning(_)) if self.server(*ix).is_none() => {
                    Err(Refusal::NotAServer(*ix))
                }
                Err(Refusal::NotRunning(_)) => Ok(()),
                Err(other) => Err(other),
            },
            Action::LosePower(containers) => {
                let mut running = containers.iter().map(|&ix| self.check_running(ix));
                running.find(Result::is_ok).unwrap_or(match containers.first() {
                    Some(&ix) => Err(Refusal::NotRunning(ix)),
                    None => Err(Refusal::NoSuchContainer(ContainerIx(u16::MAX))),
                })
            }
            Action::Clock { node, .. } => self.check_exists(*node),
            Action::AddServer { template } => self.check_addition(*template),
            Action::RemoveRule(rule) => {
                if self.network.rules.contains(rule) {
                    Ok(())
                } else {
                    Err(Refusal::NoSuchRule)
                }
            }
            Action::Rule(_)
            | Action::Heal
            | Action::Latency(_)
            | Action::CancelAddKeys
            | Action::Pin(_)
            | Action::Dial { .. }
            | Action::Shell { .. } => Ok(()),
            Action::DropPacket(id) | Action::DelayPacket(id, _) | Action::DeliverNow(id) => {
                let is_in_flight = self.network.packets.iter().any(|packet| packet.id == *id);
                if is_in_flight { Ok(()) } else { Err(Refusal::NoSuchPacket(*id)) }
            }
            Action::NewAddress(fault) => self.check_new_address(&fault.nodes),
            Action::OpenClient { at, .. }
            | Action::RunJob { at, .. }
            | Action::Script { at, .. }
            | Action::CopyFiles { at, .. }
            | Action::InvalidScript { at, .. }
            | Action::StartWriter { at, .. } => self.check_place(*at),
            Action::StartLoad { at, entry_node, load } => {
                self.check_workload(*at, &[*entry_node], 0 < load.keys)
            }
            Action::StartApplication { at, spec } => {
                let has_keys = !matches!(spec.workload, WorkloadKind::Lists { keys: 0, .. });
                self.check_workload(*at, &spec.seeds, has_keys)
            }
            Action::AddKeys { at, spec } => {
                self.check_workload(*at, &spec.access.seeds, key_set(spec).is_ok())
            }
            Action::SetTraffic { at, spec } => self.check_workload(*at, &spec.access.seeds, true),
            Action::Type { client, .. }
            | Action::Bytes { client, .. }
            | Action::BytesAccepted { client, .. }
            | Action::Interrupt(client)
            | Action::CloseClient(client) => {
                if self.clients.is_open(*client) {
                    Ok(())
                } else {
                    Err(Refusal::NoSuchClient(*client))
                }
            }
            Action::Command { node, argv } => {
                self.check_running(*node)?;
                self.server(*node).ok_or(Refusal::NotAServer(*node))?;
                if argv.is_empty() { Err(Refusal::EmptyCommand) } else { Ok(()) }
            }
        }
    }

    fn check_workload(
        &self,
        at: Place,
        seeds: &[ContainerIx],
        has_keys: bool,
    ) -> Result<(), Refusal> {
        seeds.first().ok_or(Refusal::NoSuchContainer(ContainerIx(u16::MAX)))?;
        for &seed in seeds {
            self.server(seed).ok_or(Refusal::NotAServer(seed))?;
        }
        if has_keys { self.check_place(at) } else { Err(Refusal::NoKeys) }
    }

    fn check_place(&self, at: Place) -> Result<(), Refusal> {
        match at {
            Place::Host => Ok(()),
            Place::Container(ix) => self.check_running(ix),
        }
    }

    fn check_exists(&self, ix: ContainerIx) -> Result<(), Refusal> {
        self.spec.container(ix).map(|_| ()).ok_or(Refusal::NoSuchContainer(ix))
    }

    fn check_running(&self, ix: ContainerIx) -> Result<(), Refusal> {
        self.check_exists(ix)?;
        let starting = matches!(self.runtime(ix).state, RuntimeState::Starting);
        if self.runtime(ix).is_up() || starting { Ok(()) } else { Err(Refusal::NotRunning(ix)) }
    }

    fn check_frozen(&self, ix: ContainerIx, expects_frozen: bool) -> Result<(), Refusal> {
        self.check_exists(ix)?;
        let RuntimeState::Serving(process) = &self.runtime(ix).state else {
            return Err(Refusal::NotRunning(ix));
        };
        let frozen = matches!(process.mode, Mode::Frozen { .. });
        if frozen == expects_frozen { Ok(()) } else { Err(Refusal::NotRunning(ix)) }
    }

    /// Carries out an action, and returns the client that it starts.
    #[expect(clippy::too_many_lines, reason = "a table: what each action does")]
    fn execute_action(
        &mut self,
        action: &Action,
        entry: EntryId,
        log: &mut dyn Log,
    ) -> Option<ClientId> {
        match action {
            Action::Kill(ix) => self.kill(*ix, true, entry, log),
            Action::Crash(ix) => self.kill(*ix, false, entry, log),
            Action::KillProcess(ix) => self.kill_process(*ix, entry, log),
            Action::Terminate(ix) => self.terminate(*ix, false, entry, log),
            Action::Stop(ix) => self.terminate(*ix, true, entry, log),
            Action::Start(ix) if self.needs_creation(*ix) => self.schedule_creation(*ix),
            Action::Start(ix) => self.start(*ix, &mut Trace::after(entry, log)),
            Action::Remove { node, volumes } => self.remove(*node, *volumes, entry, log),
            Action::Restart(ix) => self.restart(*ix, entry, log),
            Action::Pause(ix) => self.pause(*ix, entry, log),
            Action::Resume(ix) => self.resume(*ix, entry, log),
            Action::LoseDisk(ix) => self.lose_disk(*ix, entry, log),
            Action::LosePower(containers) => self.lose_power(containers, entry, log),
            Action::Clock { node, change } => self.change_clock(*node, *change),
            Action::AddServer { template } => self.add_server(*template, entry, log),
            Action::NewAddress(fault) => self.restart_at_new_address(fault, entry, log),
            Action::Rule(rule) => self.network.rules.push_front(rule.clone()),
            Action::RemoveRule(rule) => {
                let index = self.network.rules.iter().position(|other| other == rule);
                index.and_then(|index| self.network.rules.remove(index));
            }
            Action::Heal => self.network.rules.clear(),
            Action::Latency(latency) => self.network.latency = *latency,
            Action::DropPacket(id) => self.drop_packet(*id),
            Action::DelayPacket(id, span) => self.delay_packet(*id, span.micros()),
            Action::DeliverNow(id) => self.deliver_packet_now(*id),
            Action::Type { client, line } if self.is_script(*client) => {
                self.type_to_script(*client, line, entry, log)
            }
            Action::Type { client, line } => self.type_line(*client, line, entry, log),
            Action::Interrupt(client) if self.is_script(*client) => {
                self.interrupt_script(*client, entry, log)
            }
            Action::Interrupt(client) => self.interrupt(*client, entry, log),
            Action::CloseClient(client) => self.end_client(*client, log),
            Action::Bytes { client, bytes } => {
                self.send_external_bytes(*client, bytes.clone(), Some(entry), log);
            }
            Action::BytesAccepted { client, bytes } => {
                self.on_external_accepted(*client, *bytes, log)
            }
            Action::CopyFiles { files, is_mounted, .. } => self.copy_files(files, *is_mounted),
            Action::Pin(pins) => self.pins = Some(pins.clone()),
            Action::Shell { .. } | Action::InvalidScript { .. } => {}
            Action::Script { at, line, mode } => {
                return self.start_script(*at, line, *mode, entry, log);
            }
            Action::OpenClient { at, argv } => {
                return Some(self.open_terminal(*at, argv, Some(entry), log));
            }
            Action::RunJob { at, argv, stdin } => {
                return Some(self.start_job(*at, argv, stdin.as_deref(), None, Some(entry), log));
            }
            Action::Command { node, argv } => {
                return Some(self.send_command(*node, argv, entry, log));
            }
            Action::Dial { to } => return Some(self.dial_external(*to, entry, log)),
            Action::StartLoad { at, entry_node, load } => {
                return Some(self.start_load(*at, *entry_node, load, entry, log));
            }
            Action::StartApplication { at, spec } => {
                return Some(self.start_application(*at, (**spec).clone(), entry, log));
            }
            Action::AddKeys { at, spec } => {
                return self.add_keys(*at, spec, &mut Trace::after(entry, log));
            }
            Action::CancelAddKeys => self.cancel_adding_keys(log),
            Action::SetTraffic { at, spec } => {
                return self.set_traffic(*at, spec, &mut Trace::after(entry, log));
            }
            Action::StartWriter { at, writer } => {
                return Some(self.start_writer(*at, (**writer).clone(), entry, log));
            }
        }
        None
    }

    pub(in crate::sim) fn lose_disk(&mut self, ix: ContainerIx, entry: EntryId, log: &mut dyn Log) {
        if let Some(disk) = self.server(ix).map(|server| server.disk.clone()) {
            self.disks.remove(&disk);
        }
        self.runtime_mut(ix).has_lost_id = true;
        self.log_entry(
            EntrySource::Container(ix),
            EntryKind::Container(ContainerEvent::DiskLost),
            &mut Trace::after(entry, log),
        );
    }

    fn pause(&mut self, ix: ContainerIx, entry: EntryId, log: &mut dyn Log) {
        if let RuntimeState::Serving(process) = &mut self.runtime_mut(ix).state {
            process.mode = match process.mode {
                Mode::Asleep { until, blocked_in } => {
                    Mode::Frozen { asleep: Some((until, blocked_in)) }
                }
                Mode::Live | Mode::Frozen { .. } => Mode::Frozen { asleep: None },
            };
        }
        let kind = EntryKind::Container(ContainerEvent::Paused);
        self.log_entry(EntrySource::Container(ix), kind, &mut Trace::after(entry, log));
    }

    fn resume(&mut self, ix: ContainerIx, entry: EntryId, log: &mut dyn Log) {
        let kind = EntryKind::Container(ContainerEvent::Resumed);
        self.log_entry(EntrySource::Container(ix), kind, &mut Trace::after(entry, log));
        let pid = self.pid(ix);
        let Some(process) = self.process_mut(pid) else { return };
        if let Mode::Frozen { asleep: Some((until, blocked_in)) } = process.mode {
            process.mode = Mode::Asleep { until, blocked_in };
        } else {
            self.resume_process(pid, true, log);
        }
    }

    /// Drops a packet by delaying it, and all later ones on its connection, until the kernel retransmits.
    fn drop_packet(&mut self, id: PacketId) {
        let Some(packet) = self.network.packets.iter().find(|packet| packet.id == id) else {
            return;
        };
        let packet = packet.clone();
        self.record_drop(&packet);
        let retry_us = if packet.payload.is_handshake() {
            FIRST_SYN_RETRY_US
        } else {
            FIRST_RETRANSMISSION_US
        };
        self.delay_packet(id, retry_us);
    }

    fn delay_packet(&mut self, id: PacketId, by_us: u64) {
        let found = self.network.packets.iter().find(|packet| packet.id == id);
        let Some((to, until)) = found.map(|p| (p.to, p.arrives_at.plus_micros(by_us))) else {
            return;
        };
        for (_, packet) in self.network.packets.iter_mut() {
            if packet.to == to && id <= packet.id {
                packet.arrives_at = packet.arrives_at.max(until);
            }
        }
        self.network.timings.of(to, self.now).ordered_arrival(to, until);
    }

    fn deliver_packet_now(&mut self, id: PacketId) {
        let now = self.now;
        let found = self.network.packets.iter().find(|packet| packet.id == id);
        let Some(to) = found.map(|packet| packet.to) else { return };
        let mut due_packets = Vec::new();
        for (slot, packet) in self.network.packets.iter_mut() {
            if packet.to == to && packet.id <= id {
                packet.arrives_at = now;
                due_packets.push((packet.id, slot));
            }
        }
        due_packets.arrange(Ord::cmp);
        for (_, slot) in due_packets {
            self.event_queue.add_arrival(now, slot);
        }
    }
}
