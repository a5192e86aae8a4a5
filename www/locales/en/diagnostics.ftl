### What is said of a project's files: what is wrong, what it means for the cluster, how to mend it.

## The text

diagnostic-file-too-large = This file has { $bytes } bytes; the limit is { $limit }.
    .meaning = The file is ignored.
    .fix = Paste only the part that describes the cluster.
diagnostic-limit-exceeded = This exceeds Slotlab’s limit of { $max } { $unit ->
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
    .fix = Remove what the cluster does not need.
diagnostic-not-text = This line contains bytes that are not valid text.
    .meaning = They are shown as �, so the value is wrong.
    .fix = Save the file as UTF-8.
diagnostic-invisible-character = { $character ->
        [utf16] This file is encoded in UTF-16.
        [bom] This line has a byte order mark (BOM, { $code }), which editors do not show.
        [nbsp] This line has a no-break space ({ $code }), which looks like a space.
        [zero-width] This line has an invisible zero-width character ({ $code }).
       *[space] This line has a Unicode space ({ $code }), which looks like a plain space.
    }
    .meaning = The program that reads the file rejects it, on your machine too.
    .fix = { $character ->
        [utf16] Save the file as UTF-8 without a BOM. In the page, any edit does that.
        [bom] Save the file as UTF-8 without a BOM. In the page, any edit does that.
       *[other] Retype the spaces, here and in the other lines. Text copied from a web page often has these characters.
    }
diagnostic-encoding-refused = { $encoding ->
        [utf16] This file is encoded in UTF-16.
       *[code-page] This file is not UTF-8: it uses a Windows code page such as CP949.
    }
    .meaning = docker compose rejects it, even if only a comment is affected. Here it is read anyway.
    .fix = Save the file as UTF-8.
diagnostic-yaml-fence = This line is a Markdown code fence (```), not YAML.
    .meaning = docker compose rejects the file.
    .fix = Delete the fence lines at the start and the end.
diagnostic-yaml-first-line = Every line but this one is indented, as happens when text is copied from a list.
    .meaning = docker compose rejects the file.
    .fix = Indent this line like the others, or remove their extra indentation.
diagnostic-yaml-broken = Syntax error: { $text }.
    .meaning = Parsing stops here, so nothing is built.
    .fix = Look for a missing colon, quote or bracket here or just above.
diagnostic-yaml-tab = This line is indented with a tab.
    .meaning = YAML allows spaces only; docker compose stops here too.
    .fix = Replace the tab with spaces.
diagnostic-yaml-too-deep = This is nested more than { $limit } levels deep.
    .meaning = Parsing stops here, and nothing is built.
    .fix = No Compose file needs this many levels; remove some.
diagnostic-yaml-bomb = Aliases, variables, “extends” or “include” expand to more than { $limit } values or files.
    .meaning = Parsing stops here to keep the page responsive.
    .fix = Reference something smaller.
diagnostic-duplicate-key = Duplicate key “{ $key }”; the first is on line { $first }.
    .meaning = docker compose rejects the file. Here the later one is used.
    .fix = Remove one of the two.
diagnostic-wrong-type = Invalid value for “{ $key }”; expected: { $wanted }.
    .meaning = The value is ignored.
    .fix = Use the format that docker compose expects.
diagnostic-create-output-incomplete = “{ $key }” must name a file with the M: and S: lines that create printed, with complete node ids.
    .meaning = The value is ignored.
    .fix = Save the whole output of redis-cli --cluster create in that file.
diagnostic-create-output-nodes = The output in “{ $key }” lists other nodes than this project has.
    .meaning = The value is ignored.
    .fix = Compare its addresses and ports with those of the create command.
diagnostic-create-output-pairs = This project’s create cannot produce the pairs in “{ $key }”.
    .meaning = The value is ignored.
    .fix = Check --cluster-replicas, the order of the nodes and the ids after “replicates”.

## Variables

diagnostic-variable-missing = The variable { $name } is not set.
    .meaning = It defaults to an empty string, and docker compose warns.
    .fix = Set it in .env, or add a default after “:-”.
diagnostic-variable-required = The variable { $name } must be set: { $text }
    .meaning = docker compose stops here.
    .fix = Set it in .env.
diagnostic-interpolation-broken = “{ $text }” is not a valid variable.
    .meaning = It is left unchanged; docker compose would reject it.
    .fix = Close the brace, or write $$ for a dollar sign.
diagnostic-env-line-broken = “{ $text }” is not of the form NAME=value.
    .meaning = The line is ignored.
    .fix = Write NAME=value.
diagnostic-env-file-missing = There is no file { $file } in this project.
    .meaning = docker compose stops here.
    .fix = Add the file to the project.

## The compose file

diagnostic-no-compose-file = There is no docker-compose.yml in the project’s top folder.
    .meaning = There is nothing to build.
    .fix = Add a file named docker-compose.yml or compose.yaml, or name another file in the console: docker compose -f FILE up -d
diagnostic-source-missing = “{ $key }” refers to { $file }, which is not in this project.
    .meaning = docker compose rejects the project. Here that file is skipped.
    .fix = Add the file or correct its path, which is relative to the referring file.
diagnostic-create-output-missing = “{ $key }” refers to { $file }, which is not in this project.
    .meaning = Node ids and pairs are not pinned.
    .fix = Add the file or correct its path, which is relative to the referring file.
diagnostic-source-circle = { $name } includes itself through a cycle.
    .meaning = docker compose rejects the project. Here this reference is ignored.
    .fix = Remove one “extends” or “include” from the cycle.
diagnostic-path-outside = { $path } is outside the project, so it cannot be seen here.
    .meaning = Here the containers start without it. On your machine they may work.
    .fix = Add the file to the project and use a relative path, such as ./redis.conf.
diagnostic-path-guessed = { $path } cannot be seen here, so the project's { $file } is used.
    .meaning = Docker would use the absolute path.
    .fix = A relative path works on every machine: ./{ $file }
diagnostic-extends-missing = There is no service { $service } in { $file } to extend.
    .meaning = docker compose rejects the project. Here the service uses only its own settings.
    .fix = Check the name against the services of that file.
diagnostic-project-name-invalid = “{ $name }” is not a valid project name.
    .meaning = docker compose rejects it. Here the invalid characters are dropped.
    .fix = Use lower-case letters, digits, “-” and “_”, with a letter or a digit first.
diagnostic-version-obsolete = “version” is obsolete.
    .meaning = docker compose ignores it and warns.
    .fix = Remove the line.
diagnostic-unknown-key = docker compose does not know “{ $key }”.
    .meaning = It would reject the file. Here the line is ignored.
    .fix = Check the spelling, or begin the name with “x-”.
diagnostic-key-ignored = “{ $key }” is not simulated.
    .meaning = The simulated project may differ from yours at this point.
    .fix = Write those settings inline.
diagnostic-no-services = There are no services.
    .meaning = There is nothing to build.
    .fix = List the containers under “services:”.
diagnostic-kubernetes-manifest = This is a Kubernetes manifest, not a Compose file.
    .meaning = There is nothing to build.
    .fix = Paste the output of CLUSTER NODES and kubectl get pods -o wide instead, or pass it to --state.
diagnostic-no-redis = No service runs redis-server.
    .meaning = There are no nodes, so there is no cluster.
    .fix = Give at least three services a redis image and “cluster-enabled yes”.
diagnostic-too-many-containers = This project has more than { $limit } containers, which is the limit.
    .meaning = Nothing is built.
    .fix = Lower the number of replicas.
diagnostic-image-missing = Service { $service } has neither “image” nor “build”.
    .meaning = docker compose rejects it.
    .fix = Name an image, for example redis:7.0.15.
diagnostic-unknown-image = The image { $image } is not simulated.
    .meaning = Its containers are listed but do nothing.
    .fix = Your project needs no fix. If the image runs Redis, “command: redis-server …” starts it here.
diagnostic-image-latest = { $image } is not pinned to a version.
    .meaning = Here it runs { $version }; another version may print different output.
    .fix = Pin a version: { $exact }.
diagnostic-image-other = { $image } runs as { $version } here.
    .meaning = Slotlab simulates Redis 7.0, 7.4 and 8.8 and Valkey 9.1. Other versions may differ.
    .fix = To compare line by line, use { $exact }.
diagnostic-server-unknown = “server” in lab.json names no simulated version: { $name }.
    .meaning = The servers run Redis 7.0.15.
    .fix = Use "image", "redis:7.0", "redis:7.4", "redis:8.8" or "valkey:9.1".
diagnostic-versions-mixed = The servers run different versions: { $versions }.
    .meaning = A replica cannot complete a full sync from a newer Redis. Neither can Valkey from Redis 7.4 or later, nor Redis 7.0 from Valkey.
    .fix = Use one image for all servers. In an upgrade, upgrade the replicas before their masters.
diagnostic-directive-newer = Settings of newer versions are not simulated: { $names }.
    .meaning = The servers start and ignore them.
    .fix = Nothing to change, unless your test depends on them.
diagnostic-build-unknown = The build step “{ $command }” is not simulated.
    .meaning = Files that it creates are missing here, but not on your machine.
    .fix = Your project needs no fix. To use such a file here, add it with COPY.
diagnostic-sentinel = { $service } runs Sentinel, which is not Redis Cluster.
    .meaning = Sentinel monitors one master and its replicas and is not simulated; there are no slots, and every server has all keys.
    .fix = For a cluster give each server “cluster-enabled yes”, remove replicaof and the Sentinels, and run redis-cli --cluster create.
diagnostic-service-missing = There is no service { $name }.
    .meaning = docker compose rejects the file.
    .fix = Check the name against the list of services.
diagnostic-dependency-cycle = Service { $service } has a circular dependency.
    .meaning = docker compose rejects the file; here the last dependency is ignored.
    .fix = Remove one “depends_on” from the cycle.
diagnostic-healthcheck-missing = { $service } has no health check.
    .meaning = Services that wait for it to be healthy wait forever.
    .fix = Add “healthcheck: test: redis-cli ping”.
diagnostic-profile-inactive = Service { $service } belongs to the profile { $profile }, which is not active.
    .meaning = It is not started.
    .fix = Remove “profiles”, or activate the profile.
diagnostic-profiles-inactive = Every service belongs to a profile ({ $profiles }), and none is active.
    .meaning = docker compose up starts nothing.
    .fix = Set COMPOSE_PROFILES={ $profiles } in .env, or pass --profile.
diagnostic-container-name-twice = Two containers are named { $name }; the first is on line { $first }.
    .meaning = The second one fails to start: Address already in use.
    .fix = Give each its own name.
diagnostic-container-name-scaled = { $name } cannot be the name of several containers.
    .meaning = docker compose refuses to scale it.
    .fix = Remove “container_name”.

## Networks and ports

diagnostic-network-missing = There is no network { $name } under “networks:”.
    .meaning = docker compose rejects the file.
    .fix = Add it at the end of the file.
diagnostic-subnet-invalid = “{ $text }” is not a subnet.
    .meaning = Another one is used.
    .fix = Write it as 172.20.0.0/16.
diagnostic-address-outside = { $address } is not in { $subnet }.
    .meaning = Docker does not start the container; here it gets another address.
    .fix = Use an address in that subnet.
diagnostic-address-twice = { $address } is already used by { $first }.
    .meaning = Docker starts only one of them.
    .fix = Give each its own address.
diagnostic-port-invalid = “{ $text }” is not a port.
    .meaning = It is not published.
    .fix = Write "host:container", for example "7001:7001".
diagnostic-host-port-twice = Host port { $port } is published twice; the first is on line { $first }.
    .meaning = The second container does not start: the port is already allocated.
    .fix = Give each its own host port.
diagnostic-ports-without-network = { $service } shares another container's network and cannot publish ports.
    .meaning = docker compose rejects this.
    .fix = Publish them on the container that owns the network.
diagnostic-ports-on-host = Ports need no publishing on the host network.
    .meaning = “ports” is ignored.
    .fix = Remove it.
diagnostic-shared-namespace = { $count } servers share the network of { $container }.
    .meaning = They have one IP address, so redis-cli cannot place replicas on other hosts than their masters. If { $container } stops, all lose their network.
    .fix = Give each service its own network, as on separate hosts.
diagnostic-port-unused = Port { $port } of { $service } is published, but no server listens on it.
    .meaning = Connections are refused.
    .fix = Publish the port that redis-server listens on, or start it on this port.
diagnostic-port-twice = Port { $port } is already used by { $first } in the same network.
    .meaning = This server exits at once: Address already in use.
    .fix = Give it another port (the bus port is 10000 higher).
diagnostic-bus-port-not-published = Port { $port } is published, but its bus port { $bus } is not.
    .meaning = Clients can connect, but a node on another host cannot reach the cluster bus and never joins.
    .fix = Publish { $bus } too if nodes run on other hosts.
diagnostic-bus-port-closed = Nodes connect to { $address }, but that port is not published.
    .meaning = Clients can connect, but nodes cannot: create hangs (“Waiting for the cluster to join”).
    .fix = Publish the bus port of every node too: "{ $publish }".
diagnostic-announce-missing = External clients are redirected to { $address }, which exists only in Docker's network.
    .meaning = That works on the Linux host, as it does here. From other hosts, or with Docker Desktop, the first MOVED points to an unreachable address.
    .fix = Set cluster-announce-ip, cluster-announce-port and cluster-announce-bus-port.
diagnostic-announce-inner-name = External clients are redirected to the hostname { $name }, which only containers can resolve.
    .meaning = From the host the first MOVED fails with “Name or service not known”. Clients in Docker's network are fine.
    .fix = Run the client in a container (docker compose exec), or announce a name and a port that the host can reach.
diagnostic-announce-loopback = This server announces { $address }, a loopback address that other containers cannot reach.
    .meaning = The nodes never meet: create hangs (“Waiting for the cluster to join”).
    .fix = Remove cluster-announce-ip, or announce an address that all containers reach, such as the host's.
diagnostic-announce-host = { $address } is not in any network of this project, so it is treated as the host's address.
    .meaning = Nodes and clients connect to it on the published ports.
    .fix = No fix is needed if your host has that address.
diagnostic-announce-same = { $address } is announced by { $first } too.
    .meaning = The nodes cannot tell each other apart, and the cluster does not form.
    .fix = Announce a different port for each node: --cluster-announce-port in its command overrides a shared config file.
diagnostic-bind-loopback = This server listens on { $address } only.
    .meaning = Connections from other containers are refused.
    .fix = Remove “bind”, or bind 0.0.0.0.
diagnostic-bind-foreign = This server binds to { $address }, which is not an address of its container, so it exits: Cannot assign requested address.
    .meaning = Here it starts anyway.
    .fix = Remove “bind”, or bind 0.0.0.0. The host's address belongs in cluster-announce-ip.
diagnostic-start-fails = A real server exits because of “{ $directive }”: { $reason }.
    .meaning = Here it starts anyway.
    .fix = Correct or remove the directive. Any file or folder that it needs must be in the image or on a volume, such as /data.
diagnostic-volume-undefined = The volume “{ $volume }” is not declared, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .fix = Add it under the top-level “volumes:”, or write “./{ $volume }” for a folder of the host.
diagnostic-definition-missing = “{ $name }” is not declared under the top-level “{ $section }:”, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .fix = Declare it there with its “file:”, or remove it from the service.
diagnostic-value-invalid = Compose refuses the value of “{ $key }”.
    .meaning = Here the project starts anyway.
    .fix = Write a value such as { $example }.
diagnostic-subnet-overlap = { $subnet } overlaps the subnet of the network “{ $first }”, so Docker cannot create both.
    .meaning = Here the project starts anyway.
    .fix = Give each network its own range of addresses.
diagnostic-program-missing = { $service } needs { $program }, which the image { $image } does not have.
    .meaning = A real container exits at once.
    .fix = Use a program that the image has, such as sh, or an image that has this one.
diagnostic-healthcheck-fails = The health check of { $service } can never pass: { $reason }.
    .meaning = Compose never starts the services that wait for it. Here they start anyway.
    .fix = Use “redis-cli -p PORT ping” with the port that the server listens on.
diagnostic-key-missing = “{ $key }” has no “{ $name }”, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .fix = Add “{ $name }:” with a value.
diagnostic-duplicate-item = “{ $item }” is already listed on line { $first }, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .fix = Remove one of the two.
diagnostic-key-conflict = “{ $key }” cannot be combined with “{ $other }”, so Compose refuses the project.
    .meaning = Here it starts anyway.
    .fix = Remove one of the two.
diagnostic-protected-mode = protected-mode is on, and there is no password.
    .meaning = Connections from other containers get DENIED.
    .fix = Set protected-mode no, or a password.

## Servers

diagnostic-command-not-understood = “{ $command }” is not simulated.
    .meaning = It is assumed to succeed, so anything that depends on it may differ on your machine.
    .fix = Your project needs no fix. Cluster settings can also go in redis.conf or in flags.
diagnostic-script-spent = The script of { $service } exceeds the simulation limit.
    .meaning = The rest of the script is not simulated.
    .fix = Start redis-server directly, or shorten the script.
diagnostic-shell-ends = The shell of { $service } exits while its servers run in the background.
    .meaning = A container stops when its main process exits, so Docker stops these servers.
    .fix = End the script with “wait”, or start the last server with “exec” and without “&” or daemonize.
diagnostic-container-exits = The container of { $service } exits at the start, with code { $code }. { $text }
    .meaning = The project does not come up as it is written.
    .fix = Correct its variables, command or configuration.
diagnostic-job-fails = { $service } exits with code { $code }: { $text }
    .meaning = No cluster is created.
    .fix = Correct its command, or the servers’ settings.
diagnostic-job-waits = { $service } never finishes. Its last line is: { $text }
    .meaning = No cluster is created.
    .fix = Check the addresses, ports and password that it uses.
diagnostic-replica-priority = replica-priority has no effect in a cluster.
    .meaning = Only Sentinel reads it, so even a replica with priority 0 is promoted.
    .fix = To keep a replica from taking over, set cluster-replica-no-failover yes.
diagnostic-server-not-started = The server of { $service } never starts.
    .meaning = The project does not come up as it is written.
    .fix = Check its network and the services that it depends on.
diagnostic-script-line-ends = This script has Windows line ends (CRLF).
    .meaning = The container's shell reads each carriage return as part of a word, so the script fails.
    .fix = Save it with LF line ends. In the page, any edit does that. In Git, add “*.sh text eol=lf” to .gitattributes.
diagnostic-command-cut = docker compose drops this command from “{ $sign }” on.
    .meaning = No shell runs it, so pipes, redirections and “&&” have no effect.
    .fix = Run it in a shell: sh -c "…".
diagnostic-tls = TLS is not simulated.
    .meaning = Only the plain port works here. A server with “port 0” accepts no connections.
    .fix = Your project needs no fix. To try it here, use “port” instead of “tls-port” and drop “--tls” from redis-cli.
diagnostic-config-missing = { $file } is not in this project.
    .meaning = Docker creates an empty directory at { $path }; Redis starts with its defaults: port 6379, no cluster mode.
    .fix = Add the file.
diagnostic-config-not-mounted = The container has no file { $path }.
    .meaning = The server exits: it cannot open its configuration.
    .fix = Mount the file under “volumes”, or put it into the folder that is mounted there.
diagnostic-config-fatal = redis-server rejects “{ $line }”: { $text }
    .meaning = Servers with this line do not start.
    .fix = Correct the line.
diagnostic-config-variable = redis-server rejects “{ $line }”: it does not expand variables in its configuration file.
    .meaning = Servers with this line do not start.
    .fix = Write the value itself, or pass the setting as a flag in “command”.
diagnostic-command-split = A line break ends the command, so “{ $word }” runs as a separate command.
    .meaning = The arguments from there on are lost. After “>”, YAML keeps the breaks of lines that are indented further.
    .fix = Write the command on one line, or indent all its lines alike after “>”.
diagnostic-replicaof-in-cluster = replicaof is not allowed in cluster mode.
    .meaning = The server exits at once.
    .fix = Remove the line; create assigns replicas (--cluster-replicas 1).
diagnostic-port-too-high = With port { $port } the bus port would exceed 65535.
    .meaning = The server exits at once.
    .fix = Use a port up to 55535, or set cluster-port.
diagnostic-cluster-disabled = { $service } is not in cluster mode.
    .meaning = redis-cli --cluster create rejects it.
    .fix = Set cluster-enabled yes.
diagnostic-nodes-conf-shared = { $file } is also used by { $first }.
    .meaning = The second server exits: the file is already used by a different node.
    .fix = Give each node its own directory.
diagnostic-data-folder-shared = { $folder } is also the data directory of { $first }.
    .meaning = They overwrite each other's data.
    .fix = Give each node its own volume.
diagnostic-node-timeout-low = cluster-node-timeout is { $ms } ms.
    .meaning = A busy host can stall that long, so healthy nodes get flagged PFAIL.
    .fix = Typical values are 2000 to 15000 ms.
diagnostic-node-timeout-high = cluster-node-timeout is { $ms } ms.
    .meaning = A failed master's slots are unavailable for that long.
    .fix = Typical values are 2000 to 15000 ms.
diagnostic-empty-master-returns = It restarts automatically but has no persistence (appendonly no).
    .meaning = A master that restarts before a failover comes back empty, and its replica syncs the empty dataset.
    .fix = Set appendonly yes.
diagnostic-masterauth-missing = requirepass is set, but masterauth is not.
    .meaning = Replicas cannot sync from a master that requires a password.
    .fix = Set masterauth to the same password.
diagnostic-directive-not-simulated = The setting “{ $line }” is not simulated.
    .meaning = The server starts and behaves as if it were not set.
    .fix = Use a real server to test what depends on it.

## The job that makes the cluster

diagnostic-create-missing = No service runs redis-cli --cluster create.
    .meaning = The nodes start but do not know each other; every key command returns CLUSTERDOWN.
    .fix = Create the cluster in the console, or add a service that does.
diagnostic-create-before-ready = { $service } runs once its { $nodes } nodes have started, not once they are ready.
    .meaning = depends_on does not wait for Redis to listen; on a slow start create fails with “Could not connect”.
    .fix = Add health checks and “condition: service_healthy”.
diagnostic-create-unknown-node = No server listens at { $address }.
    .meaning = create fails with “Could not connect to Redis at { $first }”.
    .fix = Check the hostname and port.
diagnostic-create-invalid-address = { $address } is not an address of the form host:port.
    .meaning = create fails with “Invalid address format: { $address }”.
    .fix = Give each node's host and port, such as redis-1:6379.
diagnostic-create-hostname = { $name } is a hostname; nodes connect by IP address.
    .meaning = redis-cli resolves it, and CLUSTER NODES shows IP addresses, which may change after a restart.
    .fix = Use ipv4_address if the addresses must be stable.
diagnostic-create-too-few-masters = { $nodes } nodes with { $replicas } replicas each make { $masters } masters.
    .meaning = create fails: a cluster needs at least 3 masters.
    .fix = List more nodes, or lower --cluster-replicas.
diagnostic-create-unconfirmed = Nothing answers create's “yes” prompt.
    .meaning = create prints its plan and exits; no cluster is created.
    .fix = Add --cluster-yes.
diagnostic-create-restarts = restart: { $restart } reruns it after it exits.
    .meaning = Every later run fails because the nodes are not empty.
    .fix = Remove “restart”.
diagnostic-create-leaves-out = { $container } is in cluster mode, but create does not list it.
    .meaning = It does not join the cluster.
    .fix = Add its address, or use --cluster add-node later.
