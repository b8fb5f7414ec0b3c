package dev.minos.cli.internal.run;

import dev.minos.cli.Main;
import dev.minos.fault.Need;
import dev.minos.fault.namespace.NamespaceTestbed;
import dev.minos.scenario.Replay;
import dev.minos.system.Means;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/** Whether a command must be run again, as a program inside namespaces of its own. Belongs to one thread. */
public final class Relaunch {
    /** Exit codes above it are those of processes that a signal has ended. */
    private static final int KILLED = 128;

    private final CommandSpec spec;
    private boolean demanded;
    private boolean wished;

    public Relaunch(CommandSpec spec) {
        this.spec = spec;
    }

    /** For doing a recorded run again as it was done. */
    static Relaunch of(CommandSpec spec, SystemChoice system, Replay recorded) {
        Relaunch relaunch = new Relaunch(spec);
        if (!system.isElsewhere() && !system.carriesMessages()) {
            relaunch.wishFor(recorded.scenario().needs());
        }
        relaunch.demandIf(system.needsNamespaces() || recorded.packets());
        return relaunch;
    }

    /** Whether it makes no sense elsewhere. */
    public void demandIf(boolean condition) {
        demanded |= condition;
    }

    /** What needs namespaces is skipped, with the reason, where there can be none. */
    public void wishFor(Set<Need> needs) {
        wished |= Means.wantsNamespaces(needs);
    }

    public boolean isDue() {
        return !NamespaceTestbed.inside() && (demanded || (wished && NamespaceTestbed.obstacle() == null));
    }

    /**
     * Runs the same command inside. Returns its exit code.
     *
     * @param more what it is told beside the words of this one
     */
    public int call(String... more) throws IOException {
        String obstacle = NamespaceTestbed.obstacle();
        if (obstacle != null) {
            throw new IOException("This machine cannot create network namespaces: " + obstacle + ".");
        }
        List<String> words =
                new ArrayList<>(spec.commandLine().getParent().getParseResult().originalArgs());
        words.addAll(List.of(more));
        int code = NamespaceTestbed.relaunch(Main.class, words);
        if (code > KILLED) {
            throw new IOException("The testbed was killed by signal " + (code - KILLED) + " inside its namespaces.");
        }
        return code;
    }
}
