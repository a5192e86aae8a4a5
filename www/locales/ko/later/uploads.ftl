### Files that users bring, and why one cannot be read.
