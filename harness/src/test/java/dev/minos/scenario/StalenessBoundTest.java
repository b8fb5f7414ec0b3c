package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.scenario.internal.judge.mode.Judge;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.judge.verdict.Verdicts;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.system.ReadMode;
import dev.minos.yaml.FileMistakeException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StalenessBoundTest {
    private static final String FILE = """
            name: bounded
            description: Reads with a bound.
            workload:
              keys: 1
              clients: [{count: 1, rate: 1, mix: {write: 1, consistent-read: 1, default-read: 1}}]
            time: 1s
            expect: {consistent: linearizable, default: any}
            """;

    @ParameterizedTest
    @CsvSource({
        "{stale: 1s}, false, No client reads",
        "{default: soon}, false, expected a time",
        "{default: 1s}, true, endless"
    })
    void aBoundThatCannotBeCheckedIsAMistakeInTheFile(String bound, boolean endless, String words) {
        String text = FILE + "max-staleness: " + bound + "\nendless: " + endless;
        String message =
                String.valueOf(assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("s.yaml", text))
                        .getMessage());

        assertTrue(message.contains("s.yaml:8") && message.contains(words), message);
    }

    /** The system claims 10 ns, and the last read is 20 ns stale. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            default | ''                             | VIOLATED | Staleness bound of 10ns violated in default reads
            default | max-staleness: {default: 20ns} | EXPECTED | stale reads (allowed)
            stale   | ''                             | EXPECTED | Warning: the staleness bound of default reads is unchecked
            stale   | max-staleness: {default: 20ns} | UNKNOWN  | The staleness bound of default reads is unknown
            """)
    void aBoundNeverPassesSilently(String lastRead, String more, Conclusion conclusion, String words) {
        History history = History.builder()
                .at(1)
                .invoke(1, "write", "k0", "a")
                .at(2)
                .ok(1)
                .at(3)
                .invoke(1, "write", "k0", "b")
                .at(4)
                .ok(1)
                .at(5)
                .in("consistent")
                .invoke(1, "read", "k0")
                .at(6)
                .ok(1, "b")
                .at(24)
                .in(lastRead)
                .invoke(1, "read", "k0")
                .at(25)
                .ok(1, "a")
                .at(26)
                .invoke(1, "write", "k0", "c")
                .at(27)
                .ok(1)
                .build();
        Scenario scenario = ScenarioFile.parse("s.yaml", FILE + more);
        Workload workload = scenario.workload()
                .on(ReadMode.STANDARD.stream()
                        .map(mode -> mode.withMaxStaleness(Duration.ofNanos(10)))
                        .toList());
        Judge judge = new Judge(workload, Judge.OPTIONS, null);

        RunVerdict verdict = Verdicts.of(
                workload.modes().stream()
                        .map(mode -> judge.check(history, mode, scenario.expected(mode))
                                .result())
                        .toList(),
                RunRecord.NONE);

        assertEquals(conclusion, verdict.conclusion(), verdict.sentence());
        assertTrue(verdict.sentence().contains(words), verdict.sentence());
    }
}
