package dev.minos.scenario.internal.shrink;

import dev.minos.fault.Fault;
import dev.minos.fault.Plan;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.file.ScenarioBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Changes of a scenario that make it likelier that a request is in flight while the store is in a short state. */
enum Widening {
    /** Elections, repairs of logs and commits all take longer, on any machine. */
    DELAYED_LINKS {
        @Override
        void apply(ScenarioBuilder draft) {
            draft.plan = Plan.of(new Plan.Step(Duration.ZERO, draft.plan.length(), Fault.parse(ALL_LINKS + DELAY)))
                    .and(draft.plan);
        }
    },
    /** A request that a fault holds up is still waiting when the fault ends. */
    PATIENT_CLIENTS {
        @Override
        void apply(ScenarioBuilder draft) {
            Workload old = draft.workload;
            Duration outlasting = Collections.min(
                    List.of(Candidate.rounded(draft.plan.length()).plusSeconds(1), LONGEST_TIMEOUT));
            draft.workload = new Workload(
                    old.kind(),
                    old.keys(),
                    Collections.max(List.of(old.timeout(), outlasting)),
                    old.groups(),
                    old.levels(),
                    old.systemModes(),
                    old.maxStaleness());
        }
    };

    private static final String ALL_LINKS = "slow all>all ";
    private static final String DELAY = "20ms";
    /** A run waits only a little longer for its clients to stop. */
    private static final Duration LONGEST_TIMEOUT = Duration.ofSeconds(10);

    abstract void apply(ScenarioBuilder draft);

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static boolean delaysLinks(Plan.Step step) {
        return step.fault().line().startsWith(ALL_LINKS);
    }
}
