### What is said of a project's files: what is wrong, what it means for the cluster, how to mend it.

## The text

remark-file-too-large = This file has { $bytes } bytes; the limit is { $limit }.
    .meaning = The file is ignored.
    .mend = Paste only the part that describes the cluster.
remark-limit-exceeded = This exceeds Slotlab’s limit of { $max } { $unit ->
        [ports] published ports per service
        [health-hours] hours between health checks
        [stages] build stages
        [images] images built on each other
        [image-bytes] bytes of files per image
        [variable-bytes] bytes of variables for docker exec
        [lines] lines per generated configuration file
        [includes] included files
        [levels] levels of nested variables
       *[diagnostics] diagnostics
    }.
    .meaning = The rest is left out here. Docker and Redis have no such limit.
    .mend = Remove what the cluster does not need.
remark-not-text = This line contains bytes that are not valid text.
    .meaning = They are shown as �, so the value is wrong.
    .mend = Save the file as UTF-8.
remark-invisible-character = { $character ->
        [utf16] This file is encoded in UTF-16.
        [bom] This line has a byte order mark (BOM, { $code }), which editors do not show.
        [nbsp] This line has a no-break space ({ $code }), which looks like a space.
        [zero-width] This line has an invisible zero-width character ({ $code }).
       *[space] This line has a Unicode space ({ $code }), which looks like a plain space.
    }
    .meaning = The program that reads the file rejects it, on your machine too.
    .mend = { $character ->
        [utf16] Save the file as UTF-8 without a BOM. In the page, any edit does that.
        [bom] Save the file as UTF-8 without a BOM. In the page, any edit does that.
       *[other] Retype the spaces, here and in the other lines. Text copied from a web page often has these characters.
    }
remark-encoding-refused = { $encoding ->
        [utf16] This file is encoded in UTF-16.
       *[code-page] This file is not UTF-8: it uses a Windows code page such as CP949.
    }
    .meaning = docker compose rejects it, even if only a comment is affected. Here it is read anyway.
    .mend = Save the file as UTF-8.
remark-yaml-fence = This line is a Markdown code fence (```), not YAML.
    .meaning = docker compose rejects the file.
    .mend = Delete the fence lines at the start and the end.
remark-yaml-first-line = Every line but this one is indented, as happens when text is copied from a list.
    .meaning = docker compose rejects the file.
    .mend = Indent this line like the others, or remove their extra indentation.
remark-yaml-broken = Syntax error: { $text }.
    .meaning = Parsing stops here, so nothing is built.
    .mend = Look for a missing colon, quote or bracket here or just above.
remark-yaml-tab = This line is indented with a tab.
    .meaning = YAML allows spaces only; docker compose stops here too.
    .mend = Replace the tab with spaces.
remark-yaml-too-deep = This is nested more than { $limit } levels deep.
    .meaning = Parsing stops here, and nothing is built.
    .mend = No Compose file needs this many levels; remove some.
remark-yaml-bomb = Aliases, variables, “extends” or “include” expand to more than { $limit } values or files.
    .meaning = Parsing stops here to keep the page responsive.
    .mend = Reference something smaller.
remark-duplicate-key = Duplicate key “{ $key }”; the first is on line { $first }.
    .meaning = docker compose rejects the file. Here the later one is used.
    .mend = Remove one of the two.
remark-wrong-type = Invalid value for “{ $key }”; expected: { $wanted }.
    .meaning = The value is ignored.
    .mend = Use the format that docker compose expects.
remark-create-output-incomplete = “{ $key }” must name a file with the M: and S: lines that create printed, with complete node ids.
    .meaning = The value is ignored.
    .mend = Save the whole output of redis-cli --cluster create in that file.
remark-create-output-nodes = The output in “{ $key }” lists other nodes than this project has.
    .meaning = The value is ignored.
    .mend = Compare its addresses and ports with those of the create command.
remark-create-output-pairs = This project’s create cannot produce the pairs in “{ $key }”.
    .meaning = The value is ignored.
    .mend = Check --cluster-replicas, the order of the nodes and the ids after “replicates”.

## Variables

remark-variable-missing = The variable { $name } is not set.
    .meaning = It defaults to an empty string, and docker compose warns.
    .mend = Set it in .env, or add a default after “:-”.
remark-variable-required = The variable { $name } must be set: { $text }
    .meaning = docker compose stops here.
    .mend = Set it in .env.
remark-interpolation-broken = “{ $text }” is not a valid variable.
    .meaning = It is left unchanged; docker compose would reject it.
    .mend = Close the brace, or write $$ for a dollar sign.
remark-env-line-broken = “{ $text }” is not of the form NAME=value.
    .meaning = The line is ignored.
    .mend = Write NAME=value.
remark-env-file-missing = There is no file { $file } in this project.
    .meaning = docker compose stops here.
    .mend = Add the file to the project.

## The compose file

remark-no-compose-file = There is no docker-compose.yml in the project’s top folder.
    .meaning = There is nothing to build.
    .mend = Add a file named docker-compose.yml or compose.yaml, or name another file in the console: docker compose -f FILE up -d
remark-source-missing = “{ $key }” refers to { $file }, which is not in this project.
    .meaning = docker compose rejects the project. Here that file is skipped.
    .mend = Add the file or correct its path, which is relative to the referring file.
remark-create-output-missing = “{ $key }” refers to { $file }, which is not in this project.
    .meaning = Node ids and pairs are not pinned.
    .mend = Add the file or correct its path, which is relative to the referring file.
remark-source-circle = { $name } includes itself through a cycle.
    .meaning = docker compose rejects the project. Here this reference is ignored.
    .mend = Remove one “extends” or “include” from the cycle.
remark-path-outside = { $path } is outside the project, so it cannot be seen here.
    .meaning = Here the containers start without it. On your machine they may work.
    .mend = Add the file to the project and use a relative path, such as ./redis.conf.
remark-path-guessed = { $path } cannot be seen here, so the project's { $file } is used.
    .meaning = Docker would use the absolute path.
    .mend = A relative path works on every machine: ./{ $file }
remark-extends-missing = There is no service { $service } in { $file } to extend.
    .meaning = docker compose rejects the project. Here the service uses only its own settings.
    .mend = Check the name against the services of that file.
remark-project-name-invalid = “{ $name }” is not a valid project name.
    .meaning = docker compose rejects it. Here the invalid characters are dropped.
    .mend = Use lower-case letters, digits, “-” and “_”, with a letter or a digit first.
remark-version-obsolete = “version” is obsolete.
    .meaning = docker compose ignores it and warns.
    .mend = Remove the line.
remark-unknown-key = docker compose does not know “{ $key }”.
    .meaning = It would reject the file. Here the line is ignored.
    .mend = Check the spelling, or begin the name with “x-”.
remark-key-ignored = “{ $key }” is not simulated.
    .meaning = The simulated project may differ from yours at this point.
    .mend = Write those settings inline.
remark-no-services = There are no services.
    .meaning = There is nothing to build.
    .mend = List the containers under “services:”.
remark-kubernetes-manifest = This is a Kubernetes manifest, not a Compose file.
    .meaning = There is nothing to build.
    .mend = Paste the output of CLUSTER NODES and kubectl get pods -o wide instead, or pass it to --state.
remark-no-redis = No service runs redis-server.
    .meaning = There are no nodes, so there is no cluster.
    .mend = Give at least three services a redis image and “cluster-enabled yes”.
remark-too-many-containers = This project has more than { $limit } containers, which is the limit.
    .meaning = Nothing is built.
    .mend = Lower the number of replicas.
remark-image-missing = Service { $service } has neither “image” nor “build”.
    .meaning = docker compose rejects it.
    .mend = Name an image, for example redis:7.0.15.
remark-unknown-image = The image { $image } is not simulated.
    .meaning = Its containers are listed but do nothing.
    .mend = Your project needs no fix. If the image runs Redis, “command: redis-server …” starts it here.
remark-image-latest = { $image } is not pinned to a version.
    .meaning = Here it runs { $version }; another version may print different output.
    .mend = Pin a version: { $exact }.
remark-image-other = { $image } runs as { $version } here.
    .meaning = Slotlab simulates Redis 7.0, 7.4 and 8.8 and Valkey 9.1. Other versions may differ.
    .mend = To compare line by line, use { $exact }.
remark-server-unknown = “server” in lab.json names no simulated version: { $name }.
    .meaning = The servers run Redis 7.0.15.
    .mend = Use "image", "redis:7.0", "redis:7.4", "redis:8.8" or "valkey:9.1".
remark-versions-mixed = The servers run different versions: { $versions }.
    .meaning = A replica cannot complete a full sync from a newer Redis. Neither can Valkey from Redis 7.4 or later, nor Redis 7.0 from Valkey.
    .mend = Use one image for all servers. In an upgrade, upgrade the replicas before their masters.
remark-directive-newer = Settings of newer versions are not simulated: { $names }.
    .meaning = The servers start and ignore them.
    .mend = Nothing to change, unless your test depends on them.
remark-build-unknown = The build step “{ $command }” is not simulated.
    .meaning = Files that it creates are missing here, but not on your machine.
    .mend = Your project needs no fix. To use such a file here, add it with COPY.
remark-sentinel = { $service } runs Sentinel, which is not Redis Cluster.
    .meaning = Sentinel monitors one master and its replicas and is not simulated; there are no slots, and every server has all keys.
    .mend = For a cluster give each server “cluster-enabled yes”, remove replicaof and the Sentinels, and run redis-cli --cluster create.
remark-service-missing = There is no service { $name }.
    .meaning = docker compose rejects the file.
    .mend = Check the name against the list of services.
remark-dependency-cycle = Service { $service } has a circular dependency.
    .meaning = docker compose rejects the file; here the last dependency is ignored.
    .mend = Remove one “depends_on” from the cycle.
remark-healthcheck-missing = { $service } has no health check.
    .meaning = Services that wait for it to be healthy wait forever.
    .mend = Add “healthcheck: test: redis-cli ping”.
remark-profile-inactive = Service { $service } belongs to the profile { $profile }, which is not active.
    .meaning = It is not started.
    .mend = Remove “profiles”, or activate the profile.
remark-profiles-inactive = Every service belongs to a profile ({ $profiles }), and none is active.
    .meaning = docker compose up starts nothing.
    .mend = Set COMPOSE_PROFILES={ $profiles } in .env, or pass --profile.
remark-container-name-twice = Two containers are named { $name }; the first is on line { $first }.
    .meaning = The second one fails to start: Address already in use.
    .mend = Give each its own name.
remark-container-name-scaled = { $name } cannot be the name of several containers.
    .meaning = docker compose refuses to scale it.
    .mend = Remove “container_name”.

## Networks and ports

remark-network-missing = There is no network { $name } under “networks:”.
    .meaning = docker compose rejects the file.
    .mend = Add it at the end of the file.
remark-subnet-invalid = “{ $text }” is not a subnet.
    .meaning = Another one is used.
    .mend = Write it as 172.20.0.0/16.
remark-address-outside = { $address } is not in { $subnet }.
    .meaning = Docker does not start the container; here it gets another address.
    .mend = Use an address in that subnet.
remark-address-twice = { $address } is already used by { $first }.
    .meaning = Docker starts only one of them.
    .mend = Give each its own address.
remark-port-invalid = “{ $text }” is not a port.
    .meaning = It is not published.
    .mend = Write "host:container", for example "7001:7001".
remark-host-port-twice = Host port { $port } is published twice; the first is on line { $first }.
    .meaning = The second container does not start: the port is already allocated.
    .mend = Give each its own host port.
remark-ports-without-network = { $service } shares another container's network and cannot publish ports.
    .meaning = docker compose rejects this.
    .mend = Publish them on the container that owns the network.
remark-ports-on-host = Ports need no publishing on the host network.
    .meaning = “ports” is ignored.
    .mend = Remove it.
remark-shared-namespace = { $count } servers share the network of { $container }.
    .meaning = They have one IP address, so redis-cli cannot place replicas on other hosts than their masters. If { $container } stops, all lose their network.
    .mend = Give each service its own network, as on separate hosts.
remark-port-unused = Port { $port } of { $service } is published, but no server listens on it.
    .meaning = Connections are refused.
    .mend = Publish the port that redis-server listens on, or start it on this port.
remark-port-twice = Port { $port } is already used by { $first } in the same network.
    .meaning = This server exits at once: Address already in use.
    .mend = Give it another port (the bus port is 10000 higher).
remark-bus-port-not-published = Port { $port } is published, but its bus port { $bus } is not.
    .meaning = Clients can connect, but a node on another host cannot reach the cluster bus and never joins.
    .mend = Publish { $bus } too if nodes run on other hosts.
remark-bus-port-closed = Nodes connect to { $address }, but that port is not published.
    .meaning = Clients can connect, but nodes cannot: create hangs (“Waiting for the cluster to join”).
    .mend = Publish the bus port of every node too: "{ $publish }".
remark-announce-missing = External clients are redirected to { $address }, which exists only in Docker's network.
    .meaning = That works on the Linux host, as it does here. From other hosts, or with Docker Desktop, the first MOVED points to an unreachable address.
    .mend = Set cluster-announce-ip, cluster-announce-port and cluster-announce-bus-port.
remark-announce-inner-name = External clients are redirected to the hostname { $name }, which only containers can resolve.
    .meaning = From the host the first MOVED fails with “Name or service not known”. Clients in Docker's network are fine.
    .mend = Run the client in a container (docker compose exec), or announce a name and a port that the host can reach.
remark-announce-loopback = This server announces { $address }, a loopback address that other containers cannot reach.
    .meaning = The nodes never meet: create hangs (“Waiting for the cluster to join”).
    .mend = Remove cluster-announce-ip, or announce an address that all containers reach, such as the host's.
remark-announce-host = { $address } is not in any network of this project, so it is treated as the host's address.
    .meaning = Nodes and clients connect to it on the published ports.
    .mend = No fix is needed if your host has that address.
remark-announce-same = { $address } is announced by { $first } too.
    .meaning = The nodes cannot tell each other apart, and the cluster does not form.
    .mend = Announce a different port for each node: --cluster-announce-port in its command overrides a shared config file.
remark-bind-loopback = This server listens on { $address } only.
    .meaning = Connections from other containers are refused.
    .mend = Remove “bind”, or bind 0.0.0.0.
remark-bind-foreign = This server binds to { $address }, which is not an address of its container, so it exits: Cannot assign requested address.
    .meaning = Here it starts anyway.
    .mend = Remove “bind”, or bind 0.0.0.0. The host's address belongs in cluster-announce-ip.
remark-start-fails = A real server exits because of “{ $directive }”: { $reason }.
    .meaning = Here it starts anyway.
    .mend = Correct or remove the directive. Any file or folder that it needs must be in the image or on a volume, such as /data.
remark-volume-undefined = The volume “{ $volume }” is not declared, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .mend = Add it under the top-level “volumes:”, or write “./{ $volume }” for a folder of the host.
remark-definition-missing = “{ $name }” is not declared under the top-level “{ $section }:”, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .mend = Declare it there with its “file:”, or remove it from the service.
remark-value-invalid = Compose refuses the value of “{ $key }”.
    .meaning = Here the project starts anyway.
    .mend = Write a value such as { $example }.
remark-subnet-overlap = { $subnet } overlaps the subnet of the network “{ $first }”, so Docker cannot create both.
    .meaning = Here the project starts anyway.
    .mend = Give each network its own range of addresses.
remark-program-missing = { $service } needs { $program }, which the image { $image } does not have.
    .meaning = A real container exits at once.
    .mend = Use a program that the image has, such as sh, or an image that has this one.
remark-healthcheck-fails = The health check of { $service } can never pass: { $reason }.
    .meaning = Compose never starts the services that wait for it. Here they start anyway.
    .mend = Use “redis-cli -p PORT ping” with the port that the server listens on.
remark-key-missing = “{ $key }” has no “{ $name }”, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .mend = Add “{ $name }:” with a value.
remark-key-conflict = “{ $key }” cannot be combined with “{ $other }”, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .mend = Remove one of the two.
remark-protected-mode = protected-mode is on, and there is no password.
    .meaning = Connections from other containers get DENIED.
    .mend = Set protected-mode no, or a password.

## Servers

remark-command-not-understood = “{ $command }” is not simulated.
    .meaning = It is assumed to succeed, so anything that depends on it may differ on your machine.
    .mend = Your project needs no fix. Cluster settings can also go in redis.conf or in flags.
remark-script-spent = The script of { $service } exceeds the simulation limit.
    .meaning = The rest of the script is not simulated.
    .mend = Start redis-server directly, or shorten the script.
remark-shell-ends = The shell of { $service } exits while its servers run in the background.
    .meaning = A container stops when its main process exits, so Docker stops these servers.
    .mend = End the script with “wait”, or start the last server with “exec” and without “&” or daemonize.
remark-container-exits = The container of { $service } exits at the start, with code { $code }. { $text }
    .meaning = The project does not come up as it is written.
    .mend = Correct its variables, command or configuration.
remark-job-fails = { $service } exits with code { $code }: { $text }
    .meaning = No cluster is created.
    .mend = Correct its command, or the servers’ settings.
remark-job-waits = { $service } never finishes. Its last line is: { $text }
    .meaning = No cluster is created.
    .mend = Check the addresses, ports and password that it uses.
remark-replica-priority = replica-priority has no effect in a cluster.
    .meaning = Only Sentinel reads it, so even a replica with priority 0 is promoted.
    .mend = To keep a replica from taking over, set cluster-replica-no-failover yes.
remark-server-not-started = The server of { $service } never starts.
    .meaning = The project does not come up as it is written.
    .mend = Check its network and the services that it depends on.
remark-script-line-ends = This script has Windows line ends (CRLF).
    .meaning = The container's shell reads each carriage return as part of a word, so the script fails.
    .mend = Save it with LF line ends. In the page, any edit does that. In Git, add “*.sh text eol=lf” to .gitattributes.
remark-command-cut = docker compose drops this command from “{ $sign }” on.
    .meaning = No shell runs it, so pipes, redirections and “&&” have no effect.
    .mend = Run it in a shell: sh -c "…".
remark-tls = TLS is not simulated.
    .meaning = Only the plain port works here. A server with “port 0” accepts no connections.
    .mend = Your project needs no fix. To try it here, use “port” instead of “tls-port” and drop “--tls” from redis-cli.
remark-config-missing = { $file } is not in this project.
    .meaning = Docker creates an empty directory at { $path }; Redis starts with its defaults: port 6379, no cluster mode.
    .mend = Add the file.
remark-config-not-mounted = The container has no file { $path }.
    .meaning = The server exits: it cannot open its configuration.
    .mend = Mount the file under “volumes”, or put it into the folder that is mounted there.
remark-config-fatal = redis-server rejects “{ $line }”: { $text }
    .meaning = Servers with this line do not start.
    .mend = Correct the line.
remark-config-variable = redis-server rejects “{ $line }”: it does not expand variables in its configuration file.
    .meaning = Servers with this line do not start.
    .mend = Write the value itself, or pass the setting as a flag in “command”.
remark-command-split = A line break ends the command, so “{ $word }” runs as a separate command.
    .meaning = The arguments from there on are lost. After “>”, YAML keeps the breaks of lines that are indented further.
    .mend = Write the command on one line, or indent all its lines alike after “>”.
remark-replicaof-in-cluster = replicaof is not allowed in cluster mode.
    .meaning = The server exits at once.
    .mend = Remove the line; create assigns replicas (--cluster-replicas 1).
remark-port-too-high = With port { $port } the bus port would exceed 65535.
    .meaning = The server exits at once.
    .mend = Use a port up to 55535, or set cluster-port.
remark-cluster-disabled = { $service } is not in cluster mode.
    .meaning = redis-cli --cluster create rejects it.
    .mend = Set cluster-enabled yes.
remark-nodes-conf-shared = { $file } is also used by { $first }.
    .meaning = The second server exits: the file is already used by a different node.
    .mend = Give each node its own directory.
remark-data-folder-shared = { $folder } is also the data directory of { $first }.
    .meaning = They overwrite each other's data.
    .mend = Give each node its own volume.
remark-node-timeout-low = cluster-node-timeout is { $ms } ms.
    .meaning = A busy host can stall that long, so healthy nodes get flagged PFAIL.
    .mend = Typical values are 2000 to 15000 ms.
remark-node-timeout-high = cluster-node-timeout is { $ms } ms.
    .meaning = A failed master's slots are unavailable for that long.
    .mend = Typical values are 2000 to 15000 ms.
remark-empty-master-returns = It restarts automatically but has no persistence (appendonly no).
    .meaning = A master that restarts before a failover comes back empty, and its replica syncs the empty dataset.
    .mend = Set appendonly yes.
remark-masterauth-missing = requirepass is set, but masterauth is not.
    .meaning = Replicas cannot sync from a master that requires a password.
    .mend = Set masterauth to the same password.
remark-directive-not-simulated = The setting “{ $line }” is not simulated.
    .meaning = The server starts and behaves as if it were not set.
    .mend = Use a real server to test what depends on it.

## The job that makes the cluster

remark-create-missing = No service runs redis-cli --cluster create.
    .meaning = The nodes start but do not know each other; every key command returns CLUSTERDOWN.
    .mend = Create the cluster in the console, or add a service that does.
remark-create-before-ready = { $service } runs once its { $nodes } nodes have started, not once they are ready.
    .meaning = depends_on does not wait for Redis to listen; on a slow start create fails with “Could not connect”.
    .mend = Add health checks and “condition: service_healthy”.
remark-create-unknown-node = No server listens at { $address }.
    .meaning = create fails with “Could not connect to Redis at { $first }”.
    .mend = Check the hostname and port.
remark-create-invalid-address = { $address } is not an address of the form host:port.
    .meaning = create fails with “Invalid address format: { $address }”.
    .mend = Give each node's host and port, such as redis-1:6379.
remark-create-hostname = { $name } is a hostname; nodes connect by IP address.
    .meaning = redis-cli resolves it, and CLUSTER NODES shows IP addresses, which may change after a restart.
    .mend = Use ipv4_address if the addresses must be stable.
remark-create-too-few-masters = { $nodes } nodes with { $replicas } replicas each make { $masters } masters.
    .meaning = create fails: a cluster needs at least 3 masters.
    .mend = List more nodes, or lower --cluster-replicas.
remark-create-unconfirmed = Nothing answers create's “yes” prompt.
    .meaning = create prints its plan and exits; no cluster is created.
    .mend = Add --cluster-yes.
remark-create-restarts = restart: { $restart } reruns it after it exits.
    .meaning = Every later run fails because the nodes are not empty.
    .mend = Remove “restart”.
remark-create-leaves-out = { $container } is in cluster mode, but create does not list it.
    .meaning = It does not join the cluster.
    .mend = Add its address, or use --cluster add-node later.
