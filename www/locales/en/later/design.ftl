### The design editor, and "Test my design".

board-tray = Add a node
board-new-master = Master
board-new-replica = Replica
board-hint = Drag a node onto a host, or a replica onto the master it should copy.
    .tap = Select a node, then a host. Or select a replica, then the master it should copy.
board-hint-pairs = Drag a replica onto the master it should copy. The nodes stay on their hosts.
    .tap = Select a replica (a ring), then the master it should copy.
board-add-to = Add to { $host }
board-move-to = Move to { $host }
board-copy = Copy { $node }
board-remove = Remove { $node }
board-size = { $masters ->
        [0] Start with a master.
        [one] 1 master, { board-replicas }
       *[other] { $masters } masters, { board-replicas }
    }
board-nodes = { $count ->
        [0] empty
        [one] 1 node
       *[other] { $count } nodes
    }
board-master = master
board-unpaired = no master yet
board-keys = { $count ->
        [one] 1 key
       *[other] { $count } keys
    }
board-not-served = { board-keys }, not served
board-cut-off = cut off
board-down = down
board-no-power = no power
board-my-design = My design
board-edited = Edited the design

board-timeout = Node timeout
board-wait = WAIT for
board-min-replicas = min-replicas-to-write
board-seconds = { $seconds } s
board-replicas = { $count ->
        [0] no replica
        [one] 1 replica
       *[other] { $count } replicas
    }

board-test = Test my design
board-testing = Testing…
board-untested = not tested
board-failures = { $count ->
        [0] Not tested yet
        [one] 1 failure to survive
       *[other] { $count } failures to survive
    }
board-survived = { $passed } of { $count } survived
board-no-score = Survive every failure to score.
board-would-score = { $count ->
    [0] With { $score }, that would match par.
   *[other] With { $score }, that would be { $count } over par.
}
board-select-result = select one to play it
board-passed = Your design survived every failure tested.
board-unmet = It does not meet the task’s other conditions yet.

board-pause = Pause
board-continue = Continue
board-again = Again
board-close = Close this failure
board-step-stopped = { $nodes } { $count ->
        [one] dies
       *[other] die
    }
    .says = { $nodes } stopped answering, but no other node has noticed yet.
board-step-cut-off = { $nodes } { $count ->
        [one] is
       *[other] are
    } cut off
    .says = Still running, but unable to reach a majority of the masters.
board-step-fail = Masters agree: { $nodes } failed
    .says = At { $seconds } s, a majority has had no answer for the node timeout.
board-step-promoted = { $nodes } { $count ->
        [one] takes
       *[other] take
    } over
    .says = Elected by a majority of the masters, at { $seconds } s.
board-step-migrated = { $nodes } { $count ->
        [one] migrates
       *[other] migrate
    }
    .says = A spare replica moves to a master that has none left.
board-step-served = Every key is served
board-step-failed = Goal missed
