package dev.minos.scenario.internal.execute;

import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.online.OnlineChecker;
import dev.minos.checker.online.OnlineVerdict;
import dev.minos.fault.internal.support.Threads;
import dev.minos.history.Operation;
import dev.minos.history.RecordedEvent;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Checks the reads of each mode during a run, in memory bounded by the operations in flight. Follows a
 * {@link dev.minos.history.Recorder}: {@link #accept} may be called by any thread, in the order of the events; a thread
 * of its own decides. Clients wait when it is {@value #MOST_WAITING} events behind.
 *
 * <p>It never overrules the check of the recorded history. It can run indefinitely, with a recorder that keeps nothing
 * in memory; {@link #verdicts} returns the verdicts so far.
 */
public final class OnlineJudge implements AutoCloseable {
    private static final int MOST_WAITING = 1 << 16;
    private static final int BATCH = 256;
    private static final RecordedEvent END = new RecordedEvent(RecordedEvent.Type.INFO, -1, "end", null, null, null);

    private final Map<String, OnlineChecker> checkers = new TreeMap<>();
    private final BiConsumer<String, OnlineVerdict.Violation> onViolation;
    private final BlockingQueue<RecordedEvent> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final Map<String, String> broken = new TreeMap<>();
    private final Thread thread;
    private volatile Map<String, OnlineVerdict> verdicts = Map.of();
    private volatile long remembered;
    private volatile boolean givenUp;

    private OnlineJudge(Collection<String> modes, BiConsumer<String, OnlineVerdict.Violation> onViolation) {
        modes.forEach(mode -> checkers.put(mode, new OnlineChecker()));
        this.onViolation = onViolation;
        this.thread = Threads.daemon("online-judge", this::decide);
    }

    /**
     * Starts checking the reads of {@code modes}.
     *
     * @param onViolation is called on the checker's thread for the first violation of each mode, and must only record
     *     it
     */
    public static OnlineJudge start(Collection<String> modes, BiConsumer<String, OnlineVerdict.Violation> onViolation) {
        OnlineJudge judge = new OnlineJudge(modes, onViolation);
        judge.thread.start();
        return judge;
    }

    /** Takes the next event of the run. */
    public void accept(RecordedEvent event) {
        boolean interrupted = false;
        boolean given = false;
        while (!given) {
            try {
                waiting.put(event);
                given = true;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns the verdicts so far, by mode. They lag slightly behind the events, and the map is empty until the first
     * events are decided.
     */
    public Map<String, OnlineVerdict> verdicts() {
        return verdicts;
    }

    /** Returns how many events, operations and configurations the check retains, which determines its memory use. */
    public long remembered() {
        return remembered;
    }

    /**
     * Ends the run: open operations become indeterminate, and everything is decided. Modes that cannot be decided
     * within {@code patience} are unknown.
     */
    public Map<String, OnlineVerdict> finish(Duration patience) throws InterruptedException {
        accept(END);
        thread.join(Math.max(1, patience.toMillis()));
        if (thread.isAlive()) {
            givenUp = true;
            Map<String, OnlineVerdict> late = new TreeMap<>();
            checkers.keySet().forEach(mode -> late.put(mode, unknown("the check did not finish in time")));
            late.putAll(violated());
            return late;
        }
        return verdicts;
    }

    /** Returns the modes with a known violation, which no later event can undo. */
    public Map<String, OnlineVerdict> violated() {
        Map<String, OnlineVerdict> certain = new TreeMap<>(verdicts);
        certain.values().removeIf(verdict -> verdict.decision() != Decision.VIOLATED);
        return certain;
    }

    private static OnlineVerdict unknown(String reason) {
        return new OnlineVerdict(Decision.UNKNOWN, reason, null, 0, 0);
    }

    @SuppressWarnings("ReferenceEquality") // END is one object, and no event
    private void decide() {
        try {
            int untold = 0;
            for (RecordedEvent event = waiting.take(); event != END; event = waiting.take()) {
                if (!givenUp) {
                    decide(event);
                }
                if (++untold == BATCH) {
                    tell();
                    untold = 0;
                }
            }
            if (!givenUp) {
                checkers.forEach((mode, checker) -> watched(mode, checker, OnlineChecker::finish));
            }
            tell();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void decide(RecordedEvent event) {
        boolean always = !event.f().equals(Operation.READ) || event.mode() == null;
        checkers.forEach((mode, checker) -> {
            if (always || mode.equals(event.mode())) {
                watched(mode, checker, one -> give(one, event));
            } else {
                checker.pass();
            }
        });
    }

    /**
     * Applies {@code what} to the checker, and reports its first violation. A checker that breaks down decides nothing
     * more.
     */
    private void watched(String mode, OnlineChecker checker, Consumer<OnlineChecker> what) {
        if (broken.containsKey(mode)) {
            return;
        }
        boolean clean = checker.violation() == null;
        try {
            what.accept(checker);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            broken.put(mode, "the online checker failed: " + e);
        }
        OnlineVerdict.Violation violation = checker.violation();
        if (clean && violation != null) {
            tell();
            onViolation.accept(mode, violation);
        }
    }

    private static void give(OnlineChecker checker, RecordedEvent event) {
        switch (event.type()) {
            case INVOKED -> checker.invoke(event.process(), event.f(), event.key(), event.value());
            case OK -> checker.ok(event.process(), event.value());
            case FAILED -> checker.fail(event.process());
            case REFUSED -> checker.refuse(event.process(), event.value());
            case DIFFERED -> checker.refuse(event.process());
            case INFO -> checker.info(event.process());
        }
    }

    private void tell() {
        Map<String, OnlineVerdict> now = new TreeMap<>();
        long size = waiting.size();
        for (Map.Entry<String, OnlineChecker> entry : checkers.entrySet()) {
            OnlineVerdict verdict = entry.getValue().verdict();
            String failure = broken.get(entry.getKey());
            boolean violated = verdict.decision() == Decision.VIOLATED;
            now.put(entry.getKey(), failure == null || violated ? verdict : unknown(failure));
            size += entry.getValue().remembered();
        }
        verdicts = now;
        remembered = size;
    }

    /** Ends its thread without deciding what is left, unless {@link #finish} did. */
    @Override
    public void close() throws InterruptedException {
        if (thread.isAlive()) {
            givenUp = true;
            accept(END);
            thread.join(TimeUnit.SECONDS.toMillis(10));
        }
    }
}
