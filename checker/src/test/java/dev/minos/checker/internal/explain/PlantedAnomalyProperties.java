package dev.minos.checker.internal.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

/** One anomaly in a long correct history gets its usual name, a short sentence and a few rows. */
final class PlantedAnomalyProperties {
    enum Mix {
        WRITES,
        CHAIN,
        CLAIMS,
        CYCLE,
        MIXED
    }

    enum Planted {
        STALE_READ,
        MISSED_WRITE,
        RESURRECTED_VALUE,
        UNWRITTEN_VALUE,
        FUTURE_READ,
        LOST_UPDATE,
        FALSE_CAS_MISMATCH
    }

    @Property(tries = 140, shrinking = ShrinkingMode.OFF)
    void inARegister(@ForAll Mix mix, @ForAll Planted planted, @ForAll long seed) {
        Random random = new Random(seed);
        Register register = new Register(mix, random);
        register.run(10 + random.nextInt(random.nextInt(10) == 0 ? 400 : 40));
        register.plant(planted);
        register.run(random.nextInt(10));
        String name = planted.name().toLowerCase(Locale.ROOT).replace('_', '-');
        explained(register.clients, random.nextBoolean() ? "kv" : "cas-register", name);
    }

    @Property(tries = 5, shrinking = ShrinkingMode.OFF)
    void inOtherModels(@ForAll long seed) {
        int length = 20 + new Random(seed).nextInt(200);
        for (String model : List.of("set", "counter", "kv-append", "queue", "mutex")) {
            HistoryBuilder clients = History.builder();
            List<Long> old = new ArrayList<>();
            for (long i = 0; i < length; i++) {
                switch (model) {
                    case "set" -> clients.invoke(1, "add", "k", i).ok(1);
                    case "counter" -> clients.invoke(1, "add", "k", 1L).ok(1);
                    case "kv-append" ->
                        clients.invoke(1, "append", "k", "<" + i + ">").ok(1);
                    case "queue" ->
                        clients.invoke(1, "enqueue", "k", i)
                                .ok(1)
                                .invoke(1, "dequeue", "k")
                                .ok(1, i);
                    default ->
                        clients.invoke(1, "acquire", "k")
                                .ok(1)
                                .invoke(1, "release", "k")
                                .ok(1);
                }
                old.add(i);
            }
            Long last = old.remove(length - 1);
            String text = old.stream().map(i -> "<" + i + ">").collect(Collectors.joining());
            switch (model) {
                case "set" -> explained(clients.invoke(2, "read", "k").ok(2, old), model, "missed-write");
                case "counter" -> explained(clients.invoke(2, "read", "k").ok(2, last), model, "stale-read");
                case "kv-append" -> explained(clients.invoke(2, "read", "k").ok(2, text), model, "stale-read");
                case "queue" -> explained(clients.invoke(2, "dequeue", "k").ok(2, last), model, "nonlinearizable");
                default -> explained(clients.invoke(2, "release", "k").ok(2), model, "nonlinearizable");
            }
        }
    }

    @Property(tries = 10, shrinking = ShrinkingMode.OFF)
    void inAMultiRegister(@ForAll boolean chained, @ForAll long seed) {
        long length = 20L + new Random(seed).nextInt(60);
        HistoryBuilder clients = History.builder();
        for (long i = 0; i <= length; i++) {
            List<?> steps = List.of(
                    chained && i > 0 ? List.of("read", "x", i - 1) : List.of("write", "y", i),
                    List.of("write", "x", i));
            clients.invoke(1, "txn", "k", steps).ok(1, steps);
        }
        List<?> stale = List.of(List.of("read", "x", length - 1));
        explained(clients.invoke(2, "txn", "k", stale).ok(2, stale), "multi-register", "nonlinearizable");
    }

    @Example
    void aValueOfAnotherKeyNamesThatKey() {
        HistoryBuilder clients = History.builder();
        clients.invoke(1, "write", "other", 7L).ok(1).invoke(2, "read", "k").ok(2, 7L);
        String sentence = explained(clients, "kv", "unwritten-value");
        assertTrue(sentence.contains("process 1 wrote it to key other (#0)"), sentence);
    }

    private static String explained(HistoryBuilder clients, String model, String name) {
        CheckOptions options = CheckOptions.defaults()
                .ignoringDoubts()
                .withModel(Models.named(model))
                .withThreads(1);
        Counterexample found = assertInstanceOf(Verdict.Violated.class, Linearizability.check(clients.build(), options))
                .counterexample();
        Anomaly anomaly = Anomaly.of(found);
        String sentence = found.sentence();
        assertEquals(name, anomaly.name(), sentence);
        assertTrue(anomaly.evidence().size() <= 8, anomaly.evidence().size() + " rows: " + sentence);
        assertEquals(found.indexes(), anomaly.operations(), "the complete proof");
        assertTrue(sentence.split("[;:] ", -1)[0].split(" ", -1).length <= 40, sentence);
        return sentence;
    }

    /** A correct register. Changes take effect when they are invoked; some overlap the next one or get no response. */
    private static final class Register {
        final HistoryBuilder clients = History.builder();
        private final Mix mix;
        private final Random random;
        private @Nullable Long state;
        private long fresh = 10;
        private int process;

        Register(Mix mix, Random random) {
            this.mix = mix;
            this.random = random;
        }

        void run(int steps) {
            for (int i = 0; i < steps; i++) {
                int first = change(next());
                boolean unanswered = mix != Mix.CYCLE && random.nextInt(15) == 0;
                if (unanswered) {
                    read(state); // An unseen write could take effect later, and excuse a planted mismatch.
                }
                if (random.nextInt(4) == 0) {
                    clients.ok(change(next()));
                }
                if (unanswered) {
                    clients.info(first);
                } else {
                    clients.ok(first);
                }
                if (random.nextInt(3) == 0) {
                    read(state);
                }
            }
        }

        void plant(Planted planted) {
            clients.ok(change(fresh++));
            Long old = state;
            switch (planted) {
                case STALE_READ -> {
                    for (int i = random.nextInt(12); i >= 0; i--) {
                        clients.ok(change(fresh++));
                    }
                    read(old);
                }
                case MISSED_WRITE -> read(null);
                case RESURRECTED_VALUE -> {
                    clients.ok(change(null));
                    read(old);
                }
                case UNWRITTEN_VALUE -> read(-1L);
                case FUTURE_READ -> {
                    read(fresh);
                    clients.ok(change(fresh++));
                }
                case LOST_UPDATE -> {
                    clients.ok(change(next()));
                    int first = cas(state, fresh++);
                    if (random.nextBoolean()) {
                        clients.ok(first).ok(cas(state, fresh));
                    } else {
                        clients.ok(cas(state, fresh)).ok(first);
                    }
                    state = fresh++;
                }
                case FALSE_CAS_MISMATCH -> clients.refuse(cas(old, fresh++));
            }
        }

        private @Nullable Long next() {
            if (mix == Mix.CLAIMS && state != null) {
                return null;
            }
            return mix == Mix.CYCLE ? fresh++ % 3 : fresh++;
        }

        private int change(@Nullable Long value) {
            if (mix == Mix.WRITES || (mix == Mix.MIXED && random.nextInt(6) == 0)) {
                clients.invoke(++process, "write", "k", value);
            } else {
                cas(state, value);
            }
            state = value;
            return process;
        }

        private int cas(@Nullable Long expected, @Nullable Long value) {
            clients.invoke(++process, "cas", "k", Arrays.asList(expected, value));
            return process;
        }

        private void read(@Nullable Long value) {
            clients.invoke(0, "read", "k").ok(0, value);
        }
    }
}
