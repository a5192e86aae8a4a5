### Files that users bring, and why one cannot be read.

upload-not-text = not a text file
upload-not-utf8 = not UTF-8 text; save it as UTF-8
upload-utf16-without-bom = UTF-16 without a byte order mark; save it as UTF-8
upload-too-large = too large: the limit is { $file } MB for a file and { $zip } MB for a zip; a workbook counts at its unpacked size, empty rows included
upload-unreadable = could not be read
upload-encrypted = protected by a password; unpack it first
upload-unsupported = unsupported compression; unpack it first
upload-damaged = the zip is damaged or incomplete
upload-empty-archive = the zip has no files
upload-repeated-names = the zip has several files with the same path, and only the last of them was read
upload-reader-unavailable = the file reader could not be downloaded; try again while online
upload-too-deep = more than { $depth } nested zips; unpack it first
upload-batch-too-large = too much data at once; add it separately
upload-too-many = over the limit of { $files } files at once; later files were not read either
upload-duplicate = another file has the same path
upload-outside = its path is outside the project
upload-project-full = over the limit of { $files } files for a project
upload-nothing = There are no files to open in this selection.
upload-skipped =
    { $count ->
        [one] 1 file was skipped: { $list }.
       *[other] { $count } files were skipped: { $list }.
    }
upload-more = { $names } and { $count } more

## An exercise in a frame

frame-not-saved = This browser refuses to save your changes, so a reload will lose them.
