### redis-cli --cluster create, step by step.

create-steps = Steps of create
create-place = Step { $nth } of { $count }
create-previous = Previous step (,)
create-close = Back
create-lines = Command output
create-all-lines = Show all lines
create-step-lines = Show this step’s lines
create-step-masters = Masters
create-step-slots = Slots
create-step-draft = Draft pairs
create-step-affinity = Anti-affinity
create-step-epochs = Epochs
create-step-meet = MEET
create-step-replicate = REPLICATE
create-step-check = Check
create-hint = Select a node or an output line to highlight the other.
create-hint-large = The cluster is large, so the picture is a summary. The table lists every node.
create-no-picture = The output has nothing to show for this step.
create-round = Turn { $nth }
create-epoch = epoch { $epoch }
create-score = Score { $score }
create-draft = Draft pairs
create-final = Final pairs
create-before = Before the swap
create-after = With the swap
create-show-swap = Show one swap
create-next-swap = Next swap
create-show-result = Show the result
create-again = Run again
create-three-hosts = Try on 3 hosts

create-masters = { $masters } of { $nodes } nodes become masters
    .count = Each [master](master) is to have { $replicas ->
            [one] 1 [replica](replica)
           *[other] { $replicas } [replicas](replica)
        }, so { $nodes } nodes make { $masters } masters.
    .turns = redis-cli treats each IP address as one host, and here it sees { $hosts }. It takes one node from each host in turn. The first ones become masters: { $chosen }.
create-slots = 16,384 slots are divided among { $masters } masters
    .says = Each master gets one contiguous range of [slots](slot). 16,384 ÷ { $masters } = { $exact }.
    .even = There is no remainder: each master gets { $each } slots.
    .remainder = That is { $each } each, with { $left } left over. redis-cli rounds the end of each range to the nearest slot, which gives one extra slot to { $larger }.
create-drafted = Each master gets a draft replica
    .says = redis-cli moves the first remaining node to the end of its list. Then each master takes the first free node on a different host, or any free node if there is none.
    .later = The `Adding replica` lines are only a draft. The next step can change them.
create-no-replicas = There are no replicas
    .says = Every node is a master, so this step has nothing to do. If a master fails, no node can take over its slots.
create-affinity-same = The final pairs are those of the draft
create-affinity-selected = { $selected } replicates { $final }, although the output first said { $draft }
create-affinity = { $replica } replicates { $master }, although the output first said { $drafted }
    .draft = After the draft, redis-cli swaps replicas at random, trying to keep each one off its master’s host (anti-affinity). It does not print the swaps.
    .score = Each replica on its master’s host adds { $penalty } to the score; replicas of one master that share another host add 1 each. Lower is better: a swap is kept unless it raises the score.
    .perfect = The draft scores 0, so no swap is tried.
    .unknown = The score went from { $before } to { $after }. The swaps in between are unknown: they depend on the second in which create ran, which the output does not show.
    .one-host = All nodes have the same address, so the score is always { $before }. All { $tried } swaps were kept, and the final pairs are simply where the shuffling stopped.
    .solved = After { $tries ->
            [one] 1 swap
           *[other] { $tried } swaps
        } the score fell from { $before } to 0, and redis-cli stopped.
    .unsolved = redis-cli tried { $tried } swaps and kept { $kept }. The score went from { $before } to { $after }, and it prints a warning.
    .time = The random seed is the current time, so another run can end with other pairs.
create-swap = Swap { $nth }: { $one } and { $other } exchange masters
    .better = The score falls from { $before } to { $after }, so the swap is kept.
    .same = Both were picked at random and already have the same master, so nothing changes.
    .equal = The score stays at { $before }. The swap is no better, but it is kept.
    .worse = The score would rise from { $before } to { $after }, so the swap is undone.
create-epochs = Masters get their slots, and each node its own epoch
    .slots = So far this was only a plan. Now redis-cli sends each master its range with `CLUSTER ADDSLOTS`.
    .says = `CLUSTER SET-CONFIG-EPOCH` gives the nodes the [config epochs](config-epoch) 1 to { $nodes }. When two nodes claim one slot, the higher epoch wins, so no two masters should have the same.
create-meet = Every other node meets { $first }
    .says = [CLUSTER MEET](meet) introduces each node to { $first } only. They learn about each other through [gossip](gossip).
    .wait = redis-cli waits, printing dots, until all nodes report the same slot assignment.
create-replicate = Replicas start to copy their masters
    .says = A node can only replicate a master that it knows, so `CLUSTER REPLICATE` comes after MEET. It prints nothing; the result is in the final `S:` lines.
create-check = redis-cli checks the result
    .says = It confirms that all nodes agree on the slots, that none is being migrated, and that all 16,384 have a master. It does not check whether the cluster survives a failure.
create-not-reached = The output ends before this step
    .says = Create stopped earlier, or the text is incomplete.
create-failed = Create failed at this step
    .connect = redis-cli could not connect to a node. Check that it is running, and that its address and port can be reached from where redis-cli runs.
    .bus = The nodes cannot reach each other on the [cluster bus](cluster-bus), whose port is the client port plus 10000 by default.
    .other = The highlighted line gives the error that redis-cli reported.
create-source-moved = These steps show the layout before your edits. Create cluster uses the edited one.
create-source-hypothetical = This create ran on a copy. Your running cluster is unchanged.
create-source-unknown = { $unknown ->
        [one] 1 line is
       *[other] { $unknown } lines are
    } not output of create, and struck through under “Show all lines”.

create-paste = Paste the output of create
create-paste-note = Paste or drop everything that redis-cli --cluster create printed. It stays in your browser unless you share or embed it.
share-output-included = The pasted create output, with its addresses and node ids, is before the #, so the web server receives it when the link is opened.
share-output-omitted = The pasted create output is too long for a link and is left out.
create-paste-explain = Explain
create-paste-other = This is not the output of create. It should contain lines such as “Master[0] -> Slots 0 - 5460”.
create-paste-long = The text is too long. The limit is { $lines } lines and { $nodes } nodes.
