package dev.minos.drivers.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.fault.internal.process.GracefulStop;
import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A service of a resolved Compose file. Reads the short and the long syntax, since podman-compose keeps both. */
record Service(String name, ObjectNode json) {
    static final String COMPLETED = "service_completed_successfully";
    static final String HEALTHY = "service_healthy";
    private static final String STARTED = "service_started";
    private static final String SERVICE = "service:";

    Duration stopGracePeriod() {
        JsonNode period = json.path("stop_grace_period");
        if (period.isMissingNode() || period.isNull()) {
            return GracefulStop.DEFAULT.within();
        }
        return Durations.parse(period.asText().replaceFirst("^\\d+$", "$0s"));
    }

    /** The image, or what it is built from. */
    String image() {
        return json.hasNonNull("image")
                ? json.path("image").asText()
                : json.path("build").toString();
    }

    int replicas() {
        return json.path("scale").asInt(json.path("deploy").path("replicas").asInt(1));
    }

    /** The service whose network namespace it shares; null if it has its own. */
    @Nullable
    String networkOwner() {
        String mode = json.path("network_mode").asText("");
        return mode.startsWith(SERVICE) ? mode.substring(SERVICE.length()) : null;
    }

    boolean hasAddress() {
        return networkOwner() == null && !json.path("network_mode").asText("").equals("none");
    }

    /** The condition on each service that must be met before this one starts. */
    Map<String, String> dependencies() {
        Map<String, String> conditions = new LinkedHashMap<>();
        Stream.ofNullable(networkOwner()).forEach(owner -> conditions.put(owner, STARTED));
        texts(json.path("links")).forEach(link -> conditions.put(link.split(":", 2)[0], STARTED));
        JsonNode declared = json.path("depends_on");
        names(declared)
                .forEach(other -> conditions.put(
                        other, declared.path(other).path("condition").asText(STARTED)));
        return conditions;
    }

    /** Whether its restart policy starts it again after this exit code. */
    boolean restartsAfter(int code) {
        String policy = json.path("restart")
                .asText(json.at("/deploy/restart_policy/condition").asText("no"));
        return Set.of("always", "unless-stopped", "any").contains(policy)
                || (policy.startsWith("on-failure") && code != 0);
    }

    /** The container's ports under {@code ports} and {@code expose}, each with its published number or 0. */
    Map<Integer, Integer> ports() {
        Map<Integer, Integer> ports = new LinkedHashMap<>();
        for (JsonNode entry : Stream.of("ports", "expose")
                .flatMap(key -> elements(json.path(key)).stream())
                .toList()) {
            String text = entry.isObject()
                    ? entry.path("published").asText("") + ":"
                            + entry.path("target").asText()
                    : ":" + entry.asText();
            List<String> parts = List.of(text.replaceFirst("/\\w+$", "").split(":", -1));
            List<Integer> published = range(parts.get(parts.size() - 2));
            List<Integer> targets = range(parts.get(parts.size() - 1));
            for (int i = 0; i < targets.size(); i++) {
                ports.putIfAbsent(targets.get(i), i < published.size() ? published.get(i) : 0);
            }
        }
        return ports;
    }

    private static List<Integer> range(String text) {
        if (!text.matches("\\d{1,5}(-\\d{1,5})?")) {
            return List.of();
        }
        String[] ends = text.split("-", -1);
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                .boxed()
                .toList();
    }

    /** Entrypoint and command. */
    String commandLine() {
        return String.join(" ", Commands.concat(texts(json.path("entrypoint")), texts(json.path("command"))));
    }

    /** The variables under {@code environment}. */
    Map<String, String> environment() {
        Map<String, String> variables = new LinkedHashMap<>();
        JsonNode given = json.path("environment");
        for (String entry : names(given)) {
            String[] pair = entry.split("=", 2);
            variables.put(
                    pair[0], pair.length == 2 ? pair[1] : given.path(entry).asText(""));
        }
        return variables;
    }

    /** Its command line and variables, to search in. podman-compose leaves those of {@code env_file} in their files. */
    String settings() {
        StringBuilder text = new StringBuilder(commandLine());
        environment()
                .forEach((name, value) ->
                        text.append('\n').append(name).append('=').append(value));
        for (String file : texts(json.path("env_file"))) {
            try {
                text.append('\n').append(Files.readString(Path.of(file)).replaceAll("(?m)^\\s*#.*", ""));
            } catch (IOException e) {
                // Compose reports it.
            }
        }
        return text.toString();
    }

    /** The node id in its command line or environment; otherwise the service's name. */
    String id() {
        Matcher given = Pattern.compile("(?:(?<!\\S)--?(?:node-id|node|id|name)[= ]|NODE_ID=)([\\w.-]+)")
                .matcher(settings());
        return given.find() ? given.group(1) : name;
    }

    /** Whether its command line or environment has this as a whole word. */
    boolean mentions(String word) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(word) + "(?![\\w-]|\\.\\w)")
                .matcher(settings())
                .find();
    }

    /** Its mounts, which {@link ComposeFile} has put into the long syntax. */
    List<ObjectNode> mounts() {
        return elements(json.path("volumes")).stream()
                .map(ObjectNode.class::cast)
                .toList();
    }

    static List<JsonNode> elements(JsonNode list) {
        return list.isValueNode() && !list.isNull()
                ? List.of(list)
                : StreamSupport.stream(list.spliterator(), false).toList();
    }

    /** The entries of a list, or a single value. */
    static List<String> texts(JsonNode list) {
        return elements(list).stream().map(JsonNode::asText).toList();
    }

    /** The keys of a mapping, or the entries of a list. */
    static List<String> names(JsonNode node) {
        List<String> keys = new ArrayList<>();
        node.fieldNames().forEachRemaining(keys::add);
        return node.isObject() ? keys : texts(node);
    }

    /** Rewrites every text in a tree, in place. */
    static JsonNode rewrite(JsonNode node, UnaryOperator<String> rewrite) {
        if (node instanceof ObjectNode object) {
            names(object).forEach(key -> object.set(key, rewrite(object.get(key), rewrite)));
        } else if (node instanceof ArrayNode array) {
            IntStream.range(0, array.size()).forEach(i -> array.set(i, rewrite(array.get(i), rewrite)));
        }
        return node.isTextual() ? TextNode.valueOf(rewrite.apply(node.asText())) : node;
    }
}
