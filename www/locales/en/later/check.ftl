### The diagnosis of a pasted cluster or a project in `slotlab check`.

outage-state = The cluster is down already: { $causes }.
    .partly = The cluster is down for { $count } of 16384 slots: { $causes }.
    .requests = Some requests to the cluster fail: { $causes }.
    .at-risk = The cluster serves every slot, but has a problem: { $causes }.
    .listed = The text shows a failure.
outage-not-reproduced = A copy of this cluster works, so Slotlab does not know the cause.
outage-ask = A master that does not answer is taken for dead. If it still runs, also paste its own CLUSTER NODES.
    .owner = --cluster check leaves out a master that it cannot reach. If such a master owns these slots, assigning them fails. Paste CLUSTER NODES first.
    .noaddr = noaddr means that another node ID answered at a master’s address. If that master restarted without its nodes.conf, CLUSTER MEET does not bring its slots back, and its replicas may be empty now. Check CLUSTER MYID there.
    .replica = To find out why, also paste the replica’s INFO replication and CONFIG GET cluster-*.
    .addresses = To find out which, paste each CLUSTER NODES below its redis-cli -h command, or add kubectl get pods -o wide.
    .all = Paste CLUSTER NODES, CLUSTER INFO and INFO from every node, each below its redis-cli command.
outage-more = { $count ->
        [one] 1 more finding is
       *[other] { $count } more findings are
    } of the same kind (--verbose).
outage-remedies = Remedies, each tried on a copy, best first:
    .incomplete = No remedy restored a copy in every run. These were tried:
    .none = Slotlab knows no remedy for this.
outage-assumptions = Assumptions:
    .listing = Settings that are neither in the text (CONFIG GET) nor in --conf have their defaults.
    .project = The copy has only the keys that the project and --setup write. Real data may be lost where the copy loses none.
outage-not-saved = { $file } was not written. Choose a remedy yourself, after checking what it assumes.
