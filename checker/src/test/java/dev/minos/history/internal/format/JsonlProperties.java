package dev.minos.history.internal.format;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Format;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.jspecify.annotations.Nullable;

class JsonlProperties {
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
