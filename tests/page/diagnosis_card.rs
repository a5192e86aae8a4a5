//! The card "Why is it down?" and its remedies.
