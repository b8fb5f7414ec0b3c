package dev.minos.scenario.internal.judge.rule;

import dev.minos.checker.internal.text.Phrases;
import dev.minos.history.History;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.internal.judge.mode.Figures;
import dev.minos.scenario.internal.judge.mode.WorkloadCheck;
import dev.minos.scenario.internal.record.Checks;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import dev.minos.scenario.internal.record.Notes;
import dev.minos.scenario.internal.record.WriteModeResult;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.MaelstromTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The rules about the workload: its modes, its own requirements, and how it ended. */
final class WorkloadRules {
    private WorkloadRules() {}

    static Notes writeModes(FinishedRun run) {
        List<Note> notes = new ArrayList<>();
        for (WriteModeResult result : run.observed().finals().lost().modes()) {
            String gap = gap(result);
            if (gap != null && (result.checked() == 0 || result.durable())) {
                notes.add(Effect.UNTESTED.of(gap));
            }
            String failure = result.lost() > 0 ? result.text() : null;
            notes.add(Checks.note(Checks.of(Checks.DURABILITY, result.mode(), failure, gap)));
        }
        return new Notes(notes);
    }

    private static @Nullable String gap(WriteModeResult result) {
        if (result.acknowledged() == 0) {
            return "no write in the mode '" + result.mode() + "' was acknowledged";
        }
        long unread = result.acknowledged() - result.checked();
        return unread == 0
                ? null
                : unread + " of " + result.acknowledged() + " writes in the mode '" + result.mode()
                        + "' could not be read back";
    }

    /** Notes the system's claims as unchecked for each read mode that no client uses. */
    static Notes unusedModes(FinishedRun run) {
        Workload workload = run.scenario().workload();
        Note unused = Effect.CHECK_NOT_MADE.of("no client reads in this mode");
        List<Note> notes = new ArrayList<>();
        for (ReadMode mode : workload.systemModes()) {
            if (workload.readModes().contains(mode.name())) {
                continue;
            }
            if (mode.guarantee() != Guarantee.NONE) {
                notes.add(unused.about(mode.guarantee().text(), mode.name()));
            }
            if (mode.maxStaleness() != null) {
                notes.add(unused.about(Checks.STALENESS_BOUND, mode.name()));
            }
        }
        return new Notes(notes);
    }

    static Notes endedByAnother(FinishedRun run) {
        return run.observed().isEndedByAnother()
                ? Notes.of(Effect.UNTESTED.of("another workload ended the run early"))
                : Notes.NONE;
    }

    /** Notes the gaps and the remark that the workload's own code reports for its history. */
    static Notes own(FinishedRun run) {
        if (!run.hasHistory()) {
            return Notes.NONE;
        }
        WorkloadKind kind = run.scenario().workload().kind();
        History history = run.observed().history();
        return new Notes(WorkloadCheck.untested(
                                kind, history, run.modes(), run.traffic().windows())
                        .stream()
                        .map(Clause.Kind.TOO_SHORT::saying)
                        .map(Effect.UNTESTED::of)
                        .toList())
                .and(Notes.remark(WorkloadCheck.remark(kind, history)));
    }

    static Notes interruption(FinishedRun run) {
        return run.interrupted() && !run.isStopped() ? Notes.of(Effect.INTERRUPTED.of("")) : Notes.NONE;
    }

    /** Checks the figures of a Maelstrom run against their limits, unless the run was cut short. */
    static Notes limits(FinishedRun run, Notes earlier) {
        WorkloadKind kind = run.scenario().workload().kind();
        String limits =
                kind.word().equals(MaelstromTasks.WORKLOAD) ? kind.settings().get(Limits.SETTING) : null;
        if (limits == null || !run.hasHistory() || run.interrupted() || earlier.has(Effect.STORE_FAILED)) {
            return Notes.NONE;
        }
        FinishedRun.Circumstances around = run.circumstances();
        return Limits.parse(limits)
                .judge(Figures.of(run.modes(), around.conditions().figures()), around.latencyWarning());
    }

    static Notes stoppedAtViolation(FinishedRun run) {
        OnlineResult.Stop stop = run.observed().online().stop();
        return stop == null
                ? Notes.NONE
                : Notes.remark(String.format(
                        Locale.ROOT,
                        "The run was stopped after %s, at a violation in %s reads.",
                        Phrases.seconds(stop.nanos() - run.observed().begunNanos()),
                        stop.mode()));
    }
}
