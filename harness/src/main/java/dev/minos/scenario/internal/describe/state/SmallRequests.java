package dev.minos.scenario.internal.describe.state;

import dev.minos.history.History;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadState;
import dev.minos.system.Capability;
import dev.minos.system.Request;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The requests with which Minos tests whether a store serves, before and after a workload. */
public final class SmallRequests {
    private SmallRequests() {}

    /** Returns the function from an unused key to its write. A workload without a state gets plain writes. */
    public static Function<String, Request> writes(Workload workload, String mode) {
        History none = History.builder().build();
        WorkloadState state = Objects.requireNonNullElse(workload.kind().state(none, workload), RegisterState.of(none));
        return key -> state.write(key, mode);
    }

    /** Returns the read of one key, which is a transaction for a store that has nothing else. */
    public static Request read(SystemUnderTest system, String key, String mode) {
        return system.capabilities().contains(Capability.TRANSACTIONS_ONLY)
                ? new Transaction(List.of(Transaction.Step.read(key)), mode)
                : new Request.Read(key, mode);
    }
}
