//! The causes of an outage, and their evidence.
