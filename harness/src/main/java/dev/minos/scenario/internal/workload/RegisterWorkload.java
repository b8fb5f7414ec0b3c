package dev.minos.scenario.internal.workload;

import dev.minos.history.History;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.state.OpaqueState;
import dev.minos.scenario.internal.state.RegisterState;
import dev.minos.scenario.internal.verdict.WriteOnceKeys;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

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
                .generator(List.of("write", "cas", RacingClient.OPERATION.name()), List.of("delete", "MODE-read"))
                .clients(RegisterWorkload::clients)
                .state(RegisterWorkload::state)
                .registers()
                .freshKeys();
    }

    private static WorkloadClients clients(WorkloadRun run) {
        String contested = "k" + run.workload().keys();
        AtomicReference<String> latest = new AtomicReference<>("");
        return session -> client(run, session, new RacingClient(session, contested, latest));
    }

    private static WorkloadState state(History history, Workload workload) {
        return history.size() > 0
                ? RegisterState.of(history)
                : OpaqueState.ofKeys(
                        IntStream.rangeClosed(0, workload.keys())
                                .mapToObj(key -> "k" + key)
                                .toList(),
                        Reply::value,
                        "the run keeps no history in memory");
    }

    /** Sends each request once, to its own node. */
    private static WorkloadClients.Client client(WorkloadRun run, ClientSession session, RacingClient racer) {
        Generator generator = new Generator(session.number(), run.workload().keys(), session.random());
        WriteOnceKeys writeOnce = new WriteOnceKeys(
                run.checksForLostWrites() ? WriteOnceKeys.USUAL_INTERVAL : WriteOnceKeys.NEVER,
                session.number(),
                run.system().nodes().size());
        return operation -> {
            if (operation.equals(RacingClient.OPERATION)) {
                return racer.race(generator.value());
            }
            Request request = writeOnce.divert(generator.next(operation));
            Reply reply = session.execute(request);
            generator.learn(request, reply);
            return reply;
        };
    }
}
