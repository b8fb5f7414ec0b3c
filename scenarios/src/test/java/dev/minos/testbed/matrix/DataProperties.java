package dev.minos.testbed.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.Conclusion;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.describe.workload.WorkloadKinds;
import dev.minos.scenario.internal.execute.data.Data;
import dev.minos.scenario.internal.execute.data.ValueLimits;
import dev.minos.system.Capability;
import dev.minos.system.EventStream;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.system.internal.spi.ValueSize;
import dev.minos.testbed.fit.Fitting;
import dev.minos.testbed.matrix.Versions.Version;
import dev.minos.testing.harness.FakeSystem;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Whole runs of every workload with random data, on stores that keep, refuse or damage large values. */
final class DataProperties {
    private enum Large {
        KEPT,
        REFUSED,
        TRUNCATED,
        GARBLED
    }

    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void onlyDamageIsAViolation(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        List<Callable<String>> runs = new ArrayList<>();
        for (String kind : "registers counter set lock watch pages bank list-append rw-register".split(" ", -1)) {
            for (Large large : Large.values()) {
                Scenario keyed =
                        Data.with(scenario(kind), "keys", random.nextBoolean() || kind.equals("lock") ? 2 : 20);
                Scenario aged = Data.with(keyed, "writes-per-key", random.nextBoolean() ? 2 : 200);
                Scenario longer = Data.with(aged, "max-steps", random.nextInt(2, 12));
                Scenario drawn = Data.withValueSize(longer, random.nextInt(101, 500), random.nextInt(500, 5000));
                assertEquals(drawn, ScenarioFile.parse("again.yaml", ScenarioYaml.text(drawn)));
                // Clients that read damage may never write enough.
                String text = ScenarioYaml.text(drawn)
                        .replaceFirst(", within: \\w+", large == Large.KEPT ? "$0" : ", within: 1s");
                runs.add(() -> mistake(ScenarioFile.parse("drawn.yaml", text), large));
            }
        }
        TestbedProperties.verify(runs, 6);
    }

    private static String mistake(Scenario scenario, Large large) throws Exception {
        RunResult result;
        try {
            result = TestbedProperties.run(scenario, new Store(large, 100), 0);
        } catch (IOException e) {
            return large == Large.REFUSED && e.toString().endsWith("Lower 'value-size'.") ? "" : e.toString();
        }
        // A set that has outgrown its size has no padding, so the verdict quotes the garbled element instead.
        boolean namesDamage = result.sentence().contains(ValueSize.DAMAGED)
                || result.sentence().matches("(?s).*\0[^\"]*\", which was never added.*");
        boolean isRight = large == Large.KEPT
                ? result.conclusion() == Conclusion.EXPECTED
                : result.conclusion() == Conclusion.VIOLATED && namesDamage;
        return isRight ? "" : scenario.workload().kind() + " " + large + ": " + result.sentence();
    }

    @Property(tries = 20)
    void theLimitThatIsFoundAvoidsRefusalsAndHidesNoDamage(
            @ForAll Large large, @ForAll @IntRange(min = 8, max = 200_000) int limit) throws Exception {
        // A store that damages even the first probe may be interpreting its values.
        boolean isUnlimited = large == Large.KEPT || (large != Large.REFUSED && limit >= 36);
        ValueLimits limits = ValueLimits.find(new Store(large, limit), () -> false);
        for (String kind : List.of("registers", "rw-register")) {
            int found = limits.largest(Data.with(scenario(kind), "max-steps", 1).workload());
            assertTrue(isUnlimited ? found == 256 << 10 : found <= limit && found * 3 + 36 > limit, kind + found);
        }
        assertEquals(0, limits.largest(scenario("log").workload()));
    }

    @Property(tries = 3)
    void aProbeThatIsStoppedKeepsTheLastSizeThatItTried(@ForAll @IntRange(min = 1, max = 3) int tries)
            throws Exception {
        int[] left = {tries};
        ValueLimits limits = ValueLimits.find(new Store(Large.KEPT, 8), () -> left[0]-- <= 0);
        assertEquals(Set.of(0, 8 << (2 * tries)), Set.copyOf(limits.bytes().values()));
        assertEquals(Map.of(), limits.harmful());
    }

    @Property(tries = 200)
    void noCutOrChangedByteGoesUnnoticed(@ForAll int value, @ForAll @IntRange(max = 300) int position) {
        ValueSize size = new ValueSize(30, 300);
        String stored = size.padded("k", value);
        int at = position % stored.length();
        assertEquals(String.valueOf(value), size.plain(stored));
        assertTrue(stored.matches("[\\w-]{30,300}"), stored);
        String cut = stored.substring(0, at);
        for (String wrong : List.of(cut, cut + (char) (stored.charAt(at) ^ 1) + stored.substring(at + 1))) {
            assertTrue(size.plain(wrong).matches("|Z.{0,19}|damaged value .{1,60}"), wrong);
        }
    }

    @Test
    void registersAreRetiredAfterTheirWrites() throws Exception {
        Store store = new Store(Large.KEPT, 0);
        TestbedProperties.run(Data.with(scenario("registers"), "writes-per-key", 1), store, 1);
        assertTrue(
                store.data.keys.subMap("k", "l").size() > 8,
                store.data.keys.keySet().toString());
    }

    @Test
    void deletesGetTheirShareOfTheChanges() {
        assertEquals(
                Map.of(OperationKind.of("add"), 70, OperationKind.of("remove"), 30),
                Data.with(scenario("set"), "remove", 30)
                        .workload()
                        .groups()
                        .get(0)
                        .mix());
        assertEquals(scenario("bank"), Data.with(scenario("bank"), "remove", 30));
    }

    @Test
    void aStatedLimitLowersTheSizeAndABadSizeIsRefused() {
        Scenario large = Data.withValueSize(scenario("registers"), 100, 9000);
        Fitting fitting = new Fitting(ReadMode.STANDARD, Set.of(new Capability("max-value-255")), Set.of());
        assertEquals(
                new ValueSize(100, 255),
                fitting.of(large).scenario().workload().kind().valueSize());
        for (String bad : List.of("0", "-1", "9..1", "1..", "1..2..3", "4kb", "9MiB", "9999999999GiB")) {
            String text = ScenarioYaml.text(large).replace("100..9000", bad);
            assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("bad.yaml", text), bad);
        }
    }

    private static Scenario scenario(String word) {
        WorkloadKind kind = WorkloadKinds.load().require(word);
        return new Cell(kind, Guarantee.LINEARIZABLE, Misbehaviour.NONE, Cell.Extent.ALL, Cell.Extent.ALL).scenario();
    }

    private static final class Store extends FakeSystem implements BoundedLag {
        private static final int LEAST_REQUESTS = 150;

        private final Versions data = new Versions();
        private final Large large;
        private final int limit;
        private final Set<Capability> capabilities = new HashSet<>(Capability.STANDARD);
        private int requests;

        Store(Large large, int limit) {
            super("sized", 3);
            this.large = large;
            this.limit = limit;
            capabilities.removeAll(Set.of(Capability.MINOS_NODE, Capability.IDEMPOTENT_WRITES, Capability.LEADER));
            // Without deletes, a set is the value of one key.
            if (large != Large.TRUNCATED) {
                capabilities.remove(Capability.DELETE);
            }
        }

        private Object shown(Object value) {
            if (value instanceof String text && text.length() > limit && large != Large.KEPT) {
                return text.substring(0, limit) + (large == Large.GARBLED ? "\0" + text.substring(limit + 1) : "");
            }
            return value instanceof List<?> list
                    ? list.stream().map(this::shown).toList()
                    : value;
        }

        @Override
        protected synchronized Reply serve(String node, Request request) {
            requests++;
            if (request instanceof Request.Page
                    && request.key().isEmpty()
                    && data.events.toString().length() > 50_000) {
                return Reply.fail("the response is too large", null);
            }
            int bytes = request instanceof Transaction txn
                    ? txn.valueSize().most()
                    : request instanceof Request.Write write ? write.value().length() : 0;
            return large == Large.REFUSED && bytes > limit
                    ? Reply.info("too large", null)
                    : data.serve(request, this::view);
        }

        private @Nullable Version view(String key) {
            Version latest = data.latest(key);
            return latest == null ? null : new Version(shown(latest.value()), latest.index(), latest.author());
        }

        private synchronized EventStream.Told after(String prefix, long index) throws IOException {
            EventStream.Told next = data.events.stream()
                    .filter(event -> event.version() > index && event.key().startsWith(prefix))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the stream ended"));
            String value = shown(String.valueOf(next.value())).toString();
            return new EventStream.Told(next.kind(), next.key(), value, next.version(), next.cursor());
        }

        @Override
        public EventStream watch(String node, String prefix, String cursor, Duration patience) {
            return new EventStream() {
                private long index = Long.parseLong(cursor);

                @Override
                public Told next(Duration wait) throws IOException {
                    Told next = after(prefix, index);
                    index = next.version();
                    return next;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public synchronized boolean needsTraffic() {
            return requests < LEAST_REQUESTS;
        }

        @Override
        public Set<Capability> capabilities() {
            return capabilities;
        }

        @Override
        public boolean showsReplicas() {
            return true;
        }

        @Override
        public Duration longestLag() {
            return Duration.ofMillis(large == Large.KEPT ? 30_000 : 300);
        }
    }
}
