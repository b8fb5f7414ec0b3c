package dev.minos.scenario.internal.workload;

import dev.minos.checker.CheckResult;
import dev.minos.checker.Linearizability;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Keys that hold values: {@code write}, {@code cas}, {@code delete} and reads in every mode, one attempt each, recorded
 * under these names and judged by the model {@code kv}. The usual workload.
 */
public record RegisterWorkload() implements WorkloadKind {
    @Override
    public String word() {
        return "registers";
    }

    @Override
    public String description() {
        return "Reads, writes, deletes and compare-and-sets of single keys, checked for linearizability.";
    }

    @Override
    public Set<String> operations() {
        return Set.of("write", "delete", "cas");
    }

    @Override
    public boolean writes(String operation) {
        return operation.equals("write") || operation.equals("cas");
    }

    @Override
    public ModeResult.Word good(String mode) {
        return ModeResult.Word.LINEARIZABLE;
    }

    @Override
    public String claim(String mode) {
        return "reads are linearizable";
    }

    @Override
    public WorkloadClients clients(WorkloadRun run) {
        List<String> keys = IntStream.range(0, run.workload().keys())
                .mapToObj(key -> "k" + key)
                .toList();
        return new WorkloadClients() {
            @Override
            public Client client(ClientSession session) {
                return new RegisterClient(run, session);
            }

            @Override
            public List<String> finish(ClientSession session) throws InterruptedException {
                return run.readFromEveryNode(keys, Reply::value);
            }
        };
    }

    @Override
    public CheckResult check(History history, CheckContext context) {
        return CheckResult.of(Linearizability.check(history.withReadsOf(context.mode()), context.options()));
    }

    @Override
    public boolean isOfRegisters() {
        return true;
    }
}
