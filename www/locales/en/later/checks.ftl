# How far a check is from holding. $a and $b are its arguments, and $count is "2" or "2 of 3".

progress-of-state = { $value ->
    [ok] Every slot is served
    [partly] Only some slots are served
   *[down] No slot is served
}
progress-of-serves = { $value ->
    [yes] Writes to { $a } succeed
   *[no] Writes to { $a } fail
}
progress-of-slots-served = { $n ->
    [one] { $count } slot served
   *[other] { $count } slots served
}
progress-of-master-of = Master of { $a }: { $value }
progress-of-slots = { $n ->
    [one] { $a } owns { $count } slot
   *[other] { $a } owns { $count } slots
}
progress-of-slot = { $a } is in slot { $value }
progress-of-masters = { $n ->
    [one] { $count } master with slots
   *[other] { $count } masters with slots
}
progress-of-moved-slots = { $n ->
    [one] { $count } slot moved
   *[other] { $count } slots moved
}
progress-of-role = { $value ->
    [master] { $a } is a master
    [replica] { $a } is a replica
    [replaced] { $a } has been replaced and does not know it yet
   *[gone] { $a } is not running
}
progress-of-follows = Master that { $a } copies: { $value }
progress-of-replicas = { $n ->
    [one] { $a } has { $count } replica
   *[other] { $a } has { $count } replicas
}
progress-of-masters-with-replica = { $n ->
    [one] { $count } master with a replica
   *[other] { $count } masters with a replica
}
progress-of-masters-with-remote-replica = { $n ->
    [one] { $count } master with a synced replica on another host
   *[other] { $count } masters with a synced replica on another host
}
progress-of-members = { $n ->
    [one] { $count } node in the cluster
   *[other] { $count } nodes in the cluster
}
progress-of-known-by = { $n ->
    [one] { $a } is known to { $count } node
   *[other] { $a } is known to { $count } nodes
}
progress-of-address = Address that { $a } announces: { $value }
progress-of-has = { $value ->
    [yes] { $a } has { $b }
   *[no] { $a } does not have { $b }
}
progress-of-reply = Reply of { $a } to { $b }: { $value }
progress-of-value = Value of { $a } on the master that owns it: { $value }
progress-of-keys = { $n ->
    [one] { $count } key on { $a }
   *[other] { $count } keys on { $a }
}
progress-of-keys-together = { $n ->
    [one] { $count } key in one slot
   *[other] { $count } keys in one slot
}
progress-of-share-slot = { $value ->
    [yes] Some “{ $a }” key shares a slot with a “{ $b }” key
   *[no] No “{ $a }” key shares a slot with a “{ $b }” key
}
progress-of-keys-together-on = { $n ->
    [one] { $count } key in one slot of { $a }
   *[other] { $count } keys in one slot of { $a }
}
progress-of-total-keys = { $n ->
    [one] { $count } key in total
   *[other] { $count } keys in total
}
progress-of-open-slots = { $n ->
    [one] { $count } slot migrating
   *[other] { $count } slots migrating
}
progress-of-imported-atomically = { $value ->
    [yes] An atomic migration moved { $a }
   *[no] No atomic migration has moved { $a }
}
progress-of-node-timeout = The node timeout is { $value }
progress-of-masters-together = { $n ->
    [one] { $count } master on one host
   *[other] { $count } masters on one host
}
progress-of-survives-any-node = { $value ->
    [yes] The cluster survives the loss of any node
   *[no] Losing one of the nodes would stop the cluster
}
progress-of-survives-any-host = { $value ->
    [yes] The cluster survives the loss of any host
   *[no] Losing one of the hosts would stop the cluster
}
progress-of-survives-any-zone = { $value ->
    [yes] The cluster survives the loss of any zone
   *[no] Losing one of the zones would stop the cluster
}
progress-of-elements = { $n ->
    [one] { $a } has { $count } element
   *[other] { $a } has { $count } elements
}
progress-of-application-client = Client library in use: { $value }
progress-of-mapped-master = Master of { $a } in the client's slot map: { $value }
progress-of-application-waiting = The application has been waiting for { $value }
progress-of-suspected = { $value ->
    [yes] { $a } was suspected (PFAIL)
   *[no] No node has suspected { $a }
}
progress-of-failed = { $value ->
    [yes] { $a } was marked as failed
   *[no] { $a } has not been marked as failed
}
progress-of-started = { $value ->
    [yes] { $a } was started again
   *[no] { $a } has not been started again
}
progress-of-elections = { $n ->
    [one] { $count } election held
   *[other] { $count } elections held
}
progress-of-promoted = { $value ->
    [yes] { $a } was promoted
   *[no] { $a } has not been promoted
}
progress-of-promotions = { $n ->
    [one] { $count } replica promoted
   *[other] { $count } replicas promoted
}
progress-of-outage = Outage of { $a } so far: { $value }
progress-of-acknowledged-writes = { $n ->
    [one] { $count } write acknowledged
   *[other] { $count } writes acknowledged
}
progress-of-refused-writes = { $n ->
    [one] { $count } write rejected or unanswered
   *[other] { $count } writes rejected or unanswered
}
progress-of-lost-writes = { $n ->
    [one] { $count } write lost
   *[other] { $count } writes lost
}
progress-of-deleted = { $value ->
    [yes] { $a } was deleted
   *[no] { $a } has not been deleted
}
progress-of-rejected = { $value ->
    [yes] { $a } rejected a command with { $b }
   *[no] { $a } has not rejected a command with { $b }
}
progress-of-redirected = { $value ->
    [yes] Requests for { $a } were redirected to { $b }
   *[no] No request for { $a } was redirected to { $b }
}
progress-of-read = { $value ->
    [yes] Reading { $a } returned “{ $b }”
   *[no] No read of { $a } has returned “{ $b }”
}
progress-of-read-from-replica = { $value ->
    [yes] Reading { $a } from a replica returned “{ $b }”
   *[no] No replica has returned “{ $b }” for { $a }
}
progress-of-shard-messages = { $n ->
    [one] { $count } message received
   *[other] { $count } messages received
}
progress-of-application-downtime = Application downtime so far: { $value }
progress-of-application-recovered = { $value ->
    [yes] The application writes again
   *[no] The application has not recovered from a failure yet
}
progress-of-application-restarted = { $value ->
    [yes] The application was restarted after the failure
   *[no] The application was not restarted
}
progress-of-application-error = The application's last error: { $value }
progress-of-duplicated-writes = { $n ->
    [one] { $count } write applied more than once
   *[other] { $count } writes applied more than once
}
progress-of-failed-but-applied-writes = { $n ->
    [one] { $count } write applied although the call failed
   *[other] { $count } writes applied although the call failed
}
progress-of-repeated-write = { $value ->
    [yes] The last write to { $a } was sent twice
   *[no] The last write to { $a } has not been repeated
}
progress-of-printed = { $value ->
    [yes] “{ $a }” was printed
   *[no] “{ $a }” has not been printed
}
progress-answered = { $value ->
    [yes] Some command got the reply { $a }
   *[no] No command has got the reply { $a }
}
progress-used = { $value ->
    [yes] You used { $a }
   *[no] You have not used { $a }
}
progress-late = It did not happen within { $value }. Choose “Do this part again” to retry.
progress-slot = slot { $n }
progress-count = { $n }
progress-count-of = { $n } of { $of }
progress-method = { $a ->
    [FAILOVER] a manual failover
    [FORCE] a forced failover
    [TAKEOVER] a takeover
    [START] Start
    [KILL] Kill
   *[HEAL] Heal
}
progress-of-replica-of = Replica of { $a }: { $value }
progress-of-host = Host of { $a }: { $value }
progress-of-zone = Zone of { $a }: { $value }
progress-of-hashed-part = Hashed part of { $a }: { $value }
progress-of-keys-in-slot = Keys in the same slot ({ $a }): { $count }
progress-of-keys-served = Keys served: { $count }
progress-of-keys-unavailable = Keys unavailable: { $count }
progress-of-keys-lost = Keys lost: { $count }
progress-of-keys-kept = Original keys left unchanged: { $count }
progress-of-keys-moved = Keys moved: { $count }
progress-of-max-keys = Keys on the fullest master: { $count }
progress-of-min-keys = Keys on the emptiest master: { $count }
progress-of-fullest-master = Master with the most keys: { $value }
progress-of-emptiest-master = Master with the fewest keys: { $value }
progress-of-slot-spread = Largest difference in slots between masters: { $value }
progress-of-nodes = Nodes in use: { $count }
progress-of-setting = Value of { $a } that all nodes share: { $value }
progress-of-lag = Bytes that { $a } has yet to copy: { $value }
progress-of-election-rank = Rank of { $a } in the election: { $value }
progress-of-slot-moves = Slots moved in total: { $count }
progress-of-network-rules = Active network rules: { $count }
progress-of-faults = Faults caused: { $count }
progress-of-unrepaired-faults = Faults not yet ended: { $count }
progress-of-admin-commands = Admin commands used: { $count }
progress-of-actions = Changes to nodes or the network: { $count }
progress-of-stops = Times that a node was killed or stopped: { $value }
progress-of-reassignments = Times that a replica was reassigned: { $value }
progress-of-replica-migrations = Replicas that moved by themselves: { $count }
progress-of-writes = Writes acknowledged: { $count }
progress-of-last-error = Error of the last request: { $value }
progress-of-keys-per-tag = Most keys with one hash tag: { $count }
progress-of-redirections = Redirections of the last command ({ $a }): { $count }
progress-of-failed-waits = Writes for which WAIT found too few replicas: { $count }
progress-of-stale-reads = Reads that returned an old value: { $count }
progress-of-staleness = Time from the overwrite to the read: { $value }
progress-of-stays-down = { $value ->
    [yes] The cluster will not recover by itself
   *[no] The cluster is up, or may still recover
}
progress-of-application-wait = Replicas that each write waits for: { $count }
progress-fatal-losses = The cluster would not survive losing: { $a }
progress-no-value = Nothing to measure on { $a } yet
progress-no-node = There is no node { $a }

## Errors in a check

wrong-operands = { $sign } cannot combine these values; calculate with numbers or durations, as in masters - 1 or 2 * node_timeout + 1 s
wrong-not-drawn = there is no check "{ $found }"; to give each student another value, write n = random(1, 9) in a values block and use { "${n}" }

## Testing an exercise file

verify-summary = { $n ->
    [one] played under { $n } name
   *[other] played under { $n } names
}
verify-summary-individual = { verify-summary }; another student's answers solved a task for at most { $copies } of them
verify-finding = { $n ->
    [one] { $why } (for the name "{ $name }")
   *[other] { $why } (for { $n } names, such as "{ $name }")
}
verify-no-start = the exercise's lab does not start
verify-line = a line was refused: { $detail }
verify-shell-random = $RANDOM is the same for every student; write n = random(1, 9) in a values block and use { "${n}" }
verify-unknown-name = { $kind ->
    [host] there is no host "{ $name }"; hosts: { $known }
    [zone] there is no zone "{ $name }"; zones: { $known }
   *[node] there is no node "{ $name }"; nodes: { $known }
}
verify-failed-command = this command fails: { $detail }; if it should, make it a shell command that ends with || true
verify-unknown-slot = there is no slot { $detail }; slots are 0 to 16383
verify-unknown-term = the glossary has no term "{ $detail }", so the link is shown as text
verify-no-outcome = none of the choices comes true
verify-broken-rule = a rule is broken at the start: { $detail }
verify-solved-at-start = the checks are met at the start
verify-solved-by-waiting = waiting alone meets the checks
verify-solved-by-wrong = the wrong block meets the checks
verify-repeated-block = this block replaces the earlier { $detail } block; keep only one
verify-block-as-text = this block is shown as text; begin and end it with ``` at the start of the line
verify-no-answer = the answer is empty, or is none of the choices
verify-no-solution = there is no solution block, so the task cannot be tested
verify-ungradable = the solution exceeds the limits of grading
verify-unsolved = the solution ends without meeting: { $detail }
progress-of-application-healthy = Time without a failed write: { $value }
progress-of-application-refreshes = { $value ->
    [yes] The application reloads its slot map periodically
   *[no] The application does not reload its slot map periodically
}
progress-of-masters-with-eligible-replica = Masters with a replica that could take over: { $count }
progress-of-masters-with-eligible-remote-replica = Masters with a replica on another host that could take over: { $count }
progress-of-wrong-addresses = Servers that announce a wrong address: { $count }
progress-of-servers-short-of-memory = Servers short of memory: { $count }
progress-of-keys-damaged = Keys deleted or damaged: { $count }
