//! Reading and running the code blocks of an article.

pub use crate::api::connection::article::BlockRunner;
pub use crate::api::connection::block::BlockReply;
pub use crate::article::block::{Block, BlockKind, push_block};
pub use crate::article::header::{BlockOptions, Header};
pub use crate::article::project::{Project, group};
pub use crate::article::wait::Timing;
pub use crate::article::{Command, ReadError, compare, plain_line};
