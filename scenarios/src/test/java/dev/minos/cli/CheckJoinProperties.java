package dev.minos.cli;

import static dev.minos.cli.ClientFiles.check;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** {@code minos check --join} invents no order, and hides none, in random histories. */
class CheckJoinProperties {
    private static final String HEADER = "process,f,key,value,start,end;";

    private record Event(int process, String type, String f, String key, String value, int time) {
        @Override
        public String toString() {
            return "<%d %s %s %s %s %d>".formatted(process, type, f, key, value, time);
        }
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void filesAboutOtherKeysChangeNoVerdict(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        int tick = 1 + random.nextInt(12);
        String own = text(run(random, 1 + random.nextInt(3), "x", tick, 4));
        String others = text(run(random, 2, "y", tick, 0)) + " & " + text(run(random, 1, "z", tick, 0));
        String joined = check(random.nextBoolean() ? own + " & " + others : others + " & " + own, "--join");
        assertEquals(check(own).charAt(0), joined.charAt(0), own + " & " + others + "\n" + joined);
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void splittingByClientKeepsTheVerdictOfExactTimes(@ForAll long seed) throws IOException {
        List<Event> events = run(new Random(seed), 3, "xy", 1, 4);
        String joined = check(byClient(events), "--join");
        assertEquals(check(text(events)).charAt(0), joined.charAt(0), events + "\n" + joined);
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void splittingRowsByClientKeepsTheVerdictOfAnyTimes(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        StringBuilder all = new StringBuilder(HEADER);
        Map<Integer, String> clients = new TreeMap<>();
        for (Call call : operations(run(random, 3, "xy", 1 + random.nextInt(4), 3))) {
            all.append(call.row());
            clients.put(call.end().process(), clients.getOrDefault(call.end().process(), HEADER) + call.row());
        }
        String joined = check(String.join(" & ", clients.values()), "--join");
        assertEquals(check(all.toString()).charAt(0), joined.charAt(0), all + "\n" + joined);
    }

    @Property(tries = 150, seed = "137", shrinking = ShrinkingMode.OFF)
    void rowsAndEventsAgreeAlsoAtEqualTimes(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<Event> events =
                run(random, 1 + random.nextInt(3), random.nextBoolean() ? "x" : "xy", 1 + random.nextInt(12), 4);
        String rows = HEADER + operations(events).stream().map(Call::row).collect(joining());
        String ofRows = check(rows);
        assertEquals(check(byClient(events), "--join").charAt(0), ofRows.charAt(0), rows + "\n" + ofRows);
        assertEquals(isLinearizable(operations(events), Map.of()), ofRows.startsWith("0"), rows + "\n" + ofRows);
    }

    /** The clock cannot show what the order between clients proved, but all else stays. */
    @Property(tries = 150, shrinking = ShrinkingMode.OFF)
    void aCoarseClockNeitherInventsAViolationNorHidesOne(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<Event> events = run(random, 3, random.nextBoolean() ? "x" : "xy", 2 + random.nextInt(30), 5);
        String joined = check(byClient(events), "--join");
        if (joined.startsWith("1")) {
            assertEquals('1', check(text(events)).charAt(0), events + "\n" + joined);
        }
        assertEquals(isLinearizable(operations(events), Map.of()), joined.startsWith("0"), events + "\n" + joined);
    }

    /** Clients of a register whose clock ticks every few events. One read in {@code wrong} is of the initial value. */
    private static List<Event> run(Random random, int clients, String keys, int tick, int wrong) {
        List<Event> events = new ArrayList<>();
        Map<Integer, Event> open = new HashMap<>();
        Map<String, String> state = new HashMap<>();
        while (isShort(events) || !open.isEmpty()) {
            int client = random.nextInt(clients);
            Event call = open.remove(client);
            int time = events.size() / tick;
            if (call != null) {
                if (call.f().equals("write")) {
                    state.put(call.key(), call.value());
                }
                boolean isWrong = call.f().equals("read") && wrong > 0 && random.nextInt(wrong) == 0;
                String value = isWrong ? "nil" : state.getOrDefault(call.key(), "nil");
                events.add(new Event(client, "ok", call.f(), call.key(), value, time));
            } else if (isShort(events)) {
                String key = String.valueOf(keys.charAt(random.nextInt(keys.length())));
                boolean reads = events.size() > 11 || (!events.isEmpty() && random.nextBoolean());
                call = new Event(
                        client, "invoke", reads ? "read" : "write", key, reads ? "nil" : "v" + events.size(), time);
                open.put(client, call);
                events.add(call);
            }
        }
        return events;
    }

    /** A history without a read would be unknown. */
    private static boolean isShort(List<Event> events) {
        return events.size() < 14
                || events.stream().noneMatch(event -> event.f().equals("read"));
    }

    private record Call(int start, Event end) {
        String row() {
            return "%d,%s,%s,%s,%d,%d;"
                    .formatted(end.process(), end.f(), end.key(), end.value().replace("nil", ""), start, end.time());
        }
    }

    private static List<Call> operations(List<Event> events) {
        Map<Integer, Integer> starts = new HashMap<>();
        List<Call> calls = new ArrayList<>();
        for (Event event : events) {
            if (event.type().equals("ok")) {
                calls.add(new Call(Objects.requireNonNull(starts.get(event.process())), event));
            }
            starts.put(event.process(), event.time());
        }
        return calls;
    }

    /** Brute force for each key, with exactly what the files say: the times, and the order of each client. */
    private static boolean isLinearizable(List<Call> calls, Map<String, String> state) {
        for (Call next : calls) {
            Event end = next.end();
            boolean isNext = calls.subList(0, calls.indexOf(next)).stream()
                    .filter(other -> other.end().key().equals(end.key()))
                    .noneMatch(other ->
                            other.end().time() < next.start() || other.end().process() == end.process());
            if (isNext && (end.f().equals("write") || end.value().equals(state.getOrDefault(end.key(), "nil")))) {
                List<Call> rest = new ArrayList<>(calls);
                rest.remove(next);
                Map<String, String> after = new HashMap<>(state);
                after.put(end.key(), end.value());
                if (isLinearizable(rest, after)) {
                    return true;
                }
            }
        }
        return calls.isEmpty();
    }

    private static String text(List<Event> events) {
        return events.stream().map(Event::toString).collect(joining());
    }

    private static String byClient(List<Event> events) {
        return events.stream().collect(groupingBy(Event::process)).values().stream()
                .map(CheckJoinProperties::text)
                .collect(joining(" & "));
    }
}
