package dev.minos.fault.internal.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Process information from Linux's /proc (man 5 proc). */
public final class Proc {
    private static final Path ROOT = Path.of("/proc");

    private Proc() {}

    /**
     * When the process started, in clock ticks since boot: with the pid it names one process, whatever happens to the
     * clock.
     *
     * @return null when there is no such process, or no /proc
     */
    public static @Nullable String startTime(long pid) {
        List<String> fields = statFields(ROOT.resolve(pid + "/stat"));
        return fields.size() > 19 ? fields.get(19) : null;
    }

    /** Unlike {@link ProcessHandle#isAlive}, false for a zombie, which a container's first process may never reap. */
    public static boolean isRunning(ProcessHandle process) {
        List<String> fields = statFields(ROOT.resolve(process.pid() + "/stat"));
        // The state is that of the first thread, which others can outlive, so the number of threads counts too.
        return !(fields.size() > 17
                        && fields.get(0).equals("Z")
                        && fields.get(17).equals("1"))
                && process.isAlive();
    }

    /** The session of this process. */
    public static String session() {
        List<String> fields = statFields(ROOT.resolve("self/stat"));
        return fields.size() > 3 ? fields.get(3) : "";
    }

    /** R, S, D, T (stopped), Z (zombie) and so on; {@code '-'} when there is no such process. */
    public static char state(long pid) {
        return stateIn(ROOT.resolve(pid + "/stat"));
    }

    /** Whether every thread of the process is stopped. */
    public static boolean isStopped(long pid) {
        boolean any = false;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(ROOT.resolve(pid + "/task"))) {
            for (Path thread : threads) {
                any = true;
                if (stateIn(thread.resolve("stat")) != 'T') {
                    return false;
                }
            }
        } catch (IOException gone) {
            return false;
        }
        return any;
    }

    /** The numbers of a process's threads; empty when it is gone. */
    public static List<Integer> threads(long pid) {
        List<Integer> threads = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(ROOT.resolve(pid + "/task"))) {
            entries.forEach(
                    entry -> threads.add(Integer.valueOf(entry.getFileName().toString())));
        } catch (IOException gone) {
            return List.of();
        }
        return threads;
    }

    /** CPU time used so far by the process in user and kernel mode, in clock ticks; -1 when it is gone. */
    public static long cpuTicks(long pid) {
        List<String> fields = statFields(ROOT.resolve(pid + "/stat"));
        return fields.size() > 12 ? Long.parseLong(fields.get(11)) + Long.parseLong(fields.get(12)) : -1;
    }

    private static char stateIn(Path stat) {
        List<String> fields = statFields(stat);
        return fields.isEmpty() || fields.get(0).isEmpty() ? '-' : fields.get(0).charAt(0);
    }

    /** The fields after the command's name, which stands in brackets and may hold anything. */
    private static List<String> statFields(Path stat) {
        try {
            String line = new String(Files.readAllBytes(stat), StandardCharsets.ISO_8859_1);
            int end = line.lastIndexOf(')');
            return end < 0 ? List.of() : Arrays.asList(line.substring(end + 2).split(" ", -1));
        } catch (IOException gone) {
            return List.of();
        }
    }
}
