package dev.minos.scenario;

import dev.minos.history.Operation;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a workload's clients have stored, according to their history. At the end of a run, Minos reads every key at every
 * node in every mode, and decides from that whether writes were lost, the replicas converge and the nodes have recovered.
 * A key is whatever one read returns, such as a register, a set or all accounts. Several threads call it at once.
 */
public interface WorkloadState {
    /**
     * A read of one key. Minos records every attempt.
     *
     * @param send sends its requests, without recording them
     * @param result what a successful reply is recorded as
     * @param value what a successful reply says that the key holds; replicas that agree have equal values
     */
    record Read(
            ClientSession.Invocation invocation,
            Function<ClientSession, Reply> send,
            Function<Reply, @Nullable Object> result,
            Function<Reply, @Nullable Object> value) {
        /** One request, whose recorded result is the key's value. */
        public static Read of(Request request, Function<Reply, @Nullable Object> result) {
            return new Read(ClientSession.Invocation.of(request), session -> session.send(request), result, result);
        }
    }

    /** The keys that the clients of this mode use. If there is no time for all, the first ones are read. */
    List<String> keys(String mode);

    /** How a key is read in a mode. */
    Read read(WorkloadRun run, String key, String mode);

    /**
     * The acknowledged writes that this value of a key certainly lacks, oldest first. A write that another may have
     * overwritten or undone is not among them.
     */
    List<Operation> lacks(String key, @Nullable Object value);

    /** A small write of an unused key, which shows whether the store takes writes again. */
    default Request write(String key, String mode) {
        return new Request.Write(key, "written");
    }

    /**
     * A write of each key that this operation tried to change, which shows whether the key takes writes again. Minos sends
     * some of them after the final reads, and repeats those that fail. They are in the history only if the workload is
     * {@linkplain WorkloadDefinition#registers of registers}; other workloads may store any value.
     *
     * @param number above a million, and new for each attempt; the keys must not depend on it
     */
    default List<Request> writeAgain(WorkloadRun run, Operation write, long number) {
        return List.of();
    }

    /** Further keys, whose writes all definitely failed. Some are read, so that the checker sees if one exists. */
    default List<String> absentKeys() {
        return List.of();
    }

    /** Further keys, whose writes are all indeterminate, oldest first. The replicas of a leader's log must agree on them. */
    default List<String> indeterminateKeys() {
        return List.of();
    }

    /** Whether the clients use no key outside this state. Otherwise Minos also compares the replicas by range scans. */
    default boolean coversEveryKey() {
        return false;
    }

    /** Whether the whole cluster must serve again. Otherwise any one node may return a key, and none is written again. */
    default boolean isServedByEveryNode() {
        return true;
    }

    /** The values in the result of any successful operation that no client has tried to write. They fail the run. */
    List<?> unwritten(ClientSession.Invocation operation, @Nullable Object result);

    /** A value that lacks writes, as the rest of a sentence that begins with "every node has". */
    default String describe(String key, @Nullable Object value) {
        return value == null ? "no value" : "a value without it";
    }

    /** Why {@link #lacks} cannot show a loss; null if it can. A run that finds none then lists the check as not made. */
    default @Nullable String limitation() {
        return null;
    }
}
