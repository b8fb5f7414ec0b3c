package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.describe.state.LossProof;
import dev.minos.scenario.internal.describe.state.OrderedState;
import dev.minos.scenario.internal.describe.state.RangeState;
import dev.minos.scenario.internal.describe.state.Recorded;
import dev.minos.scenario.internal.describe.workload.access.OneKeySet;
import dev.minos.system.Capability;
import dev.minos.system.Request;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sets, to which each element is added once. */
final class SetState implements OrderedState {
    private final LossProof adds;
    private final LossProof removes;

    SetState(History history) {
        adds = new LossProof(history, Set.of("add"));
        removes = new LossProof(history, Set.of("remove"));
    }

    /** Returns whether each element has a key of its own. Otherwise a set is the value of one key. */
    static boolean hasKeyPerElement(WorkloadRun run) {
        return run.system().capabilities().containsAll(List.of(Capability.RANGE, Capability.DELETE));
    }

    @Override
    public List<String> keys(String mode) {
        return adds.keys();
    }

    @Override
    public Read read(WorkloadRun run, String set, String mode) {
        Read plain = Read.of(new Request.Read(set, mode), OneKeySet::elements);
        return hasKeyPerElement(run)
                ? new Read(
                        plain.invocation(),
                        RangeState.scan(set + ".", mode).send(),
                        SetClient::elements,
                        SetClient::elements)
                : plain;
    }

    @Override
    public List<Operation> lacks(String set, @Nullable Object value) {
        Set<?> present = Recorded.set(value);
        Set<?> removed = removed(set);
        Map<@Nullable Object, Integer> added = new HashMap<>();
        adds.changes(set).forEach(add -> added.put(add.value(), add.operation().completed()));
        List<Operation> gone =
                adds.acknowledged(set, add -> !present.contains(add.value()) && !removed.contains(add.value()));
        List<Operation> back = removes.acknowledged(
                set,
                remove -> present.contains(remove.value())
                        && remove.operation().invoked() > added.getOrDefault(remove.value(), History.NEVER));
        return Stream.concat(gone.stream(), back.stream())
                .sorted(Comparator.comparingInt(Operation::index))
                .toList();
    }

    private Set<?> removed(String set) {
        return removes.changes(set).stream().map(LossProof.Write::value).collect(Collectors.toSet());
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return operation.f().equals(Operation.READ)
                ? adds.unwritten(operation.key(), Recorded.elements(result))
                : List.of();
    }

    @Override
    public boolean goesBack(String set, @Nullable Object earlier, @Nullable Object later) {
        Set<?> present = Recorded.set(later);
        List<?> gone = Recorded.elements(earlier)
                .filter(element -> !present.contains(element))
                .toList();
        return !gone.isEmpty() && !removed(set).containsAll(gone);
    }

    @Override
    public String describe(String set, @Nullable Object value) {
        return "a set without that change";
    }

    @Override
    public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        String key = write.key() + (hasKeyPerElement(run) ? "." + write.argument() : "");
        return List.of(new Request.Write(key, String.valueOf(number)));
    }
}
