package dev.minos.drivers.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.drivers.message.Json;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages between nodes, clients and services. Faults and latency follow the real sender of a message, whatever
 * its {@code src} says. Thread-safe; receivers are called one at a time and must not block.
 */
final class Router {
    private final List<String> nodes;
    private final MessageNetwork network;
    private final Journal journal;
    private final Activity activity;
    private final Map<String, MaelstromService> services;
    private final Map<String, Consumer<Message>> receivers = new ConcurrentHashMap<>();
    private final AtomicLong messages = new AtomicLong();
    private final AtomicLong clients = new AtomicLong();
    private final AtomicLong ofClients = new AtomicLong();
    private final AtomicLong ofServers = new AtomicLong();

    Router(List<String> nodes, MessageNetwork network, SplittableRandom random, Journal journal) {
        this.nodes = List.copyOf(nodes);
        this.network = network;
        this.journal = journal;
        this.activity = new Activity(nodes, System.nanoTime());
        this.services = MaelstromService.all(random);
        services.forEach((name, service) -> receivers.put(name, recorded(request -> serve(service, request))));
    }

    List<String> nodes() {
        return nodes;
    }

    String busiest() {
        return activity.busiest();
    }

    MessageCounts counts() {
        return new MessageCounts(ofClients.get(), ofServers.get());
    }

    /** The receiver tells the journal what becomes of each message. */
    void attach(String node, Consumer<Message> receiver) {
        receivers.put(node, receiver);
    }

    /** Returns the name of the new client. */
    String openClient(Consumer<Message> receiver) {
        String name = "c" + clients.incrementAndGet();
        receivers.put(name, recorded(receiver));
        return name;
    }

    private Consumer<Message> recorded(Consumer<Message> receiver) {
        return message -> {
            journal.delivered(message, System.nanoTime());
            receiver.accept(message);
        };
    }

    /** Messages to it are dropped from now on. */
    void closeClient(String name) {
        receivers.remove(name);
    }

    /** A request that the caller delivers itself, ahead of all others. */
    Message direct(String client, String node, JsonNode body) {
        return message(journal.origin(client), client, node, body);
    }

    private Message message(Message.Origin origin, String src, String dest, JsonNode body) {
        (src.startsWith("c") || dest.startsWith("c") ? ofClients : ofServers).incrementAndGet();
        Message message = Message.of(messages.getAndIncrement(), origin, src, dest, body);
        journal.sent(message);
        return message;
    }

    void fromClient(String client, String node, JsonNode body) {
        network.carryAtOnce(direct(client, node, body), this::deliver);
    }

    /**
     * Sends a line of a node's stdout, which was read at {@code nanos}. Returns null, or what completes "wrote" if the line
     * is not a valid message.
     */
    @Nullable
    String fromNode(String node, String line, long nanos) {
        ObjectNode json = Json.parse(line);
        if (json == null) {
            return Json.beginsWithObject(line)
                    ? "a message and more on one line of stdout (write each message and its newline at once, under a lock if there are threads)"
                    : "a line to stdout that is not a JSON object (logs belong on stderr)";
        }
        String dest = json.path("dest").textValue();
        if (dest == null || !json.has("body")) {
            return "a message without " + (dest == null ? "a string as its 'dest'" : "a 'body'");
        }
        boolean toClient = isClient(dest);
        if (!toClient && !nodes.contains(dest) && !services.containsKey(dest)) {
            return "a message whose 'dest' is no node, client or service";
        }
        String src = json.path("src").asText("");
        Message message =
                message(new Message.Origin(node, nanos, -1), src.isEmpty() ? node : src, dest, json.path("body"));
        if (toClient) {
            network.carryAtOnce(message, this::deliver);
        } else if (dest.equals(node) || services.containsKey(dest)) {
            network.carry(message, this::deliver);
        } else {
            network.carryOnLink(message, this::deliverOnLink, journal::dropped);
        }
        return null;
    }

    /** Blocks while too many messages are in flight. */
    void awaitRoom() {
        network.awaitRoom();
    }

    private static boolean isClient(String name) {
        return name.length() > 1
                && name.charAt(0) == 'c'
                && name.chars().skip(1).allMatch(c -> c >= '0' && c <= '9');
    }

    private void serve(MaelstromService service, Message request) {
        JsonNode asked = request.body();
        Message.Origin origin = new Message.Origin(request.dest(), System.nanoTime(), -1);
        ObjectNode body = service.handle(request.src(), asked);
        body.set("in_reply_to", asked.get("msg_id"));
        Message response = message(origin, /* src= */ request.dest(), /* dest= */ request.src(), body);
        if (isClient(request.src())) {
            network.carryAtOnce(response, this::deliver);
        } else if (!services.containsKey(request.src())) { // Services would respond to each other for ever.
            network.carry(response, this::deliver);
        }
    }

    private void deliverOnLink(Message message) {
        activity.delivered(message.origin().sender(), message.dest(), System.nanoTime());
        deliver(message);
    }

    private void deliver(Message message) {
        Consumer<Message> receiver = receivers.get(message.dest());
        if (receiver == null) {
            journal.dropped(message, "no receiver");
        } else {
            receiver.accept(message);
        }
    }
}
