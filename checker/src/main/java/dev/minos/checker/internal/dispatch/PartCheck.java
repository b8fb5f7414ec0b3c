package dev.minos.checker.internal.dispatch;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.KeyResult;
import dev.minos.checker.KeyResult.Decision;
import dev.minos.checker.Limit;
import dev.minos.checker.internal.budget.Cutoff;
import dev.minos.checker.internal.budget.SearchBudget;
import dev.minos.checker.internal.dispatch.KeyDecider.Effort;
import dev.minos.checker.internal.model.ConfiguredModel;
import dev.minos.checker.internal.normal.Finding;
import dev.minos.history.History;
import dev.minos.history.internal.column.Partition;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the keys of a history on several threads: every key with little effort first, so that a hard one cannot hold
 * up the rest, then what is left with all the time there is. Whatever goes wrong within a key is that key's alone.
 */
public final class PartCheck {
    /** Decides keys; each thread has its own. */
    @FunctionalInterface
    public interface Decider {
        KeyResult decide(int part, SearchBudget budget, Effort effort);
    }

    /** With little effort, fewer operations than this take about as long as starting a thread. */
    private static final int WORTH_A_THREAD = 4_096;

    private final History history;
    private final Partition partition;
    private final CheckOptions options;
    private final long deadline;
    private final Supplier<Decider> deciders;
    private final KeyResult[] results;
    private final IntConsumer keysDone;
    private final @Nullable Cutoff cutoff;
    private int done;

    private PartCheck(History history, Partition partition, CheckRun run, Supplier<Decider> deciders) {
        this.history = history;
        this.partition = partition;
        this.options = run.options();
        this.deadline = run.deadlineNanos();
        this.keysDone = run.keysDone();
        this.deciders = deciders;
        Duration grace = options.gracePeriod();
        this.cutoff = grace == null ? null : new Cutoff(grace.toNanos());
        this.results = new KeyResult[partition.size()];
    }

    public static List<KeyResult> run(History history, Partition partition, CheckRun run, Supplier<Decider> deciders) {
        PartCheck check = new PartCheck(history, partition, run, deciders);
        int[] every = IntStream.range(0, partition.size()).toArray();
        if (every.length <= run.options().threads()) {
            check.run(every, Effort.ALL); // Nobody waits.
        } else {
            check.run(every, Effort.LITTLE);
            check.run(check.undecided(), Effort.ALL);
        }
        check.fill();
        return Arrays.asList(check.results);
    }

    private int[] undecided() {
        return IntStream.range(0, results.length)
                .filter(part -> results[part] == null || results[part].decision() == Decision.UNKNOWN)
                .toArray();
    }

    /** A key whose thread died has no result. */
    private void fill() {
        for (int part = 0; part < results.length; part++) {
            if (results[part] == null) {
                results[part] =
                        unknown(part, System.nanoTime(), Finding.unknown("the thread that was checking it died"));
            }
        }
    }

    /** The largest keys first, so that no thread is left with one at the end. */
    private void run(int[] parts, Effort effort) {
        int[] order = Arrays.stream(parts)
                .boxed()
                // The lambdas of Comparator are serializable, which keeps them out of the class archive.
                .sorted((one, other) -> Integer.compare(partition.operations(other), partition.operations(one)))
                .mapToInt(part -> part)
                .toArray();
        int threads = effort == Effort.LITTLE && history.size() < WORTH_A_THREAD ? 1 : options.threads();
        Workers.run(threads, order.length, () -> {
            Worker worker = new Worker();
            return i -> {
                KeyResult result = worker.decide(order[i], effort);
                results[order[i]] = result;
                if (effort == Effort.ALL || result.decision() != Decision.UNKNOWN) {
                    countDone();
                }
            };
        });
    }

    private synchronized void countDone() {
        keysDone.accept(++done);
    }

    /** One thread's decider, thrown away when something went wrong within it. */
    private final class Worker {
        private @Nullable Decider decider;

        /** Whatever is thrown, be it an error of the machine, costs this key its verdict and nothing else. */
        KeyResult decide(int part, Effort effort) {
            long start = System.nanoTime();
            try {
                SearchBudget budget = SearchBudget.until(
                                System::nanoTime, deadline, options.memoryBytes() / options.threads())
                        .withCutoff(cutoff);
                budget.look();
                decider = decider == null ? deciders.get() : decider;
                return decider.decide(part, budget, effort);
            } catch (SearchBudget.Exceeded spent) {
                return unknown(part, start, spent.finding());
            } catch (OutOfMemoryError full) {
                decider = null;
                return unknown(part, start, Finding.unknown(Limit.MACHINE));
            } catch (StackOverflowError deep) {
                decider = null;
                return unknown(part, start, Finding.unknown(Limit.STACK));
            } catch (Throwable wrong) {
                decider = null;
                String blame = ConfiguredModel.of(options.model()).isBuiltIn()
                        ? "the checker is wrong (please report this history): "
                        : "the check with your own model failed: ";
                return unknown(part, start, Finding.unknown(blame + wrong));
            }
        }
    }

    private KeyResult unknown(int part, long start, Finding why) {
        return new KeyResult(
                key(history, partition, part),
                Decision.UNKNOWN,
                partition.operations(part),
                "none",
                System.nanoTime() - start,
                0,
                why.reason(),
                List::of,
                null,
                why.limit());
    }

    public static @Nullable Object key(History history, Partition partition, int part) {
        int key = partition.key(part);
        return key == History.NONE ? null : history.keys().get(key);
    }
}
