package dev.minos.scenario.internal.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.OutsideWorkloadTest;
import dev.minos.scenario.WorkloadKind;
import dev.minos.system.Guarantee;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

final class WorkloadCheckTest {
    @Test
    void aCheckerThatIgnoresItsTimeoutIsUnknown() {
        Semaphore release = new Semaphore(0);
        WorkloadKind hanging = new OutsideWorkloadTest.Twin() {
            @Override
            public CheckResult check(History history, CheckContext context) {
                release.acquireUninterruptibly();
                return CheckResult.of(1, List.of());
            }
        };
        CheckContext context = new CheckContext("strong", null, Guarantee.NONE, 1, CheckOptions.defaults());

        CheckResult result = WorkloadCheck.check(hanging, History.builder().build(), context, Duration.ofMillis(20));
        release.release();

        assertEquals("the checker of the workload 'pairs' did not finish within 20ms", result.reason());
    }
}
