//! The state of the workloads on a user's own keys.

pub use crate::sim::client::application::keys::{add_progress, is_adding_keys};
pub use crate::sim::client::application::traffic::{
    REQUEST_WINDOW, RequestCounts, SAMPLE_PERIOD, SampledRequest, recent_requests, request_counts,
    traffic, traffic_client,
};
