package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.internal.language.Alias;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import dev.minos.scenario.internal.record.timeline.StatusSample;
import dev.minos.scenario.internal.record.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the names of nodes by the roles that they had in a run, since the next cluster may elect another leader.
 *
 * @param phaseNanos when the fault phase began
 */
record Roles(Timeline timeline, long phaseNanos) {
    private static final Pattern WORD = Pattern.compile("[^\\s,<>|]+");
    /** Where the leader stands already, or would mean something else. */
    private static final Pattern FIXED = Pattern.compile("(?<![^\\s<>|])(leader|transfer)(?![^\\s<>|])|,");

    static Roles read(RecordedRun run, Duration warmUp) throws IOException {
        return new Roles(run.timeline(), run.info().begunNanos() + warmUp.toNanos());
    }

    /**
     * Returns the plan with roles in place of names. A fault of the one node that led at its time targets
     * {@code leader}. Other names become {@code first-leader} and {@code follower-N}, which keeps different nodes
     * different. Without a leader the plan stays as it is.
     *
     * @param starts when the steps struck, as far as that is known, since those of an adaptive plan do not say it
     */
    Plan in(Plan plan, List<Long> starts) {
        Optional<String> first = timeline.leaderAt(phaseNanos)
                .or(() -> timeline.statuses().stream()
                        .filter(StatusSample::leads)
                        .map(StatusSample::node)
                        .findFirst());
        if (first.isEmpty()) {
            return plan;
        }
        Map<String, String> aliases = new HashMap<>(Map.of(first.get(), Alias.FIRST_LEADER));
        for (String node : timeline.nodes()) {
            aliases.putIfAbsent(node, Alias.follower(aliases.size()));
        }
        List<Plan.Step> steps = new ArrayList<>();
        for (Plan.Step step : plan.steps()) {
            int position = steps.size();
            boolean isKnown = position < starts.size() && starts.get(position) != Onset.NEVER;
            // Steps that overlap, or wait for an event, may depend on hitting the same node as another.
            boolean standsAlone = plan.steps().stream()
                    .skip(position)
                    .limit(2)
                    .allMatch(one -> one.start() == Plan.Start.THEN && one.trigger() == null);
            Optional<String> leader = plan.isAdaptive()
                    ? isKnown && standsAlone ? timeline.leaderAt(starts.get(position)) : Optional.empty()
                    : timeline.leaderAt(phaseNanos + step.at().toNanos());
            steps.add(step.withFault(renamed(step.fault(), aliases, leader)));
        }
        return new Plan(steps);
    }

    private static Fault renamed(Fault fault, Map<String, String> aliases, Optional<String> leader) {
        String line = fault.line();
        List<String> named = WORD.matcher(line)
                .results()
                .map(MatchResult::group)
                .filter(word -> aliases.containsKey(word) || aliases.containsValue(word))
                .toList();
        boolean isOfLeader = named.size() == 1
                && leader.filter(node -> named.contains(node) || named.contains(aliases.get(node)))
                        .isPresent()
                && !FIXED.matcher(line).find();
        Map<String, String> names = isOfLeader ? Map.of(named.get(0), "leader") : aliases;
        return Fault.parse(WORD.matcher(line)
                .replaceAll(word -> Matcher.quoteReplacement(names.getOrDefault(word.group(), word.group()))));
    }
}
