//! challenge_list
