package dev.minos.scenario.internal.workload;

import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.yaml.YamlMap;
import java.util.List;

/**
 * Keys that hold values: {@code write}, {@code cas}, {@code delete} and reads in every mode, one attempt each, recorded
 * under these names and judged by the model {@code kv}. The usual workload.
 */
public final class RegisterWorkload implements WorkloadProvider {
    /** The workload of a scenario that names none. */
    public static final WorkloadKind KIND = WorkloadKind.of(new RegisterWorkload());

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        return new WorkloadDefinition(
                        "registers",
                        "Reads, writes, deletes and compare-and-sets of single keys, checked for linearizability.")
                .generator(List.of("write", "cas"), List.of("delete", "MODE-read"))
                .clients(run -> new SimpleClients(
                        session -> client(run, session),
                        session -> run.readFromEveryNode(SimpleClients.keys(run, "k"), Reply::value)))
                .registers();
    }

    /** Sends each request once, to its own node. */
    private static WorkloadClients.Client client(WorkloadRun run, ClientSession session) {
        Generator generator = new Generator(session.number(), run.workload().keys(), session.random());
        WriteOnceKeys writeOnce = new WriteOnceKeys(
                run.checksForLostWrites() ? WriteOnceKeys.USUAL_INTERVAL : WriteOnceKeys.NEVER,
                session.number(),
                run.system().nodes().size());
        return operation -> {
            Request request = writeOnce.divert(generator.next(operation));
            Reply reply = session.execute(request);
            generator.learn(request, reply);
            return reply;
        };
    }
}
