//! The workloads on a user's own keys: adding a key set, and traffic.

pub use crate::client::machine::pipeline::{CallEnd, FailureCause};
pub use crate::workload::keys::KeyProcess;
pub use crate::workload::keys::adding::{AddProgress, AddState, MAX_RECORDED_KEYS, shell_line};
pub use crate::workload::keys::spec::{Access, AddKeys, SetTraffic, Traffic};
pub use crate::workload::keys::traffic::{MAX_SAMPLED_KEYS, SampledKey, TrafficGenerator};
