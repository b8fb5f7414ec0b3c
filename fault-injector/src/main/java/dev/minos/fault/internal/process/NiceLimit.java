package dev.minos.fault.internal.process;

import dev.minos.fault.Limit;
import dev.minos.fault.internal.linux.Priority;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Every thread of a process, and of what it has started, is nice; threads that these start are, too. */
public final class NiceLimit implements Limit {
    private static final int MOST_ROUNDS = 10;

    private final Supplier<List<Integer>> threads;
    private final int level;
    private final Map<Integer, Integer> before = new TreeMap<>();

    public NiceLimit(Supplier<List<Integer>> threads, int level) {
        this.threads = threads;
        this.level = level;
    }

    /** Why niceness could not be taken back here, and what would help; null when it can be. */
    public static @Nullable String obstacle() {
        try {
            return Priority.mayBeRaised()
                    ? null
                    : "niceness cannot be reset without privileges: run as root outside namespaces, or ulimit -e 40";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public void impose() throws IOException {
        for (int thread : threads.get()) {
            int now = Priority.of(thread);
            if (now != Priority.GONE) {
                before.put(thread, now);
                Priority.set(thread, level);
            }
        }
    }

    /** A thread that was born meanwhile gets what most were before; also one that a nice one bears just now. */
    @Override
    public void lift() throws IOException {
        int usual = before.isEmpty() ? 0 : before.values().iterator().next();
        boolean isNews = true;
        for (int i = 0; i < MOST_ROUNDS && isNews; i++) {
            isNews = false;
            for (int thread : threads.get()) {
                int wanted = before.getOrDefault(thread, usual);
                int now = Priority.of(thread);
                if (now != wanted && now != Priority.GONE) {
                    Priority.set(thread, wanted);
                    isNews = true;
                }
            }
        }
    }

    @Override
    public boolean isInForce() throws IOException {
        boolean any = false;
        for (int thread : threads.get()) {
            int now = Priority.of(thread);
            if (now != level && now != Priority.GONE) {
                return false;
            }
            any |= now == level;
        }
        return any;
    }

    @Override
    public String describe() throws IOException {
        int all = threads.get().size();
        int nice = 0;
        for (int thread : threads.get()) {
            nice += Priority.of(thread) == level ? 1 : 0;
        }
        return nice + " of " + all + " threads have niceness " + level;
    }
}
