package dev.minos.junit;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Doubt;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.explain.OperationPicture;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/**
 * Records what the threads of a test do with an object, and asserts that it was linearizable: that every operation
 * appears to take effect at one instant between its invocation and its completion.
 *
 * <pre>{@code
 * HistoryRecorder history = HistoryRecorder.ofMap();
 * // in each thread
 * history.write("k", "v1", () -> map.put("k", "v1"));
 * String seen = history.read("k", () -> map.get("k"));
 * // when they are done
 * history.assertLinearizable();
 * }</pre>
 *
 * <p>Any thread may call it; operations of several threads are recorded as concurrent. Give every write a value of its
 * own: then any number of operations is decided quickly. An operation that throws is indeterminate;
 * {@link DidNotHappenException} says that it definitely failed.
 */
public final class HistoryRecorder {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Model<?> model;
    private final long originNanos = System.nanoTime();
    private final ThreadLocal<Integer> process = ThreadLocal.withInitial(this::newProcess);
    // All under this object's lock; the order of the calls is that of the events.
    private final HistoryBuilder events = History.builder();
    private CheckOptions options;
    private int processes;
    private boolean judged;
    private @Nullable RuntimeException unrecorded;

    private HistoryRecorder(Model<?> model) {
        this.model = model;
        options = CheckOptions.defaults().withModel(model).withTimeout(PATIENCE);
    }

    /**
     * For keys with values: a map, a cache, a register, a store. It is empty at first; for one that is not, use
     * {@link Models#beginningWith}.
     */
    public static HistoryRecorder ofMap() {
        return new HistoryRecorder(Models.KV);
    }

    /** For what a model describes: {@code mutex}, {@code queue}, {@code counter}, {@code set}, … ({@link Models}). */
    public static HistoryRecorder of(String model) {
        return new HistoryRecorder(Models.named(model));
    }

    /** For what a model of yours describes. */
    public static HistoryRecorder of(Model<?> model) {
        return new HistoryRecorder(model);
    }

    /** Lets the test pass despite these doubts, for instance if writes return something that has no meaning. */
    public synchronized HistoryRecorder ignoring(Doubt.Kind... doubts) {
        options = options.ignoring(doubts);
        return this;
    }

    /** A read that returns what the key holds, null where it is absent. */
    public <T extends @Nullable Object> T read(@Nullable Object key, Callable<T> operation) throws Exception {
        return call(Operation.READ, key, null, operation);
    }

    /** A write. It returns nothing, the previous value or a version; a model of yours gets that as the result. */
    public <T extends @Nullable Object> T write(@Nullable Object key, @Nullable Object value, Callable<T> operation)
            throws Exception {
        return call(Operation.WRITE, key, value, operation);
    }

    /** Deletes the key. It returns nothing, the previous value or whether there was one. */
    public <T extends @Nullable Object> T delete(@Nullable Object key, Callable<T> operation) throws Exception {
        return call(Operation.DELETE, key, null, operation);
    }

    /** A compare-and-set, which returns whether it set. An expected value of null is an absent key. */
    public boolean cas(
            @Nullable Object key, @Nullable Object expected, @Nullable Object value, Callable<Boolean> operation)
            throws Exception {
        int caller = invoke(Operation.CAS, key, Arrays.asList(expected, value));
        @Nullable Boolean set = run(caller, operation);
        if (set == null) {
            unknown(caller);
            throw remembered(
                    new IllegalArgumentException("a compare-and-set must return true or false, but returned null"));
        }
        synchronized (this) {
            if (set) {
                now().ok(caller);
            } else {
                now().refuse(caller);
            }
        }
        return set;
    }

    /**
     * An operation of the model, such as {@code acquire} of a lock or {@code enqueue} of a queue.
     *
     * @param key the object that it applies to, where there are several; null where there is one
     * @param argument what it is given, null for nothing
     * @param operation performs it; what it returns is recorded as its result
     */
    public <T extends @Nullable Object> T call(
            String f, @Nullable Object key, @Nullable Object argument, Callable<T> operation) throws Exception {
        int caller = invoke(f, key, argument);
        T result = run(caller, operation);
        try {
            synchronized (this) {
                now().ok(caller, isResponseObject(f, result) ? null : result);
            }
        } catch (IllegalArgumentException noValueOfAHistory) {
            unknown(caller);
            throw remembered(noValueOfAHistory);
        }
        return result;
    }

    /** A built-in model cannot tell anything from an object of a client library that a write or a delete returns. */
    private boolean isResponseObject(String f, @Nullable Object result) {
        if (!(f.equals(Operation.WRITE) || f.equals(Operation.DELETE))
                || !ConfiguredModel.of(model).isBuiltIn()) {
            return false;
        }
        try {
            Object unused = Values.canonical(result);
            return false;
        } catch (IllegalArgumentException noValueOfAHistory) {
            return true;
        }
    }

    private int invoke(String f, @Nullable Object key, @Nullable Object argument) {
        int caller = process.get();
        synchronized (this) {
            try {
                now().invoke(caller, f, key, argument);
            } catch (IllegalArgumentException | IllegalStateException refusal) {
                throw remembered(refusal);
            }
        }
        return caller;
    }

    /** The caller may be a thread whose exceptions never reach the test. */
    private synchronized RuntimeException remembered(RuntimeException refusal) {
        unrecorded = refusal;
        return refusal;
    }

    private <T extends @Nullable Object> T run(int caller, Callable<T> operation) throws Exception {
        boolean returned = false;
        try {
            T result = operation.call();
            returned = true;
            return result;
        } catch (DidNotHappenException refused) {
            returned = true;
            synchronized (this) {
                now().fail(caller, refused.getMessage());
            }
            throw refused;
        } finally {
            if (!returned) {
                unknown(caller);
            }
        }
    }

    /** Whoever does not know what became of an operation goes on as somebody else: it may yet happen. */
    private void unknown(int caller) {
        synchronized (this) {
            now().info(caller, "it threw");
        }
        process.remove();
    }

    private synchronized int newProcess() {
        return processes++;
    }

    private HistoryBuilder now() {
        // What comes behind a verdict needs another one, be it only the end of an operation.
        judged = false;
        return events.at(System.nanoTime() - originNanos);
    }

    /** The history so far. Operations in progress are included as indeterminate. */
    public synchronized History history() {
        return events.snapshot();
    }

    /** Whether any operation has been attempted. */
    synchronized boolean isUsed() {
        return processes > 0;
    }

    /** Whether the verdict has been requested. */
    synchronized boolean isJudged() {
        return judged;
    }

    /**
     * Fails with a sentence, a picture and the path of the recorded history when what was recorded is not linearizable,
     * when it cannot be decided, and when there is a {@link Doubt}, for instance because nothing was observed.
     * It also fails if an operation could not be recorded, even if the test caught that exception.
     */
    public void assertLinearizable() {
        CheckOptions wanted;
        synchronized (this) {
            wanted = options;
            judged = true;
            if (unrecorded != null) {
                throw new AssertionFailedError(
                        "An operation could not be recorded: " + unrecorded.getMessage(), unrecorded);
            }
        }
        History recorded = history();
        Verdict verdict = Linearizability.check(recorded, wanted);
        if (verdict.operations() == 0) {
            throw new AssertionFailedError("No operation was recorded, so linearizability was not checked.");
        }
        if (verdict instanceof Verdict.Violated violated) {
            throw new AssertionFailedError(text(violated.counterexample(), recorded));
        }
        if (verdict instanceof Verdict.Unknown unknown) {
            throw new AssertionFailedError("The linearizability check is inconclusive: " + unknown.reason()
                    + System.lineSeparator() + kept(recorded));
        }
    }

    private String text(Counterexample example, History recorded) {
        List<String> lines = new ArrayList<>();
        lines.add("Not linearizable: " + example.sentence());
        lines.addAll(OperationPicture.draw(example));
        lines.add(kept(recorded));
        return String.join(System.lineSeparator(), lines);
    }

    /** Keeps the history for {@code minos check}. */
    private String kept(History recorded) {
        try {
            Path directory = Files.createDirectories(Path.of("target", "minos-histories"));
            Path file = Files.createTempFile(directory, "history-", ".jsonl");
            Histories.writeJsonl(recorded, file);
            Object beginning = Models.beginning(model);
            String value = beginning instanceof String text ? '"' + text + '"' : String.valueOf(beginning);
            String initial = beginning == null ? "" : " --initial '" + value + "'";
            ConfiguredModel<?> configured = ConfiguredModel.of(model);
            String name = configured.isBuiltIn()
                    ? model.name()
                    : "'" + configured.base().getClass().getName() + "'";
            return "history: " + file.toAbsolutePath() + "  (minos check --model " + name + initial + " FILE)";
        } catch (IOException e) {
            return "the recorded history could not be saved: " + e;
        }
    }
}
