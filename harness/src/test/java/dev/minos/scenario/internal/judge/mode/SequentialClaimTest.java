package dev.minos.scenario.internal.judge.mode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.Expectation;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.Workload;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SequentialClaimTest {
    private static final String SCENARIO = """
            name: sequential
            description: A test.
            workload: {keys: 1, clients: [{count: 1, mix: {write: 1, weak-read: 1}}]}
            time: 1s
            expect: {weak: violation}
            """;

    /** One client writes a and then b, and afterwards another reads twice. */
    @ParameterizedTest
    @CsvSource({"SEQUENTIAL, a, b, EXPECTED", "SEQUENTIAL, b, a, VIOLATED", "NONE, b, a, EXPECTED"})
    void anExpectedViolationAllowsStaleReadsButNoBrokenClaim(
            Guarantee claim, String first, String second, Conclusion expected) {
        HistoryBuilder history = History.builder();
        List.of("a", "b")
                .forEach(value -> history.invoke(1, "write", "k0", value).ok(1));
        List.of(first, second)
                .forEach(value -> history.in("weak").invoke(2, "read", "k0").ok(2, value));
        Workload workload = ScenarioFile.parse("s.yaml", SCENARIO)
                .workload()
                .on(List.of(new ReadMode("weak", claim, ReadMode.Role.NODE_LOCAL)));

        ModeResult mode = new Judge(workload, Judge.OPTIONS, null)
                .check(history.build(), "weak", Expectation.VIOLATION)
                .result();

        RunVerdict verdict = Verdicts.of(List.of(mode), RunRecord.NONE);
        assertEquals(expected, verdict.conclusion(), verdict.sentence());
    }
}
