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

## The application that keeps writing

application-built-in = Slotlab’s client
application-standalone = No cluster support
application-close = Close the application panel
application-library = Client library
application-pick = Choose a library…
application-option = Option
application-on = on
application-off = off
application-settings = Settings
application-copy = Copy
application-copied = Copied
application-was-run = Code of this form was run against real servers.
application-not-run = This snippet was not run against real servers.
application-errors = Errors that the caller saw
application-other-errors = Other errors
application-kill = Kill { $node }
application-freeze = Freeze { $node }
application-freeze-briefly = Freeze { $node } for { $span }
application-started = An application starts writing ({ $client })
application-none = What does your application see?
application-stopped = Your application has stopped.
application-writing = Your application is writing.
application-failing = Some of your application’s writes do not succeed.
application-cluster-down = The cluster has not recovered yet.
application-stuck = The cluster has recovered.
    Your application has not.
application-recovered = Your application is writing again.
application-unaffected = No call has failed or stalled.
application-choose = Choose your client library to start an application that keeps writing.
application-choose-after = Choose your client library to see the same failure with it.
application-try = It makes one call at a time. Kill or freeze a master, and see how long it takes to write again.
application-no-map = This client has no slot map. It talks to one node, and passes `MOVED` to the caller as an error.
application-no-master = The slots of { $old } are unavailable. No client setting shortens this part of the outage.
application-downtimes = The cluster was down for { $cluster }, the application for { $application }.
application-map-current = The client’s slot map now points to { $new }.
application-map-stale = The client’s slot map still points to { $old }, not { $new }.
application-dead = A dead master sends no `MOVED`.
application-frozen = A frozen master sends no `MOVED` and closes no connection.
application-cut-off = { $old } is cut off and cannot redirect it there.
application-reload-due = The next reload is due in { $span }.
application-no-reload = No periodic reload is scheduled.
application-waits-reply = A call has waited { $span } for a reply from { $node }.
application-waits-queued = A call has waited { $span } in the queue for { $node }.
application-waits-dropped = A call has waited { $span } for a command that the client dropped.
application-waits-refresh = A call that began { $span } ago is waiting for the slot map.
application-waits-retry = A call that began { $span } ago is still trying.
application-downtime = Application downtime
application-over = over { $span }
application-unknown = not known
application-was-down = The application was down for { $span }.
application-is-down = The application has not recovered.
application-not-measured = The application’s downtime is not known.
application-log-waiting = The application has been waiting for a second: { $command }
application-log-twice = A retried write was applied twice: { $command }
application-log-applied = A write failed for the caller but was applied: { $command }
application-flag-count = { $count } { $flag ->
    [twice] applied twice
    [applied] failed but applied
   *[waiting] waiting
    }
application-flag-row = Writes { $flag ->
    [twice] applied twice
    [applied] failed but applied
   *[waiting] still waiting
    }
application-flag-note = { $flag ->
    [twice] Applied twice
    [applied] Failed but applied
   *[waiting] Still waiting
    }: { $count ->
    [one] { $count } write
   *[other] { $count } writes
    }.
