//! design_trials
