# Replays with one change.

application = Application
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
replay-kind-coverage = Full coverage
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
replay-unknown = Cannot replay with “{ $name }”. Use client:LIBRARY, node-timeout:MILLISECONDS (100 to 600000), server:VERSION, full-coverage:no or other-side.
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
