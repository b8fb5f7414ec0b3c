package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.Targets;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Condition;
import dev.minos.scenario.OnlineResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A run to replay: the same scenario, seed and load, and every fault at the time at which it really happened, for as
 * long as it lasted; longer only if a violation ended the run before it was over.
 *
 * @param scenario with the faults of the run in place of its own schedule
 * @param unbroken whether the run had faults and none of them took effect
 * @param packets whether its nodes were joined by packets, in namespaces
 *  @param outcome the outcome of the whole run; empty when it had no verdict
 */
public record Replay(Scenario scenario, boolean unbroken, long seed, boolean packets, String outcome) {
    /** The seed in the line of a fault, which decides which bytes of which file are damaged. */
    private static final Pattern SEED = Pattern.compile(" seed -?\\d+$");

    /** Returns whether the directory is that of one run (that of a suite holds several). */
    public static boolean isRun(Path directory) {
        return Files.exists(directory.resolve("scenario.yaml")) && Files.exists(directory.resolve("faults.jsonl"));
    }

    public static Replay of(RecordedRun recorded) throws IOException {
        RunDirectory run = recorded.files();
        Scenario written = withFailoverOfSteps(ScenarioFile.readRecorded(run.scenario()), recorded.stored());
        RunInfo facts = recorded.info();
        Scenario scenario = ScenarioBuilder.of(written, draft -> draft.load = facts.load(draft.load));
        Duration begun = Duration.ofNanos(facts.begunNanos());
        RunVerdict verdict = recorded.verdict();
        OnlineResult.Stop stop = verdict.recorded().online().stop();
        long stoppedNanos = stop == null ? Long.MAX_VALUE : stop.nanos();
        // The log counts from the start of the run, a plan from the end of the warm-up.
        Plan plan = Plan.replayOf(run.faults(), Replay::again, stoppedNanos)
                .after(begun.plus(scenario.timing().warmUp()).negated());

        return new Replay(
                // The recorded times of steps that follow events would miss those events the next time.
                scenario.plan().isAdaptive() || scenario.rounds() > 1
                        ? scenario.following(scenario.name(), scenario.plan())
                        : scenario.following(
                                scenario.name(), plan, after(scenario, plan, ended(facts.endedNanos(), begun))),
                scenario.breaks() && plan.steps().isEmpty(),
                facts.seedNumber(),
                facts.isInNamespaces(),
                Files.exists(run.verdict()) || verdict.conclusion() == Conclusion.VIOLATED
                        ? verdict.conclusion().text()
                        : "");
    }

    /**
     * Returns the scenario with the failover that its steps asked for. A plan has no conditions. The failover for which
     * steps were held becomes one of the whole replay.
     */
    private static Scenario withFailoverOfSteps(Scenario scenario, RunVerdict stored) {
        Condition failover = new Condition(Condition.Kind.FAILOVER, 1);

        boolean wasSpared = stored.conclusion() == Conclusion.EXPECTED
                && stored.recorded().conditions().reached().counts().getOrDefault(failover.text(), 0L) == 0;
        return !scenario.asksFor(failover.kind()) || wasSpared
                ? scenario
                : ScenarioBuilder.of(
                        scenario,
                        draft -> draft.reach = Stream.concat(draft.reach.stream(), Stream.of(failover))
                                .distinct()
                                .toList());
    }

    /** Returns how long the run's clients were at work, or zero if the run never came to its end. */
    private static Duration ended(long endedNanos, Duration begun) {
        return endedNanos == 0 ? Duration.ZERO : Duration.ofNanos(endedNanos).minus(begun);
    }

    /**
     * Returns how long the run went on after the last fault. A run that ends when something has been seen may have
     * ended sooner than planned.
     */
    private static Duration after(Scenario scenario, Plan plan, Duration atWork) {
        boolean endsEarly = scenario.until() != null
                || plan.isAdaptive()
                || !scenario.stopAt().isEmpty()
                || scenario.timing().endless();
        Duration time = endsEarly
                ? atWork.minus(scenario.timing().warmUp())
                : scenario.timing().time();
        Duration left = time.minus(plan.length());
        return left.compareTo(Scenario.SHORTEST_END) < 0 ? Scenario.SHORTEST_END : left;
    }

    /**
     * Returns the line with which a fault is replayed. What was drawn stays as it was drawn. A fault that was aimed at
     * a role is aimed at the node that has the role now: any node may be elected, and cutting off a node
     * that does not lead this time would be another fault.
     */
    private static String again(String intent, String realised) {
        if (!Targets.dependOnALeader(Fault.parse(intent)) && Alias.in(intent).isEmpty()) {
            return realised;
        }
        Matcher drawn = SEED.matcher(realised);
        return drawn.find() && !SEED.matcher(intent).find() ? intent + drawn.group() : intent;
    }

    /** Returns the suite that replays the run this many times. */
    public Suite times(int number) {
        List<Scenario> again = new ArrayList<>();
        for (int i = 1; i <= number; i++) {
            String name = scenario.name() + "-" + i;
            again.add(ScenarioBuilder.of(scenario, draft -> draft.name = name).withSeed(null));
        }
        return new Suite("replay", "Replay of the faults of a recorded run.", again);
    }
}
