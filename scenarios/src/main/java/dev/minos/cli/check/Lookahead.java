package dev.minos.cli.check;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Checks small files on all cores before their turn. Such a check shares the machine, so its result counts only if it
 * came too quickly for any limit to matter. Every other file is left to the caller, and after a slow one all the rest.
 * Instances are for one thread.
 */
final class Lookahead implements AutoCloseable {
    private static final long MOST_BYTES = 1 << 20;
    private static final int FILES_PER_THREAD = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Well below the grace period, and below the tenth of the remaining time that minimizing gets. */
    private static final Duration QUICK = Duration.ofMillis(400);

    private final HistoryJudge judge;
    private final Iterator<Path> files;
    private final int threads;
    private final Queue<Future<@Nullable JudgedHistory>> ahead = new ArrayDeque<>();
    private @Nullable ExecutorService pool;
    private boolean isFirst = true;
    private volatile boolean stopped;

    Lookahead(HistoryJudge usual, List<Path> files) {
        CheckOptions options = usual.options();
        this.files = files.iterator();
        this.threads = Math.min(options.threads(), files.size());
        this.stopped = threads < 2
                || usual.depth() != HistoryJudge.Depth.VERDICT
                || options.engine() != Engine.AUTO
                || options.timeout().compareTo(TIMEOUT) < 0;
        this.judge = stopped
                ? usual
                : usual.silent(
                        options.withTimeout(TIMEOUT).withMemoryBytes(Math.max(1, options.memoryBytes() / threads)),
                        usual.depth());
    }

    /** Returns the result for the next file, or null if the caller must check it. */
    @Nullable
    JudgedHistory next() {
        if (isFirst) {
            // Threads that load the same classes at once do not get them from the class archive, which takes far
            // longer.
            isFirst = false;
            files.next();
            return null;
        }
        while (!stopped && files.hasNext() && ahead.size() < FILES_PER_THREAD * threads) {
            Path file = files.next();
            pool = pool == null ? Executors.newFixedThreadPool(threads) : pool;
            ahead.add(pool.submit(() -> attempt(file)));
        }
        JudgedHistory judged = ahead.isEmpty() ? null : result(ahead.remove());
        if (judged == null) {
            ahead.forEach(Lookahead::result); // The caller gets the machine to itself.
        }
        return judged;
    }

    private @Nullable JudgedHistory attempt(Path file) throws IOException {
        // A run is checked by its workload's checker, which may be a user's and not thread-safe.
        if (stopped
                || file.equals(HistoryFiles.STANDARD_INPUT)
                || !Files.isRegularFile(file)
                || Files.size(file) * (file.toString().endsWith(".gz") ? 20 : 1) > MOST_BYTES
                || Files.exists(file.resolveSibling("run.json"))) {
            return null;
        }
        long start = System.nanoTime();
        JudgedHistory judged = judge.judge(file);
        if (System.nanoTime() - start > QUICK.toNanos()) {
            stopped = true;
            return null;
        }
        return judged.modes().stream().anyMatch(mode -> mode.unknown() || mode.undecidedNote() != null) ? null : judged;
    }

    private static @Nullable JudgedHistory result(Future<@Nullable JudgedHistory> attempt) {
        try {
            return attempt.get();
        } catch (ExecutionException e) {
            return null; // The caller meets the same failure, and reports it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public void close() {
        if (pool != null) {
            pool.shutdownNow();
        }
    }
}
