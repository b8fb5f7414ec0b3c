# yaml-language-server: $schema=system.schema.json
# Tested with Redis 7.0 from Debian (apt install redis-server). A failover loses acknowledged writes:
#   ./minos search --system redis-cluster --hold-to failover
name: redis-cluster
max-value: 512MiB
description: Redis Cluster with three shards of two nodes; reads go to the key's primary, or to the client's own node if it has the key.
# It needs a majority of the primaries and a node of every shard. A primary syncs each write, but waits for no replica
# (cluster specification, "Availability" and "Write safety").
promises: {tolerates: 1, survives: [crash, power-failure]}
sharded: true
driver: redis
compose: {store: redis-cluster, port: 6379}
nodes: 6
# Nodes announce their addresses, so links are cut in network namespaces.
network: namespace
ports: {client: redis, peer: bus}
peers: {each: '{host}:{redis-port}@{bus-port}', separator: ' '}
files:
  redis.conf: |
    bind {host}
    port {redis-port}
    dir "{data}"
    protected-mode no
    save ""
    appendonly yes
    appendfsync always
    repl-diskless-sync-delay 0
    cluster-enabled yes
    cluster-port {bus-port}
    cluster-announce-ip {host}
    # The default is 15 s.
    cluster-node-timeout 1500
    # By default, a replica that has lost its primary for long does not take over, and the shard stays down.
    cluster-replica-validity-factor 0
  # Unlike 'redis-cli --cluster create', this gives every run the same roles: n1, n2 and n3 are followed by n4, n5 and n6.
  members.sh: |
    shards=$(({count} / 2)) n=0
    for address in {peers}; do
      shard=$((n % shards + 1)) n=$((n + 1))
      printf '%040d %s ' $n $address
      [ $n != {number} ] || printf myself,
      if [ $n = $shard ]; then
        echo "master - 0 0 $shard connected $((16384 * (shard - 1) / shards))-$((16384 * shard / shards - 1))"
      else
        printf 'slave %040d 0 0 %d connected\n' $shard $shard
      fi
    done
    echo "vars currentEpoch $shards lastVoteEpoch 0"
init: [sh, -c, 'sh members.sh >"$0/nodes.conf"', '{data}']
command: [redis-server, '{home}/redis.conf']

primary: cluster
requests:
  read:
    primary: {commands: 'GET {key}', guarantee: none, role: leader-local}
    replica: {commands: [READONLY, 'GET {key}'], guarantee: none, role: node-local}
  write: {commands: 'SET {key} {value}'}
  delete: {commands: 'DEL {key}'}
  cas:
    commands: >-
      EVAL "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('SET', KEYS[1], ARGV[2])"
      1 {key} {expected} {value}
  create: {commands: 'SET {key} {value} NX'}

operations:
  # Moves the slots of the busiest keys from the target's shard to another; if that shard is empty, from the next one.
  move-slots:
    # A Compose project has its own credentials.
    compose: false
    command:
      - python3
      - -Ic
      - &move |
        import collections, contextlib, re, socket, sys, time
        sys.tracebacklimit = 0

        class Node:
            def __init__(self, address):
                self.host, self.port = address.rsplit(':', 1)
                self.link = socket.create_connection((self.host, self.port), 1).makefile('rwb')
                self.view = [line.split() for line in self.call('CLUSTER', 'NODES').splitlines()]
                own = next(line for line in self.view if 'myself' in line[2])
                self.id, self.slots = own[0], own[8:]

            def call(self, *words):
                words = [str(word).encode() for word in words]
                self.link.write(b'*%d\r\n' % len(words) + b''.join(b'$%d\r\n%s\r\n' % (len(it), it) for it in words))
                self.link.flush()
                return self.read()

            def read(self):
                line = self.link.readline().decode().strip() or '-connection closed'
                if line[0] == '-':
                    raise OSError(self.host + ': ' + line[1:])
                if line[0] == '$':
                    return None if line == '$-1' else self.link.read(int(line[1:]) + 2)[:-2].decode()
                return [self.read() for _ in range(int(line[1:]))] if line[0] == '*' else line[1:]

            def owns(self, slot):
                ranges = [it.split('-') for it in self.slots if it[0] != '[']
                return any(int(it[0]) <= int(slot) <= int(it[-1]) for it in ranges)

            def mark(self, slot, *state):
                self.call('CLUSTER', 'SETSLOT', slot, *state)
                # SETSLOT does not sync the node's configuration.
                self.call('CLUSTER', 'SAVECONFIG')

            def busiest(self):
                monitor, seen, end = Node(self.host + ':' + self.port), collections.Counter(), time.monotonic() + 0.3
                monitor.call('MONITOR')
                with monitor.link, contextlib.suppress(socket.timeout):
                    while time.monotonic() < end:
                        seen.update(re.findall(r'\] "[GS]ET" "([^"]*)"', monitor.read()))
                keys = [key for key, _ in seen.most_common(4)] or [self.call('RANDOMKEY')]
                return set(filter(self.owns, [self.call('CLUSTER', 'KEYSLOT', key) for key in keys if key]))

        def move(slot, source, destination):
            if not destination.owns(slot):
                destination.mark(slot, 'IMPORTING', source.id)
                source.mark(slot, 'MIGRATING', destination.id)
            while keys := source.call('CLUSTER', 'GETKEYSINSLOT', slot, 100):
                migrate = ['MIGRATE', destination.host, destination.port, '', 0, 300]
                try:
                    source.call(*migrate, 'KEYS', *keys)
                except OSError as error:
                    if 'BUSYKEY' not in str(error):
                        raise
                    # An attempt that timed out has left a copy, which no client has used.
                    source.call(*migrate, 'REPLACE', 'KEYS', *keys)
            # Meanwhile, clients are redirected with ASK.
            time.sleep(0.1)
            destination.mark(slot, 'NODE', destination.id)
            source.mark(slot, 'NODE', destination.id)

        def primary(name):
            followed = next(line[3] for line in target.view if line[0] == name)
            return primaries.get(name) or primaries.get(followed) or sys.exit('a shard has no reachable primary')

        # One move at a time in each cluster. Minos repeats the attempt.
        lock = socket.socket(socket.AF_UNIX)
        try:
            lock.bind('\0minos-move-slots-{first-redis}')
        except OSError:
            sys.exit('another move is running')
        target, primaries, moves = Node(sys.argv[1]), dict(), dict()
        for line in sorted(target.view):
            with contextlib.suppress(OSError):
                if 'fail' not in line[2] and (node := Node(line[1].split('@')[0])).slots:
                    primaries[node.id] = node
        # A move that was interrupted is finished before another begins.
        for node in primaries.values():
            for slot, arrow, other in re.findall(r'\[(\d+)-([<>])-(\w+)', ' '.join(node.slots)):
                moves[slot] = (node, primary(other)) if arrow == '>' else (primary(other), node)
        if not moves and sys.argv[2] == 'begin':
            ring = sorted(primaries.values(), key=lambda node: node.id < primary(target.id).id)
            for source, destination in zip(ring, ring[1:] + ring[:1]):
                if not moves and source != destination:
                    moves = dict.fromkeys(source.busiest(), (source, destination))
            if not moves:
                sys.exit('there is no key to move, or no second primary')
        for slot, ends in moves.items():
            move(slot, *ends)
      - '{redis}'
      - begin
    undo: {command: [python3, -Ic, *move, '{redis}', finish]}

log:
  snapshot: ['Starting BGSAVE for SYNC', '(?<received>REPLICA sync: receiving)']
  crash: ['(REDIS|VALKEY) BUG REPORT START']
