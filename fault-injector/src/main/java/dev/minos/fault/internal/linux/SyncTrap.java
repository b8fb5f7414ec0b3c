package dev.minos.fault.internal.linux;

import dev.minos.fault.internal.support.Spawners;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds each sync(2) and syncfs(2) of the processes that {@link Spawners} starts from now on, until the call is resumed. It
 * cannot be removed. Not API. Safe for use by many threads.
 */
public final class SyncTrap {
    private static final int SYNC = Seccomp.number(162, 81);
    private static final int SYNCFS = Seccomp.number(306, 267);

    private final Seccomp filter;

    /** @param descriptor the argument of syncfs; null for sync */
    public record Call(long id, int thread, @Nullable Integer descriptor) {}

    private SyncTrap(Seccomp filter) {
        this.filter = filter;
    }

    /** @throws IOException with the reason as a clause, if the calls cannot be intercepted here */
    public static SyncTrap install() throws IOException {
        Seccomp filter = Seccomp.install(List.of(Seccomp.Rule.always(SYNC), Seccomp.Rule.always(SYNCFS)));
        Spawners.useByDefault(filter);
        return new SyncTrap(filter);
    }

    /** @param onMissed runs for each call that a signal ended before it was received, which seccomp cannot prevent */
    public Call next(Runnable onMissed) throws IOException {
        Seccomp.Held call = filter.next(onMissed);
        return new Call(
                call.id(),
                call.thread(),
                call.number() == SYNC ? null : call.arguments().get(0).intValue());
    }

    /** False once the caller has been killed. */
    public boolean isWaiting(Call call) throws IOException {
        return filter.isWaiting(call.id());
    }

    /** Returns whether the caller has left the call and lives on. A signal can cause that before Linux 5.19. */
    public boolean isInterrupted(Call call) throws IOException {
        return filter.isInterruptible() && !isWaiting(call) && Files.exists(Path.of("/proc/" + call.thread() + "/exe"));
    }

    /** Lets the kernel perform the call or, unless the errno is 0, fails it. */
    public void resume(Call call, int errno) throws IOException {
        filter.resume(call.id(), errno);
    }
}
