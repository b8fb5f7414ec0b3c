# What Minos knows of the products that Compose files run. The texts are regular expressions. They are matched against a
# service's command line, variables (NAME=VALUE), configuration files, scripts and Dockerfile, which are followed by:
#
#   @command PROGRAM ARGUMENTS   for each command of its command line; there is none if the image decides
#   @script PROGRAM ARGUMENTS    for each command of a script that the command line names
#   @image NAME                  for its image and those that it is built from, without registry and tag
#   @tmpfs PATH                  for each of its mounts in memory
#   @port NUMBER                 for its 'ports' and 'expose', and then for the image's ports

# Words that only lead up to the program of a command, and that program's directory.
lead: "^(?:(?:\\w+=\\S*|(?:\\S*/)?(?:(?:ba|a|da)?sh(?: -\\w+)*|exec|env|then|else|do|if|until|while|!|nohup|python3?(?: -m)?\
  |(?:tini|dumb-init)(?: --)?|[\\w.-]*entrypoint\\S*|(?:gosu|su-exec|sudo(?: -E)? -u|runuser -u) \\S+(?: --)?\
  |su (?:- )?\\S+ -c|sudo)) )*+(?:(?!-)\\S*/)?"
# The names of the files that are searched for settings.
configuration: '(?!.*compose).*\.(conf|cnf|cfg|ya?ml|json|hcl|properties|js|sql|t(e?m)?pl(ate)?)'

# <KEY> stands for that key of the service's product, and <host> for the names of another service.
rules:
  # The product is the first that fits by command, else by script, else by image, since one image may hold several.
  by-command: '^@command <runs>$'
  by-script: '^@script <runs>$'
  by-image: "<signs>|^@image (.*[-_])?<image>([-_](v?\\d.*|pg\\d+|master|primary|slave|replica(tion|set)?|standby|node\\d*\
    |server|cluster|swarm|ha|alpine|docker|image|custom|local))*$"
  starts-server: '\A(?![\s\S]*^@command )|^@(command|script) (<runs>|(<starts>|run(\.sh)?)( .*)?)$|\A\s*-|^@command --'
  idles: '\A(?![\s\S]*^@(command|script) (?!((ba)?sh|sleep|tail|true|echo|chown|chmod|mkdir|cp|openssl)( |$)))'
  runs-tools: '^@(command|script) <tools>( |$)'
  is-variant: <variant>
  is-sharded: <sharded>
  stores: <stores>
  keeps-data: '(?i)^\w*(DATA_?DIR|PEERS|SEEDS)\w*=|--(data-?dir|peers|seeds|join)\b'
  mentions: '(?<![\w-])(?<!@image )<host>(?![\w-])'
  # A service with such a name is mentioned only where a host is plainly meant.
  common-word: 'postgres(ql)?|redis|valkey|mongo(db)?|mariadb|mysql|etcd|consul|nats|db|data(base)?|app'
  addresses: '(?i)(host\w*\W{1,3}|-h |//|@|of |join\W+)<host>(?![\w-])|(?<![\w./-])<host>[: ]\d{4}'
  makes-arbiter: 'addArb\(\W+<host>[:"''\\]|["'']<host>[:"''\\][^{}]*arbiterOnly\W+true|arbiterOnly\W+true[^{}]*["'']<host>[:"''\\]'
  # An arbiter may be appointed by hand, and look like any other member until it is asked.
  suspect-name: '(?i).*(arbit|witness).*|(.*\W)?arb\d*'

# names       its shipped systems: the usual one, and perhaps a variant and a sharded one
# role        what it is in a project, if it has no shipped system
# runs        a command that starts its server, whatever the image
# image       its image; a prefix such as 'my-' and a suffix such as '-15' or '-replica' may be added
# signs       settings that only its server has
# starts      other commands that start the server in its own image
# tools       its client programs
# coordinates other stores keep their configuration in it
# variant     settings that select the second system; 'several' selects that for more than one node
# sharded     settings that select the third system
# alone       the first system promises what only a single server keeps
# stores      settings that make a server hold data; one that lacks them beside one that has them only routes
#             'stores-nothing' is the message if no server has them
# others      by role, the settings of a server that holds no data
# unsupported by what they show, the settings that no shipped system fits
# volatile    by reason, the settings with which a crash may lose acknowledged writes; those of 'unknown' apply to all
# fragile     by reason, the settings with which the loss of one node may stop the store
# cluster     settings that together name its cluster
# ports       settings that hold a port, by the port's name in the system file; 'client' is the first
# login       alternatives, of which the first complete one applies; each field lists settings, and '=' marks a default
#
# A setting is a variable, NAME_FILE with the path of a secret, an option, or a key in a file.
unknown:
  ports: {client: ['--http|-http-addr|--port|--listen(-addr(ess)?)?']}
  volatile: {keeps its data in a tmpfs: '^@tmpfs (/var/lib/|/bitnami|\S*data)'}
products:
- names: [minos]
  runs: 'minos node.*|java .*dev\.minos\.kv.*'
  image: 'minos(-kv)?'
  signs: '--peers[= ]\S+=\S+:\d+/\S+:\d+|--raft[= ].*--insecure|--insecure.*--raft[= ]'
  starts: node
  tools: minos
  ports: {client: ['--http']}

- names: [patroni]
  runs: 'patroni(\.py)?( (?!--version).*)?'
  image: 'patroni|spilo'
  signs: '^PATRONI_(NAME|CONFIGURATION)=|^\s*restapi:|\binstall\b.*\bpatroni\b'
  starts: 'launch\.sh.*|supervisord.*'
  tools: 'patronictl(\.py)?|psql|pg_isready|pgbench|etcdctl'
  volatile: &postgres {turns synchronous_commit off: '(?i)synchronous.commit(_mode| to)?\W+(off|false|no|0)\b'}
  cluster: ['(PATRONI_)?SCOPE', PATRONI_CITUS_GROUP]
  ports: {client: [PATRONI_POSTGRESQL_LISTEN, PGPORT, '^postgresql:\n(?: .*\n|\n)*? +listen']}
  login:
    - user: [PATRONI_SUPERUSER_USERNAME, PGUSER_SUPERUSER, 'superuser:\s*\{?\s*(?:password:.*?[,\n]\s*)?username', =postgres]
      password:
        - PATRONI_SUPERUSER_PASSWORD
        - PGPASSWORD_SUPERUSER
        - 'superuser:\s*\{?\s*(?:username:.*?[,\n]\s*)?password'
        - POSTGRES_PASSWORD
        - =postgres

- names: [postgres, postgres-replica]
  runs: '(postgres|postmaster)( (?!--version|--single).*)?|pg_ctl(cluster)? .*start.*'
  image: 'postgres(ql)?(-repmgr)?|postgis|timescaledb(-ha)?|pgvector'
  # A base backup that writes a recovery configuration makes a replica, however its script goes on.
  starts: '-c \w+=\S*|pg_basebackup.* (-[A-Za-z]*R[A-Za-z]*|--write-recovery-conf)'
  tools: 'psql|pg_(isready|dump|dumpall|restore|basebackup|receivewal)|pgbench|createdb'
  several: true
  others: {arbiter: '^REPMGR_NODE_TYPE=witness'}
  unsupported:
    logical replication: '(?i)\bcreate\s+subscription\b'
    failover by repmgr or pg_auto_failover: '^REPMGR_\w+=|^@image .*repmgr|\b(repmgrd|pg_autoctl)\b'
  volatile: *postgres
  ports: {client: ['postgres (?:.* )?(?:-p|--port)', port, PGPORT, POSTGRESQL_PORT_NUMBER]}
  login:
    - user: ['POSTGRES(QL)?_USER(NAME)?', =postgres]
      password: ['POSTGRES(QL)?_PASS(WORD)?', =]
      database: ['POSTGRES(QL)?_(DB|DATABASE)', =postgres]

- {role: arbiter, runs: 'garbd.*', image: 'garbd?|galera-arbitrator'}

- names: [mariadb, galera]
  runs: 'mariadbd(-safe)?( .*)?|galera_new_cluster'
  image: 'mariadb|galera|percona-xtradb-cluster|pxc'
  signs: 'wsrep.cluster.address\W+gcomm://'
  starts: 'mysqld(_safe)?|seed|node'
  tools: '(mariadb|mysql)(-?admin|-?dump)?|mariabackup'
  variant: '(?i)gcomm://|wsrep|galera|xtradb-cluster'
  alone: true
  unsupported:
    asynchronous replication: '(?i)\bchange\s+master\s+to\b|^(MARIADB|MYSQL)_(MASTER_HOST|REPLICATION_MODE)='
    Percona XtraDB or MySQL in place of MariaDB: '\A(?![\s\S]*^@image .*mariadb)[\s\S]*^@image .*(percona|xtradb|pxc|mysql)'
  volatile: {sets innodb_flush_log_at_trx_commit to 0: 'flush.log.at.trx.commit\W+0'}
  cluster: ['(--)?wsrep.cluster.name|(MARIADB_GALERA_)?CLUSTER_NAME']
  ports: {client: ['(--)?port', MARIADB_PORT_NUMBER, MYSQL_TCP_PORT]}
  login:
    - {user: [MARIADB_ROOT_USER, =root], password: ['(MARIADB|MYSQL)_ROOT_PASSWORD'], database: &database ['(MARIADB|MYSQL)_DATABASE', =minos]}
    - {user: ['(MARIADB|MYSQL)_USER'], password: ['(MARIADB|MYSQL)_PASSWORD'], database: *database}
    - {user: [=root], password: [=], database: *database}

- names: [mongodb]
  runs: 'mongod( .*)?'
  image: 'mongo(db)?(-community|-enterprise|-sharded)?'
  tools: 'mongo(sh|import|restore|dump)?'
  others: {arbiter: '^MONGODB_REPLICA_SET_MODE=arbiter'}
  unsupported: {sharding: '--(shardsvr|configsvr)\b|clusterRole:|^MONGODB_SHARDING_MODE='}
  volatile: {waits for no journal: '--nojournal|inMemory|ephemeralForTest|writeConcernMajorityJournalDefault\W+false'}
  cluster: ['--replSet|replSet(Name)?|MONGODB_REPLICA_SET_NAME']
  ports: {client: ['mongod (?:.* )?--port', '(--)?port', MONGODB_PORT_NUMBER]}

- names: [redis, redis-sentinel, redis-cluster]
  runs: '(redis|valkey)(-stack)?-server(?!.*--sentinel)( .*)?'
  image: '(redis|valkey)(-stack)?'
  starts: '\S+\.conf'
  tools: '(redis|valkey)-(cli|benchmark)'
  variant: '^@(command|script) (\w+-sentinel\b|.*--sentinel\b)'
  # A server may have the configuration of a Sentinel that runs in the same container, or from the same image.
  others: {sentinel: '(?s)\A(?!.*^@(command|script) \w+-server(?![^\n]*--sentinel)).*^\s*sentinel monitor\b'}
  volatile:
    lacks 'appendonly yes' with 'appendfsync always': '(?is)\A(?!(?=.*(appendonly|AOF_ENABLED)\W+yes).*appendfsync\W+always)'
  sharded: 'cluster-enabled\W+yes|^(REDIS|VALKEY)_NODES='
  ports: {client: ['\w+-server (?:.* )?--port', '(--)?port', '(REDIS|VALKEY)_PORT_NUMBER']}
  # 'AUTH default PASSWORD' also succeeds at a server that has no password.
  login: [{user: [=default], password: ['(--)?requirepass', '(REDIS|VALKEY)_PASSWORD']}]

- names: [sentinel]
  role: sentinel
  runs: '(redis|valkey)-sentinel.*|.*--sentinel\b.*'
  image: '(redis|valkey)-sentinel'
  ports: {sentinel: ['(--)?port', '((REDIS|VALKEY)_)?SENTINEL_PORT(_NUMBER)?']}
  login: [{user: [=default], password: ['(--)?requirepass', '(REDIS|VALKEY)_SENTINEL_PASSWORD']}]

- names: [etcd]
  runs: 'etcd(?! gateway| grpc-proxy| --version)( .*)?'
  image: 'etcd'
  tools: 'etcd(ctl|utl)|benchmark'
  coordinates: true
  others: {proxy: '(--proxy[= ]|^ETCD_PROXY=)on'}
  cluster: ['-?-initial-cluster-token|ETCD_INITIAL_CLUSTER_TOKEN']
  ports:
    client: ['-?-listen-client-urls|ETCD_LISTEN_CLIENT_URLS', listen-client-urls]
    raft: ['-?-listen-peer-urls|ETCD_LISTEN_PEER_URLS', listen-peer-urls]

- names: [consul]
  runs: 'consul agent.*'
  image: 'consul(-enterprise)?'
  starts: agent
  tools: consul
  coordinates: true
  # An agent is a server only if it says so; the image's own command is 'agent -dev'.
  others: {client: '(?s)^CONSUL_AGENT_MODE=client|\A(?=.*(\bagent\b|-join\b))(?!.*(\s--?(server(?!=false)|dev)(?![\w-])|\bserver"?\s*[:=]\s*true))'}
  volatile: {runs in development mode: '\s--?dev(?![\w-])|(?s)\A(?!.*^(@command |CONSUL_(AGENT_MODE|BOOTSTRAP_EXPECT)=))'}
  cluster: ['-datacenter|-dc|datacenter']
  ports: {client: ['-http-port', 'ports"?\s*[:=]?\s*\{[^}]*?\bhttp']}

- names: [zookeeper]
  runs: '(zkServer|zookeeper-server-start)(\.sh)?(?! status| stop).*|zookeeper|java .*QuorumPeerMain.*'
  image: 'zookeeper'
  signs: '^(ZOO_MY_ID|ZOO_SERVER_ID|ZOOKEEPER_SERVER_ID)='
  tools: 'zkCli\.sh|zookeeper-shell(\.sh)?'
  coordinates: true
  ports: {client: [ZOOKEEPER_CLIENT_PORT, 'ZOO_PORT(_NUMBER)?', clientPort]}

- names: [nats]
  runs: '(nats-server|gnatsd)( .*)?'
  image: 'nats'
  tools: 'nats|nsc'
  stores: '(?i)(?<![\w/-])(--?js\b|-*jetstream\b)|^NATS_ENABLE_JETSTREAM=(yes|true)'
  stores-nothing: does not enable JetStream, so it stores nothing. Add -js, or use --system nats if its image enables it.
  others: {leaf: '\bremotes"?\s*[:=]?\s*\['}
  cluster: ['-?-cluster_name|cluster\s*[:=]?\s*\{[^}]*?\bname']
  ports: {client: ['-p|-?-port', '^(port|listen)', NATS_CLIENT_PORT_NUMBER]}
  login:
    # Indented blocks hold the credentials of routes, not of clients.
    - user: ['-?-user', NATS_USERNAME, '^authorization[^}]*?\buser']
      password: ['-?-pass', NATS_PASSWORD, '^authorization[^}]*?\bpass(word)?']
    - {password: ['-?-auth', NATS_TOKEN, '^authorization[^}]*?\btoken']}

- names: [kafka]
  runs: 'kafka-server-start(\.sh)?( .*)?|java .*kafka\.Kafka\b.*'
  image: 'kafka(-native|-kraft)?|cp-server|confluent-local'
  starts: 'start-kafka\.sh|launch'
  tools: 'kafka-(?!server|storage)[\w.-]+|connect-[\w.-]+|cub'
  others: {coordinator: '(?i)process.roles=\W?controller\W?$'}
  unsupported:
    only listeners with TLS or SASL: '(?i)advertised.listeners=(\s*(SASL|SSL)\w*://[^,\n]*,?)+$|protocol.map=(\s*(CONTROLLER:\w+|\w+:(SASL|SSL)\w*),?)+$'
    a loopback address in place of its name as its advertised listener: '(?i)advertised.(listeners=\w+://|host.name=)127\.[^,\n]*$'
  fragile: {is one of fewer than three controllers: '(?i)\A(?=[\s\S]*process.roles=.*controller)[\s\S]*quorum.voters=[^,\n]*(,[^,\n]*)?$'}
  cluster: ['(KAFKA_(KRAFT_)?)?CLUSTER_ID']
  ports:
    # The first plain listener that is advertised under a container's name, or else any.
    client:
      - "(?i:(?:KAFKA_(?:CFG_)?)?advertised.listeners)=(?:.*?\\b(?!CONTROLLER|SSL|SASL)\\w+://(?!localhost|host\\.docker|\\d)\
        |.*?://(?!127\\.|localhost)|.*?://)[\\w.-]*"

- names: [cassandra]
  image: cassandra
  unsupported: {Cassandra in containers: '\A'}

- names: [rqlite]
  runs: 'rqlited( .*)?'
  image: rqlite
  starts: 'run|rqlite'
  ports: {client: ['-?-http-addr', HTTP_ADDR], raft: ['-?-raft-addr', RAFT_ADDR]}

- role: proxy
  runs: '(haproxy|nginx|envoy|traefik|pgbouncer|pgpool|pgcat|proxysql|maxscale|mongos|nutcracker|etcd (gateway|grpc-proxy))\b.*'
  image: '.*(haproxy|nginx|envoy|traefik|pgbouncer|pgpool|pgcat|proxysql|maxscale|twemproxy).*'

# Stores without a shipped system. Beside one of these, an etcd or a Redis is not plainly what is to be tested.
- role: store
  image: >-
    clickhouse|solr|milvus|vault|nomad|stolon|mysql|cockroach|scylla|tikv|pd|yugabyte|pulsar|bookkeeper|citus|keydb
