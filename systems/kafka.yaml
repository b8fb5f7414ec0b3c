# yaml-language-server: $schema=system.schema.json
# Tested with Apache Kafka 4.4.0. Set KAFKA_HOME to an installation, or download its jars from Maven Central:
#   mvn -f systems/kafka.pom.xml
#   ./minos run --system kafka isolated-leader
name: kafka
description: Three Kafka brokers in KRaft mode and one partition; sends with acks=all and acks=1 side by side.
# The partition needs two of its three replicas, however many brokers there are. Kafka does not sync a record before it
# acknowledges it (manual, "Application vs. OS Flush Management").
promises: {tolerates: 1, survives: [failover, crash]}
driver: process
compose: {port: 9092}
nodes: 3
# Brokers advertise their addresses.
network: namespace
ports: {client: client, peer: [broker, controller]}
peers: {each: '{number}@{controller}'}
program: java
requires:
  - sh
  - -c
  - 'ls "${KAFKA_HOME:-$HOME/.cache/minos/kafka}"/libs/kafka_2*.jar && command -v javac # see docs/reference/system.md'
environment:
  # Several small JVMs share a few cores. An installation logs with Log4j, the download with slf4j-simple.
  FLAGS: >-
    -Xmx400m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djdk.net.hosts.file=/etc/hosts
    -Dlog4j2.level=INFO -Dorg.slf4j.simpleLogger.showDateTime=true -Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS
init: [sh, -c, &java 'exec java $FLAGS -cp "${KAFKA_HOME:-$HOME/.cache/minos/kafka}/libs/*" "$@"', java,
       kafka.tools.StorageTool, format, --cluster-id, AAAAAAAAAAAAAAAAAAAAZA, --config, server.properties]
command: [sh, -c, *java, java, kafka.Kafka, server.properties]
files:
  server.properties: |
    node.id={number}
    process.roles=broker,controller
    log.dirs={data}
    listeners=CLIENT://{client},BROKER://{broker},CONTROLLER://{controller}
    listener.security.protocol.map=CLIENT:PLAINTEXT,BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=BROKER
    controller.listener.names=CONTROLLER
    controller.quorum.voters={peers}
    # With the defaults, a failover takes 9 s and the removal of a follower from the in-sync replicas 30 s.
    broker.heartbeat.interval.ms=500
    broker.session.timeout.ms=3000
    replica.lag.time.max.ms=3000
    # The default is 128 MiB, and no topic is compacted.
    log.cleaner.dedupe.buffer.size=4194304

write-modes:
  acks-all: {guarantee: durable}
  acks-1: {guarantee: none, client: {environment: {ACKS: '1'}}}

setup:
  - sh
  - -c
  - &client |
    set -e
    SOURCE=${SOURCE:-$0}
    libs=${KAFKA_HOME:-$HOME/.cache/minos/kafka}/libs
    [ -d "$libs" ] || { echo "The client needs Kafka's jars: set KAFKA_HOME (docs/reference/system.md)." >&2; exit 1; }
    classes=$HOME/.cache/minos/kafka-client-$( (ls "$libs"; printf %s "$SOURCE") | cksum | cut -d' ' -f1)
    if [ ! -d "$classes" ]; then
      # Only the setup has the time to compile. Minos starts the clients again.
      [ "$2" = setup ] || { echo "The setup has not compiled the client yet." >&2; exit 1; }
      work=$classes.$$
      trap 'rm -rf "$work"' EXIT
      mkdir -p "$work"
      printf %s "$SOURCE" >"$work/Client.java"
      javac -J-XX:+IgnoreUnrecognizedVMOptions -J-XX:TieredStopAtLevel=1 --release 17 -proc:none -cp "$libs/*" "$work/Client.java"
      mv -T "$work" "$classes"
    fi
    exec java -Xmx256m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djdk.net.hosts.file="${MINOS_HOSTS:-/etc/hosts}" \
      -Dorg.slf4j.simpleLogger.defaultLogLevel=error -cp "$classes:$libs/*" Client "$@"
  - client
  - '{endpoints}'
  - setup

client:
  command: [sh, -c, *client, client, '{endpoints}']
  shared: true
  supports: [log, log-only, leader]
  modes:
    # A consumer gets the records below the leader's high watermark.
    committed: {guarantee: none, role: strongest}
  environment:
    ACKS: all
    SOURCE: &source |
      import com.fasterxml.jackson.databind.*;
      import com.fasterxml.jackson.databind.node.*;
      import java.io.*;
      import java.net.*;
      import java.nio.ByteBuffer;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;
      import org.apache.kafka.clients.admin.*;
      import org.apache.kafka.clients.consumer.*;
      import org.apache.kafka.clients.producer.*;
      import org.apache.kafka.common.TopicPartition;
      import org.apache.kafka.common.errors.NotEnoughReplicasException;
      import org.apache.kafka.common.errors.TopicExistsException;
      import org.apache.kafka.common.message.MetadataResponseData;
      import org.apache.kafka.common.protocol.ApiKeys;
      import org.apache.kafka.common.requests.*;
      import org.apache.kafka.common.serialization.*;

      /** All logs share one partition, whose leader the faults aim at. A log is the records with one key. */
      public class Client {
          static final TopicPartition PARTITION = new TopicPartition("minos", 0);
          static final Duration WAIT = Duration.ofSeconds(2);
          static final ObjectMapper JSON = new ObjectMapper();
          static final Map<Integer, InetSocketAddress> NODES = new ConcurrentHashMap<>();
          static final Deque<Consumer<String, Long>> IDLE = new ConcurrentLinkedDeque<>();
          static String endpoints;
          static int producers;
          static Producer<String, Long> producer;

          static Map<String, Object> config(Map<String, Object> own) {
              Map<String, Object> all = new HashMap<>(own);
              all.putAll(Map.of("bootstrap.servers", endpoints, "request.timeout.ms", 2000, "metadata.max.age.ms", 1000,
                      "enable.metrics.push", false, "metric.reporters", ""));
              return all;
          }

          /**
           * A producer can keep getting its metadata from an isolated leader, which would look like an outage of the
           * cluster. One that has failed is therefore replaced by one that asks the next broker first.
           */
          static synchronized Producer<String, Long> producer(Producer<String, Long> failed) {
              if (producer == failed) {
                  if (failed != null) new Thread(() -> failed.close(WAIT)).start();
                  String[] brokers = endpoints.split(",");
                  var config = config(Map.of("acks", System.getenv("ACKS"), "retries", 0, "linger.ms", 0,
                          "enable.idempotence", false, "max.block.ms", 2000, "delivery.timeout.ms", 2000));
                  config.put("bootstrap.servers", brokers[producers++ % brokers.length]);
                  producer = new KafkaProducer<>(config, new StringSerializer(), new LongSerializer());
              }
              return producer;
          }

          /**
           * Without retries, two failures are definite. KafkaProducer.doSend calls back on the caller's thread if it has
           * not queued the record, and the broker checks for NOT_ENOUGH_REPLICAS before it appends. After any other, such
           * as NOT_LEADER_OR_FOLLOWER or an expired batch, the record may be in the log.
           */
          static ObjectNode send(String key, long message) throws Exception {
              Thread caller = Thread.currentThread();
              var response = new CompletableFuture<ObjectNode>();
              Producer<String, Long> used = producer(null);
              used.send(new ProducerRecord<>(PARTITION.topic(), 0, key, message), (stored, e) -> response.complete(
                      e == null ? ok("send").put("offset", stored.offset())
                              : error(Thread.currentThread() == caller || e instanceof NotEnoughReplicasException ? 11 : 13, e)));
              if (!response.get().has("offset")) producer(used);
              return response.get();
          }

          /** The response is empty only if the log has nothing up to the high watermark. */
          static ObjectNode poll(String key, long from) throws TimeoutException {
              Consumer<String, Long> consumer = IDLE.poll();
              if (consumer == null) {
                  consumer = new KafkaConsumer<>(config(Map.of("auto.offset.reset", "none", "fetch.max.wait.ms", 0,
                          "allow.auto.create.topics", false)), new StringDeserializer(), new LongDeserializer());
                  consumer.assign(List.of(PARTITION));
              }
              try {
                  ObjectNode response = ok("poll");
                  ArrayNode log = response.putObject("msgs").putArray(key);
                  long end = consumer.endOffsets(List.of(PARTITION), WAIT).get(PARTITION);
                  long deadline = System.nanoTime() + WAIT.toNanos();
                  consumer.seek(PARTITION, from);
                  for (long next = from; next < end && log.size() < 500; next = consumer.position(PARTITION, WAIT)) {
                      if (System.nanoTime() - deadline > 0) throw new TimeoutException("at offset " + next + " of " + end);
                      for (var record : consumer.poll(Duration.ofMillis(100))) {
                          if (key.equals(record.key())) log.addArray().add(record.offset()).add(record.value());
                      }
                  }
                  return response;
              } finally {
                  IDLE.push(consumer);
              }
          }

          /** This broker's own view. An Admin client would ask any broker. */
          static MetadataResponseData view(InetSocketAddress node) throws IOException {
              var header = new RequestHeader(ApiKeys.METADATA, (short) 9, "minos", 1);
              ByteBuffer request = new MetadataRequest.Builder(List.of(PARTITION.topic()), false)
                      .build(header.apiVersion()).serializeWithHeader(header);
              try (Socket socket = new Socket()) {
                  socket.connect(node, 800);
                  socket.setSoTimeout(800);
                  socket.getOutputStream().write(
                          ByteBuffer.allocate(4 + request.remaining()).putInt(request.remaining()).put(request).array());
                  var in = new DataInputStream(socket.getInputStream());
                  var body = ByteBuffer.wrap(in.readNBytes(in.readInt()));
                  return ((MetadataResponse) AbstractResponse.parseResponse(body, header)).data();
              }
          }

          /** In a Compose project, brokers advertise the names of their containers. */
          static String address(String host, int port) {
              InetAddress found = new InetSocketAddress(host, port).getAddress();
              boolean isGiven = List.of(endpoints.split(",")).contains(host + ":" + port);
              return (isGiven || found == null ? host : found.getHostAddress()) + ":" + port;
          }

          static ObjectNode status(InetSocketAddress node) throws IOException {
              String id = node.getHostString() + ":" + node.getPort();
              ObjectNode status = ok("status").put("id", id).put("ready", false);
              MetadataResponseData view = view(node);
              for (var partition : view.topics().find(PARTITION.topic()).partitions()) {
                  status.put("term", partition.leaderEpoch());
                  for (var broker : view.brokers()) {
                      String address = address(broker.host(), broker.port());
                      if (broker.nodeId() == partition.leaderId()) status.put("leader", address);
                      if (address.equals(id)) status.put("ready", partition.isrNodes().contains(broker.nodeId()));
                  }
              }
              return status;
          }

          static ObjectNode handle(JsonNode request) {
              int client = request.path("client").asInt();
              try {
                  switch (request.get("type").asText()) {
                      case "init" -> NODES.put(client, new InetSocketAddress(request.get("host").asText(), request.get("port").asInt()));
                      case "close" -> NODES.remove(client);
                      case "status" -> { return status(NODES.get(client)); }
                      case "send" -> { return send(request.get("key").asText(), request.get("msg").asLong()); }
                      default -> {
                          String key = request.get("offsets").fieldNames().next();
                          return poll(key, request.get("offsets").get(key).asLong());
                      }
                  }
                  return ok(request.get("type").asText());
              } catch (Exception e) {
                  return error(13, e);
              }
          }

          static ObjectNode ok(String type) {
              return JSON.createObjectNode().put("type", type + "_ok");
          }

          static ObjectNode error(int code, Exception e) {
              return JSON.createObjectNode().put("type", "error").put("code", code)
                      .put("text", e.getClass().getSimpleName() + ": " + e.getMessage());
          }

          /** Only the setup creates the topic: a client that did would hide its loss. */
          static void setUp() throws Exception {
              Set<String> given = new TreeSet<>(List.of(endpoints.split(","))), advertised = new TreeSet<>();
              URI first = URI.create("tcp://" + given.iterator().next());
              view(new InetSocketAddress(first.getHost(), first.getPort())).brokers()
                      .forEach(broker -> advertised.add(address(broker.host(), broker.port())));
              // The client follows advertised addresses, and one such as localhost:9092 could be another cluster.
              if (!advertised.equals(given)) {
                  System.err.println("The brokers must advertise " + given + ", not " + advertised + ".");
                  System.exit(1);
              }
              int replicas = given.size();
              try (Admin admin = Admin.create(config(Map.of()))) {
                  admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) replicas)
                          .configs(Map.of("min.insync.replicas", String.valueOf(replicas / 2 + 1))))).all().get();
              } catch (ExecutionException e) {
                  if (!(e.getCause() instanceof TopicExistsException)) throw e;
              }
          }

          /** Takes the broker out of the replicas, puts it back, or makes it the preferred leader and elects it. */
          static void reassign(String task, int broker) throws Exception {
              try (Admin admin = Admin.create(config(Map.of("default.api.timeout.ms", 5000)))) {
                  List<Integer> replicas = new ArrayList<>(List.of(1, 2, 3));
                  replicas.remove((Integer) broker);
                  if (!task.equals("remove")) replicas.add(task.equals("lead") ? 0 : 2, broker);
                  admin.alterPartitionReassignments(Map.of(PARTITION, Optional.of(new NewPartitionReassignment(replicas)))).all().get();
                  while (!admin.listPartitionReassignments().reassignments().get().isEmpty()) Thread.sleep(100);
                  if (task.equals("lead")) admin.electLeaders(org.apache.kafka.common.ElectionType.PREFERRED, Set.of(PARTITION)).all().get();
              }
          }

          public static void main(String[] arguments) throws Exception {
              PrintStream out = System.out;
              System.setOut(System.err); // Log4j writes to stdout.
              endpoints = arguments[0];
              if (arguments.length > 2) {
                  reassign(arguments[1], Integer.parseInt(arguments[2]));
                  return;
              }
              if (arguments.length > 1) {
                  setUp();
                  return;
              }
              ExecutorService threads = Executors.newCachedThreadPool();
              var in = new BufferedReader(new InputStreamReader(System.in));
              for (String line; (line = in.readLine()) != null; ) {
                  JsonNode request = JSON.readTree(line);
                  threads.execute(() -> out.println(handle(request).put("in_reply_to", request.get("msg_id").asLong())));
              }
              System.exit(0);
          }
      }

# These lack the client's environment, so the script gets its source as $0. A Compose project has its own broker ids.
operations:
  move-leader:
    at: follower
    compose: false
    command: [sh, -c, *client, *source, '{leader-client}', lead, '{number}']
    new-leader: true
    timeout: 60s
  # The broker deletes its replica, and later copies the partition again.
  remove-replica:
    at: follower
    compose: false
    command: [sh, -c, *client, *source, '{leader-client}', remove, '{number}']
    undo:
      command: [sh, -c, *client, *source, '{leader-client}', add, '{number}']
    timeout: 60s
