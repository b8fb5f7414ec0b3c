package dev.minos.scenario;

import dev.minos.fault.Failpoint;
import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.RaftFault;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.run.Nemesis;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fits scenarios to a store that can do less than Minos' own nodes: what it has no request for is left out, and told. A
 * scenario that would not show any more what it is there to show does not fit.
 *
 * @param modes the read modes that it has
 * @param options the node options that mean something to it
 * @param raft what its nodes do for faults that know of Raft
 */
public record Fitting(Set<String> modes, boolean deletes, boolean compares, Set<String> options, Raft raft) {
    /** Node options without which a scenario would test something else. */
    private static final Set<String> POINTS = Set.of("groups", "listeners", "spares");

    public Fitting {
        modes = Set.copyOf(modes);
        options = Set.copyOf(options);
    }

    /** What nodes let a testbed know and do. */
    public enum Raft {
        /** Not even who leads. */
        HIDDEN,
        /** They say who leads. */
        LEADER_TOLD,
        /** They may be told to change leaders or members, or to disturb single messages, too. */
        OBEYED
    }

    /** The scenario with what fits, and what was left out, a few words each. */
    public record Fitted(Scenario scenario, List<String> leftOut) {
        public Fitted {
            leftOut = List.copyOf(leftOut);
        }
    }

    /** Nothing worth running is left of a scenario; the message says why, without a full stop. */
    public static final class UnfitException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public UnfitException(String message) {
            super(message);
        }
    }

    /** @throws UnfitException when nothing worth running is left */
    public Fitted of(Scenario scenario) {
        String need = scenario.workload().kind().need();
        if (need != null) {
            throw new UnfitException("the workload '"
                    + scenario.workload().kind().word() + "' of " + scenario.name() + " needs " + need
                    + ", of which nothing is known for this system");
        }
        for (Step step : scenario.schedule()) {
            for (String fault : step.faults()) {
                String obstacle = obstacle(Fault.parse(fault));
                if (obstacle != null) {
                    throw new UnfitException("'" + fault + "' of " + scenario.name() + " " + obstacle);
                }
            }
        }
        Scenario ours = Catalogue.scenario(scenario.name()).orElse(null);
        if (ours != null && !ours.evidence().isEmpty() && ours.evidence().equals(scenario.evidence())) {
            throw new UnfitException(scenario.name() + " counts when the nodes' logs tell of '"
                    + String.join("', '", ours.evidence())
                    + "', which are the words of Minos' own; a copy of it may name others (evidence:)");
        }
        List<String> leftOut = new ArrayList<>();
        List<ClientGroup> groups = groups(scenario.workload(), leftOut);
        boolean reads =
                groups.stream().anyMatch(group -> group.mix().keySet().stream().anyMatch(kind -> kind.mode() != null));
        if (!reads) {
            throw new UnfitException("no read of " + scenario.name() + " is left for this system");
        }
        if (!new Workload(scenario.workload().keys(), scenario.workload().timeout(), groups).hasWriter()) {
            throw new UnfitException("no client of " + scenario.name() + " writes without " + String.join(", ", leftOut)
                    + ", which this system lacks; add 'write' to a mix");
        }
        Map<String, String> nodeOptions = nodeOptions(scenario, ours != null, leftOut);
        boolean asOfOurs = ours != null && ours.expectations().equals(scenario.expectations());
        Map<String, Expectation> expectations = expectations(scenario, asOfOurs, leftOut);
        // What was drawn is still worth running with one fault less.
        List<Plan.Step> steps = new ArrayList<>(scenario.plan().steps());
        steps.removeIf(step -> {
            boolean without = obstacle(step.fault()) != null;
            if (without) {
                leftOut.add("'" + step.fault() + "'");
            }
            return without;
        });
        if (steps.isEmpty() && !scenario.plan().steps().isEmpty()) {
            throw new UnfitException("no fault of " + scenario.name() + " is left for this system");
        }
        if (!modes.contains(Workload.OWN_STATE)) {
            leftOut.add("comparing the replicas in the end");
        }
        return new Fitted(fitted(scenario, groups, new Plan(steps), nodeOptions, expectations), leftOut);
    }

    /** The clients without the operations that it has no request for. */
    private List<ClientGroup> groups(Workload workload, List<String> leftOut) {
        List<ClientGroup> groups = new ArrayList<>();
        for (ClientGroup group : workload.groups()) {
            Map<OperationKind, Integer> mix = new LinkedHashMap<>(group.mix());
            mix.keySet().removeIf(kind -> {
                boolean without = !fits(kind);
                if (without && !leftOut.contains(kind.toString())) {
                    leftOut.add(kind.toString());
                }
                return without;
            });
            if (!mix.isEmpty()) {
                groups.add(new ClientGroup(group.clients(), group.rate(), mix));
            }
        }
        return groups;
    }

    private Map<String, String> nodeOptions(Scenario scenario, boolean isOurs, List<String> leftOut) {
        Map<String, String> nodeOptions = new LinkedHashMap<>(scenario.nodeOptions());
        nodeOptions.keySet().removeIf(option -> {
            boolean without = !options.contains(option);
            if (without && isOurs && POINTS.contains(option)) {
                throw new UnfitException(scenario.name() + " is there for the node option '" + option
                        + "', which this system does not have");
            }
            if (without) {
                leftOut.add("node option " + option);
            }
            return without;
        });
        return nodeOptions;
    }

    /** Why a fault cannot be had, or null. */
    private @Nullable String obstacle(Fault fault) {
        if (raft != Raft.OBEYED && (fault instanceof RaftFault || fault instanceof Failpoint)) {
            return "is something that only Minos' own nodes can be told to do";
        }
        boolean wipes = fault instanceof ProcessFault process && process.verb() == ProcessFault.Verb.WIPE;
        if (raft != Raft.OBEYED && wipes) {
            return "would bring a member back that has forgotten its votes and writes, which no store has to stand; Minos' own"
                    + " nodes can be told to join anew";
        }
        return raft == Raft.HIDDEN && Nemesis.meansTheLeader(fault.line())
                ? "is aimed at the leader, and this system does not say who that is"
                : null;
    }

    /** @param asOfOurs whether they say what Minos' own nodes do: what those get wrong says nothing of another store */
    private Map<String, Expectation> expectations(Scenario scenario, boolean asOfOurs, List<String> leftOut) {
        Map<String, Expectation> expectations = new LinkedHashMap<>();
        scenario.expectations().forEach((mode, expectation) -> {
            if (!modes.contains(mode)) {
                return;
            }
            boolean relaxed = asOfOurs && expectation == Expectation.VIOLATION;
            if (relaxed) {
                leftOut.add("the expectation that " + mode + " reads are wrong");
            }
            Expectation others = mode.equals(Workload.CONFIRMED) ? Expectation.LINEARIZABLE : Expectation.ANY;
            expectations.put(mode, relaxed ? others : expectation);
        });
        boolean wasStrict = scenario.expectations().values().stream().anyMatch(Expectation::isStrict);
        if (wasStrict && expectations.values().stream().noneMatch(Expectation::isStrict)) {
            if (!expectations.containsKey("default")) {
                throw new UnfitException("nothing would be expected of " + scenario.name()
                        + ": this system has neither consistent nor" + " default reads");
            }
            // Whoever has one kind of read wants to know whether it is linearizable.
            expectations.put("default", Expectation.LINEARIZABLE);
            leftOut.add("a stronger read than default, which is expected to be linearizable therefore");
        }
        return expectations;
    }

    private Scenario fitted(
            Scenario scenario,
            List<ClientGroup> groups,
            Plan plan,
            Map<String, String> nodeOptions,
            Map<String, Expectation> expectations) {
        Workload workload = new Workload(
                scenario.workload().kind(),
                scenario.workload().keys(),
                scenario.workload().timeout(),
                groups);
        String until = scenario.until() != null && modes.contains(scenario.until()) ? scenario.until() : null;
        Set<String> stopAt = new LinkedHashSet<>(scenario.stopAt());
        stopAt.retainAll(modes);
        if (stopAt.isEmpty() && !scenario.stopAt().isEmpty()) {
            expectations.forEach((mode, expectation) -> {
                if (expectation.isStrict()) {
                    stopAt.add(mode);
                }
            });
        }
        return ScenarioBuilder.of(scenario, draft -> {
            draft.workload = workload;
            draft.plan = plan;
            draft.until = until;
            draft.stopAt = stopAt;
            draft.expectations = expectations;
            draft.nodeOptions = nodeOptions;
        });
    }

    private boolean fits(OperationKind kind) {
        return switch (kind.verb()) {
            case READ -> modes.contains(String.valueOf(kind.mode()));
            case WRITE -> true;
            case DELETE -> deletes;
            case CAS -> compares;
            default -> false;
        };
    }
}
