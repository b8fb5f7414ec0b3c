package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.PowerFault;
import dev.minos.fault.Trigger;
import dev.minos.fault.internal.support.FileStep;
import dev.minos.scenario.RunDirectory;
import dev.minos.scenario.internal.result.ClusterAge;
import dev.minos.scenario.internal.result.FaultWindow;
import dev.minos.scenario.internal.result.RunInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Makes up for the work that an episode's cluster had done before it, which the fresh cluster of a replay lacks. */
final class Aging {
    /** An older cluster is not matched, or a few replays would use up any budget. */
    private static final Duration LONGEST = Duration.ofSeconds(20);

    /** The store needs a moment before it relies on a new file. */
    private static final Duration SETTLING = Duration.ofMillis(200);

    private static final Pattern QUOTED = Pattern.compile("'([^']+)'");

    private Aging() {}

    /** Returns the faults after a warm-up for the earlier writes, at the rate that the run's clients reached. */
    static Candidate of(RunDirectory run, Candidate faults) throws IOException {
        ClusterAge age = ClusterAge.read(run.path());
        if (age.writes() == 0) {
            return faults;
        }
        ClusterAge atEnd = age.after(run.path());
        RunInfo info = RunInfo.read(run.path());
        double nanosPerWrite = (double) Math.max(0, info.endedNanos() - info.begunNanos())
                / Math.max(1, atEnd.writes() - age.writes());
        Duration time = Duration.ofNanos(Math.min(LONGEST.toNanos(), (long) (age.writes() * nanosPerWrite)));
        return new Candidate(faults.plan(), faults.tail(), Candidate.rounded(time)).after(atOldFile(run, atEnd));
    }

    /**
     * If a power failure damaged a file that the run did not write to, returns that fault just after the step that made
     * the file. The plan is empty otherwise.
     */
    private static Plan atOldFile(RunDirectory run, ClusterAge age) throws IOException {
        List<String> own = CrashRecord.read(run.path()).steps();
        for (FaultWindow fault : FaultWindow.steps(run.faults())) {
            List<String> damaged = fault.evidence().values().stream()
                    .flatMap(text -> QUOTED.matcher(text).results())
                    .map(path -> FileStep.masked(path.group(1)))
                    .filter(path -> own.stream().noneMatch(step -> step.startsWith("write " + path + " ")))
                    .toList();
            for (String step : age.steps()) {
                if (damaged.contains(FileStep.parse(step).path())
                        && Fault.parse(fault.fault()) instanceof PowerFault power) {
                    Fault loss = Fault.parse(
                            "unsync-drop " + (fault.nodes().size() == 1 ? "it" : String.join(",", fault.nodes()))
                                    + (power.strict() ? " strict" : ""));
                    Trigger made = new Trigger(Trigger.Event.FILE, step, SETTLING, LONGEST.multipliedBy(3));
                    return Plan.of(new Plan.Step(Duration.ZERO, SETTLING, loss, Plan.Start.AT, made, null));
                }
            }
        }
        return Plan.of();
    }
}
