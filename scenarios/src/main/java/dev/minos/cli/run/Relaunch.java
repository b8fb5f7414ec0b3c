package dev.minos.cli.run;

import dev.minos.cli.Main;
import dev.minos.fault.Need;
import dev.minos.fault.internal.namespace.NamespaceTestbed;
import dev.minos.system.internal.host.Means;
import dev.minos.testbed.Place;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a command again, as a program inside namespaces of its own. */
public final class Relaunch {
    /** Exit codes above it are those of processes that a signal has ended. */
    private static final int KILLED = 128;

    private Relaunch() {}

    /**
     * @param demanded whether the command makes no sense outside
     * @param needs those of its faults, which are skipped with the reason where there can be no namespaces
     */
    public static boolean isDue(Place place, boolean demanded, Stream<Set<Need>> needs) {
        return !NamespaceTestbed.inside()
                && (demanded
                        || place.needsNamespaces()
                        || (place.isLocal()
                                && needs.anyMatch(Means::wantsNamespaces)
                                && NamespaceTestbed.obstacle() == null));
    }

    /**
     * Runs the same command inside. Returns its exit code.
     *
     * @param more what it is told beside the words of this one
     */
    public static int call(CommandSpec spec, Place place, String... more) throws IOException {
        String obstacle = NamespaceTestbed.obstacle();
        if (obstacle != null) {
            throw new IOException("This machine cannot create network namespaces: " + obstacle + ".");
        }
        List<String> words =
                new ArrayList<>(spec.commandLine().getParent().getParseResult().originalArgs());
        words.addAll(List.of(more));
        // Inside, root cannot write to another user's directory, such as a workspace that is mounted into a container.
        File out = spec.findOption("--out").<Path>getValue().toFile();
        boolean isNew = out.mkdirs();
        int code = NamespaceTestbed.relaunch(Main.class, words);
        if (isNew) {
            // This fails if the command has kept anything there.
            boolean ignored = out.delete();
        }
        if (code > KILLED) {
            throw new IOException("The testbed was killed by signal " + (code - KILLED) + " inside its namespaces.");
        }
        return code;
    }
}
