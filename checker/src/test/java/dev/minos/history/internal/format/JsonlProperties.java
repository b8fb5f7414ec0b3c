package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Format;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.ReadOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.jspecify.annotations.Nullable;

class JsonlProperties {
    /** The fast scanner must see in a line what Jackson sees in it, and must take the plain lines. */
    @Property(tries = 200)
    void fastScannerAgreesWithJackson(@ForAll("lines") String text) throws IOException {
        byte[] bytes = (text + "\n".repeat(8)).getBytes(StandardCharsets.UTF_8);
        JsonLine slow = new JsonLine().parse(bytes, 0, bytes.length - 8);
        JsonLine fast = new JsonLine();
        if (!fast.scan(bytes, 0, bytes.length - 8)) {
            boolean repeatsTheError = text.matches(".*\"error\".*\"error\".*");
            assertTrue(repeatsTheError || text.matches(".*([.ä\\\\]|1e3|true|7890|\\[|.\\{| : ).*"), text);
            return;
        }
        for (int field = 0; field <= JsonLine.SECOND; field++) {
            assertEquals(slow.object(field), fast.object(field), text + " field " + field);
            assertEquals(slow.kind(field) == JsonLine.ABSENT, fast.kind(field) == JsonLine.ABSENT, text);
        }
    }

    @Example
    void aRepeatedErrorIsNoPlainLine() {
        assertTrue(isScanned("{\"error\":\"3-41\"}"));
        assertFalse(isScanned("{\"error\": 1, \"error\":\"3-41\"}"));
    }

    private static boolean isScanned(String text) {
        byte[] bytes = (text + "\n".repeat(8)).getBytes(StandardCharsets.UTF_8);
        return new JsonLine().scan(bytes, 0, bytes.length - 8);
    }

    @Property(tries = 50)
    void historiesComeBackFromTheirFile(@ForAll long seed) throws IOException {
        History history = random(new SplittableRandom(seed));
        Path file = Files.createTempFile("history", ".jsonl");
        History back;
        try {
            Histories.writeJsonl(history, file);
            back = Histories.read(file, ReadOptions.detect().as(Format.JSONL));
        } finally {
            Files.delete(file);
        }
        assertEquals(history.size(), back.size());
        for (int i = 0; i < history.size(); i++) {
            assertEquals(history.operation(i), back.operation(i));
        }
        assertEquals(history.events(), back.events());
    }

    @Provide
    Arbitrary<String> lines() {
        List<String> names = List.of("index", "time", "process", "type", "f", "key", "value", "mode", "node", "error");
        List<String> values = List.of(
                "1",
                "0",
                "-7",
                "1.5",
                "1e3",
                "01",
                "123456789012345678",
                "12345678901234567890",
                "null",
                "true",
                "\"\"",
                "\"a b\"",
                "\"käse\"",
                "\"q\\\"uote\"",
                "\"\\u0041\"",
                "[1,2]",
                "[\"a\",null]",
                "[ 1 , \"b\" ]",
                "[1]",
                "[[1],2]",
                "{\"a\":1}",
                "\"3-41\"");
        Arbitrary<String> field = net.jqwik.api.Combinators.combine(
                        Arbitraries.of(names),
                        Arbitraries.of(
                                values.stream().filter(v -> !v.equals("01")).toList()),
                        Arbitraries.of(":", ": ", " : "))
                .as((name, value, colon) -> "\"" + name + "\"" + colon + value);
        return field.list().ofMinSize(1).ofMaxSize(6).map(fields -> "{" + String.join(", ", fields) + "}");
    }

    /** A random history with every kind of operation, outcome and value. */
    private static History random(SplittableRandom random) {
        HistoryBuilder builder = History.builder();
        // A file in which every write returns its argument has no results of writes.
        builder.invoke(1_000, "write", "k", 1L).ok(1_000);
        @Nullable
        Object[] values = {null, 1L, "a", "käse \"x\"\n", true, 2.5, List.of(1L, "b", List.of()), Map.of("k", 1L)};
        boolean[] busy = new boolean[4];
        boolean[] cas = new boolean[4];
        int[] names = {0, 1, 2, 3};
        for (int step = 0; step < 60; step++) {
            int p = random.nextInt(4);
            Object value = values[random.nextInt(values.length)];
            builder.at(step * 10L).on(random.nextBoolean() ? "n1" : null);
            if (random.nextInt(10) == 0) {
                builder.at(step).on(null).event("nemesis", "info", "kill", value);
            } else if (!busy[p]) {
                String f = List.of("read", "write", "delete", "cas", "add").get(random.nextInt(5));
                cas[p] = f.equals("cas");
                Object other = values[random.nextInt(values.length)];
                Object argument =
                        cas[p] ? Arrays.asList(value, other) : f.equals("write") || f.equals("add") ? value : null;
                builder.in(f.equals("read") ? "stale" : null)
                        .invoke(names[p], f, random.nextBoolean() ? "k" : 5L, argument);
                busy[p] = true;
            } else {
                busy[p] = false;
                switch (random.nextInt(4)) {
                    case 0 -> builder.version(step).ok(names[p], value);
                    case 1 -> {
                        builder.info(names[p], random.nextBoolean() ? "timeout" : null);
                        names[p] += 4;
                    }
                    case 2 -> builder.fail(names[p], "no \"leader\"");
                    default -> {
                        if (cas[p]) {
                            builder.refuse(names[p], value);
                        } else {
                            builder.ok(names[p], value);
                        }
                    }
                }
            }
        }
        return builder.build();
    }
}
