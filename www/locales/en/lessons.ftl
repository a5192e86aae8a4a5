### The ready labs beside the first one: what is on the screen, and their steps. Of a step: its title, what to know
### while it is next, and what has come of it.

opening-three-hosts = Three hosts each run a [master](master) and a [replica](replica) of another host’s master: see whether the cluster survives a host failure.
opening-bus-port-forgotten = Six servers are running, but they never form a cluster: find the missing port.
opening-by-hand = Six servers are running but do not know each other: create a cluster from them, as an operator would.
opening-three-masters = Three [masters](master) share all keys, and none has a [replica](replica): see what happens when one fails.

goal-lose-machine = Power off a host
    .says = It runs { $who }: a master, and a replica of another master.
    .news = A host is down, and so is its master.
goal-take-over = Watch the replica on another host take over
    .says = The other masters detect the failure, agree and vote.
    .news = Two hosts serve all slots again. But { $who } are now both masters, on the same host.
goal-lose-majority = Power off the host with two masters
    .says = What if { $who } fail now?
    .news = Two of three masters are down: without a [majority](majority), no replica can be elected. After a [failover](failover), spread the masters across hosts again.
goal-cut-power = Power off { $who }
goal-take-over-waits = A replica has taken over, but not all masters serve yet.
goal-changed = The cluster has changed from what these steps describe. Undo or go back in time to follow them.

goal-ask-node = Ask a server which nodes it knows
    .says = Type it below, or press the button.
    .news = It knows only itself. Nodes connect over the [cluster bus](cluster-bus), at the client port plus 10000. That second port is not published.
goal-open-bus = Publish the missing port
    .says = Publish every node’s bus port. Add it below the client port, under “ports” in docker-compose.yml.
    .news = docker-compose.yml now publishes both ports. The running containers do not have the change yet.
goal-open-bus-button = Publish 17001 to 17006
goal-join-waits = Both ports are published. The nodes are joining the cluster.
goal-join = Watch the six form a cluster
    .says = They restart from the edited files; then redis-cli joins them.
    .news = Six servers, one cluster. A node needs two published ports: one for clients, one for the cluster bus.

goal-plan = Let redis-cli propose a plan
    .says = It assigns the slots and picks a replica for each master.
    .news = The plan is ready; nothing has been applied yet.
goal-agree-waits = Creating the cluster: the nodes are joining.
goal-agree = Read the plan and type yes
    .says = The plan is in the console. M is a master, S is a replica.
    .news = The six servers are now one cluster.
goal-write = Write a key
    .says = Its slot determines which master stores it.
    .news = { $key } is stored on { $master }. Your cluster works.

goal-lose-master = Kill a master
    .says = { $master } has no replica. What happens to its keys?
    .news = A third of the slots have no working master, and no replica can take over.
goal-all-refuse = See what the other two do
    .says = They still have their own slots.
    .news = They reject commands too: while any slot is not served, the whole cluster is down ([CLUSTERDOWN](clusterdown)).
goal-serve-rest = Let them serve their own slots
    .says = A setting controls whether the cluster requires full slot coverage.
    .news = Two thirds of the slots are served again. The rest are down until their master returns.
lesson-anew = The cluster was reset for this part.
