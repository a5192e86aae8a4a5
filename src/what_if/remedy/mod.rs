//! Remedies for an outage, each tried on copies.
