package dev.minos.scenario.internal.describe.promise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Validity;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.scenario.CheckContext;
import dev.minos.scenario.Window;
import dev.minos.scenario.internal.record.Recovery;
import dev.minos.system.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExactlyOncePromiseTest {
    private static final long MILLISECOND = 1_000_000;
    private static final String TWICE = "v sent at 0 ms, ok at 1 ms from n1; v sent at 5 ms, ok at 6 ms from n2";

    @TempDir
    private Path directory = Path.of("");

    /** Each event is {@code PROCESS TYPE F VALUE}, and comes a millisecond after the last. A {@code *} marks the copies. */
    private History history(String key, String events, String copies) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String event : events.split(", ", -1)) {
            String[] words = event.split(" ", -1);
            lines.add("{'process':%s,'type':'%s','f':'%s','key':'%s','value':%s,'time':%d%s%s}"
                    .formatted(
                            words[0],
                            words[1],
                            words[2],
                            key,
                            words[3].equals("-") ? "null" : "'" + words[3] + "'",
                            lines.size() * MILLISECOND,
                            words[2].equals("read") ? ",'mode':'m'" : "",
                            words.length > 4 ? ",'resent':'" + copies + "'" : "")
                    .replace('\'', '"'));
        }
        return Histories.read(Files.write(directory.resolve("history.jsonl"), lines));
    }

    private static List<String> anomalies(History history, Guarantee claimed) {
        CheckResult result = ExactlyOncePromise.check(
                history,
                new CheckContext("m", null, claimed, 1, CheckOptions.defaults().ignoringDoubts()));
        assertNotEquals(Validity.UNKNOWN, result.validity(), result::toString);
        return result.anomalies().stream().map(Anomaly::name).toList();
    }

    @ParameterizedTest
    @CsvSource({"v_, LINEARIZABLE, ''", "v_v_, LINEARIZABLE, applied-twice", "v_v_, NONE, applied-twice", "-, NONE, ''"
    })
    void noModeMayShowAnAppendTwice(String read, Guarantee claimed, String expected) throws IOException {
        History history = history(
                "ak0",
                "0 invoke append v_, 0 ok append v_ *, 1 invoke read -, 1 ok read " + read,
                TWICE.replace("v ", "v_ "));

        assertEquals(expected, String.join("", anomalies(history, claimed)));
    }

    @Test
    void aNewAppendThatIsTakenForAnOldOneIsAViolation() throws IOException {
        History history = history(
                "ak0",
                "0 invoke append v_, 0 ok append v_, 0 invoke append w_, 0 ok append w_, 1 invoke read -, 1 ok read v_",
                "");

        assertEquals(1, anomalies(history, Guarantee.LINEARIZABLE).size());
    }

    @Test
    void aValueThatComesBackIsASecondEffectOnlyIfACopyCanHaveBroughtIt() throws IOException {
        String events =
                "0 invoke write v, 1 invoke read -, 1 ok read v, 1 invoke write w, 1 ok write w, 2 invoke read -, 2 ok read w,"
                        + " 0 ok write v *, 1 invoke read -, 1 ok read v";
        String early = "v sent at 0 ms, ok at 0.5 ms from n1; v sent at 0.6 ms, ok at 0.9 ms from n2";

        assertEquals(List.of("applied-twice"), anomalies(history("k0", events, TWICE), Guarantee.LINEARIZABLE));
        assertNotEquals(List.of("applied-twice"), anomalies(history("k0", events, early), Guarantee.LINEARIZABLE));
        assertEquals(
                1,
                anomalies(history("k0", events, early), Guarantee.LINEARIZABLE).size());
        assertEquals(List.of(), anomalies(history("k0", events, TWICE), Guarantee.NONE), "a replica may lag");
    }

    @ParameterizedTest
    @CsvSource({
        "ok with version 3, 0.5, ''",
        "ok, 0.5, ''",
        "unknown, 0.5, ''",
        "ok with version 4, 0.5, another-result",
        "mismatch, 0.5, another-result",
        "refused, 0.5, another-result",
        "mismatch, 2.5, ''"
    })
    void allResponsesButThoseToLateCopiesMustAgree(String second, String sentAt, String expected) throws IOException {
        String copies = "v sent at 0 ms, ok with version 3 at 0.4 ms from n1; v sent at " + sentAt + " ms, " + second
                + " at 3 ms from n2";
        History history = history("k0", "0 invoke write v, 0 ok write v *, 1 invoke read -, 1 ok read v", copies);

        assertEquals(expected, String.join("", anomalies(history, Guarantee.LINEARIZABLE)));
    }

    @ParameterizedTest
    @CsvSource({"2, 3, true", "3, 9, true", "7, 9, false"})
    void someWriteMustBeRepeatedAcrossAFault(long from, long to, boolean isTested) throws IOException {
        History history = history("k0", "0 invoke write v, 0 ok write v *", TWICE);
        Window fault = new Window(
                1,
                "kill n1",
                false,
                from * MILLISECOND,
                to * MILLISECOND,
                Map.of(),
                Window.Left.NO_MAJORITY,
                Recovery.NONE,
                Set.of());

        assertEquals(isTested, ExactlyOncePromise.untested(history, List.of(fault)) == null);
    }
}
