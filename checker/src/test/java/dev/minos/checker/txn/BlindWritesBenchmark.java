package dev.minos.checker.txn;

import dev.minos.checker.Validity;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.internal.write.EdnWriter;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Compares rw-register with list-append on the same execution of 10,000 transactions on 100 keys. The arguments are a
 * directory, in which the histories stay, and numbers of transactions that run at a time.
 */
public final class BlindWritesBenchmark {
    private static final int WARM_UP = 1;
    private static final int ROUNDS = 3;

    private BlindWritesBenchmark() {}

    public static void main(String[] args) throws IOException {
        Path directory = Files.createDirectories(Path.of(args[0]));
        System.out.println("CPU ms, list-append then rw-register, and their ratio");
        for (int i = 1; i < args.length; i++) {
            compare(directory, IsolationLevel.SERIALIZABLE, Integer.parseInt(args[i]));
            compare(directory, IsolationLevel.SNAPSHOT_ISOLATION, Integer.parseInt(args[i]));
        }
    }

    private static void compare(Path directory, IsolationLevel level, int overlap) throws IOException {
        TransactionModel[] models = TransactionModel.values();
        Path[] files = new Path[models.length];
        for (int i = 0; i < models.length; i++) {
            files[i] = directory.resolve(models[i].text() + "-" + level.text() + "-" + overlap + ".edn");
            EdnWriter.write(OverlappingHistory.of(models[i], level, 10_000, 100, overlap, 4, 1), files[i]);
        }
        double[][] checking = new double[models.length][ROUNDS];
        double[][] total = new double[models.length][ROUNDS];
        for (int round = -WARM_UP; round < ROUNDS; round++) {
            for (int i = 0; i < models.length; i++) {
                double start = cpuMillis();
                History history = Histories.read(files[i]);
                double read = cpuMillis();
                IsolationResult found = Isolation.check(history, models[i], List.of(level), Duration.ofMinutes(1));
                checking[i][Math.max(0, round)] = cpuMillis() - read;
                total[i][Math.max(0, round)] = cpuMillis() - start;
                if (found.validity(level) != Validity.VALID) {
                    throw new IllegalStateException(files[i] + " is " + found.validity(level));
                }
            }
        }
        System.out.printf(
                Locale.ROOT,
                "%-18s %6d at a time   check %s   read and check %s%n",
                level.text(),
                overlap,
                figures(checking),
                figures(total));
    }

    private static String figures(double[][] millis) {
        Arrays.stream(millis).forEach(Arrays::sort);
        double lists = millis[0][ROUNDS / 2];
        double registers = millis[1][ROUNDS / 2];
        return String.format(Locale.ROOT, "%5.0f %5.0f %5.1f", lists, registers, registers / lists);
    }

    private static double cpuMillis() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e6;
    }
}
