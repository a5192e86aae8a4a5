### Comments in the files of the ready labs: a line `#= create` there is the sentence note-create here.
### One line each, so that the files have the same lines in every language.

note-tutorial = Six Redis servers on one machine, joined into one cluster. Change what you like, then boot again.
note-six-ports = All six servers share this container's network, so all their ports are published here.
note-shared-network = It uses the network of redis-master-1, as do the servers below, and loses it when that container stops.
note-create = Runs once: introduces the servers to each other, hands out the slots and picks the replicas.
note-create-network = In the same network, 127.0.0.1 is where the servers are.
note-create-waits = Runs after these containers have started; that Redis already answers is not guaranteed.
note-create-says-yes = Gives the servers 3 seconds to start, then answers “yes” to the plan.
note-create-without-replicas = Without --cluster-replicas, all three nodes become masters.
note-three-hosts = Three machines with two servers each: 10.10.1.x, 10.10.2.x and 10.10.3.x.
note-three-hosts-try = Try: cut off host-1a and host-1b together, as if the first machine had lost its network.
note-three-masters = Three masters, and nobody who could take over from them.
note-three-masters-try = Try: kill one, then ask the other two for a key. Then set cluster-require-full-coverage no, and boot again.
note-three-zones = Six hosts in three zones: 10.20.1.x, 10.20.2.x and 10.20.3.x. lab.json names them.
note-three-zones-try = Try: open “What if” to see which zones the cluster can lose, and how to fix the others.
note-conf-no-migration = Redis moves spare replicas without regard to zones, so that is turned off.
note-bus-port = This cluster never forms: create waits for ever. The cause is in “ports”.
note-bus-port-try = Try: publish the port on which the nodes talk to each other as well, for every node, and boot again.
note-announce = The node tells everybody to look for it at the host's address, not at its own.
note-conf-cluster = Cluster mode. Without this line it would be a single, ordinary Redis.
note-conf-file = The node writes down here what it knows about the cluster. It is not for editing.
note-conf-timeout = A node that is silent for this many milliseconds is suspected of having failed (PFAIL).
note-conf-aof = Writes go to disk as well, so a server that restarts still has its data.
note-by-hand = Six servers that do not know each other: there is no cluster yet.
note-by-hand-try = Try: redis-cli --cluster create, with the six addresses and --cluster-replicas 1.
note-shared-with-node-1 = It uses the network of node-1, as do the servers below.
