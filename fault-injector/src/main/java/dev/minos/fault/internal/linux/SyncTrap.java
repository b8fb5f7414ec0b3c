package dev.minos.fault.internal.linux;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Holds each sync(2) and syncfs(2) of this process, and of those that it starts from now on, until the call is resumed
 * (man 2 seccomp_unotify). It cannot be removed. Not API. Safe for use by many threads.
 */
public final class SyncTrap {
    private static final int SET_MODE_FILTER = 1;
    /** TSYNC, SPEC_ALLOW, NEW_LISTENER, TSYNC_ESRCH and WAIT_KILLABLE_RECV, which needs Linux 5.19. */
    private static final int FLAGS = 1 | 4 | 8 | 16 | 32;

    private static final long RECEIVE = 0xc0502100L;
    private static final long SEND = 0xc0182101L;
    private static final long ID_VALID = 0x40082102L;
    private static final int CONTINUE = 1;
    private static final int ENOENT = 2;

    private final Abi abi;
    private final int listener;

    /** An AUDIT_ARCH value, and the numbers of its system calls. */
    private record Abi(long architecture, long seccomp, long sync, long syncfs) {}

    /** @param descriptor the argument of syncfs; null for sync */
    public record Call(long id, int thread, @Nullable Integer descriptor) {}

    private SyncTrap(Abi abi, int listener) {
        this.abi = abi;
        this.listener = listener;
    }

    /** Null if the processor, the kernel or a container does not allow it. Needs CAP_SYS_ADMIN in the user namespace. */
    public static @Nullable SyncTrap install() {
        Abi abi = switch (System.getProperty("os.arch", "")) {
            case "amd64" -> new Abi(0xc000003eL, 317, 162, 306);
            case "aarch64" -> new Abi(0xc00000b7L, 277, 81, 267);
            default -> null;
        };
        if (abi == null) {
            return null;
        }
        // Each struct sock_filter, from the high bits: operand, jump if unequal, jump if equal, operation.
        long[] filter = {
            4L << 32 | 0x20, // load the architecture
            abi.architecture() << 32 | 0x03_00_0015,
            0x20, // load the number of the call
            abi.sync() << 32 | 0x00_02_0015,
            abi.syncfs() << 32 | 0x00_01_0015,
            0x7fff0000L << 32 | 0x06, // allow
            0x7fc00000L << 32 | 0x06 // notify
        };
        try (Memory program = new Memory(16 + 8L * filter.length)) {
            program.setLong(0, filter.length);
            program.setPointer(8, program.share(16));
            program.write(16, filter, 0, filter.length);
            return new SyncTrap(abi, (int) Libc.syscall(abi.seccomp(), SET_MODE_FILTER, FLAGS, program));
        } catch (LastErrorException unavailable) {
            return null;
        }
    }

    /** Waits for the next call. */
    public Call next() throws IOException {
        return next(() -> {});
    }

    /** @param onMissed runs for each call that a signal ended before it was received, which seccomp cannot prevent */
    public Call next(Runnable onMissed) throws IOException {
        while (true) {
            ByteBuffer call = ByteBuffer.allocateDirect(80).order(ByteOrder.nativeOrder());
            if (exchange(RECEIVE, call)) {
                return new Call(
                        call.getLong(0), call.getInt(8), call.getInt(16) == abi.sync() ? null : call.getInt(32));
            }
            onMissed.run();
        }
    }

    /** False once the caller has been killed. */
    public boolean isWaiting(Call call) throws IOException {
        return exchange(
                ID_VALID,
                ByteBuffer.allocateDirect(8).order(ByteOrder.nativeOrder()).putLong(0, call.id()));
    }

    /** Lets the kernel perform the call or, unless the errno is 0, fails it. */
    public void resume(Call call, int errno) throws IOException {
        ByteBuffer response = ByteBuffer.allocateDirect(24).order(ByteOrder.nativeOrder());
        exchange(SEND, response.putLong(0, call.id()).putInt(16, -errno).putInt(20, errno == 0 ? CONTINUE : 0));
    }

    /** False if the caller has been killed. */
    private boolean exchange(long request, ByteBuffer message) throws IOException {
        while (true) {
            try {
                return Libc.ioctl(listener, request, message) == 0;
            } catch (LastErrorException e) {
                if (e.getErrorCode() == ENOENT) {
                    return false;
                }
                if (e.getErrorCode() != Libc.EINTR) {
                    throw Descriptor.failed("intercept a sync", e);
                }
            }
        }
    }
}
