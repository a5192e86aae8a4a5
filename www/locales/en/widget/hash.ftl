### The standalone hashing widget. Its other texts are in hashing.ftl.

hash-widget-split = { $slots } slots, split as by redis-cli --cluster create. Masters: { $masters }
hash-widget-bad-masters = The number of masters must be a whole number from 1 to { $max }. Showing { $masters }.
hash-widget-open = Open in Slotlab (new tab)
hash-widget-failed = The slot calculator could not be loaded. Reload the page to try again.
hash-slot-number = slot { $slot }
hash-widget-result = The key is in slot { $slot }, which { $master } serves.
hash-widget-slot-title = Which slot does this key belong to?
hash-widget-slot = The key is in slot { $slot }.
