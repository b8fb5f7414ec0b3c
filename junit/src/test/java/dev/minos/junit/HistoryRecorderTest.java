package dev.minos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Doubt;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Verdict;
import dev.minos.history.Histories;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.opentest4j.AssertionFailedError;

final class HistoryRecorderTest {
    private static final int THREADS = 4;
    private static final int ROUNDS = 500;

    private interface Work {
        void of(int thread) throws Exception;
    }

    private static void inThreads(Work work) throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                int number = thread;
                all.add(threads.submit(() -> {
                    work.of(number);
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Every operation stores its argument and returns the previous value. */
    static final class Swap implements Model<String> {
        @Override
        public String name() {
            return "swap";
        }

        @Override
        public String initial() {
            return "null";
        }

        @Override
        public @Nullable String step(String value, Operation operation) {
            boolean fits = operation.outcome() == Outcome.INFO || value.equals(String.valueOf(operation.result()));
            return fits ? String.valueOf(operation.argument()) : null;
        }
    }

    @Test
    void aModelOfOnesOwnSeesWhatWritesAndDeletesReturned() throws Exception {
        Map<String, String> map = new ConcurrentHashMap<>();
        HistoryRecorder history = HistoryRecorder.of(new Swap());
        history.write("k", "a", () -> map.put("k", "a"));
        history.write("k", "a", () -> map.put("k", "a"));
        history.delete("k", () -> map.remove("k"));
        history.assertLinearizable();
    }

    @Test
    void aConcurrentMapIsLinearizable() throws Exception {
        Map<String, String> map = new ConcurrentHashMap<>();
        HistoryRecorder history = HistoryRecorder.ofMap();
        inThreads(thread -> {
            for (int i = 0; i < ROUNDS; i++) {
                String key = "k" + i % 3;
                String value = thread + "-" + i;
                String seen = history.read(key, () -> map.get(key));
                if (seen == null) {
                    history.write(key, value, () -> map.put(key, value));
                } else if (i % 10 == 0) {
                    history.delete(key, () -> map.remove(key));
                } else {
                    history.cas(key, seen, value, () -> map.replace(key, seen, value));
                }
            }
        });
        history.assertLinearizable();
        assertTrue(
                history.history().size() > THREADS * ROUNDS, history.history().size() + " operations");
    }

    @Test
    void aCacheThatIsNotUpdatedIsNot() throws Exception {
        Map<String, String> map = new HashMap<>();
        Map<String, String> cache = new HashMap<>();
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "old", () -> map.put("k", "old"));
        history.read("k", () -> cache.computeIfAbsent("k", map::get));
        history.write("k", "new", () -> map.put("k", "new"));
        history.read("k", () -> cache.computeIfAbsent("k", map::get));
        String said = failure(history);
        assertTrue(said.startsWith("Not linearizable: "), said);
        assertTrue(said.contains("returned \"old\" although \"new\" had been written"), said);
        assertEquals(4, kept(said));
    }

    private static String failure(HistoryRecorder history) {
        return String.valueOf(assertThrows(AssertionFailedError.class, history::assertLinearizable)
                .getMessage());
    }

    /** How many operations the history has that a message names. */
    private static int kept(String message) throws IOException {
        Matcher file = Pattern.compile("history: (\\S+)").matcher(message);
        assertTrue(file.find(), message);
        Path path = Path.of(file.group(1));
        int operations = Histories.read(path).size();
        Files.delete(path);
        return operations;
    }

    @Test
    void nothingRecordedShowsNothing() {
        HistoryRecorder history = HistoryRecorder.ofMap();
        assertThrows(AssertionFailedError.class, history::assertLinearizable);
    }

    @Test
    void whereEverythingFailedNothingIsShown() {
        HistoryRecorder history = HistoryRecorder.ofMap();
        for (String value : new String[] {"a", "b"}) {
            assertThrows(
                    IOException.class,
                    () -> history.write("k", value, () -> {
                        throw new IOException("no connection");
                    }));
        }
        assertTrue(failure(history).contains("there is nothing to check"));
    }

    @Test
    void whereNobodyLookedNothingIsShown() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "a", () -> null);
        assertThrows(
                IOException.class,
                () -> history.read("k", () -> {
                    throw new IOException("no connection");
                }));
        assertTrue(failure(history).contains("there is nothing to check"));
        history.read("k", () -> "a");
        history.assertLinearizable();
    }

    @Test
    void whatIsRecordedBehindAVerdictIsNotJudged() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "a", () -> null);
        history.read("k", () -> "a");
        history.assertLinearizable();
        assertTrue(history.isJudged());
        history.read("k", () -> "b");
        assertFalse(history.isJudged());
    }

    @Test
    void whatEndsBehindAVerdictIsNotJudged() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "a", () -> null);
        history.read("k", () -> "a");
        history.read("k", () -> {
            history.assertLinearizable();
            assertTrue(history.isJudged());
            return "b";
        });
        assertFalse(history.isJudged());
    }

    private record Entry(byte[] data, Thread.State state) {}

    private record Twin(byte[] data, Thread.State state) {}

    @Test
    void bytesAndRecordsAreComparedByContent() throws Exception {
        List<Callable<Object>> values = List.of(
                () -> new byte[] {-1},
                () -> new byte[] {-2},
                () -> new Entry(new byte[] {1}, Thread.State.NEW),
                () -> new Entry(new byte[] {2}, Thread.State.NEW),
                () -> new Entry(new byte[] {1}, Thread.State.BLOCKED),
                () -> new Twin(new byte[] {1}, Thread.State.NEW));
        for (int written = 0; written < values.size(); written++) {
            for (int read = 0; read < values.size(); read++) {
                HistoryRecorder history = HistoryRecorder.ofMap();
                history.write(new byte[] {7}, values.get(written).call(), () -> null);
                history.read(new byte[] {7}, values.get(read));
                Verdict verdict = Linearizability.check(history.history(), CheckOptions.defaults());
                assertEquals(written == read, verdict instanceof Verdict.Linearizable);
            }
        }
    }

    /** It must not pass for a read of nothing. */
    @Test
    void aResultThatNoHistoryHoldsIsRefusedAndUnknown() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "a", () -> Optional.empty());
        assertThrows(IllegalArgumentException.class, () -> history.read("k", () -> Optional.of("a")));
        history.delete("k", () -> Optional.of("a"));
        history.read("k", () -> null);
        assertTrue(Linearizability.check(history.history(), CheckOptions.defaults()) instanceof Verdict.Linearizable);
    }

    /** An executor or a retry loop hides the exception, and only reads of absent keys would be checked. */
    @Test
    void anOperationThatCouldNotBeRecordedFailsTheCheck() throws Exception {
        List<ThrowingConsumer<HistoryRecorder>> mistakes = List.of(
                history -> history.write("k", Optional.of("a"), () -> null),
                history -> history.read("k", () -> Optional.of("a")),
                history -> history.cas("k", null, "a", () -> null));
        for (ThrowingConsumer<HistoryRecorder> mistake : mistakes) {
            HistoryRecorder history = HistoryRecorder.ofMap();
            history.read("k", () -> null);
            Exception refusal = assertThrows(IllegalArgumentException.class, () -> mistake.accept(history));
            assertEquals("An operation could not be recorded: " + refusal.getMessage(), failure(history));
        }
    }

    @Test
    void whatThrewMayHaveHappenedOrNot() throws Exception {
        for (String found : new String[] {"a", "b"}) {
            HistoryRecorder history = HistoryRecorder.ofMap();
            history.write("k", "a", () -> null);
            assertThrows(
                    IOException.class,
                    () -> history.write("k", "b", () -> {
                        throw new IOException("no answer");
                    }));
            history.read("k", () -> found);
            history.assertLinearizable();
        }
    }

    @Test
    void whatCertainlyDidNotHappenMustNotBeSeen() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        assertThrows(
                DidNotHappenException.class,
                () -> history.write("k", "b", () -> {
                    throw new DidNotHappenException("refused");
                }));
        history.read("k", () -> "b");
        String said = failure(history);
        kept(said);
    }

    @Test
    void aCompareAndSetThatWasRefusedOnTheExpectedValueIsFound() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "a", () -> null);
        history.cas("k", "a", "b", () -> false);
        String said = failure(history);
        kept(said);
    }

    @Test
    void aQueueOfTheJdkIsLinearizable() throws Exception {
        Queue<String> queue = new LinkedBlockingQueue<>();
        HistoryRecorder history = HistoryRecorder.of("queue");
        inThreads(thread -> {
            for (int i = 0; i < 20; i++) {
                String value = thread + "-" + i;
                history.call("enqueue", null, value, () -> {
                    queue.add(value);
                    return null;
                });
                history.call("dequeue", null, null, queue::poll);
            }
        });
        history.assertLinearizable();
    }

    @Test
    void aStackIsNoQueue() throws Exception {
        ArrayDeque<String> stack = new ArrayDeque<>();
        HistoryRecorder history = HistoryRecorder.of("queue");
        for (String value : new String[] {"a", "b"}) {
            history.call("enqueue", null, value, () -> {
                stack.push(value);
                return null;
            });
        }
        history.call("dequeue", null, null, stack::pop);
        String said = failure(history);
        kept(said);
    }

    @Test
    void previousValuesAreChecked() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        Map<String, String> map = new HashMap<>();
        history.write("k", "a", () -> map.put("k", "a"));
        history.write("k", "b", () -> map.put("k", "b"));
        history.delete("k", () -> map.remove("k"));
        history.read("k", () -> map.get("k"));
        history.assertLinearizable();

        history.write("k", "c", () -> "b");
        String said = failure(history);
        assertTrue(said.contains("inconclusive"), said);
        history.ignoring(Doubt.Kind.UNUSED_RESULTS).assertLinearizable();
    }

    @Test
    void aLockThatTwoHoldIsFound() throws Exception {
        HistoryRecorder history = HistoryRecorder.of("mutex");
        history.call("acquire", null, null, () -> null);
        history.call("acquire", null, null, () -> null);
        String said = failure(history);
        kept(said);
    }

    @Test
    void anOperationUnderWayIsInTheHistory() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "a", () -> {
            assertEquals(1, history.history().size());
            return null;
        });
        history.read("k", () -> "a");
        history.assertLinearizable();
    }
}
