package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Fault;
import dev.minos.fault.LinkFault;
import dev.minos.fault.Plan;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.describe.file.ScenarioBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Changes of a scenario that make it likelier that a request meets a short state of the store, or that the run shows it. */
enum Widening {
    /** Elections, repairs of logs and commits all take longer, on any machine. */
    DELAYED_LINKS {
        @Override
        void apply(ScenarioBuilder draft, Candidate faults, Recorded recorded) {
            // A delay that outlasted the faults would prolong each round.
            Duration usual = Collections.max(List.of(
                    faults.leastTime(), Onset.withSlack(recorded.stepTime().multipliedBy(faults.size()))));
            Duration hold = Collections.min(List.of(draft.plan.length(), Candidate.rounded(usual)));
            draft.plan = Plan.of(new Plan.Step(Duration.ZERO, hold, DELAY)).and(draft.plan);
        }
    },
    /** A request that a fault holds up is still waiting when the fault ends. */
    PATIENT_CLIENTS {
        @Override
        void apply(ScenarioBuilder draft, Candidate faults, Recorded recorded) {
            Duration outlasting = Collections.min(
                    List.of(Candidate.rounded(draft.plan.length()).plusSeconds(1), LONGEST_TIMEOUT));
            raise(draft, 1, outlasting);
        }
    },
    /** A write that is lost is not overwritten before the final reads can prove the loss. */
    MANY_KEYS {
        @Override
        void apply(ScenarioBuilder draft, Candidate faults, Recorded recorded) {
            raise(draft, KEYS, Duration.ZERO);
        }
    },
    /** The store has reached the state that earlier episodes had left, such as its first snapshot. */
    EARLIER_WRITES {
        @Override
        void apply(ScenarioBuilder draft, Candidate faults, Recorded recorded) {
            EarlierWrites.restore(draft, recorded.earlierWrites());
        }

        @Override
        boolean needsFault() {
            return false;
        }
    },
    /** The workloads that ran beside the failed one load the store again. */
    OTHER_WORKLOADS {
        @Override
        void apply(ScenarioBuilder draft, Candidate faults, Recorded recorded) {
            draft.beside = recorded.beside();
        }

        @Override
        boolean needsFault() {
            return false;
        }
    };

    /**
     * What is known of the failed run.
     *
     * @param earlierWrites how many its cluster had acknowledged before it
     * @param stepTime the mean time of its steps up to the violation
     * @param beside the workloads that ran beside it
     */
    record Recorded(long earlierWrites, Duration stepTime, List<Workload> beside) {}

    private static final int KEYS = 500;
    private static final LinkFault DELAY = (LinkFault) Fault.parse("slow all>all 20ms");
    /** A run waits only a little longer for its clients to stop. */
    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(10);

    abstract void apply(ScenarioBuilder draft, Candidate faults, Recorded recorded);

    boolean needsFault() {
        return true;
    }

    private static void raise(ScenarioBuilder draft, int keys, Duration timeout) {
        Workload old = draft.workload;
        draft.workload = new Workload(
                old.kind(),
                Math.max(old.keys(), keys),
                Collections.max(List.of(old.timeout(), timeout)),
                old.groups(),
                old.levels(),
                old.systemModes(),
                old.maxStaleness());
    }

    /**
     * Returns the sets of changes that are worth trying, the most promising first.
     *
     * @param seeksLoss whether the failure is a lost write to a register, for which all sets but the last have many keys
     */
    static List<Set<Widening>> sets(boolean canDelay, boolean seeksLoss, Recorded recorded) {
        List<Set<Widening>> sets = new ArrayList<>();
        for (List<Widening> changes : List.of(
                List.<Widening>of(),
                List.of(OTHER_WORKLOADS),
                List.of(EARLIER_WRITES),
                List.of(DELAYED_LINKS, PATIENT_CLIENTS),
                List.of(DELAYED_LINKS),
                List.of(PATIENT_CLIENTS))) {
            Set<Widening> set = seeksLoss ? EnumSet.of(MANY_KEYS) : EnumSet.noneOf(Widening.class);
            changes.stream()
                    .filter(change -> canDelay || change != DELAYED_LINKS)
                    .filter(change -> recorded.earlierWrites() > 0 || change != EARLIER_WRITES)
                    .filter(change -> !recorded.beside().isEmpty() || change != OTHER_WORKLOADS)
                    .forEach(set::add);
            sets.add(set);
        }
        sets.add(Set.of());
        return sets.stream().distinct().toList();
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static boolean delaysLinks(Plan.Step step) {
        return step.fault() instanceof LinkFault fault
                && fault.trouble().verb().equals(DELAY.trouble().verb())
                && fault.patterns().equals(DELAY.patterns());
    }
}
