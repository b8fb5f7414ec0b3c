package dev.minos.fault.internal.process;

import dev.minos.fault.internal.support.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A control group for one process and what it has started. One thread at a time uses it. */
public record Cgroup(Place place, Path directory) {
    /**
     * A directory in which groups with the controller may be made.
     *
     * @param home the group in which nodes are started, and to which they go back
     */
    public record Place(Path parent, Path home, int version) {}

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /** The file that sets the limit of a controller in that version of control groups. */
    public static String limitFile(Cgroups.Controller controller, int version) {
        return switch (controller) {
            case CPU -> version == 2 ? "cpu.max" : "cpu.cfs_quota_us";
            case MEMORY -> version == 2 ? "memory.max" : "memory.limit_in_bytes";
        };
    }

    /** At most so much CPU time in each tenth of a second. */
    public void limitCpu(int percent) throws IOException {
        long period = 100_000;
        long quota = period * percent / 100;
        if (place.version() == 2) {
            set("cpu.max", quota + " " + period);
        } else {
            set("cpu.cfs_period_us", String.valueOf(period));
            set("cpu.cfs_quota_us", String.valueOf(quota));
        }
    }

    /** At most so much memory that is taken from now on. */
    public void limitMemory(long bytes) throws IOException {
        set(limitFile(Cgroups.Controller.MEMORY, place.version()), String.valueOf(bytes));
    }

    private void set(String file, String value) throws IOException {
        Files.writeString(directory.resolve(file), value);
    }

    public void take(long pid) throws IOException {
        set("cgroup.procs", String.valueOf(pid));
    }

    public boolean holds(long pid) throws IOException {
        return Files.readAllLines(directory.resolve("cgroup.procs")).contains(String.valueOf(pid));
    }

    public String describe(Cgroups.Controller controller) throws IOException {
        String file = limitFile(controller, place.version());
        return "cgroup v" + place.version() + ", " + file + " "
                + Files.readString(directory.resolve(file)).strip();
    }

    /** Gives back all processes and removes the group. */
    public void remove() throws IOException {
        IOException[] last = new IOException[1];
        boolean removed = Waiting.until(
                () -> {
                    try {
                        giveBack();
                        Files.deleteIfExists(directory);
                        return true;
                    } catch (IOException busy) {
                        last[0] = busy;
                        return false;
                    }
                },
                PATIENCE);
        if (!removed) {
            throw new IOException("cannot remove the cgroup " + directory, last[0]);
        }
    }

    /** Also those that were born since the last time. */
    private void giveBack() throws IOException {
        Path members = directory.resolve("cgroup.procs");
        for (String pid : Files.exists(members) ? Files.readAllLines(members) : List.<String>of()) {
            try {
                Files.writeString(place.home().resolve("cgroup.procs"), pid);
            } catch (IOException gone) {
                // It has ended meanwhile; if not, the group cannot be removed, and that is told.
            }
        }
    }
}
