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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the lines of a story against the raw files of a run of three nodes, without the classes that read them. */
final class StoryFacts {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long ROUNDING_NANOS = 5_000_001;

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
        boolean isKnown = ifIs(
                        text,
                        "(n\\d) (acknowledges|rejects|gets|returns (.*) to) #(\\d+), (.*)",
                        line -> operation(nanos, line))
                || ifIs(
                        text,
                        "((?:n\\d leads in term \\d+; )*)(?:no fault is active|active: (.*))",
                        line -> state(nanos, line))
                || ifIs(
                        text,
                        "(n\\d) leads in term (\\d+)(?:; it was (down|cut off from n\\d) during #(\\d+))?",
                        line -> leader(nanos, line))
                || ifIs(text, "(n\\d): (.*); at (\\S+) s it had reported: (.*)", line -> twoStatuses(nanos, line))
                || ifIs(
                        text,
                        "end of (.*)",
                        line -> some(steps("healed", line.group(1)), step -> near(nanos, begun(step))))
                || ifIs(
                        text,
                        "(n\\d) exits with code (\\d+)(; the end of its log has: .*)?",
                        line -> some(
                                processes,
                                exit -> near(nanos, time(exit))
                                        && is(exit, "node", line.group(1))
                                        && is(exit, "code", line.group(2))))
                || ifIs(
                        text,
                        "(n\\d) logs a crash: (.*)",
                        line -> assertTrue(log(line.group(1)).contains(line.group(2))))
                || ifIs(
                        text,
                        "(n\\d) receives a snapshot",
                        line -> some(
                                events,
                                event -> near(nanos, time(event))
                                        && is(event, "node", line.group(1))
                                        && is(event, "event", "snapshot")))
                || ifIs(
                        text,
                        "since (\\S+) s, (\\d+) of (\\d+) (?:(\\w+) reads|writes) were served.*",
                        line -> service(nanos, line))
                || ifIs(text, "(n\\d): (.*)", line -> status(latest(line.group(1), nanos), line.group(2)))
                || text.matches("\\(\\d+ events are left out\\)")
                || ifIs(
                        text,
                        "([a-z-]+ [^(;]*?)(?: \\(.*\\))?(?:; in effect by (\\S+) s)?",
                        line -> injection(nanos, line));
        assertTrue(isKnown, "a line of an unknown form");
    }

    private void injection(long nanos, Matcher line) {
        some(
                steps("installed", line.group(1)),
                step -> near(nanos, begun(step)) && (line.group(2) == null || near(nanos(line.group(2)), time(step))));
    }

    private void operation(long nanos, Matcher line) {
        Call call = call(line.group(4));
        String type = Map.of("gets", "info", "rejects", "fail").getOrDefault(line.group(2), "ok");
        assertEquals(type, call.response.path("type").asText());
        assertTrue(near(nanos, type.equals("info") ? call.from() : call.to()));
        assertEquals(call.node(), line.group(1));
        if (line.group(3) != null) {
            assertEquals(call.response.path("value").toString(), line.group(3).replace("no value", "null"));
        }
        String[] clauses = line.group(5).split("; ");
        assertTrue(clauses[0].contains(call.request.path("f").asText() + " of "
                + call.request.path("key").asText()));
        if (is(call.request, "f", "write")) {
            assertTrue(clauses[0].contains(" with " + call.request.path("value")));
        }
        Stream.of(clauses)
                .skip(1)
                .forEach(clause -> assertTrue(
                        ifIs(clause, "no later read shows #(\\d+)", claim -> neverRead(call(claim.group(1)), call))
                                || ifIs(
                                        clause,
                                        "(?:no node|only (n\\d)) had an fsync between.*",
                                        claim -> fsyncs(call, claim.group(1)))
                                || ifIs(
                                        clause,
                                        "n\\d (reaches no majority)?(?: and )?(?:is (.*))?",
                                        claim -> circumstances(call, claim)),
                        clause));
    }

    private void neverRead(Call write, Call read) {
        for (Call later : calls.values()) {
            if (later.from() >= read.from()
                    && is(later.request, "f", "read")
                    && later.request.path("key").equals(write.request.path("key"))) {
                assertTrue(!later.response.path("value").equals(write.request.path("value")), later::toString);
            }
        }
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

    private void circumstances(Call call, Matcher claim) {
        if (claim.group(1) != null) {
            List<String> others = Stream.of("n1", "n2", "n3")
                    .filter(node -> !node.equals(call.node()))
                    .toList();
            assertTrue(others.stream().allMatch(other -> isAway(other, call.node(), call)));
        }
        if (claim.group(2) != null) {
            List<JsonNode> own = statuses.stream()
                    .filter(status -> is(status, "node", call.node()))
                    .toList();
            int first = (int) own.stream()
                            .filter(status -> time(status) <= call.from())
                            .count()
                    - 1;
            int last = (int)
                    own.stream().filter(status -> time(status) <= call.to()).count();
            for (JsonNode status : own.subList(Math.max(0, first), Math.min(own.size(), last + 1))) {
                String role = status.path("role").asText() + " in term " + status.path("term");
                assertTrue(status.has("error") || claim.group(2).contains(role), status::toString);
            }
        }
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

    private void state(long nanos, Matcher line) {
        Pattern.compile("(n\\d) leads in term (\\d+)")
                .matcher(line.group(1))
                .results()
                .forEach(leader -> assertTrue(leads(latest(leader.group(1), nanos), leader.group(2))));
        Set<String> active = faults.stream()
                .filter(step -> is(step, "phase", "installed") && begun(step) <= nanos)
                .filter(step -> healing(step).allMatch(healed -> time(healed) > nanos))
                .map(step -> step.path("fault").asText())
                .collect(Collectors.toSet());
        assertEquals(
                active, line.group(2) == null ? Set.of() : Set.of(line.group(2).split("; ")));
    }

    private void leader(long nanos, Matcher line) {
        assertTrue(leads(latest(line.group(1), nanos), line.group(2)));
        if (line.group(3) != null) {
            assertTrue(isAway(line.group(1), call(line.group(4)).node(), call(line.group(4))));
        }
    }

    private void twoStatuses(long nanos, Matcher line) {
        status(latest(line.group(1), nanos), line.group(2));
        status(latest(line.group(1), nanos(line.group(3)) + ROUNDING_NANOS), line.group(4));
    }

    private static void status(JsonNode status, String told) {
        assertTrue(told.contains(
                status.path(status.has("error") ? "error" : "role").asText()));
        Pattern.compile("(term|commit|applied) (\\d+)")
                .matcher(told)
                .results()
                .forEach(number -> assertTrue(is(status, number.group(1), number.group(2))));
    }

    /** The start of the period is rounded, so the counts lie between those of its earliest and its latest start. */
    private void service(long nanos, Matcher line) {
        for (boolean onlyServed : List.of(true, false)) {
            List<Long> starts = calls.values().stream()
                    .filter(call -> call.to() < nanos && (!onlyServed || is(call.response, "type", "ok")))
                    .filter(call -> line.group(4) == null
                            ? !is(call.request, "f", "read")
                            : is(call.request, "mode", line.group(4)))
                    .map(call -> call.from() - nanos(line.group(1)))
                    .toList();
            long told = Long.parseLong(line.group(onlyServed ? 2 : 3));
            assertTrue(starts.stream().filter(start -> start > ROUNDING_NANOS).count() <= told);
            assertTrue(starts.stream().filter(start -> start > -ROUNDING_NANOS).count() >= told);
        }
    }

    private Call call(String index) {
        return calls.getOrDefault(Integer.parseInt(index), new Call(JSON.missingNode(), JSON.missingNode()));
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

    private List<JsonNode> steps(String phase, String fault) {
        return faults.stream()
                .filter(step -> is(step, "phase", phase) && is(step, "fault", fault))
                .toList();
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

    private static long nanos(String seconds) {
        return Math.round(Double.parseDouble(seconds) * 1e9);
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
