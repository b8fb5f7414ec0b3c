package dev.minos.search.strategy;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Mechanism;
import dev.minos.fault.internal.language.Remains;
import dev.minos.fault.internal.language.Risk;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import org.jspecify.annotations.Nullable;

/** What a store is doing when it takes a step on its disk. The causes that are easiest to bring about come first. */
enum Cause {
    LOAD,
    RESTART,
    /** An election, or a node that catches up. */
    ABSENCE,
    OPERATION;

    static Cause after(@Nullable FaultSpan fault) {
        FaultKind kind = fault == null ? null : fault.kind();
        if (kind == null) {
            return LOAD;
        }

        Risk risk = kind.risk();
        if (risk == Risk.LATENT) {
            return OPERATION;
        }
        boolean keepsFiles = kind.remains() == Remains.NOTHING || kind.remains() == Remains.ERRORS;
        if (keepsFiles && (kind.impact() == Impact.ENDS || kind.impact() == Impact.RESTARTS)) {
            return RESTART;
        }
        boolean mayLag = kind.impact() == Impact.ADDS_MEMBER
                || (risk.mayCauseFailover() && kind.mechanism() != Mechanism.FAKETIME);
        return mayLag ? ABSENCE : LOAD;
    }
}
