package dev.minos.scenario.internal.workload;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.promise.SetPromise;
import dev.minos.system.Capability;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Sets: nothing that was added is lost, nothing that was removed comes back, nothing is there that nobody added.
 *
 * <p>A set is a prefix, an element a key behind it. {@code add} puts the key, once for each element; {@code remove}
 * deletes it; both carry an {@code Idempotency-Key} and are sent again, to any node, until the store has decided, so
 * that at the end hardly anything is left of which nobody knows. Clients like to remove what they have just seen for the
 * first time: whoever adds it may not have had his answer yet, and when his repetition is done as well, the element is
 * back. A {@code read} is one page of the whole set, at one node. Judged by {@link SetPromise}.
 */
public record SetWorkload() implements WorkloadKind {
    /** A page shows no more; reads of larger sets are no reads. */
    public static final int LARGEST = 1000;

    @Override
    public String word() {
        return "set";
    }

    @Override
    public String description() {
        return "Sets that must neither lose an added element nor regain a removed one.";
    }

    @Override
    public Set<String> operations() {
        return Set.of("add", "remove");
    }

    @Override
    public boolean writes(String operation) {
        return operation.equals("add");
    }

    @Override
    public Set<Capability> needs() {
        return Set.of(Capability.RANGE, Capability.DELETE, Capability.IDEMPOTENT_WRITES);
    }

    @Override
    public ModeResult.Word good(String mode) {
        return ModeResult.Word.KEPT;
    }

    @Override
    public String claim(String mode) {
        return "return exactly the elements that were added and not removed";
    }

    @Override
    public String need() {
        return "range scans by prefix, and writes with an Idempotency-Key";
    }

    @Override
    public boolean needsOneLog() {
        return true;
    }

    @Override
    public WorkloadClients clients(WorkloadRun run) {
        List<String> sets = IntStream.range(0, run.workload().keys())
                .mapToObj(SetWorkload::key)
                .toList();
        return new WorkloadClients() {
            @Override
            public Client client(ClientSession session) {
                return new SetClient(run, session);
            }

            @Override
            public List<String> finish(ClientSession session) throws InterruptedException {
                return new FinalPages(run, sets, SetClient::entry, SetClient::elements).read(session);
            }
        };
    }

    static String key(int set) {
        return "s" + set;
    }

    @Override
    public CheckResult check(History history, CheckContext context) {
        return CheckResult.of(SetPromise.judge(history, context.mode(), context.options()));
    }
}
