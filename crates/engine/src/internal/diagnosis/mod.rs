//! Why a cluster is down.
