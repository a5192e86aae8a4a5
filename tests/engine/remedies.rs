//! Remedies, and whether their stated results follow.
