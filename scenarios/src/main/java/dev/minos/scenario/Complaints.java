package dev.minos.scenario;

import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with the nodes themselves: they ended though nobody ended them, or their logs tell of a crash. A run without
 * end is ended for that: when somebody stops it later, nobody could say any more who has ended a node. Belongs to one thread at
 * a time.
 */
final class Complaints {
    /** Between looks at the logs and the disk of a run without end. */
    private static final Duration LOOK = Duration.ofMinutes(1);

    private static final int LOOKS_SHARE = 50;
    private static final long LEAST_ROOM = 1L << 30;

    private final RunFacts run;
    private final SystemUnderTest system;
    private final RunState state;
    /** Whoever begins on a small disk knows it. */
    private final boolean hadRoom;

    private long lookedNanos = System.nanoTime();
    /** Logs grow, and are read from their begin: a look may take such a part of the time. */
    private long lookTookNanos;

    /** Whether the last look found something: of a fault that is being brought about nobody knows yet that it excuses it. */
    private boolean isSuspicious;

    /** What was wrong with a run without end when it was ended for that. */
    private List<String> news = List.of();

    private @Nullable String shortage;

    Complaints(RunFacts run, SystemUnderTest system, RunState state) {
        this.run = run;
        this.system = system;
        this.state = state;
        this.hadRoom = room() > 2 * LEAST_ROOM;
    }

    private long room() {
        return run.directory().path().toFile().getUsableSpace();
    }

    /**
     * Whether there is a reason to end a run without end. The history and the nodes' data grow all the time, and a store must
     * not be blamed for a disk that the testbed has filled.
     */
    boolean isReasonToEnd(RunningTally running) {
        if (!system.crashes().isEmpty()) {
            news = beforeAnySignal(ends());
            return true;
        }
        long now = System.nanoTime();
        if (now - lookedNanos < Math.max(LOOK.toNanos(), LOOKS_SHARE * lookTookNanos)) {
            return false;
        }
        lookedNanos = now;
        if (hadRoom && room() < LEAST_ROOM) {
            Path home = run.directory().path();
            shortage = "the run has filled the disk: less than " + (LEAST_ROOM >> 30) + " GiB are left in " + home;
            return true;
        }
        try {
            List<String> told = logged(running.verbs());
            lookTookNanos = System.nanoTime() - now;
            boolean wasSuspicious = isSuspicious;
            isSuspicious = !told.isEmpty();
            if (!wasSuspicious || !isSuspicious) {
                return false;
            }
            news = beforeAnySignal(told);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Why the testbed could not go on, when a run without end was ended for that; null otherwise. */
    @Nullable
    String shortage() {
        return shortage;
    }

    /** A sentence for each; of a run that somebody has stopped, what was known before. */
    List<String> atTheEnd(Verbs faults) throws IOException, InterruptedException {
        List<String> wrong = ends();
        wrong.addAll(logged(faults));
        wrong = state.unlessInterrupted(wrong);
        return state.interrupted() ? news : wrong;
    }

    private List<String> ends() {
        List<String> ends = new ArrayList<>();
        system.crashes().forEach(exit -> ends.add(LogScan.ended(run.directory().nodes(), exit.node(), exit.code())));
        return ends;
    }

    private List<String> logged(Verbs faults) throws IOException {
        return LogScan.crashes(run.directory().nodes(), system.nodes(), system.logRules(), faults);
    }

    /** Whoever stops the run after that does not undo it. */
    private List<String> beforeAnySignal(List<String> wrong) {
        try {
            return state.unlessInterrupted(wrong);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
