package dev.minos.testbed.maelstrom;

import static dev.minos.system.internal.spi.Logs.POLL;
import static dev.minos.system.internal.spi.Logs.SEND;
import static dev.minos.testbed.log.KafkaClients.ASSIGN;
import static dev.minos.testbed.log.KafkaClients.COMMIT;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.OperationKind;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.testbed.log.KafkaClients;
import dev.minos.testbed.log.LogWorkload;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Maelstrom's {@code kafka}: clients send messages to logs, poll them, and commit the offsets that they have polled. */
final class KafkaWorkload implements Protocol {
    /** One operation in 64 is an assign. */
    @Override
    public Map<OperationKind, Integer> mix() {
        return Map.of(
                OperationKind.of(SEND), 63,
                OperationKind.of(POLL).inMode(MaelstromWorkload.MODE), 63,
                OperationKind.of(ASSIGN), 2);
    }

    @Override
    public WorkloadDefinition define(WorkloadDefinition workload, Settings settings) {
        return workload.generator(List.of(SEND), List.of("MODE-" + POLL, ASSIGN))
                .clients(run -> new PacedClients(run, settings, new KafkaClients(run, settings.writesPerKey())))
                .checker(LogWorkload.CLAIM, KafkaWorkload::check);
    }

    /** In Maelstrom the final assigns send no request, so a program passes although every other assign fails. */
    private static CheckResult check(History history, CheckContext context) {
        return Calls.withEveryKindServed((unused, same) -> checkLogs(history, context))
                .check(history.select(i -> List.of(SEND, POLL).contains(history.f(i))), context);
    }

    private static CheckResult checkLogs(History history, CheckContext context) {
        CheckResult result = LogWorkload.checkLogs(history, context);
        long refused = count(history, COMMIT, Outcome.FAIL);
        if (refused > 0) {
            result = result.withWarning("commit_offsets failed " + (refused == 1 ? "once" : refused + " times")
                    + "; Maelstrom discards the poll before such a request, and may then report a skip");
        }
        History assigns = history.select(i -> history.f(i).equals(ASSIGN));
        return assigns.size() > 0 && count(assigns, ASSIGN, Outcome.OK) == 0
                ? result.withWarning("no list_committed_offsets request succeeded; the last ended with '"
                        + assigns.error(assigns.size() - 1) + "'")
                : result;
    }

    private static long count(History history, String f, Outcome outcome) {
        return IntStream.range(0, history.size())
                .filter(i -> history.f(i).equals(f) && history.outcome(i) == outcome)
                .count();
    }
}
