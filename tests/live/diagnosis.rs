//! Listings of broken real servers are diagnosed, and the first remedy restores them.
