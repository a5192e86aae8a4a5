//! A file that a user brought, as `slotlab-upload-reader` has read it, and the limits that messages name.

use super::UploadError;
use serde::{Deserialize, Serialize};

/// The largest text file or zip entry; a recording can be this large.
pub const MAX_FILE_BYTES: usize = 32 << 20;
/// The largest zip, and the most that one batch unpacks.
pub const MAX_ZIP_BYTES: usize = 256 << 20;
/// The most files in one batch: ten for each student of a class of 1,000.
pub const MAX_UPLOADS: usize = 10_000;
/// The maximum nesting of zips: a learning management system's download, a student's zip in it, and one more.
pub const MAX_ZIP_DEPTH: usize = 3;

/// One file, one entry of an archive, or one sheet of a workbook.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Upload {
    /// Its path as the user knows it; an entry's begins with its zip's, and a sheet's is like `class.xlsx:Sheet1`. Two
    /// uploads can have the same path.
    pub path: String,
    /// Its decoded text.
    pub text: Result<String, UploadError>,
    /// The name of the encoding in which it was read, unless that is UTF-8.
    pub encoding: Option<String>,
    /// When the file, or the archive that holds it, was last written, in milliseconds since 1970.
    pub modified: Option<u64>,
}

impl Upload {
    /// A text that is no file of its own, such as a pasted one.
    pub fn of_text(path: impl Into<String>, text: impl Into<String>) -> Upload {
        Upload { path: path.into(), text: Ok(text.into()), encoding: None, modified: None }
    }

    /// A file that cannot be read.
    pub fn of_error(path: impl Into<String>, error: UploadError) -> Upload {
        Upload { path: path.into(), text: Err(error), encoding: None, modified: None }
    }
}
