package dev.minos.fault.internal.linux;

import com.sun.jna.LastErrorException;
import com.sun.jna.Memory;
import dev.minos.fault.internal.support.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.IntUnaryOperator;

/**
 * A filter that holds certain system calls until they are resumed (man 2 seccomp_unotify). A thread can have only one such
 * filter, and never loses it. So each filter gets threads of its own, and applies to the processes that those start. Safe for
 * use by many threads.
 */
final class Seccomp implements Executor {
    /** WAIT_KILLABLE_RECV, which needs Linux 5.19: once a call has been received, no signal interrupts it. */
    private static final int UNINTERRUPTIBLE = 32;

    private static final boolean IS_ARM = "aarch64".equals(System.getProperty("os.arch"));
    private static final int SET_MODE_FILTER = 1;
    /** SPEC_ALLOW, NEW_LISTENER and TSYNC_ESRCH. The last only rules out the kernels that cannot continue a held call. */
    private static final int FLAGS = 4 | 8 | 16;

    // Each struct sock_filter, from the high bits: operand, jump if false, jump if true, operation.
    private static final long LOAD = 0x20;
    private static final long IF_EQUAL = 0x15;
    private static final long IF_ANY_BIT = 0x45;
    private static final long ALLOW = 0x7fff0000L << 32 | 0x06;
    private static final long NOTIFY = 0x7fc00000L << 32 | 0x06;

    private static final long RECEIVE = 0xc0502100L;
    private static final long SEND = 0xc0182101L;
    private static final long ID_VALID = 0x40082102L;
    private static final int CONTINUE = 1;
    private static final int ENOENT = 2;
    private static final int EBUSY = 16;
    private static final int EINVAL = 22;

    private final Executor parent;
    private final int listener;
    private final boolean isInterruptible;

    /** Holds a call if this argument has one of the bits, or always if {@code bits} is 0. */
    record Rule(int number, int argument, int bits) {
        static Rule always(int number) {
            return new Rule(number, 0, 0);
        }
    }

    record Held(long id, int thread, int number, List<Long> arguments) {}

    private Seccomp(Executor parent, int listener, boolean isInterruptible) {
        this.isInterruptible = isInterruptible;
        this.parent = parent;
        this.listener = listener;
    }

    /** The number of a system call on this processor. */
    static int number(int onX86, int onArm) {
        return IS_ARM ? onArm : onX86;
    }

    /**
     * Installs a filter, which needs CAP_SYS_ADMIN in the user namespace.
     *
     * @throws IOException with the reason as a clause, if the processor, the kernel or a container does not allow it
     */
    static Seccomp install(List<Rule> rules) throws IOException {
        if (!IS_ARM && !"amd64".equals(System.getProperty("os.arch"))) {
            throw new IOException("Minos uses seccomp only on x86-64 and ARM64");
        }
        var parent = Executors.newSingleThreadExecutor(Threads.named("minos-seccomp"));
        IntUnaryOperator load = flags -> CompletableFuture.supplyAsync(() -> load(program(rules), flags), parent)
                .join();
        int first = load.applyAsInt(FLAGS | UNINTERRUPTIBLE);
        int result = first == -EINVAL ? load.applyAsInt(FLAGS) : first;
        if (result < 0) {
            parent.shutdown();
            throw new IOException(refusal(-result));
        }
        return new Seccomp(parent, result, first == -EINVAL);
    }

    private static String refusal(int errno) {
        return switch (errno) {
            case EBUSY ->
                "Linux allows one seccomp listener, and Minos runs below another, as in WSL 2 with mirrored networking";
            case EINVAL -> "seccomp needs Linux 5.7 for that";
            default -> "the kernel or the container refuses a seccomp filter (errno " + errno + ")";
        };
    }

    private static long[] program(List<Rule> rules) {
        long architecture = IS_ARM ? 0xc00000b7L : 0xc000003eL;
        List<Long> program =
                new ArrayList<>(List.of(4L << 32 | LOAD, architecture << 32 | 1 << 16 | IF_EQUAL, ALLOW, LOAD));
        for (Rule rule : rules) {
            List<Long> body = rule.bits() == 0
                    ? List.of(NOTIFY)
                    : List.of(
                            (16L + 8L * rule.argument()) << 32 | LOAD,
                            (long) rule.bits() << 32 | 1 << 24 | IF_ANY_BIT,
                            NOTIFY,
                            ALLOW);
            program.add((long) rule.number() << 32 | (long) body.size() << 24 | IF_EQUAL);
            program.addAll(body);
        }
        program.add(ALLOW);
        return program.stream().mapToLong(Long::longValue).toArray();
    }

    /** Applies the filter to the calling thread, and returns its listener, or the negated errno. */
    private static int load(long[] filter, int flags) {
        try (Memory program = new Memory(16 + 8L * filter.length)) {
            program.setLong(0, filter.length);
            program.setPointer(8, program.share(16));
            program.write(16, filter, 0, filter.length);
            return (int) Libc.syscall(number(317, 277), SET_MODE_FILTER, flags, program);
        } catch (LastErrorException refused) {
            return -refused.getErrorCode();
        }
    }

    /** Runs the task under the filter. It has a new thread, because the start of a process can hang on a disk. */
    @Override
    public void execute(Runnable task) {
        parent.execute(() -> Threads.start("minos-spawn", task));
    }

    /**
     * Waits for the next call.
     *
     * @param onMissed runs for each call that a signal ended before it was received, which seccomp cannot prevent
     */
    Held next(Runnable onMissed) throws IOException {
        while (true) {
            ByteBuffer call = buffer(80);
            if (exchange(RECEIVE, call)) {
                List<Long> arguments = new ArrayList<>();
                for (int at = 32; at < 80; at += 8) {
                    arguments.add(call.getLong(at));
                }
                return new Held(call.getLong(0), call.getInt(8), call.getInt(16), arguments);
            }
            onMissed.run();
        }
    }

    boolean isInterruptible() {
        return isInterruptible;
    }

    /** False once the caller has been killed. */
    boolean isWaiting(long id) throws IOException {
        return exchange(ID_VALID, buffer(8).putLong(0, id));
    }

    /** Lets the kernel perform the call or, unless the errno is 0, fails it. */
    void resume(long id, int errno) throws IOException {
        exchange(SEND, buffer(24).putLong(0, id).putInt(16, -errno).putInt(20, errno == 0 ? CONTINUE : 0));
    }

    private static ByteBuffer buffer(int bytes) {
        return ByteBuffer.allocateDirect(bytes).order(ByteOrder.nativeOrder());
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
                    throw Descriptor.failed("intercept a system call", e);
                }
            }
        }
    }
}
