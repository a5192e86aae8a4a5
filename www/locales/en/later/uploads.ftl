### Files that users bring, and why one cannot be read.

upload-not-text = not a text file
upload-too-large = too large: the limit is { $file } MB for a file and { $zip } MB for a zip; a workbook counts at its unpacked size, empty rows included
upload-unreadable = could not be read
upload-encrypted = protected by a password; unpack it first
upload-unsupported = unsupported compression; unpack it first
upload-damaged = the zip is damaged or incomplete
upload-empty-archive = the zip has no files
upload-reader-unavailable = the .xlsx reader could not be downloaded; reload the page while online, or save the file as CSV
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
