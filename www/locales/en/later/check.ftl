### The diagnosis of a pasted cluster or a project in `slotlab check`.

outage-state = The cluster is down already: { $causes }.
    .partly = The cluster is down for { $count } of 16384 slots: { $causes }.
    .requests = Some requests to the cluster fail: { $causes }.
    .at-risk = The cluster serves every slot, but has a problem: { $causes }.
    .listed = The text shows a fault: { $causes }.
    .no-verdict = No verdict.
    .errors = The project does not pass: it has { $count ->
        [one] an error.
       *[other] { $count } errors.
    }
outage-possible = { $nodes } may be stopped, frozen, cut off by the network, or running at another address.
    .noaddr = Another node ID answered at the address of { $nodes } (noaddr). That master may have moved, or restarted without its files; its replicas may then be empty too.
outage-usual = The usual remedies are to start or reconnect the missing nodes, or to promote a replica with FORCE or TAKEOVER, but the wrong one loses keys.
    .slots = The usual remedies are to bring the slots’ owner back, to promote a replica with TAKEOVER, or to reassign the slots with ADDSLOTS or --cluster fix, but the wrong one loses keys.
    .address = The usual remedies are to repair the network, to reconnect the nodes with MEET, or to promote a replica with FORCE or TAKEOVER, but the wrong one loses keys.
    .open-slot = The usual remedies are to finish the migration with --cluster fix, or to close the open slots, but the wrong one loses keys.
    .replicas = The usual remedies are to bring a replica back in sync, or to lower min-replicas-to-write.
outage-next = Next: resolve this or wait for it to end, and then check new output.
    .collect = Next: find out which nodes run and which have the data{ $count ->
        [one] {" "}(the text lacks output from { $nodes })
       *[other] {""}
    }. This command only reads. Run it where the nodes can be reached, with any password in REDISCLI_AUTH, and add any address that has changed.
    .silent = Next: find out whether the silent nodes still run, for example with this read-only command on one of their machines. They are enough to serve clients behind a partition, and TAKEOVER, the usual remedy if they are off, would then lose their writes.
    .files = Next: compare the data files of the stopped master and its replicas before you start any of them. In this cluster only replicas have an append-only file, and a master that starts empty empties its replicas.
    .check = Then run “slotlab check cluster.txt”.
    .remedy = Next: { $title } ({ $result })
    .no-remedy = No remedy restored a copy in every run, so none is recommended.
    .errors = Next: correct the first error, and check again.
    .partition = Next: restore the network between these nodes, including the cluster bus port. Promote no replica meanwhile: the writes of one side would be lost. This cannot be tried on a copy.
    .wrong-address = Next: correct the cluster-announce settings, and check new output. This cannot be tried on a copy.
    .forgotten-master = Next: check with DBSIZE which replica has the data. The usual remedy is TAKEOVER on that replica; assigning the slots elsewhere loses their keys. This cannot be tried on a copy.
    .failed-save = Next: look up the error in that server’s log; it is usually a full disk or a missing permission. Do not restart the server until it has saved.
    .memory-full = Next: raise maxmemory or free memory on that server. This cannot be tried on a copy.
    .writes-paused = Next: find out who paused the writes (paused_reason in INFO). A CLIENT PAUSE ends with its timeout, or with CLIENT UNPAUSE.
outage-more = --verbose shows { $count ->
        [0] all details.
        [one] 1 more finding and all details.
       *[other] { $count } more findings and all details.
    }
outage-remedies = Remedies, each tried on a copy, best first:
    .incomplete = No remedy restored a copy in every run. These were tried:
    .none = Slotlab knows no remedy for this.
outage-assumptions = Assumptions:
    .listing = Settings that are neither in the text (CONFIG GET) nor in --conf have their defaults.
    .project = The copy has only the keys that the project and --setup write. Real data may be lost where the copy loses none.
outage-not-saved = { $file } was not written: the findings have to be resolved first.
