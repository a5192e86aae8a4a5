# The pictures of lessons, and errors in a `view` block.

wrong-view-value = "{ $found }" is not a value of { $name } ({ $known })
wrong-view-slot = expected a number from 0 to 16383 after slot, but found "{ $found }"
