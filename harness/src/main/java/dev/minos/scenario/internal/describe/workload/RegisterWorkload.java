package dev.minos.scenario.internal.describe.workload;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.Workload;
import dev.minos.scenario.WorkloadClients;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadKind;
import dev.minos.scenario.WorkloadProvider;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.WorkloadState;
import dev.minos.scenario.internal.describe.WriteOnceKeys;
import dev.minos.scenario.internal.describe.state.OpaqueState;
import dev.minos.scenario.internal.describe.state.RegisterState;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Range;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/**
 * The default workload, whose keys are registers. It sends {@code write}, {@code cas}, {@code delete} and reads in
 * every mode, with one attempt each. They are recorded under these names and checked against the model {@code kv}.
 */
public final class RegisterWorkload implements WorkloadProvider, Range.Declared {
    /** The workload of a scenario that names none. */
    public static final WorkloadKind KIND = WorkloadKind.of(new RegisterWorkload());

    private static final String WRITES_PER_KEY = "writes-per-key";

    @Override
    public List<Range> ranges() {
        return List.of(
                new Range("keys", 1, 6, 5000),
                new Range(WRITES_PER_KEY, 1, 4, 100),
                new Range("cas", 0, 25, 80),
                new Range(RacingClient.OPERATION.name(), 0, 0, 60),
                new Range("delete", 0, 20, 70));
    }

    @Override
    public WorkloadDefinition define(YamlMap settings) {
        Integer writesPerKey = settings.has(WRITES_PER_KEY) ? settings.number(WRITES_PER_KEY, 1) : null;
        return new WorkloadDefinition(
                        "registers",
                        "Reads, writes, deletes and compare-and-sets of single keys, checked for linearizability.")
                .generator(List.of("write", "cas", RacingClient.OPERATION.name()), List.of("delete", "MODE-read"))
                .clients(run -> clients(run, writesPerKey == null ? Long.MAX_VALUE : writesPerKey))
                .optionalSetting(WRITES_PER_KEY, writesPerKey)
                .state(RegisterWorkload::state)
                .registers()
                .paddedValues()
                .freshKeys();
    }

    private static WorkloadClients clients(WorkloadRun run, long writesPerKey) {
        RegisterKeys keys = new RegisterKeys(run.workload().keys(), writesPerKey);
        String contested = "k" + run.workload().keys();
        AtomicReference<String> latest = new AtomicReference<>("");
        KeysAtRisk atRisk = new KeysAtRisk(
                run instanceof BuiltInRun context && context.policy().adaptsTraffic()
                        ? context::disturbedNanos
                        : () -> -1);
        return session -> client(run, session, keys, atRisk, new RacingClient(session, contested, latest));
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

    /** Returns a client that sends each request once, to its own node. */
    private static WorkloadClients.Client client(
            WorkloadRun run, ClientSession session, RegisterKeys keys, KeysAtRisk atRisk, RacingClient racer) {
        Generator generator = new Generator(session.number());
        WriteOnceKeys writeOnce = new WriteOnceKeys(
                run.checksForLostWrites() ? WriteOnceKeys.USUAL_INTERVAL : WriteOnceKeys.NEVER,
                session.number(),
                run.system().nodes().size());
        return operation -> {
            if (operation.equals(RacingClient.OPERATION)) {
                return racer.race(generator.value());
            }
            int slot = session.random().nextInt(run.workload().keys());
            String key = operation.mode() == null ? keys.toWrite(slot) : keys.toRead(slot, session.random());
            Request request =
                    atRisk.divert(writeOnce.divert(generator.next(operation, key)), session.node(), session.random());
            Reply reply = session.execute(request);
            if (reply.outcome() == Outcome.OK
                    && request.changes()
                    && request.key().equals(key)) {
                keys.written(slot);
            }
            if (reply.outcome() == Outcome.OK) {
                atRisk.succeeded(request, session.node());
            }
            generator.learn(request, reply);
            return reply;
        };
    }
}
