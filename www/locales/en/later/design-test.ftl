# Designs, and the failures that are tried on them.

design-error-word = "{ $name }" is not a master (7001), a replica (7004>7001) or a setting (wait=1).
design-error-repeated = "{ $name }" appears twice.
design-error-range = { $name } must be a whole number from { $min } to { $max }.
design-error-no-master = Add a master first.
design-error-not-a-master = A replica cannot copy { $name }, which is not a master.
design-error-nodes = Too many nodes: the limit is { $max }.
design-error-hosts = Too many hosts: the limit is { $max }.
design-error-fixed = These nodes are fixed. You can only give a replica another master.
design-error-not-offered = This task does not allow that value of { $name }.
design-error-other-cluster = The running cluster was not built from a design, or was changed since.
design-error-not-built = The cluster did not form.

wrong-design-edit = edit must be nodes or pairs, not "{ $found }"
wrong-design-keys = keys must be a pattern such as user:1..300, with at most { $max } keys
wrong-failure = there is no failure or requirement "{ $found }"
wrong-no-failure = this block needs a failure, such as "- each host loses power"

failure-test-killed = { $name } is killed
failure-test-power = { $name } loses power
failure-test-isolated = { $name } is cut off
failure-test-successor = { $name }, then its successor
failure-test-any = A { $scope }

failure-test-stays-up = stays up
failure-test-recovers = recovers
failure-test-already-down = already down
failure-test-stays-down = stays down
failure-test-no-target = cannot be tried
    .why = The cluster has nothing that could fail in this way.
failure-test-wait = WAIT times out
    .why = { $name } has too few replicas left to confirm a write, so every WAIT times out.
failure-test-lost-keys = { $count ->
        [one] 1 key lost
       *[other] { $count } keys lost
    }
    .why = A replica took over without all of its master's keys.
failure-test-lost-writes = { $count ->
        [one] 1 write lost
       *[other] { $count } writes lost
    }
    .why = The old master confirmed writes that its successor never received.
failure-test-slow = takes { $outage } s
    .why = No write to the shard was confirmed for { $outage } s. The limit is { $limit } s.
failure-test-unconfirmed = not confirmed
    .why = The slots are served again, but the client's writes could not be confirmed.
