package dev.minos.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.format.HistoryFile.Naming;
import dev.minos.history.internal.format.HistoryFileFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;

/** One history of registers gives the same operations and the same verdict in every format that can hold it. */
final class EveryFormatProperties {
    private static final int CLIENTS = 3;

    /** An operation; its value is what it writes or what it read. */
    private record Call(
            int process,
            String f,
            int key,
            int expected,
            @Nullable Integer value,
            long start,
            long end,
            String outcome) {
        String argument(String nil) {
            return f.equals("read") ? nil : f.equals("cas") ? "[" + expected + ", " + value + "]" : "" + value;
        }

        String result(String nil) {
            return f.equals("read") && value != null ? "" + value : argument(nil);
        }
    }

    private record Step(Call call, boolean invokes) {
        long time() {
            return invokes ? call.start : call.end;
        }

        String type() {
            return invokes ? "invoke" : call.outcome;
        }

        String value(String nil) {
            return invokes ? call.argument(nil) : call.result(nil);
        }
    }

    /** The texts of the files, and the options that read them. */
    private record Layout(List<String> files, ReadOptions options, List<String> fields) {
        Layout(String file, String... fields) {
            this(List.of(file), ReadOptions.detect(), List.of(fields));
        }
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void everyFormatGivesOneResult(@ForAll long seed) throws IOException {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        assertOneResult(calls(random, 6 + random.nextInt(30), 3, false), random, true);
    }

    /** Beyond these sizes, events leave their table in batches, and neither values nor rows are shared. */
    @Example
    void aLargeHistoryGivesOneResultToo() throws IOException {
        Random random = new Random(1);
        assertOneResult(calls(random, 20_000, Integer.MAX_VALUE, false), random, false);
    }

    /** The order of lines says more than equal times do, so only the formats that are sorted by time can agree. */
    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void rowsAndSortedEventsAgreeOnEqualTimes(@ForAll long seed) throws IOException {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        List<Call> calls = calls(random, 6 + random.nextInt(30), 3, true);
        String expected = verdict(read(new Layout(csv(calls, "f"))));
        for (Layout layout : List.of(
                new Layout(jsonl(steps(calls), "f"), "order=time"), joined(calls, own -> jsonl(steps(own), "f")))) {
            assertEquals(expected, verdict(read(layout)), layout::toString);
        }
    }

    @Example
    void theHistoriesHaveBothVerdicts() throws IOException {
        Set<String> verdicts = new HashSet<>();
        for (int seed = 0; seed < 20; seed++) {
            verdicts.add(verdict(read(new Layout(csv(calls(new Random(seed), 30, 3, false), "f")))));
        }
        assertTrue(verdicts.size() > 1, verdicts::toString);
    }

    private static void assertOneResult(List<Call> calls, Random random, boolean checks) throws IOException {
        List<Step> steps = steps(calls);
        List<Call> shuffled = new ArrayList<>(calls);
        Collections.shuffle(shuffled, random);
        List<Step> unsorted = new ArrayList<>(steps);
        Collections.shuffle(unsorted, random);
        ReadOptions independent = ReadOptions.detect().independent();
        Map<String, Layout> layouts = new LinkedHashMap<>();
        layouts.put("array", new Layout("[" + jsonl(steps, "f").strip().replace("\n", ",\n") + "]"));
        layouts.put("pretty", new Layout(jsonl(steps, "f").replace(",\"", ",\n  \"")));
        layouts.put("renamed events", new Layout(jsonl(steps, "verb"), "f=verb"));
        layouts.put("sorted events", new Layout(jsonl(unsorted, "f"), "order=time"));
        layouts.put("joined events", joined(calls, own -> jsonl(steps(own), "f")));
        layouts.put(
                "edn",
                new Layout(
                        List.of(jepsen(steps, "{:process %d, :type :%s, :f :%s, :value [%d %s]}")),
                        independent,
                        List.of()));
        layouts.put("txt", new Layout(List.of(jepsen(steps, "%d\t:%s\t:%s\t[%d %s]")), independent, List.of()));
        layouts.put(
                "log",
                new Layout(List.of(jepsen(steps, "INFO jepsen.print: %d\t:%s\t:%s\t[%d %s]")), independent, List.of()));
        layouts.put("csv", new Layout(csv(shuffled, "f")));
        layouts.put(
                "spreadsheet",
                new Layout("\uFEFF" + csv(shuffled, "f").replace(",", ";").replace("\n", "\r\n")));
        layouts.put("renamed csv", new Layout(csv(calls, "verb"), "f=verb"));
        layouts.put("joined csv", joined(calls, own -> csv(own, "f")));
        layouts.put("json rows", new Layout(jsonRows(shuffled)));
        layouts.put("joined json rows", joined(calls, EveryFormatProperties::jsonRows));
        History expected = read(new Layout(jsonl(steps, "f")));
        List<String> outline = HistoryFileFixture.outline(expected);
        String verdict = checks ? verdict(expected) : "";
        for (var layout : layouts.entrySet()) {
            History history = read(layout.getValue());
            assertEquals(outline, HistoryFileFixture.outline(history), layout.getKey());
            assertEquals(verdict, checks ? verdict(history) : "", layout.getKey());
        }
    }

    /** A store that takes each operation at its start, and now and then reads another value. */
    private static List<Call> calls(Random random, int count, int values, boolean hasTies) {
        List<Call> calls = new ArrayList<>();
        long[] free = IntStream.range(0, CLIENTS)
                .mapToLong(client -> hasTies ? 0 : client)
                .toArray();
        int[] processes = IntStream.range(0, CLIENTS).toArray();
        Map<Integer, Integer> stored = new HashMap<>();
        while (calls.size() < count) {
            int client = IntStream.range(0, CLIENTS)
                    .boxed()
                    .min(Comparator.comparing(c -> free[c]))
                    .orElseThrow();
            int key = random.nextInt(2);
            String f = List.of("read", "read", "write", "cas").get(random.nextInt(4));
            int expected = random.nextInt(values);
            boolean isRight = f.equals("read") && random.nextInt(20) > 0;
            Integer value = isRight ? stored.get(key) : Integer.valueOf(random.nextInt(values));
            boolean applies = f.equals("write") || (f.equals("cas") && Objects.equals(stored.get(key), expected));
            String outcome =
                    f.equals("read") ? "ok" : !applies ? "fail" : random.nextInt(8) == 0 && !hasTies ? "info" : "ok";
            if (applies) {
                stored.put(key, value);
            }
            long end = free[client] + (hasTies ? random.nextInt(3) : CLIENTS * (1L + random.nextInt(4)));
            calls.add(new Call(processes[client], f, key, expected, value, free[client], end, outcome));
            free[client] = end + (hasTies ? 0 : CLIENTS);
            processes[client] += outcome.equals("info") ? CLIENTS : 0;
        }
        return calls;
    }

    private static List<Step> steps(List<Call> calls) {
        return calls.stream()
                .flatMap(call -> Stream.of(new Step(call, true), new Step(call, false)))
                .sorted(Comparator.comparing(Step::time))
                .toList();
    }

    private static Layout joined(List<Call> calls, Function<List<Call>, String> text) {
        List<String> files = IntStream.range(0, CLIENTS)
                .mapToObj(client -> text.apply(calls.stream()
                        .filter(call -> call.process % CLIENTS == client)
                        .toList()))
                .toList();
        return new Layout(files, ReadOptions.detect(), List.of());
    }

    private static <T> String lines(List<T> records, Function<T, String> line) {
        return records.stream().map(record -> line.apply(record) + "\n").collect(Collectors.joining());
    }

    private static String jsonl(List<Step> steps, String f) {
        return lines(
                steps,
                step -> "{\"time\":" + step.time() + ",\"process\":" + step.call.process + ",\"type\":\"" + step.type()
                        + "\",\"" + f + "\":\"" + step.call.f + "\",\"key\":" + step.call.key + ",\"value\":"
                        + step.value("null") + "}");
    }

    private static String jepsen(List<Step> steps, String form) {
        return lines(
                steps,
                step -> String.format(
                        Locale.ROOT,
                        form,
                        step.call.process,
                        step.type(),
                        step.call.f,
                        step.call.key,
                        step.value("nil")));
    }

    private static String csv(List<Call> calls, String f) {
        return "process," + f + ",key,expected,value,start,end,outcome\n"
                + lines(
                        calls,
                        call -> call.process + "," + call.f + "," + call.key + ","
                                + (call.f.equals("cas") ? call.expected : "") + "," + Objects.toString(call.value, "")
                                + "," + call.start + "," + call.end + "," + call.outcome);
    }

    private static String jsonRows(List<Call> calls) {
        return lines(
                calls,
                call -> "{\"process\":" + call.process + ",\"f\":\"" + call.f + "\",\"key\":" + call.key + ",\"value\":"
                        + call.result("null") + ",\"start\":" + call.start + ",\"end\":" + call.end + ",\"outcome\":\""
                        + call.outcome + "\"}");
    }

    private static History read(Layout layout) throws IOException {
        Path directory = Files.createTempDirectory("minos-formats");
        try {
            List<Path> files = new ArrayList<>();
            for (String text : layout.files) {
                files.add(Files.writeString(directory.resolve("file-" + files.size()), text));
            }
            return new HistoryFile(files.get(0), layout.options, layout.fields, files.size() > 1 ? files : List.of())
                    .read(Naming.STANDARD, bytes -> {})
                    .history();
        } finally {
            PathUtils.deleteDirectory(directory);
        }
    }

    private static String verdict(History history) {
        return Linearizability.check(history, CheckOptions.defaults().ignoringDoubts())
                .getClass()
                .getSimpleName();
    }
}
