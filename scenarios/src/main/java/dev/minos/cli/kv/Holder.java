package dev.minos.cli.kv;

import dev.minos.fault.internal.support.Proc;
import dev.minos.fault.internal.support.Threads;
import dev.minos.fault.internal.support.Waiting;
import dev.minos.kv.client.KvClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Does something for as long as a lock or a leadership lasts, and gives that up when the process is stopped.
 *
 * @param lost completes when it has ended without having been released
 * @param remaining the time until its lease can expire
 */
record Holder(
        Duration ttl,
        CompletableFuture<Void> lost,
        BooleanSupplier isHeld,
        Supplier<Duration> remaining,
        Runnable release) {
    private static final Duration END_PATIENCE = Duration.ofSeconds(5);

    /** A wait for a lock or a leadership. */
    interface Wait<T> {
        T get() throws InterruptedException;
    }

    /** If the process is stopped meanwhile, it leaves the queue, so that the waiters behind it need not outlast its lease. */
    static <T> T inQueue(KvClient client, Wait<T> wait) throws InterruptedException {
        Thread hook = new Thread(client::close, "leave-queue");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return wait.get();
        } finally {
            if (!Threads.removeHook(hook)) {
                // The JVM halts when the hook has ended. Until then, this thread must neither report nor start
                // anything.
                new CountDownLatch(1).await();
            }
        }
    }

    /** Waits until it is lost; so there is never an exit code. */
    Optional<Integer> await() throws InterruptedException {
        Thread hook = new Thread(release, "release");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            lost.get();
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            removed(hook);
        }
    }

    /** Runs a command with the fencing token in a variable. Its exit code; empty if what was held was lost meanwhile. */
    Optional<Integer> run(List<String> command, String variable, long token) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put(variable, Long.toString(token));
        try (CommandGuard guard = new CommandGuard()) {
            Optional<Integer> code = supervise(guard.start(builder), guard);
            code.ifPresent(exited -> guard.dismiss());
            return code;
        }
    }

    private Optional<Integer> supervise(Process process, CommandGuard guard) throws InterruptedException {
        // Ctrl-C reaches the command by itself; SIGTERM to this process alone does not. Until it has ended, the lock is
        // renewed; then it is given up here, since the main thread is not waited for.
        Thread hook = new Thread(
                () -> {
                    end(process, guard);
                    guard.close();
                    release.run();
                },
                "end-command");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            if (exitsWhileHeld(process, guard)) {
                return Optional.of(process.exitValue());
            }
            end(process, guard);
            return Optional.empty();
        } catch (InterruptedException e) {
            end(process, guard);
            throw e;
        } finally {
            removed(hook);
        }
    }

    /**
     * Waits for the command and its background jobs, as flock(1) does. Returns false early enough to end them before
     * the lease can expire. The guard enforces that deadline, so it also holds while this JVM is paused.
     */
    private boolean exitsWhileHeld(Process process, CommandGuard guard) throws InterruptedException {
        long notice = Math.min(ttl.toNanos() / 5, END_PATIENCE.toNanos());
        CountDownLatch over = new CountDownLatch(1);
        CompletableFuture<?> exited = guard.allExited(process);
        CompletableFuture.anyOf(exited, lost).thenRun(over::countDown);
        while (!guard.isPastDeadline()) {
            long left = remaining.get().toNanos();
            guard.killAfter(Duration.ofNanos(left - notice / 4));
            if (left <= notice) {
                return false;
            }
            if (over.await(Math.min(left - notice, notice), TimeUnit.NANOSECONDS)) {
                return exited.isDone() && isHeld.getAsBoolean() && !guard.isPastDeadline();
            }
        }
        return false;
    }

    /** Ends the command and what it has started; who does not go when asked is killed. */
    private static void end(Process process, CommandGuard guard) {
        List<ProcessHandle> all = Stream.of(
                        process.descendants(), Stream.of(process.toHandle()), guard.marked().stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
        all.forEach(ProcessHandle::destroy);
        if (!Waiting.until(() -> all.stream().noneMatch(Proc::isRunning), END_PATIENCE)) {
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static void removed(Thread hook) throws InterruptedException {
        if (!Threads.removeHook(hook)) {
            // It runs already, and what it ends may need the lock until then.
            hook.join();
        }
    }
}
