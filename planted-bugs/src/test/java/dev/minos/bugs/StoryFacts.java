package dev.minos.bugs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the lines of a story against the raw files of a run of three nodes, without the classes that read them. */
final class StoryFacts {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long ROUNDING_NANOS = 5_000_001;
    private static final String NODES = "(n\\d(?:(?:,| and) n\\d)*)";
    private static final String OPERATION =
            "(?<node>n\\d)(?<leader>, the leader,)? (?<verb>acknowledges|rejects|is sent|returns) (?<what>.*)";
    private static final Map<String, String> FAULTS =
            Map.of("killed", "kill", "paused", "pause", "power", "unsync-drop");

    private final Path run;
    private final List<JsonNode> faults;
    private final List<JsonNode> statuses;
    private final Map<Integer, Call> calls = new HashMap<>();

    private record Call(JsonNode request, JsonNode response) {
        long from() {
            return time(request);
        }

        long to() {
            return time(response);
        }

        String node() {
            return (response.has("node") ? response : request).path("node").asText();
        }
    }

    StoryFacts(Path run) throws IOException {
        this.run = run;
        faults = lines("faults.jsonl");
        statuses = lines("status.jsonl");
        Map<Integer, JsonNode> open = new HashMap<>();
        for (JsonNode event : lines("history.jsonl")) {
            JsonNode request = open.remove(event.path("process").asInt());
            if (request == null) {
                open.put(event.path("process").asInt(), event);
            } else {
                calls.put(request.path("index").asInt(), new Call(request, event));
            }
        }
    }

    /** Fails if the line is untrue, or of a form that this class does not know. */
    void check(long nanos, String text) throws IOException {
        List<JsonNode> processes = lines("processes.jsonl");
        List<JsonNode> events = lines("events.jsonl");
        boolean isKnown = ifIs(text, OPERATION, line -> operation(nanos, line))
                || ifIs(
                        text,
                        "(n\\d) reports that it leads in term (\\d+)(; it was .* during that write)?",
                        line -> assertTrue(leads(latest(line.group(1), nanos), line.group(2))))
                || ifIs(text, "(n\\d) reports term (\\d+), after term (\\d+)", line -> lowerTerm(nanos, line))
                || ifIs(
                        text,
                        "(n\\d) exits with code (\\d+)",
                        line -> some(
                                processes,
                                exit -> near(nanos, time(exit))
                                        && is(exit, "node", line.group(1))
                                        && is(exit, "code", line.group(2))))
                || ifIs(
                        text,
                        "(n\\d) logs a crash",
                        line -> assertTrue(log(line.group(1)).contains("Traceback")))
                || ifIs(
                        text,
                        "(n\\d) receives a snapshot",
                        line -> some(
                                events,
                                event -> near(nanos, time(event))
                                        && is(event, "node", line.group(1))
                                        && is(event, "event", "snapshot")))
                || ifIs(text, NODES + " (?:is|are) cut off from " + NODES, line -> partition(nanos, line))
                || ifIs(
                        text,
                        NODES + " (?:is|are|loses?) (killed|paused|power).*",
                        line -> step(nanos, "installed", FAULTS.getOrDefault(line.group(2), ""), line.group(1)))
                || ifIs(
                        text,
                        NODES + " (restart|resume)s?",
                        line -> step(
                                nanos,
                                "healed",
                                line.group(2).equals("resume") ? "pause" : "kill|unsync-drop",
                                line.group(1)))
                || ifIs(text, "the partition heals", line -> step(nanos, "healed", "isolate|partition|cut", ""))
                || ifIs(text, "fault: (.*)", line -> step(nanos, "installed", "\\S+", line.group(1)));
        assertTrue(isKnown, "a line of an unknown form");
    }

    private void step(long nanos, String phase, String kinds, String nodes) {
        some(
                faults,
                step -> is(step, "phase", phase)
                        && step.path("fault").asText().matches("(" + kinds + ") .*")
                        && begun(step) - ROUNDING_NANOS <= nanos
                        && nanos <= time(step) + ROUNDING_NANOS
                        && nodes(step.path("nodes").toString()).containsAll(nodes(nodes)));
    }

    private void partition(long nanos, Matcher line) {
        for (String away : nodes(line.group(1))) {
            for (String other : nodes(line.group(2))) {
                some(
                        faults,
                        step -> is(step, "phase", "installed")
                                && near(nanos, begun(step))
                                && step.path("links").toString().contains(away + ">" + other));
            }
        }
    }

    private static List<String> nodes(String text) {
        return Pattern.compile("n\\d")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private void operation(long nanos, Matcher line) {
        String verb = line.group("verb");
        String type = Map.of("is sent", "info", "rejects", "fail").getOrDefault(verb, "ok");
        Call call = calls.values().stream()
                .filter(one -> is(one.response, "type", type) && one.node().equals(line.group("node")))
                .filter(one -> nanos == (type.equals("info") ? one.from() : one.to()))
                .findFirst()
                .orElseGet(() -> fail("no record proves it"));
        String what = line.group("what");
        String key = call.request.path("key").asText();
        if (is(call.request, "f", "read")) {
            String value = call.response.path("value").isTextual()
                    ? call.response.path("value").toString()
                    : "no value";
            assertTrue(
                    what.startsWith(verb.equals("returns") ? value + " for " + key : "the read of " + key),
                    call::toString);
        } else {
            assertTrue(what.contains(key), call::toString);
            assertTrue(
                    !is(call.request, "f", "write") || what.startsWith(key + " = " + call.request.path("value")),
                    call::toString);
        }
        if (line.group("leader") != null) {
            assertTrue(is(latest(call.node(), call.from()), "role", "leader"));
        }
        if (what.contains("reaches no majority")) {
            assertTrue(Stream.of("n1", "n2", "n3")
                    .allMatch(other -> other.equals(call.node()) || isAway(other, call.node(), call)));
        }
        ifIs(what, ".* (?:without any fsync|after an fsync on only (n\\d)).*", claim -> fsyncs(call, claim.group(1)));
    }

    private void fsyncs(Call write, String only) {
        Set<String> synced = new TreeSet<>();
        for (Map.Entry<String, JsonNode> node : read("fsyncs.json").properties()) {
            node.getValue().forEach(nanos -> {
                if (write.from() <= nanos.asLong() && nanos.asLong() <= write.to()) {
                    synced.add(node.getKey());
                }
            });
        }
        assertEquals(only == null ? Set.of() : Set.of(only), synced);
    }

    /** Returns whether a fault kept a node down, or cut it off from another, during the whole call. */
    private boolean isAway(String node, String from, Call call) {
        return faults.stream()
                .filter(step -> is(step, "phase", "installed") && time(step) <= call.from())
                .filter(step -> healing(step).allMatch(healed -> begun(healed) >= call.to()))
                .anyMatch(step -> step.path("links").isEmpty()
                        ? step.path("fault").asText().matches("(kill|pause|unsync-drop) .*")
                                && step.path("nodes").toString().contains(node)
                        : step.path("fault").asText().matches("(isolate|partition|cut) .*")
                                && step.path("links").toString().contains(from + ">" + node));
    }

    private void lowerTerm(long nanos, Matcher line) {
        assertTrue(is(latest(line.group(1), nanos), "term", line.group(2)));
        some(
                statuses,
                status ->
                        time(status) < nanos && is(status, "node", line.group(1)) && is(status, "term", line.group(3)));
    }

    private JsonNode latest(String node, long nanos) {
        return statuses.stream()
                .filter(status -> is(status, "node", node) && time(status) <= nanos)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static boolean leads(JsonNode status, String term) {
        return is(status, "role", "leader") && is(status, "term", term);
    }

    private Stream<JsonNode> healing(JsonNode installed) {
        return faults.stream()
                .filter(step -> is(step, "phase", "healed") && step.path("id").equals(installed.path("id")));
    }

    private static boolean ifIs(String text, String form, Consumer<Matcher> check) {
        Matcher line = Pattern.compile(form).matcher(text);
        if (line.matches()) {
            check.accept(line);
        }
        return line.matches();
    }

    private static void some(List<JsonNode> records, Predicate<JsonNode> proof) {
        assertTrue(records.stream().anyMatch(proof), "no record proves it");
    }

    private static boolean is(JsonNode record, String field, String value) {
        return record.path(field).asText().equals(value);
    }

    private static boolean near(long nanos, long recorded) {
        return Math.abs(nanos - recorded) <= ROUNDING_NANOS;
    }

    private static long time(JsonNode record) {
        return record.path("time").asLong();
    }

    private static long begun(JsonNode step) {
        return step.path("begun").asLong();
    }

    private String log(String node) {
        try {
            return Files.readString(run.resolve("nodes").resolve(node).resolve("node.log"));
        } catch (IOException e) {
            return fail(e);
        }
    }

    private JsonNode read(String file) {
        try {
            return JSON.readTree(run.resolve(file).toFile());
        } catch (IOException e) {
            return fail(e);
        }
    }

    private List<JsonNode> lines(String file) throws IOException {
        List<JsonNode> records = new ArrayList<>();
        for (String line :
                Files.exists(run.resolve(file)) ? Files.readAllLines(run.resolve(file)) : List.<String>of()) {
            records.add(JSON.readTree(line));
        }
        return records;
    }
}
