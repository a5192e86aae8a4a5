//! A node's files in a fingerprint. Every string here is part of the stored format.

use super::encoder::{Encode, Encoder};
use crate::node::dataset::SavedSnapshot;
use crate::node::persistence::{AofFiles, Disk};
use slotlab_common::model::config::{
    Allowed, AppendFsync, ClientClass, Config, ConfigFile, EndpointType, Events, OutputLimit,
    OutputLimits,
};

impl Encode for Disk {
    fn encode(&self, out: &mut Encoder) {
        out.record(
            "Disk",
            &[
                ("nodes_conf", &self.nodes_conf),
                ("aof", &self.aof),
                ("aof_files", &self.aof_files),
                ("rdb", &self.rdb),
                ("redis_conf", &self.redis_conf),
            ],
        );
    }
}

impl Encode for SavedSnapshot {
    fn encode(&self, out: &mut Encoder) {
        out.display(&format_args!("Saved({} keys)", self.snapshot().keyspace.len()));
    }
}

impl Encode for AofFiles {
    fn encode(&self, out: &mut Encoder) {
        out.record(
            "AofFiles",
            &[
                ("generation", &self.generation),
                ("base_keys", &self.base_keys),
                ("made", &self.created_at),
                ("grown", &self.has_appends),
            ],
        );
    }
}

impl Encode for Config {
    fn encode(&self, out: &mut Encoder) {
        out.record(
            "Config",
            &[
                ("port", &self.port),
                ("bind", &self.bind),
                ("bind_source_addr", &self.bind_source_addr),
                ("cluster_enabled", &self.cluster_enabled),
                ("cluster_config_file", &self.cluster_config_file),
                ("cluster_node_timeout", &self.cluster_node_timeout),
                ("cluster_port", &self.cluster_port),
                ("replica_validity_factor", &self.replica_validity_factor),
                ("migration_barrier", &self.migration_barrier),
                ("allow_replica_migration", &self.allow_replica_migration),
                ("require_full_coverage", &self.require_full_coverage),
                ("replica_no_failover", &self.replica_no_failover),
                ("allow_reads_when_down", &self.allow_reads_when_down),
                ("allow_pubsubshard_when_down", &self.allow_pubsubshard_when_down),
                ("link_sendbuf_limit", &self.link_sendbuf_limit),
                ("announce_ip", &self.announce_ip),
                ("announce_hostname", &self.announce_hostname),
                ("announce_port", &self.announce_port),
                ("announce_bus_port", &self.announce_bus_port),
                ("replica_announce_ip", &self.replica_announce_ip),
                ("replica_announce_port", &self.replica_announce_port),
                ("replica_announced", &self.replica_announced),
                ("preferred_endpoint_type", &self.preferred_endpoint_type),
                ("appendonly", &self.appendonly),
                ("appendfsync", &self.appendfsync),
                ("save", &self.save),
                ("repl_diskless_sync", &self.repl_diskless_sync),
                ("repl_diskless_sync_delay", &self.repl_diskless_sync_delay),
                ("repl_ping_replica_period", &self.repl_ping_replica_period),
                ("repl_timeout", &self.repl_timeout),
                ("repl_backlog_size", &self.repl_backlog_size),
                ("repl_backlog_ttl", &self.repl_backlog_ttl),
                ("replica_serve_stale_data", &self.replica_serve_stale_data),
                ("replica_read_only", &self.replica_read_only),
                ("min_replicas_to_write", &self.min_replicas_to_write),
                ("min_replicas_max_lag", &self.min_replicas_max_lag),
                ("shutdown_timeout", &self.shutdown_timeout),
                ("hz", &self.hz),
                ("enable_debug_command", &self.enable_debug_command),
                ("requirepass", &self.requirepass),
                ("masterauth", &self.masterauth),
                ("client_output_limits", &self.client_output_limits),
                ("query_buffer_limit", &self.query_buffer_limit),
                ("max_bulk_len", &self.max_bulk_len),
                ("max_clients", &self.max_clients),
                ("idle_timeout", &self.idle_timeout),
                ("tracking_table_max_keys", &self.tracking_table_max_keys),
                ("slowlog_slower_than", &self.slowlog_slower_than),
                ("slowlog_max_len", &self.slowlog_max_len),
                ("notify_keyspace_events", &self.notify_keyspace_events),
                ("file", &self.file),
                ("others", &self.others),
            ],
        );
    }
}

impl Encode for OutputLimits {
    fn encode(&self, out: &mut Encoder) {
        let classes = [ClientClass::Normal, ClientClass::Replica, ClientClass::Pubsub];
        out.tuple("OutputLimits", &[&classes.map(|class| self.of(class)).to_vec()]);
    }
}

impl Encode for OutputLimit {
    fn encode(&self, out: &mut Encoder) {
        out.record(
            "OutputLimit",
            &[("hard", &self.hard), ("soft", &self.soft), ("seconds", &self.seconds)],
        );
    }
}

impl Encode for Events {
    fn encode(&self, out: &mut Encoder) {
        out.tuple("Events", &[&self.bits()]);
    }
}

impl Encode for EndpointType {
    fn encode(&self, out: &mut Encoder) {
        out.text(match self {
            EndpointType::Ip => "Ip",
            EndpointType::Hostname => "Hostname",
            EndpointType::UnknownEndpoint => "UnknownEndpoint",
        });
    }
}

impl Encode for AppendFsync {
    fn encode(&self, out: &mut Encoder) {
        out.text(match self {
            AppendFsync::Always => "Always",
            AppendFsync::EverySec => "EverySec",
            AppendFsync::No => "No",
        });
    }
}

impl Encode for Allowed {
    fn encode(&self, out: &mut Encoder) {
        out.text(match self {
            Allowed::No => "No",
            Allowed::Yes => "Yes",
            Allowed::Local => "Local",
        });
    }
}

impl Encode for ConfigFile {
    fn encode(&self, out: &mut Encoder) {
        out.text(match self {
            ConfigFile::None => "None",
            ConfigFile::Writable => "Ours",
            ConfigFile::ReadOnly => "NotOurs",
        });
    }
}
