package dev.minos.scenario.internal.describe.workload;

import dev.minos.checker.CheckResult;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.promise.SetPromise;
import dev.minos.scenario.internal.describe.state.RangeState;
import dev.minos.scenario.internal.describe.workload.access.InitialValues;
import dev.minos.scenario.internal.describe.workload.access.OneKeySet;
import dev.minos.system.Capability;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.util.List;

/**
 * Sets: nothing that was added is lost, nothing that was removed comes back, nothing is there that nobody added.
 *
 * <p>A set is a prefix, an element a key behind it. {@code add} puts the key, once for each element; {@code remove}
 * deletes it; both carry an {@code Idempotency-Key} and are sent again, to any node, until the store has decided, so
 * that at the end hardly anything is left of which nobody knows. Clients like to remove what they have just seen for the
 * first time: whoever adds it may not have had his answer yet, and when his repetition is done as well, the element is
 * back. A {@code read} is one page of the whole set, at one node. Judged by {@link SetPromise}.
 *
 * <p>Without idempotent writes an indeterminate change is not sent again. Without range scans or deletes a set is the
 * value of one key ({@link OneKeySet}). The history is the same in all cases.
 */
public final class SetWorkload implements WorkloadProvider, Range.Declared {
    /** A page shows no more; reads of larger sets are no reads. */
    public static final int LARGEST = RangeState.LARGEST;

    private static final String PREFIX = "s";

    /** Returns ranges that always limit the rate, because a closed loop would soon fill a set beyond one page. */
    @Override
    public List<Range> ranges() {
        return List.of(new Range("keys", 1, 2, 30), new Range("remove", 0, 20, 60), new Range("rate", 5, 20, 50));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        return new WorkloadDefinition("set", "Sets that must neither lose an added element nor regain a removed one.")
                .generator(List.of("add"), List.of("remove", "MODE-read"))
                .clients(run -> SetState.hasKeyPerElement(run) ? withKeyPerElement(run) : withKeyPerSet(run))
                .state((history, workload) -> new SetState(history))
                .checker(
                        "return exactly the elements that were added and not removed",
                        (history, context) ->
                                CheckResult.of(SetPromise.judge(history, context.mode(), context.options())))
                .paddedValues()
                .freshKeys()
                .needs(Capability.RANGE, Capability.DELETE)
                .orNeeds(Capability.CAS);
    }

    private static WorkloadClients withKeyPerSet(WorkloadRun run) {
        return new WorkloadClients() {
            private List<String> sets = List.of();

            @Override
            public void setUp(ClientSession session) throws InterruptedException {
                sets = InitialValues.write(run, session, PREFIX, OneKeySet.EMPTY);
            }

            @Override
            public Client client(ClientSession session) {
                return new SetClient(run, session, sets, SetClient.Layout.KEY_PER_SET);
            }
        };
    }

    private static WorkloadClients withKeyPerElement(WorkloadRun run) {
        List<String> sets = InitialValues.keys(run.workload(), PREFIX);
        return session -> new SetClient(run, session, sets, SetClient.Layout.KEY_PER_ELEMENT);
    }
}
