package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.online.OnlineChecker;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches that cannot succeed, in a JVM with a small heap that exits at the first {@link OutOfMemoryError}. */
final class SearchMemoryTest {
    @Test
    void everySearchStopsBeforeTheHeapIsExhausted(@TempDir Path directory) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx48m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Searches.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES));
        } finally {
            process.destroyForcibly();
        }
        assertEquals(0, process.exitValue(), Files.readString(output));
        List<String> stopped = Files.readAllLines(output).stream()
                .filter(line -> line.contains("the memory") && line.contains("was used up"))
                .map(line -> line.substring(0, line.indexOf(':')))
                .toList();
        assertEquals(List.of("kv-append", "queue", "set", "opaque", "online"), stopped, Files.readString(output));
    }

    @Test
    void aSetTakesMemoryLinearInItsAdds() {
        HistoryBuilder history = History.builder();
        LongStream.range(0, 3_000)
                .forEach(element -> history.invoke(1, "add", null, element).ok(1));
        history.invoke(1, "read", null).ok(1, LongStream.range(0, 3_000).boxed().toList());
        CheckOptions options =
                CheckOptions.defaults().withModel(Models.named("set")).withThreads(1);
        assertEquals(
                "linearizable",
                Linearizability.check(
                                history.build(),
                                options.withEngine(Engine.SEARCH).withMemoryBytes(2 << 20))
                        .word());
    }

    static final class Searches {
        private Searches() {}

        public static void main(String[] arguments) {
            ambiguousAppends();
            search(
                    Models.beginningWith(LongStream.range(0, 20_000).boxed().toList(), Models.named("queue")),
                    "enqueue",
                    "dequeue",
                    "");
            search(Models.named("set"), "add", "read", "");
            search(new Opaque(), "add", "read", "");
            OnlineChecker online = new OnlineChecker();
            for (long key = 0; key < 300_000; key++) {
                online.invoke(1, "write", key, key);
                online.info(1);
            }
            System.out.println("online: " + online.finish().reason());
        }

        /** Thirty concurrent changes, then an observation that no order of them explains. */
        private static void search(Model<?> model, String change, String observation, String padding) {
            HistoryBuilder history = History.builder();
            for (int process = 0; process < 30; process++) {
                history.invoke(process, change, null, process + padding);
            }
            for (int process = 0; process < 30; process++) {
                history.ok(process);
            }
            history.invoke(0, observation, null).ok(0, "never");
            search(model, history);
        }

        /** Appends of 2, 4, … 60 equal letters, of which every subset starts the read, and none has its odd length. */
        private static void ambiguousAppends() {
            HistoryBuilder history = History.builder();
            for (int process = 1; process <= 30; process++) {
                history.invoke(process, "append", null, "xx".repeat(process));
            }
            search(Models.named("kv-append"), history.invoke(0, "read", null).ok(0, "x".repeat(901)));
        }

        private static void search(Model<?> model, HistoryBuilder history) {
            CheckOptions options = CheckOptions.defaults()
                    .withModel(model)
                    .withEngine(Engine.SEARCH)
                    .withThreads(1);
            Verdict verdict = Linearizability.check(history.build(), options.withTimeout(Duration.ofMinutes(4)));
            System.out.println(model.name() + ": " + verdict.keys().get(0).reason());
        }
    }

    /** A custom model whose states are large and do not say so. */
    private static final class Opaque implements Model<Opaque.State> {
        record State(String order, String padding) {}

        @Override
        public String name() {
            return "opaque";
        }

        @Override
        public State initial() {
            return new State("", "");
        }

        @Override
        public @Nullable State step(State state, Operation operation) {
            return operation.f().equals("add")
                    ? new State(state.order() + "," + operation.argument(), "x".repeat(50_000))
                    : null;
        }
    }
}
