package dev.minos.scenario;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.scenario.internal.shrink.Reduction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds a small list of faults that still makes a run fail: fewer faults, begun sooner and held shorter, and the leader
 * in place of a node that happened to lead. Runs are nondeterministic, so a trial that did not fail proves nothing; a
 * list counts as failing only if it was observed to fail.
 */
public final class Shrinker {
    private static final Pattern NODE = Pattern.compile("\\bn\\d+\\b");
    /** Where the leader stands already, or would mean something else. */
    private static final Pattern FIXED = Pattern.compile("(?<![^\\s,<>|])(leader|transfer)(?![^\\s,<>|])");

    private final Trial trial;
    private final int mostTrials;
    private int trials;

    /** Runs a list of faults, often enough for a reliable result. */
    public interface Trial {
        boolean fails(Plan plan) throws IOException, InterruptedException;
    }

    /**
     * What was found.
     *
     * @param minimal whether each smaller list that shrinking tries was tried; false when it had to stop before
     */
    public record Shrunk(Plan plan, boolean minimal, int trials) {}

    public Shrinker(Trial trial, int mostTrials) {
        this.trial = trial;
        this.mostTrials = mostTrials;
    }

    /** @param failing a plan that was seen to fail */
    public Shrunk shrink(Plan failing) throws IOException, InterruptedException {
        Plan plan = atTheLeader(Reduction.smallest(failing, this::fails));
        return new Shrunk(plan, trials < mostTrials, trials);
    }

    /** A fault of a node that had to lead is one of the leader: the next time another node may be elected. */
    private Plan atTheLeader(Plan failing) throws IOException, InterruptedException {
        Plan plan = failing;
        for (int i = 0; i < plan.steps().size(); i++) {
            Plan.Step step = plan.steps().get(i);
            String line = step.fault().line();
            if (NODE.matcher(line).results().count() == 1
                    && !FIXED.matcher(line).find()) {
                Fault aimed = Fault.parse(NODE.matcher(line).replaceFirst("leader"));
                Plan candidate = with(plan, i, step.withFault(aimed));
                plan = fails(candidate) ? candidate : plan;
            }
        }
        return plan;
    }

    private static Plan with(Plan plan, int index, Plan.Step step) {
        List<Plan.Step> steps = new ArrayList<>(plan.steps());
        steps.set(index, step);
        return new Plan(steps);
    }

    private boolean fails(Plan plan) throws IOException, InterruptedException {
        if (trials >= mostTrials) {
            return false;
        }
        trials++;
        return trial.fails(plan);
    }
}
