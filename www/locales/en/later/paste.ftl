### A cluster that somebody pasted: what was recognised, what is otherwise here, where several views disagree.

## The door

paste-lab = Pasted cluster
paste-title = Paste a cluster
paste-note = The output of CLUSTER NODES, CLUSTER SHARDS, CLUSTER SLOTS or redis-cli --cluster check, or a nodes.conf. Several nodes’ outputs together show where they disagree. It stays in your browser.
paste-field = Output of your cluster
paste-file = Choose files
paste-boot = Open as a lab
paste-differs = What is different here
paste-quarrels = Where the nodes disagree

## What was recognised

paste-nothing = No cluster recognised yet. Paste the whole output; prompts and time stamps may stay.
paste-nodes = { $nodes ->
    [one] 1 node
   *[other] { $nodes } nodes
}, { $masters ->
    [one] 1 master
   *[other] { $masters } masters
}.
paste-failed = Failed: { $names }.
paste-alone = { $count ->
    [one] The master { $names } runs, but has no replica that could take over.
   *[other] { $count } masters run, but have no replica that could take over: { $names }.
}
paste-lost = { $count ->
    [one] 1 slot does not answer, for its master failed.
   *[other] { $count } slots do not answer, for their master failed.
}
paste-free = { $count ->
    [one] 1 slot has no master.
   *[other] { $count } slots have no master.
}
paste-open = { $count ->
    [one] Slot { $slots } is being migrated.
   *[other] { $count } slots are being migrated: { $slots }.
}
paste-views = As { $count } nodes see it.

## What could not be read

paste-too-long = The text is longer than { $most } MB; it was read up to line { $line }.
paste-line-broken = Line { $line } is cut off or cannot be read; what is missing there counts as unknown.
paste-too-many = Only the first { $most } nodes were read.
paste-half-open = Slot { $slot } is open at one node only, and the text does not say who is at the other end; it is closed here.

## What is otherwise in the lab

paste-moved = The address { $address } is { $here } here.
paste-too-large = It has { $count } nodes; up to { $most } can be opened as a lab.
paste-no-address = None of its nodes has an address, so there is nothing to start.
paste-ghosts = { $count ->
    [one] One node is only remembered ({ $ids }): it has no address, or another node has it now. It gets no container.
   *[other] { $count } nodes are only remembered ({ $ids }): they have no address, or another node has it now. They get no containers.
}
paste-no-epochs = This output tells no config epochs and no failed replicas; masters are numbered in their order. CLUSTER NODES tells more.
paste-open-inferred = The node at the other end of an open slot told nothing; it is taken to have the slot open as well.
paste-down = Failed, so not started: { $names }.
paste-orphans = The master of { $names } is down. A replica that has just started has no data, so it does not take over by itself; CLUSTER FAILOVER FORCE makes it a master, or TAKEOVER if most masters are down.
paste-compose = Keys, passwords and settings are not in such an output: every server is Redis 7.0.15 and starts empty, as after a restart. The node timeout is Redis’s default of 15 s; redis.conf can change it.
paste-known = So many nodes share nodes.conf, and Slotlab gives it to each as its own. Real servers need one each, with myself in their line.
paste-conf = For all nodes. Your own cluster may have another timeout: write it here.

## Where views disagree: who says it → what they say

quarrel-role = The role of { $node }: { $sides }.
quarrel-state = Whether { $node } works: { $sides }.
quarrel-epoch = The config epoch of { $node }: { $sides }.
quarrel-unknown = { $node } is unknown to { $sides }.
quarrel-slots = { $count ->
    [one] The master of slot { $slots }: { $sides }.
   *[other] The master of slots { $slots }: { $sides }.
}

## Out again: a lab as a folder

export-open = Download the project (zip)
export-title = { $count ->
    [one] A Redis server from Slotlab
   *[other] { $count } Redis servers from Slotlab
}
export-says = What ran in the simulator, for real containers. Docker and its compose plugin are all it needs; to crash a process or cut the network, lab.sh uses sudo and needs Linux.
export-compose = The servers, with their configuration beside it.
export-script = Does what was done in the run, each thing at its moment.
export-log = What happened in the simulator, to compare with.
export-transcript = What was typed and answered, and what came of it, to read or to paste into an issue.
export-copy = Copy as text
export-copied = Copied, to paste into an issue or a mail. If the browser does not let this page copy, it comes as a file.

# Begins a run as text.
transcript-none = Nothing was typed or done yet.
transcript-title = { $count ->
    [one] A simulated Redis 7.0.15 server; times are in seconds.
   *[other] { $count } simulated Redis 7.0.15 servers; times are in seconds.
}

## At the beginning

begins-down = { $masters } of { $all } servers run, without keys; the others had failed before
repair-master = The master { $who } has failed, so its slots are not served. Here its replica { $replica } began without a copy, and does not take over by itself.
repair-no-heir = The master { $who } has failed, so its slots are not served. No replica of it runs.
repair-down = { $who } had failed before, and is still down. It serves no slots.
repair-start = Start { $who }
repair-open = Slot { $slot } is open: its migration was begun and not finished.
