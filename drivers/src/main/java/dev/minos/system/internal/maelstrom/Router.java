package dev.minos.system.internal.maelstrom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.fault.Link;
import dev.minos.system.internal.message.Json;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages between nodes, clients and services. Faults and latency follow the real sender of a message, whatever
 * its {@code src} says. Thread-safe; receivers are called on the network's one thread and must not block.
 */
final class Router {
    private static final Pattern CLIENT = Pattern.compile("c\\d+");

    private final List<String> nodes;
    private final MessageNetwork network;
    private final Trace trace;
    private final Map<String, Service> services;
    private final Map<String, Consumer<Message>> receivers = new ConcurrentHashMap<>();
    private final AtomicLong messages = new AtomicLong();
    private final AtomicLong clients = new AtomicLong();
    private final AtomicLong ofClients = new AtomicLong();
    private final AtomicLong ofServers = new AtomicLong();

    Router(List<String> nodes, MessageNetwork network, SplittableRandom random, Trace trace) {
        this.nodes = List.copyOf(nodes);
        this.network = network;
        this.trace = trace;
        this.services = Service.all(random);
        services.forEach((name, service) -> receivers.put(name, request -> serve(service, request)));
    }

    List<String> nodes() {
        return nodes;
    }

    MessageCounts counts() {
        return new MessageCounts(ofClients.get(), ofServers.get());
    }

    void attach(String node, Consumer<Message> receiver) {
        receivers.put(node, receiver);
    }

    /** Returns the name of the new client. */
    String openClient(Consumer<Message> receiver) {
        String name = "c" + clients.incrementAndGet();
        receivers.put(name, receiver);
        return name;
    }

    /** Messages to it are dropped from now on. */
    void closeClient(String name) {
        receivers.remove(name);
    }

    /** A message that the caller delivers itself, ahead of all others. */
    Message direct(String client, String node, JsonNode body) {
        Message message = message(client, node, body);
        trace.sent(message);
        trace.received(message);
        return message;
    }

    private Message message(String src, String dest, JsonNode body) {
        (src.startsWith("c") || dest.startsWith("c") ? ofClients : ofServers).incrementAndGet();
        return new Message(messages.getAndIncrement(), src, dest, body);
    }

    void fromClient(String client, String node, JsonNode body) {
        network.carryAtOnce(delivery(message(client, node, body)));
    }

    /** Sends a line of a node's stdout. Returns null, or what completes "wrote" if the line is not a valid message. */
    @Nullable
    String fromNode(String node, String line) {
        ObjectNode json = Json.parse(line);
        if (json == null) {
            return "a line to stdout that is not a JSON object (logs belong on stderr)";
        }
        String dest = json.path("dest").textValue();
        if (dest == null || !json.has("body")) {
            return "a message without " + (dest == null ? "a string as its 'dest'" : "a 'body'");
        }
        boolean toClient = CLIENT.matcher(dest).matches();
        if (!toClient && !nodes.contains(dest) && !services.containsKey(dest)) {
            return "a message whose 'dest' is no node, client or service";
        }
        String src = json.path("src").asText("");
        Runnable delivery = delivery(message(src.isEmpty() ? node : src, dest, json.path("body")));
        if (toClient) {
            network.carryAtOnce(delivery);
        } else if (dest.equals(node) || services.containsKey(dest)) {
            network.carry(delivery);
        } else {
            network.carry(new Link(node, dest), line.length(), delivery);
        }
        return null;
    }

    private void serve(Service service, Message request) {
        ObjectNode body = service.handle(request.src(), request.body());
        body.set("in_reply_to", request.body().get("msg_id"));
        Runnable delivery = delivery(message(/* src= */ request.dest(), /* dest= */ request.src(), body));
        if (CLIENT.matcher(request.src()).matches()) {
            network.carryAtOnce(delivery);
        } else if (!services.containsKey(request.src())) { // Services would respond to each other for ever.
            network.carry(delivery);
        }
    }

    private Runnable delivery(Message message) {
        trace.sent(message);
        return () -> {
            Consumer<Message> receiver = receivers.get(message.dest());
            if (receiver != null) {
                trace.received(message);
                receiver.accept(message);
            }
        };
    }
}
