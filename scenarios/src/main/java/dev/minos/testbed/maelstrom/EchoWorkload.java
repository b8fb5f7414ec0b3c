package dev.minos.testbed.maelstrom;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.drivers.maelstrom.Rpc;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.Values;
import dev.minos.history.internal.column.EdnText;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadRun;
import dev.minos.system.Reply;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** {@code echo}: every request gets its payload back. */
public final class EchoWorkload implements Protocol {
    private static final String ECHO = "echo";
    private static final EdnText FIELD = new EdnText(":echo");

    @Override
    public Map<OperationKind, Integer> mix() {
        return Map.of(OperationKind.of(ECHO), 1);
    }

    @Override
    public WorkloadDefinition define(WorkloadDefinition workload, Settings settings) {
        return workload.generator(List.of(ECHO), List.of())
                .clients(run -> new PacedClients(run, settings, session -> operation -> echo(run, session)))
                .guarantee(ECHO, "returns every payload", (history, context) -> check(history));
    }

    private static Reply echo(WorkloadRun run, ClientSession session) {
        String payload = "Please echo " + session.random().nextInt(128);
        Rpc rpc = new Rpc(ECHO, Map.of(ECHO, payload), true, Rpc.Field.any(ECHO));
        return session.record(
                new ClientSession.Invocation(ECHO, null, payload, null),
                () -> Calls.send(run, session, rpc),
                rpc::resultOf);
    }

    /** Maelstrom records the whole body of a response, and Minos only its payload. */
    private static @Nullable Object payload(History history, int i) {
        Object result = history.values().get(history.result(i));
        return result instanceof Map<?, ?> body && body.containsKey(FIELD) ? body.get(FIELD) : result;
    }

    public static CheckResult check(History history) {
        List<Anomaly> mismatches = IntStream.range(0, history.size())
                .filter(i -> Calls.couldBeServed(history, i))
                .filter(i -> history.outcome(i) != Outcome.OK
                        || !Objects.equals(payload(history, i), history.values().get(history.argument(i))))
                .mapToObj(i -> mismatch(history, i))
                .toList();
        return CheckResult.of(history.size(), mismatches).withFigure("mismatch-count", mismatches.size());
    }

    private static Anomaly mismatch(History history, int i) {
        boolean isOk = history.outcome(i) == Outcome.OK;
        String end = isOk ? "returned " + Values.text(payload(history, i)) : "ended with '" + history.error(i) + "'";
        return Anomaly.of(
                isOk ? "wrong-echo" : "no-echo",
                "The echo of " + Values.text(history.values().get(history.argument(i))) + " " + end + ".",
                Anomaly.Evidence.of(
                        "sent to " + Objects.requireNonNullElse(history.node(i), "a node"), history.operation(i)));
    }
}
