//! Writes zip archives: format version 2.0, with each file compressed by Deflate (method 8) and names in UTF-8.

use crc::{CRC_32_ISO_HDLC, Crc};
use miniz_oxide::deflate::compress_to_vec;

static CRC32: Crc<u32> = Crc::<u32>::new(&CRC_32_ISO_HDLC);

/// The compression level, out of 10.
const COMPRESSION_LEVEL: u8 = 6;
/// Names are UTF-8.
const UTF8: u16 = 1 << 11;
const DEFLATE: u16 = 8;
/// The date of every entry: 1 January 1980, the earliest in the format. It is fixed so that the same input gives the
/// same archive.
const DATE: u16 = 1 << 5 | 1;
/// The Unix attributes of an executable file. `MODE_REGULAR` has those of an ordinary file.
const MODE_EXECUTABLE: u32 = 0o100_755 << 16;
const MODE_REGULAR: u32 = 0o100_644 << 16;

/// Creates a zip archive from `(path, content)` pairs. Files ending in `.sh` are executable.
pub fn zip<T: AsRef<[u8]>>(files: &[(String, T)]) -> Vec<u8> {
    pack(&files.iter().map(|(path, content)| (path.as_str(), content.as_ref())).collect::<Vec<_>>())
}

fn pack(files: &[(&str, &[u8])]) -> Vec<u8> {
    let (mut out, mut directory) = (Vec::new(), Vec::new());
    for (path, content) in files {
        let packed = compress_to_vec(content, COMPRESSION_LEVEL);
        let offset = out.len() as u32;
        let mut shared_header = Vec::new();
        for number in [20, UTF8, DEFLATE, 0, DATE] {
            shared_header.extend(u16::to_le_bytes(number));
        }
        let sizes = [CRC32.checksum(content), packed.len() as u32, content.len() as u32];
        shared_header.extend(sizes.into_iter().flat_map(u32::to_le_bytes));
        shared_header.extend([path.len() as u16, 0].into_iter().flat_map(u16::to_le_bytes));

        out.extend(b"PK\x03\x04");
        out.extend(&shared_header);
        out.extend(path.as_bytes());
        out.extend(&packed);

        // Made by version 2.0 on Unix; no comment, first disk, no inner attributes.
        directory.extend(b"PK\x01\x02\x14\x03");
        directory.extend(&shared_header);
        directory.extend([0; 6]);
        let mode = if path.ends_with(".sh") { MODE_EXECUTABLE } else { MODE_REGULAR };
        directory.extend([mode, offset].into_iter().flat_map(u32::to_le_bytes));
        directory.extend(path.as_bytes());
    }
    let (start, length, count) = (out.len() as u32, directory.len() as u32, files.len() as u16);
    out.extend(directory);
    out.extend(b"PK\x05\x06\0\0\0\0");
    out.extend([count, count].into_iter().flat_map(u16::to_le_bytes));
    out.extend([length, start].into_iter().flat_map(u32::to_le_bytes));
    out.extend([0; 2]);
    out
}
