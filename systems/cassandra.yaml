# yaml-language-server: $schema=system.schema.json
# Tested with Apache Cassandra 5.0.9 on JDK 17. Download its jars from Maven Central:
#   mvn -f systems/cassandra.pom.xml
#   ./minos run --system cassandra
name: cassandra
description: Three Cassandra nodes and lightweight transactions; reads at SERIAL, QUORUM and ONE side by side.
driver: process
nodes: 3
# Paxos and QUORUM need a majority of the replicas. With `commitlog_sync: batch`, each syncs before it acknowledges.
promises: {serves: majority, survives: [failover, crash, power-failure]}
# Nodes gossip their addresses.
network: namespace
ports: {client: client, peer: storage}
peers: {each: '{storage}'}
program: java
requires:
  - sh
  - -c
  - 'ls "${CASSANDRA_LIBS:-$HOME/.cache/minos/cassandra/libs}"/cassandra-all-*.jar && command -v javac # see docs/reference/system.md'
command:
  - sh
  - -c
  - |
    libs=${CASSANDRA_LIBS:-$HOME/.cache/minos/cassandra/libs}
    opens=$(printf ' --add-opens=java.base/%s=ALL-UNNAMED' java.io java.lang java.lang.reflect java.math java.net java.nio \
      java.util java.util.concurrent java.util.concurrent.atomic jdk.internal.misc jdk.internal.ref sun.nio.ch)
    exec java @jvm.options $opens -javaagent:"$(ls "$libs"/jamm-*.jar)" -Dcassandra.storagedir="$1" -cp ".:$libs/*" \
      org.apache.cassandra.service.CassandraDaemon
  - java
  - '{data}'
files:
  jvm.options: |
    # Several small JVMs share a few cores.
    -Xms512m -Xmx512m -XX:MetaspaceSize=128m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData
    -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote
    -Djdk.net.hosts.file=/etc/hosts -Djava.net.preferIPv4Stack=true -Dio.netty.tryReflectionSetAccessible=true
    -Dcassandra-foreground=yes -Dcassandra.approximate_time_precision_ms=20
    # The ring is fixed, and the setup waits until every node knows it.
    -Dcassandra.skip_wait_for_gossip_to_settle=0 -Dcassandra.allow_unsafe_join=true
    # Without the first, a node spends seconds on measuring the size of a row.
    -Dcassandra.memtable_row_overhead_computation_step=100 -Dcassandra.skip_default_role_setup=true
  cassandra.yaml: |
    cluster_name: minos
    listen_address: {host}
    storage_port: {storage-port}
    rpc_address: {host}
    native_transport_port: {client-port}
    seed_provider:
      - class_name: org.apache.cassandra.locator.SimpleSeedProvider
        parameters:
          - seeds: '{peers}'
    partitioner: Murmur3Partitioner
    num_tokens: 1
    initial_token: '{number}'
    auto_bootstrap: false
    # With these two, a coordinator reads its own replica first.
    endpoint_snitch: RackInferringSnitch
    dynamic_snitch: false
    # The default, periodic, acknowledges a write or a Paxos promise up to 10 s before it is synced.
    commitlog_sync: batch
    commitlog_segment_size: 4MiB
    # The default. The client's errors and the mode `one` depend on it.
    paxos_variant: v1
  logback.xml: |
    <configuration>
      <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
        <encoder><pattern>%date %level [%thread] %msg%n</pattern></encoder>
      </appender>
      <logger name="org.apache.cassandra.db" level="WARN"/>
      <root level="INFO"><appender-ref ref="out"/></root>
    </configuration>

setup:
  - sh
  - -c
  - &client |
    set -e
    libs=${CASSANDRA_LIBS:-$HOME/.cache/minos/cassandra/libs}
    classes=$HOME/.cache/minos/cassandra-client-$( (ls "$libs"; printf %s "$SOURCE") | cksum | cut -d' ' -f1)
    if [ ! -d "$classes" ]; then
      # Only the setup has the time to compile. Minos starts the clients again.
      [ -n "$1" ] || { echo "The setup has not compiled the client yet." >&2; exit 1; }
      work=$classes.$$
      trap 'rm -rf "$work"' EXIT
      mkdir -p "$work"
      printf %s "$SOURCE" >"$work/Client.java"
      echo '<configuration><root level="OFF"/></configuration>' >"$work/logback.xml"
      javac -J-XX:+IgnoreUnrecognizedVMOptions -J-XX:TieredStopAtLevel=1 -proc:none -d "$work" -cp "$libs/*" "$work/Client.java"
      mv -T "$work" "$classes"
    fi
    exec java -Xmx256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djdk.net.hosts.file=/etc/hosts \
      -cp "$classes:$libs/*" minos.Client "$@"
  - client
  - '{endpoints}'

client:
  command: [sh, -c, *client, client]
  shared: true
  supports: [cas, delete]
  modes:
    serial: {guarantee: linearizable}
    # It overlaps the quorum of every acknowledged write, but does not finish a Paxos round that is in progress.
    quorum: {guarantee: eventual, max-staleness: 1ms}
    # Hints are best effort. A replica still converges in the final checks, because the serial reads at its node repair it.
    one: {guarantee: eventual, role: node-local}
  environment:
    SOURCE: |
      package minos;

      import com.datastax.oss.driver.api.core.*;
      import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
      import com.datastax.oss.driver.api.core.context.DriverContext;
      import com.datastax.oss.driver.api.core.cql.*;
      import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
      import com.datastax.oss.driver.api.core.retry.*;
      import com.datastax.oss.driver.api.core.servererrors.*;
      import com.datastax.oss.driver.api.core.session.Request;
      import com.fasterxml.jackson.databind.*;
      import com.fasterxml.jackson.databind.node.ObjectNode;
      import java.io.*;
      import java.net.*;
      import java.util.*;
      import java.util.concurrent.*;

      public class Client {
          static final ObjectMapper JSON = new ObjectMapper();
          static final Map<InetSocketAddress, Coordinator> COORDINATORS = new ConcurrentHashMap<>();
          static final Map<Integer, Coordinator> CLIENTS = new ConcurrentHashMap<>();
          static final String CONFIG = """
                  datastax-java-driver {
                    basic.request.timeout = 10s
                    basic.load-balancing-policy.class = BasicLoadBalancingPolicy
                    advanced {
                      retry-policy.class = "minos.Client$NoRetries"
                      speculative-execution-policy.class = NoSpeculativeExecutionPolicy
                      reconnection-policy { class = ConstantReconnectionPolicy, base-delay = 200ms }
                      # With V5, the driver drops its connection when a lightweight transaction times out.
                      protocol.version = V4
                      metadata { schema.enabled = false, token-map.enabled = false }
                      timestamp-generator.class = ServerSideTimestampGenerator
                      netty { io-group.size = 1, admin-group.size = 1 }
                    }
                  }""";

          public record NoRetries(DriverContext context, String profile) implements RetryPolicy {
              static final RetryDecision NO = RetryDecision.RETHROW;
              public RetryDecision onReadTimeout(Request r, ConsistencyLevel l, int needed, int got, boolean data, int n) { return NO; }
              public RetryDecision onWriteTimeout(Request r, ConsistencyLevel l, WriteType t, int needed, int got, int n) { return NO; }
              public RetryDecision onUnavailable(Request r, ConsistencyLevel l, int needed, int alive, int n) { return NO; }
              public RetryDecision onRequestAborted(Request r, Throwable e, int n) { return NO; }
              public RetryDecision onErrorResponse(Request r, CoordinatorException e, int n) { return NO; }
              public void close() {}
          }

          /** One node, with a session that connects to no other. */
          static class Coordinator {
              final InetSocketAddress address;
              CqlSession session;

              Coordinator(InetSocketAddress address) {
                  this.address = address;
              }

              synchronized CqlSession session() throws IOException {
                  if (session == null) {
                      // A session that fails to open costs much more than a refused connection.
                      try (Socket socket = new Socket()) {
                          socket.connect(address, 1000);
                      }
                      session = CqlSession.builder().addContactPoint(address).withConfigLoader(DriverConfigLoader.fromString(CONFIG))
                              .withNodeDistanceEvaluator((node, dc) -> address.equals(node.getEndPoint().resolve()) ? null : NodeDistance.IGNORED)
                              .build();
                  }
                  return session;
              }

              ResultSet execute(String level, String cql, Object... values) throws IOException {
                  return session().execute(SimpleStatement.newInstance(cql, values)
                          .setConsistencyLevel(DefaultConsistencyLevel.valueOf(level.toUpperCase(Locale.ROOT))));
              }

              String read(String level, String key) throws IOException {
                  Row row = execute(level, "SELECT value FROM minos.registers WHERE key = ?", key).one();
                  return row == null ? null : row.getString(0);
              }

              boolean setIf(String key, String value, String column, String expected) throws IOException {
                  return execute("quorum", "UPDATE minos.registers SET value = ? WHERE key = ? IF " + column + " = ?",
                          value, key, expected).wasApplied();
              }
          }

          static ObjectNode handle(Coordinator node, JsonNode request) {
              String type = request.get("type").asText(), key = request.path("key").asText();
              ObjectNode ok = JSON.createObjectNode().put("type", type + "_ok");
              try {
                  return switch (type) {
                      case "read" -> ok.put("value", node.read(request.get("mode").asText(), key));
                      // A plain write bypasses Paxos and is ordered by a clock, so it must not share a key with lightweight
                      // transactions. These therefore have a condition, too, which always holds.
                      case "write", "delete" -> node.setIf(key, request.path("value").textValue(), "always_null", null)
                              ? ok : error(13, "always_null has a value");
                      case "cas" -> node.setIf(key, request.get("to").asText(), "value", request.path("from").textValue())
                              ? ok : error(22, "not applied");
                      default -> ok;
                  };
              } catch (Exception e) {
                  return error(isDefinite(e) ? 11 : 13, e.getClass().getSimpleName() + ": " + e.getMessage());
              }
          }

          /**
           * The driver's CqlRequestHandler reports NodeUnavailableException, or no error of any node, only if it had no
           * connection to write to. StorageProxy.doPaxos reports Unavailable at SERIAL before a round, and starts another
           * round only if every replica has refused its proposal. Unavailable at QUORUM can come from commitPaxos, after the
           * proposal was accepted. Then, as after any timeout, the next round on the key may complete the write.
           */
          static boolean isDefinite(Exception e) {
              return e instanceof AllNodesFailedException failed
                              && failed.getAllErrors().values().stream().flatMap(List::stream).allMatch(NodeUnavailableException.class::isInstance)
                      || e instanceof UnavailableException unavailable && unavailable.getConsistencyLevel().isSerial();
          }

          static ObjectNode error(int code, String text) {
              return JSON.createObjectNode().put("type", "error").put("code", code).put("text", text);
          }

          /** Only the setup creates the table: a client that did would hide its loss. */
          static void setUp(String[] endpoints) throws IOException {
              List<Coordinator> nodes = Arrays.stream(endpoints).map(endpoint -> URI.create("tcp://" + endpoint))
                      .map(uri -> new Coordinator(new InetSocketAddress(uri.getHost(), uri.getPort()))).toList();
              nodes.get(0).execute("all", "CREATE KEYSPACE IF NOT EXISTS minos WITH replication = "
                      + "{ 'class': 'SimpleStrategy', 'replication_factor': " + nodes.size() + " }");
              // A coordinator asks another replica if one is silent. By default, the delay follows recent latencies.
              nodes.get(0).execute("all", "CREATE TABLE IF NOT EXISTS minos.registers (key text PRIMARY KEY, value text, always_null text)"
                      + " WITH speculative_retry = '50ms' AND additional_write_policy = '50ms'");
              // Paxos takes a majority of the replicas that the coordinator knows, so each node must know all.
              for (Coordinator node : nodes) node.read("all", "status");
          }

          public static void main(String[] arguments) throws IOException {
              if (arguments.length > 0) {
                  try {
                      setUp(arguments[0].split(","));
                      System.exit(0);
                  } catch (Exception e) {
                      System.err.println(e);
                      System.exit(1);
                  }
              }
              ExecutorService threads = Executors.newCachedThreadPool();
              var out = new PrintStream(System.out, true, "UTF-8");
              var in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
              for (String line; (line = in.readLine()) != null; ) {
                  JsonNode request = JSON.readTree(line);
                  int client = request.get("client").asInt();
                  String type = request.get("type").asText();
                  if (type.equals("init")) {
                      var address = new InetSocketAddress(request.get("host").asText(), request.get("port").asInt());
                      CLIENTS.put(client, COORDINATORS.computeIfAbsent(address, Coordinator::new));
                  }
                  Coordinator node = type.equals("close") ? CLIENTS.remove(client) : CLIENTS.get(client);
                  threads.execute(() -> out.println(handle(node, request).put("in_reply_to", request.get("msg_id").asLong())));
              }
              System.exit(0);
          }
      }
