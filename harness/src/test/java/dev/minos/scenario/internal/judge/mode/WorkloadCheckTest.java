package dev.minos.scenario.internal.judge.mode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.txn.Isolation;
import dev.minos.checker.txn.IsolationLevel;
import dev.minos.checker.txn.TransactionModel;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.WorkloadDefinition;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.Guarantee;
import dev.minos.system.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class WorkloadCheckTest {
    private static WorkloadKind checkedBy(WorkloadDefinition.Checker checker) {
        return WorkloadKind.of(settings -> new WorkloadDefinition("pairs", "")
                .generator(List.of("write"), List.of("MODE-read"))
                .clients(run -> session -> operation -> Reply.fail("unused", null))
                .checker("hold", checker));
    }

    @Test
    void aCheckerThatIgnoresItsTimeoutIsUnknown() {
        Semaphore release = new Semaphore(0);
        WorkloadKind hanging = checkedBy((checked, asked) -> {
            release.acquireUninterruptibly();
            return CheckResult.of(1, List.of());
        });
        CheckContext context = new CheckContext("strong", null, Guarantee.NONE, 1, CheckOptions.defaults());

        CheckResult result = WorkloadCheck.check(hanging, History.builder().build(), context, Duration.ofMillis(20));
        release.release();

        assertEquals("the checker of the workload 'pairs' did not finish within 20ms", result.reason());
    }

    @Test
    void aValueOfTheWrongTypeIsNotReportedAsACrashOfTheChecker() {
        HistoryBuilder history = History.builder();
        List<List<String>> steps = List.of(List.of("r", "k0", "[1]"));
        history.invoke(0, "txn", null, steps).ok(0, steps);
        WorkloadKind lists = checkedBy((checked, asked) -> Isolation.check(
                        checked,
                        TransactionModel.LIST_APPEND,
                        List.of(IsolationLevel.SERIALIZABLE),
                        Duration.ofMinutes(1))
                .result());
        CheckContext context = new CheckContext("strong", null, Guarantee.NONE, 1, CheckOptions.defaults());

        String reason = String.valueOf(
                WorkloadCheck.check(lists, history.build(), context).reason());

        assertTrue(reason.startsWith("the transaction at index") && reason.endsWith("expects a list or nil"), reason);
    }
}
