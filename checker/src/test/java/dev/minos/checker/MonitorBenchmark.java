package dev.minos.checker;

import dev.minos.history.History;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;

/**
 * Decides and explains generated histories of 50 clients on one thread: valid and violated, with 0 and 2 per cent of
 * indeterminate operations. Prints the thread's CPU time; generating is not counted.
 *
 * <pre>MonitorBenchmark MODEL:OPERATIONS:KEYS...</pre>
 */
public final class MonitorBenchmark {
    private MonitorBenchmark() {}

    public static void main(String[] args) {
        for (String argument : args) {
            String[] words = argument.split(":", -1);
            for (int variant = 0; variant < 4; variant++) {
                measure(new LargeHistory.Shape(
                        words[0],
                        Integer.parseInt(words[1]),
                        50,
                        Integer.parseInt(words[2]),
                        variant % 2 == 1,
                        variant < 2 ? 0 : 2));
            }
        }
    }

    private static void measure(LargeHistory.Shape shape) {
        History history = LargeHistory.generate(shape, 1);
        CheckOptions options = CheckOptions.defaults()
                .withModel(Models.named(shape.model()))
                .withThreads(1)
                .withTimeout(Duration.ofHours(1));
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        Verdict verdict = Linearizability.check(history, options);
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
        String found = verdict instanceof Verdict.Violated violated
                ? violated.counterexample().operations().size() + " operations: "
                        + violated.counterexample().sentence()
                : "";
        System.out.printf(
                Locale.ROOT,
                "%s: %d ms CPU, %s by %s %s%n",
                shape,
                nanos / 1_000_000,
                verdict.word(),
                verdict.engines(),
                found);
    }
}
