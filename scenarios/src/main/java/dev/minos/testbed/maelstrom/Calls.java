package dev.minos.testbed.maelstrom;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckResult;
import dev.minos.drivers.maelstrom.Rpc;
import dev.minos.fault.NodeProcess;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.ClientSession;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadRun;
import dev.minos.scenario.internal.record.log.FailureSource;
import dev.minos.system.Reply;
import dev.minos.system.internal.spi.Sends;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends requests, and tells which failures are the program's. */
final class Calls {
    private static final String TIMEOUT = "timeout";
    private static final String STOPPED = "no response from a node that was stopped";

    /** A program may take this long to begin serving, for instance to elect a leader. */
    private static final Duration START = Duration.ofSeconds(10);

    private Calls() {}

    static Reply send(WorkloadRun run, ClientSession session, Rpc rpc) {
        NodeProcess process = run.system().cluster().process(session.node());
        long pid = process.pid();
        Reply reply = session.send(rpc);
        if (TIMEOUT.equals(reply.error())
                && (process.pid() != pid
                        || process.isPaused()
                        || !run.system().cluster().isUp(session.node())
                        || !FailureSource.failuresOf(run.system()).isEmpty())) {
            return reply.outcome() == Outcome.INFO ? Reply.info(STOPPED, null) : Reply.fail(STOPPED, null);
        }
        return reply;
    }

    /** Returns false if the request was not sent, or its node was killed, paused or had crashed. */
    static boolean couldBeServed(History history, int operation) {
        String error = Objects.requireNonNullElse(history.error(operation), "");
        return history.ended(operation) != History.NEVER && !error.startsWith(Sends.NOT_SENT) && !error.equals(STOPPED);
    }

    /** Adds Maelstrom's rule that every kind of request succeeds at least once. */
    static WorkloadDefinition.Checker withEveryKindServed(WorkloadDefinition.Checker checker) {
        return (history, context) -> {
            List<Anomaly> anomalies = history.functions().stream()
                    .map(f -> neverServed(history, f))
                    .filter(Objects::nonNull)
                    .toList();
            return anomalies.isEmpty() ? checker.check(history, context) : CheckResult.of(history.size(), anomalies);
        };
    }

    private static @Nullable Anomaly neverServed(History history, String f) {
        int[] tries = IntStream.range(0, history.size())
                .filter(i -> history.f(i).equals(f) && couldBeServed(history, i))
                .toArray();
        if (tries.length == 0 || IntStream.of(tries).anyMatch(i -> history.outcome(i) == Outcome.OK)) {
            return null;
        }
        int last = tries[tries.length - 1];
        String error = String.valueOf(history.error(last));
        if (!error.startsWith(Rpc.MALFORMED)
                && history.completedNanos(last) - history.invokedNanos(tries[0]) < START.toNanos()) {
            return null;
        }
        return Anomaly.of(
                "never-served",
                "None of " + tries.length + " " + f + " requests succeeded; the last ended with '" + error + "'.",
                Anomaly.Evidence.of("the last " + f, history.operation(last)));
    }
}
