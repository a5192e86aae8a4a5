## Adding keys and traffic, in the log and on the timeline

did-add-keys = You started adding { $keys }
did-cancel-add-keys = You cancelled adding keys
did-traffic-off = You turned traffic off
did-traffic-even = You turned on even traffic
did-traffic-hot = You made { $key } the hot key
did-traffic-replicas = { $action }, with reads from replicas
mark-keys-added = { $count ->
    [0] No keys added
    [one] 1 key added
   *[other] { $number } keys added
}
mark-even-traffic = Even traffic
mark-hot-key = Hot key
mark-traffic-off = Traffic off

## Errors in a key set

key-set-at-line = Line { $place }: { $cause }
key-set-at-column = Character { $place }: { $cause }
key-set-empty = Type a name, or a pattern such as user:1..300.
key-set-quote = A quoted name must end with its closing quote.
key-set-incomplete = A range is two dots between two numbers, as in user:1..300. Put a name that contains two dots in quotes.
key-set-reversed = Put the smaller number first, as in user:1..300.
key-set-several-ranges = A pattern can have only one range. Separate patterns with spaces.
key-set-large-number = A number in this range is too large.
key-set-long-name = A name can be at most { $limit } bytes long.
key-set-too-many = You can add at most { $limit } keys.
key-set-too-large = The names can take at most { $limit } MB in total.

## Failed writes

add-failed-keys = { $count ->
    [one] 1 key was
   *[other] { $number } keys were
}
add-failed-cluster-down = { $keys } refused: the cluster is down, or the slot has no master (CLUSTERDOWN).
add-failed-no-connection = { $keys } not sent: the master could not be reached.
add-failed-no-reply = { $keys } sent without a reply, and may have been written.
add-failed-memory = { $keys } refused: the master has reached maxmemory (OOM).
add-failed-no-replicas = { $keys } refused: the master has fewer replicas than min-replicas-to-write (NOREPLICAS).
add-failed-auth = { $keys } refused: check the password, the ACL rules and protected mode.
add-failed-read-only = { $keys } refused: the server is a read-only replica (READONLY).
add-failed-loading = { $keys } refused: the server has not loaded its data yet.
add-failed-redirects = { $keys } redirected too often: the nodes disagree about who owns the slot.
add-failed-limit = { $keys } not sent: a lab can be filled with at most { $limit } keys or { $size } MB.
add-failed-other = { $keys } refused with another error. Type a SET command to see it.
