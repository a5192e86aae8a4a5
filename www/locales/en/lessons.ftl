### The ready labs beside the first one: what is on the screen, and their steps. Of a step: its title, what to know
### while it is next, and what has come of it.

opening-three-hosts = Three machines hold a [master](master) each, and the [replica](replica) of a master that is elsewhere: see whether the cluster outlives the loss of a whole machine.
opening-bus-port-forgotten = Six servers run and answer, but never become one cluster: find the port that was forgotten.
opening-by-hand = Six servers run and do not know each other: make one cluster of them, as an operator does.
opening-three-masters = Three [masters](master) share all keys, and none has a [replica](replica): see what goes down with one of them.

goal-lose-machine = Cut the power of a machine
    .says = { $who } run on it: a master, and the replica of another one.
    .news = A machine is gone, and a master with it.
goal-take-over = See the replica on another machine take over
    .says = The other masters notice, agree and vote.
    .news = Two machines serve all slots again. But { $who } are on one machine, and both are masters now.
goal-lose-majority = Cut the power of the machine with two masters
    .says = What if it happens to { $who } now?
    .news = Two of three masters are gone: no [majority](majority) is left, so nobody can be elected. After a [failover](failover), spread the masters again.
goal-cut-power = Cut the power of { $who }

goal-ask-node = Ask a server whom it knows
    .says = Type it below, or press the button.
    .news = It knows only itself. The others look for it at its client port and at one that is 10000 higher, the [cluster bus](cluster-bus). That second port is not published.
goal-open-bus = Open the port that is missing
    .says = Publish the bus port of every node. It goes below the client port, under “ports” in docker-compose.yml.
    .news = docker-compose.yml publishes both ports now. The servers that run do not know that yet.
goal-open-bus-button = Publish 17001 to 17006
goal-join-waits = Both ports are published. The nodes are getting to know each other.
goal-join = See the six become one cluster
    .says = They are started from the files again; then redis-cli introduces them to each other.
    .news = Six servers, one cluster. A node needs two published ports: one for clients, one for the other nodes.

goal-plan = Let redis-cli make a plan
    .says = It hands out the slots, and picks a replica for each master.
    .news = There is a plan, and nothing has been done yet.
goal-agree-waits = The cluster is being made: the servers get to know each other.
goal-agree = Read the plan, and say yes
    .says = It stands in the console. M is a master, S its replica.
    .news = The six are one cluster now.
goal-write = Write a key
    .says = Its slot says which master gets it.
    .news = { $key } went to { $master }. You made this cluster.

goal-lose-master = Kill a master
    .says = { $master } has no replica. What happens to its keys?
    .news = A third of the slots has no master, and nobody can take over.
goal-all-refuse = See what the other two do
    .says = They still have their own slots.
    .news = They refuse as well: while a slot has no master, the whole cluster is down ([CLUSTERDOWN](clusterdown)).
goal-serve-rest = Let them serve what they have
    .says = A setting says whether a cluster serves all slots or none.
    .news = The other two thirds are served again. The rest waits for its master.
lesson-anew = The cluster was set up anew for this part.
