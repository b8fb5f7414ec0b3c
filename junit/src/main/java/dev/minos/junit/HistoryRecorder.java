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
 * <p>Any thread may call it; operations of several threads are recorded as concurrent. Give every write a unique value:
 * then any number of operations is decided quickly. An operation that throws is indeterminate;
 * {@link DidNotHappenException} says that it definitely failed.
 */
public final class HistoryRecorder {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Model<?> model;
    private final long originNanos = System.nanoTime();
    private final ThreadLocal<Integer> process = ThreadLocal.withInitial(this::newProcess);
    // This object's lock guards the following fields, so events are recorded in the order of the calls.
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
     * Returns a recorder for keys with values, such as a map, a cache or a register. The object must be empty at first;
     * otherwise use {@link Models#beginningWith}.
     */
    public static HistoryRecorder ofMap() {
        return new HistoryRecorder(Models.KV);
    }

    /**
     * Returns a recorder for one of the built-in {@link Models}, such as {@code mutex}, {@code queue}, {@code counter}
     * or {@code set}.
     */
    public static HistoryRecorder of(String model) {
        return new HistoryRecorder(Models.named(model));
    }

    /** Returns a recorder for your own model. */
    public static HistoryRecorder of(Model<?> model) {
        return new HistoryRecorder(model);
    }

    /** Lets the test pass despite these doubts, for instance if writes return something that has no meaning. */
    public synchronized HistoryRecorder ignoring(Doubt.Kind... doubts) {
        options = options.ignoring(doubts);
        return this;
    }

    /** Records a read. The operation returns the key's value, or null if it is absent. */
    public <T extends @Nullable Object> T read(@Nullable Object key, Callable<T> operation) throws Exception {
        return call(Operation.READ, key, null, operation);
    }

    /**
     * Records a write. The operation returns nothing, the previous value or a version; your own model gets that as the
     * result.
     */
    public <T extends @Nullable Object> T write(@Nullable Object key, @Nullable Object value, Callable<T> operation)
            throws Exception {
        return call(Operation.WRITE, key, value, operation);
    }

    /** Records a delete. The operation returns nothing, the previous value or whether there was one. */
    public <T extends @Nullable Object> T delete(@Nullable Object key, Callable<T> operation) throws Exception {
        return call(Operation.DELETE, key, null, operation);
    }

    /**
     * Records a compare-and-set. The operation returns whether it set the value. An expected value of null means an
     * absent key.
     */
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
     * Records an operation of the model, such as {@code acquire} of a lock or {@code enqueue} of a queue.
     *
     * @param key the object that the operation applies to; null if there is only one
     * @param argument the operation's argument; null if it has none
     * @param operation performs the operation; its return value is recorded as the result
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

    /**
     * Returns whether a write or a delete returned an object of a client library, which a built-in model cannot
     * interpret.
     */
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

    /**
     * Keeps the exception for {@link #assertLinearizable}, because the calling thread's exceptions may never reach the
     * test.
     */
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

    /** Records the operation as indeterminate. It may still take effect, so its thread continues as a new process. */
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
        // Any event after a verdict needs a new verdict, even if it only completes an operation.
        judged = false;
        return events.at(System.nanoTime() - originNanos);
    }

    /** Returns the history so far. Operations in progress are included as indeterminate. */
    public synchronized History history() {
        return events.snapshot();
    }

    /** Returns whether any operation has been attempted. */
    synchronized boolean isUsed() {
        return processes > 0;
    }

    /** Returns whether the verdict has been requested. */
    synchronized boolean isJudged() {
        return judged;
    }

    /**
     * Asserts that the recorded history is linearizable. A failure has a sentence, a picture and the path of the
     * history. The assertion also fails if the check is inconclusive, if there is a {@link Doubt} (for instance because
     * nothing was observed), or if an operation could not be recorded, even if the test caught that exception.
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

    /** Saves the history for {@code minos check}, and returns a line that says where. */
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
