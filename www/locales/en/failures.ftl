## The Failures panel

failures-fail-node = Fail a node…
failures-cut-network = Cut network…
failures-what-if = What if…
failures-nothing-to-restore = No fault is active.
failures-few-nodes = The lab has too few nodes for this.
failures-cut-replication = Cut replication
failures-cut-replication-says = A replica and its master cannot reach each other. Clients still reach both.
failures-slow-replication = Slow replication
failures-slow-replication-says = Packets between a replica and its master take two seconds longer.
failures-no-replica = Choose a replica.
failures-no-container = It does not run in a container.
failures-already = It has this fault already.
failures-target-master = master
failures-target-replica = replica
failures-power-off = Power off { $host }
failures-target-down = down
failures-quick-cut = Cut off one master
failures-active = Active faults
failures-restore-all = Restore all

## Active faults, and what ends them

active-down = { $who } is down
active-start = Start { $who }
active-frozen = { $who } is frozen
active-resume = Resume { $who }
active-cut-off = { $who } is cut off
active-reconnect = Reconnect { $who }
active-no-power = No power: { $who }
active-power-on = Power on
active-no-network = No network: { $who }
active-clock = The clock of { $who } is wrong
active-partition = Blocked: { $who }
active-latency = Latency: { $who }
active-loss = Packet loss: { $who }
active-exception = Exempt from older faults: { $who }

## The node menu

menu-slots = { $count ->
    [one] 1 slot
   *[other] { $slots } slots
}
menu-pauses-time = Time is paused while this menu is open.
menu-empty = No action for this node here
menu-more = More…
promote = Promote…
promote-planned = Planned
promote-planned-says = Its master pauses writes until it has caught up, then the masters vote. No write is lost.
promote-force = Forced
promote-force-says = FORCE does not wait for its master, but needs the votes of a majority of masters. Unreplicated writes are lost.
promote-takeover = Without a vote
promote-takeover-says = TAKEOVER claims the slots at once, even without a majority. Unreplicated writes are lost, and two masters may serve the same slots.
promote-no-master = A planned failover needs its master, which does not answer.
promote-cut-off = It is cut off, so the command cannot reach it.

## Show commands

commands-show = Show commands
commands-preview = The button’s commands
commands-tap-again = Tap it again to run
commands-start-process = Run redis-server again with the configuration of { $who }.
commands-on-host = On the host of { $who }
commands-own-clock = On a machine that runs only { $who }: containers share the host’s clock.
commands-wipe-disk = No single command: while { $who } is down, delete its nodes.conf, RDB and AOF files.
commands-shared-address = No exact command: these nodes share an address or a network namespace. With one each, iptables or tc does this.
commands-no-rule = No simple iptables or tc command matches this rule.
commands-host-not-delayed = These commands do not delay what the host sends.
commands-new-server = First start an empty redis-server at { $who }.
commands-interrupt = Press Ctrl-C, then close any open slot with redis-cli --cluster fix.
commands-more-keys = Repeat MIGRATE for any other key in these slots.
commands-traffic = An application repeats requests like these:
commands-stop-application = No command: the application stops sending.

## The card "Why is it down?"

down-title = Why is it down?
down-title-serving = What is wrong?
down-show = Show
down-hide = Hide
down-further = Also: { $causes }
down-more = Causes not shown: { $count }.
down-no-reply = The node does not reply.
down-simulated-reply = # The reply of the simulated node, not of yours.
down-remedies = Remedies
down-tried-now = each tried on a copy of this moment
down-tried-at = each tried on a copy made at { $at } s
down-awaits-download = Remedies appear once the rest of the simulator has loaded.
down-trying-again = Trying it on this moment first…
down-changed = Nothing was done: this moment has a new result. Check it first.
down-not-noticed = The remaining masters stop serving too, once they notice.
down-withheld = Remedies are hidden while you have an assignment that withholds solutions.
down-copy = Copy the selected commands
down-command = The command that asks every node
down-copy-command = Copy the command
down-paste-output = Paste cluster.txt
down-try = Try remedies
down-select-first = Select a remedy first.
down-watch = Watch this copy
down-apply = Apply
down-back = Back to my cluster
