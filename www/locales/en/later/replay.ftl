# The application panel, and replays with one change.

application = Application
application-close = Close the application panel
application-library = Client library
application-pick = Choose a library…
application-built-in = Slotlab’s client
application-standalone = No cluster support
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
replay-original = This run
replay-replay = Replay
replay-settings = Replay’s settings
replay-watch = Watch the replay
replay-keep = Continue from the replay
replay-compare = Compare over many seeds
replay-close = Close the replay
replay-on-version = Replay the last failure on { $version }
replay-kind = What to change
replay-value = Value in the replay
replay-kind-settings = Client settings
replay-kind-library = Client library
replay-kind-timeout = Node timeout
replay-kind-server = Server version
replay-kind-side = Client’s side
replay-staged = Run to show
replay-computing = Simulating…
replay-downtime = Downtime
replay-cluster = Cluster
replay-no-application = no application
replay-takes-over = { $node } takes over
replay-no-failover = no failover
replay-unaffected = not affected
replay-writes-again = writes again
replay-waiting = still waiting for { $node }
replay-failing = still failing
replay-client-action = Opening, closing or input of a client
replay-unchanged = The change did not reach { $list }, because commands in the run started or configured them.
replay-no-incident = There is no failure to replay. Kill, freeze or cut off a node first.
replay-no-sides = The client can change sides only in a network partition.
replay-unknown = Cannot replay with “{ $name }”. Use client:LIBRARY, node-timeout:MILLISECONDS (100 to 600000), server:VERSION or other-side.
replay-errors = { $count ->
    [one] { $count } error
   *[other] { $count } errors
    }
replay-lost = { $count ->
    [one] { $count } write lost
   *[other] { $count } writes lost
    }
replay-skipped = { $count ->
    [one] { $count } action
   *[other] { $count } actions
    } could not be replayed: { $list }
replay-fault = Time since { $node } { $fault ->
    [killed] was killed
    [stopped] was stopped
    [frozen] froze
    [isolated] was cut off
    [manual] was asked to step down
   *[unreachable] became unreachable
    }. Same seed.
