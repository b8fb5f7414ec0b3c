package dev.minos.scenario.internal.describe.state;

import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.scenario.ClientSession.Invocation;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keys that hold the value of their last write. */
public class RegisterState implements WorkloadState {
    private final LossProof writes;
    private final List<String> keys;

    public RegisterState(LossProof writes, List<String> keys) {
        this.writes = writes;
        this.keys = keys;
    }

    /** Returns the keys that are overwritten, and then the write-once keys whose write was acknowledged. */
    public static RegisterState of(History history) {
        LossProof writes = new LossProof(history);
        Stream<String> usual = writes.keys().stream()
                .filter(key -> !WriteOnceKeys.includes(key))
                .sorted();
        return new RegisterState(
                writes,
                Stream.concat(usual, shuffled(WriteOnceKeys.acknowledged(history)).stream())
                        .toList());
    }

    /** Returns the keys in a random order, so that whatever part of them there is time for covers the whole run. */
    public static List<String> shuffled(List<String> keys) {
        List<String> copy = new ArrayList<>(keys);
        Collections.shuffle(copy, new Random(keys.size()));
        return copy;
    }

    @Override
    public List<String> keys(String mode) {
        return keys;
    }

    @Override
    public Read read(WorkloadRun run, String key, String mode) {
        return Read.of(new Request.Read(key, mode), Reply::value);
    }

    @Override
    public List<Operation> lacks(String key, @Nullable Object value) {
        return writes.lost(key, Collections.singleton(value));
    }

    @Override
    public List<?> unwritten(Invocation operation, @Nullable Object result) {
        return operation.f().equals(Operation.READ)
                ? writes.unwritten(operation.key(), Stream.ofNullable(result))
                : List.of();
    }

    @Override
    public String describe(String key, @Nullable Object value) {
        return value == null ? "no value" : "the older value " + Values.text(value);
    }

    @Override
    public List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        String key = String.valueOf(write.key());
        return WriteOnceKeys.includes(key)
                ? List.of()
                : List.of(new Request.Write(key, run.workload().clients() + "-" + number));
    }

    @Override
    public List<String> absentKeys() {
        return writeOnceKeys(List::isEmpty);
    }

    @Override
    public List<String> indeterminateKeys() {
        return writeOnceKeys(
                changes -> !changes.isEmpty() && changes.get(0).operation().outcome() == Outcome.INFO);
    }

    private List<String> writeOnceKeys(Predicate<List<LossProof.Write>> which) {
        return writes.keys().stream()
                .filter(key -> WriteOnceKeys.includes(key) && which.test(writes.changes(key)))
                .toList();
    }

    @Override
    public boolean coversEveryKey() {
        return true;
    }
}
