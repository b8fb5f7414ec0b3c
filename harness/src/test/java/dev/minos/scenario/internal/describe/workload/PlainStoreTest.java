package dev.minos.scenario.internal.describe.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.record.RunDirectory;
import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.BoundedLag;
import dev.minos.testing.harness.MapStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code set} and {@code counter} from scenario file to verdict, on a store without idempotent writes. */
final class PlainStoreTest {
    @TempDir
    private Path directory = Path.of("");

    /**
     * Its time is the number of writes. Of every 20, one is applied without a response, one is dropped without a
     * response, and one is applied seven writes later. A faulty store also acknowledges one that it drops.
     */
    private static final class Store extends MapStore implements BoundedLag {
        private final boolean isFaulty;
        private @Nullable Request delayed;
        private int writes;

        Store(Set<Capability> capabilities, boolean isFaulty) {
            super(1);
            declaring(capabilities)
                    .reading(List.of(new ReadMode("strong", Guarantee.LINEARIZABLE, ReadMode.Role.STRONGEST)));
            this.isFaulty = isFaulty;
        }

        @Override
        public Duration longestLag() {
            // A loss is proved only after this time, which must also cover a retry of the set-up.
            return Duration.ofSeconds(isFaulty ? 2 : 30);
        }

        @Override
        protected synchronized Reply serve(String node, Request request) {
            if (!request.changes() || request.key().startsWith("final-")) {
                return apply(request);
            }
            int turn = writes++ % 20;
            if (turn == 17 && delayed != null) {
                apply(delayed);
            }
            if (turn == 0) {
                apply(request);
            } else if (turn == 10) {
                delayed = request;
            }
            if (turn == 0 || turn == 5 || turn == 10) {
                return Reply.info("timeout", null);
            }
            return isFaulty && turn == 13 ? Reply.ok(null, -1, null) : apply(request);
        }

        private Reply apply(Request request) {
            boolean isPlain = request instanceof Request.Cas cas
                    ? cas.expected() != null
                    : request instanceof Request.Read
                            || request instanceof Request.Page
                            || request instanceof Request.Write
                            || request instanceof Request.Delete;
            if (!isPlain) {
                throw new IllegalArgumentException("a plain store has no " + request);
            }
            return super.serve("n1", request);
        }
    }

    private RunResult run(String kind, String mix, Store store) throws Exception {
        String scenario = """
                name: plain
                description: A test.
                nodes: 1
                workload: {kind: %s, keys: 2, clients: [{count: 3, rate: 1000, mix: {%s, strong-read: 3}}]}
                warm-up: 0s
                time: 10ms
                schedule: [{wait: 10ms, until: {writes: 150, within: 60s}}]
                quiet: 0s
                expect: {strong: %s}
                """.formatted(kind, mix, kind.equals("set") ? "kept" : "linearizable");
        return run(scenario, store);
    }

    private RunResult run(String scenario, Store store) throws Exception {
        Console display = Console.silent();
        ScenarioRun.Setup setup = new ScenarioRun.Setup(1, null, "test", (any, run) -> store, display);
        RunDirectory run = new RunDirectory(Files.createTempDirectory(directory, "run"));
        return new ScenarioRun(ScenarioFile.parse("f.yaml", scenario), setup, run).run();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"counter|add: 3|cas", "set|add: 3, remove: 2|cas", "set|add: 3, remove: 2|range delete"})
    void indeterminateWritesPassAndLostOnesDoNot(String kind, String mix, String offered) throws Exception {
        Set<Capability> capabilities =
                Arrays.stream(offered.split(" ")).map(Capability::new).collect(Collectors.toSet());
        assertEquals(Set.of(), WorkloadKinds.load().require(kind).missing(capabilities));

        RunResult correct = run(kind, mix, new Store(capabilities, false));
        assertEquals(Conclusion.EXPECTED, correct.conclusion(), correct.sentence());
        History history = Histories.read(correct.directory().resolve("history.jsonl"));
        assertTrue(IntStream.range(0, history.size())
                        .filter(i -> history.outcome(i) == Outcome.INFO)
                        .count()
                > 10);

        RunResult faulty = run(kind, mix, new Store(capabilities, true));
        assertEquals(Conclusion.VIOLATED, faulty.conclusion(), faulty.sentence());
    }

    @Test
    void theWarmUpOfAnEpisodeLastsUntilWritesSucceed() throws Exception {
        String episode = """
                name: episode
                description: An episode.
                generated: true
                nodes: 1
                workload: {kind: counter, keys: 1, clients: [{count: 1, rate: 40, mix: {add: 1}}, {count: 1, rate: 100, mix: {strong-read: 1}}]}
                warm-up: 0s
                time: 10ms
                quiet: 0s
                expect: {strong: linearizable}
                """;
        Store store = new Store(Set.of(Capability.CAS), false);
        run(episode, store);
        assertTrue(store.writes >= 10, store.writes + " writes");
    }

    @Test
    void aSetNeedsCasOrRangeAndDelete() {
        assertEquals(
                Set.of(Capability.RANGE), WorkloadKind.of(new SetWorkload()).missing(Set.of(Capability.DELETE)));
    }
}
