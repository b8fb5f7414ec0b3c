package dev.minos.scenario.internal.execute;

import dev.minos.fault.NodeProcess;
import dev.minos.fault.internal.life.ProcessEvent;
import dev.minos.scenario.internal.execute.client.RunFacts;
import dev.minos.scenario.internal.execute.client.RunState;
import dev.minos.scenario.internal.judge.failure.CrashScan;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the exits and log lines that are crashes. An endless run ends at one, because the signal with which its user
 * stops it later also ends the nodes. An instance belongs to one thread at a time.
 */
final class NodeFailures {
    /** A line may yet be excused for so long, if its process gives up. */
    private static final Duration DOUBT = Duration.ofMinutes(1);

    /** The exit codes of a clean stop, and of SIGHUP, SIGINT, SIGKILL and SIGTERM. */
    private static final Set<Integer> AFTER_SIGNAL = Set.of(0, 129, 130, 137, 143);

    private static final long LEAST_ROOM = 1L << 30;

    private final RunFacts run;
    private final SystemUnderTest system;
    private final RunState state;
    private final CrashScan logs;
    /** A run that began on a nearly full disk is not ended for that. */
    private final boolean hadRoom;

    /** Lines that told of a crash before any signal, and since when. */
    private final Map<CrashScan.Place, Long> seenNanos = new HashMap<>();
    /** Nodes that ended before any signal. */
    private List<NodeProcess.Exit> ended = List.of();

    private @Nullable String shortage;

    NodeFailures(RunFacts run, SystemUnderTest system, RunState state, Function<String, List<ProcessEvent>> events) {
        this.run = run;
        this.system = system;
        this.state = state;
        this.logs = new CrashScan(run.directory().nodes(), system.logRules(), events);
        this.hadRoom = room() > 2 * LEAST_ROOM;
    }

    private long room() {
        return run.directory().path().toFile().getUsableSpace();
    }

    /**
     * Returns whether there is a reason to end an endless run. The history and the nodes' data grow all the time, and a
     * store must not be blamed for a disk that the testbed has filled.
     */
    boolean isReasonToEnd() {
        List<NodeProcess.Exit> exits = system.crashes();
        if (!exits.isEmpty()) {
            ended = beforeAnySignal(exits);
            return true;
        }
        if (hadRoom && room() < LEAST_ROOM) {
            Path home = run.directory().path();
            shortage = "the disk is almost full: less than " + (LEAST_ROOM >> 30) + " GiB free in " + home;
            return true;
        }
        return logsLeaveNoDoubt();
    }

    /** Returns whether the system has found a failure itself. */
    boolean isReportedByTheSystem() {
        return !reported().isEmpty();
    }

    private List<Note> reported() {
        return FailureSource.failuresOf(system).stream()
                .map(Effect.STORE_FAILED::of)
                .toList();
    }

    private boolean logsLeaveNoDoubt() {
        long now = run.clock().getAsLong();
        List<CrashScan.Place> places;
        try {
            system.fetchLogs();
            places = List.copyOf(logged().keySet());
        } catch (IOException e) {
            // The logs are read again at the end of the run, which reports this error.
            return false;
        }
        seenNanos.keySet().retainAll(places);
        beforeAnySignal(places).forEach(place -> seenNanos.putIfAbsent(place, now));
        return seenNanos.values().stream().anyMatch(since -> now - since >= DOUBT.toNanos());
    }

    /** Returns why the testbed could not go on, if an endless run was ended for that, and otherwise null. */
    @Nullable
    String shortage() {
        return shortage;
    }

    /**
     * Returns a note for each crash, from logs that have been fetched. For a run that was interrupted, it returns
     * only the crashes that were seen before.
     */
    List<Note> atTheEnd(List<NodeProcess.Exit> crashes) throws IOException, InterruptedException {
        List<NodeProcess.Exit> exits = crashes;
        Map<CrashScan.Place, Note> lines = logged();
        if (!(exits.isEmpty() && lines.isEmpty()) && state.interruptedSoon()) {
            exits = ended;
            lines.keySet().retainAll(seenNanos.keySet());
        }
        List<Note> wrong = new ArrayList<>(state.unlessInterrupted(reported()));
        for (NodeProcess.Exit exit : exits) {
            wrong.addAll(logs.ended(exit.node(), exit.code()));
        }
        wrong.addAll(lines.values());
        return wrong.stream().distinct().toList();
    }

    /**
     * Returns the crashes that {@link #atTheEnd} has left out, apart from the exits that the signal itself explains.
     */
    List<Note> apartFrom(List<Note> found, List<NodeProcess.Exit> exits) throws IOException {
        List<Note> crashes = new ArrayList<>(logged().values());
        for (NodeProcess.Exit exit : exits) {
            if (!AFTER_SIGNAL.contains(exit.code())) {
                crashes.addAll(logs.ended(exit.node(), exit.code()));
            }
        }
        crashes.removeAll(found);
        return crashes;
    }

    /** Returns a clause that quotes each of these exits, and one for the excused lines of each node. */
    List<String> excused(List<RunProcesses.Exit> exits) throws IOException {
        List<String> clauses = new ArrayList<>();
        for (RunProcesses.Exit exit : exits) {
            logs.excused(exit.node(), exit.event()).ifPresent(clauses::add);
        }
        clauses.addAll(logs.excused());
        return clauses;
    }

    List<String> processDeaths() {
        return logs.processDeaths();
    }

    private Map<CrashScan.Place, Note> logged() throws IOException {
        return logs.crashes(system.nodes());
    }

    /** Returns the failures unless a signal may have caused them. A later stop of the run does not undo them. */
    private <T> List<T> beforeAnySignal(List<T> wrong) {
        try {
            return state.unlessInterrupted(wrong);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }
}
