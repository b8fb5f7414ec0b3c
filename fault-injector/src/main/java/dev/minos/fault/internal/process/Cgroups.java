package dev.minos.fault.internal.process;

import dev.minos.fault.internal.process.Cgroup.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The control groups (man 7 cgroups) of one machine, through its files: version 2 where a group with the controller may
 * be written to, otherwise version 1.
 */
public final class Cgroups {
    /** What is controlled; the file and the value that set the limit differ between the versions. */
    public enum Controller {
        CPU,
        MEMORY;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Ensures that an empty directory is removed if the testbed dies before removing it. */
    public interface Remover {
        void removeAtEnd(Path directory) throws IOException;
    }

    /** By which the groups of one testbed are known. */
    private static final String MARK = "minos-" + ProcessHandle.current().pid() + "-";

    private final Path root;
    private final Path own;
    private final Remover remover;

    /** @param machine the machine's root directory, as the testbed sees it */
    public Cgroups(Path machine, Remover remover) {
        this.root = machine.resolve("sys/fs/cgroup");
        this.own = machine.resolve("proc/self/cgroup");
        this.remover = remover;
    }

    /** Why control groups are unavailable, with a remedy; null when they are available. */
    public @Nullable String obstacle(Controller controller) {
        return place(controller) != null
                ? null
                : "cannot create a cgroup with the '" + controller.text() + "' controller under " + root
                        + ": run as root, or systemd-run --user --scope -p Delegate=yes";
    }

    private @Nullable Place place(Controller controller) {
        for (Place candidate : candidates(controller)) {
            Path trial = candidate.parent().resolve(MARK + UUID.randomUUID());
            try {
                Files.createDirectory(trial);
                boolean controlled = Files.exists(trial.resolve(Cgroup.limitFile(controller, candidate.version())));
                Files.delete(trial);
                if (controlled) {
                    return candidate;
                }
            } catch (IOException refused) {
                // Not here.
            }
        }
        return null;
    }

    private List<Place> candidates(Controller controller) {
        List<Place> candidates = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(own)) {
                String[] parts = line.split(":", 3);
                if (parts[0].equals("0")) {
                    // No group may have both processes and controlled groups in it: the one above, and the root, too.
                    Path home = root.resolve("." + parts[2]).normalize();
                    Path above =
                            home.equals(root) ? root : home.resolveSibling(".").normalize();
                    for (Path parent : List.of(home, above, root)) {
                        candidates.add(new Place(parent, home, 2));
                    }
                } else if (List.of(parts[1].split(",", -1)).contains(controller.text())) {
                    Path home = root.resolve(controller.text())
                            .resolve("." + parts[2])
                            .normalize();
                    candidates.add(new Place(home, home, 1));
                }
            }
        } catch (IOException noCgroups) {
            return List.of();
        }
        return candidates;
    }

    /** An empty group. */
    Cgroup make(Controller controller) throws IOException {
        Place place = place(controller);
        if (place == null) {
            throw new IOException(String.valueOf(obstacle(controller)));
        }
        Path directory = place.parent().resolve(MARK + UUID.randomUUID());
        remover.removeAtEnd(directory);
        Files.createDirectory(directory);
        return new Cgroup(place, directory);
    }
}
