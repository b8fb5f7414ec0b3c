package dev.minos.scenario.internal.judge.mode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Anomaly;
import dev.minos.checker.CheckOptions;
import dev.minos.checker.CheckResult;
import dev.minos.checker.Linearizability;
import dev.minos.history.Histories;
import dev.minos.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FurtherSendsTest {
    private static final String REDIRECT = "the redirect HTTP 307 from n2";

    private final StringBuilder lines = new StringBuilder();

    @TempDir
    private Path directory = Path.of("");

    private void add(String f, String value, String resent) {
        String start = "{\"process\":0,\"key\":\"x\",\"f\":\"%s\",\"value\":\"%s\",\"type\":".formatted(f, value);
        lines.append(start + "\"invoke\"}\n");
        lines.append(start + "\"ok\"" + (resent.isEmpty() ? "" : ",\"resent\":\"" + resent + "\"") + "}\n");
    }

    private List<String> listed(Function<History, CheckResult> checker) throws IOException {
        History history = Histories.read(Files.writeString(directory.resolve("history.jsonl"), lines));
        CheckResult check = checker.apply(history);
        assertEquals(1, check.anomalies().size());
        return FurtherSends.noted(check, history).details().getOrDefault("sent more than once", List.of());
    }

    private static CheckResult asRegister(History history) {
        return CheckResult.of(
                Linearizability.check(history, CheckOptions.defaults().ignoringDoubts()));
    }

    @Test
    void redirectsOfOtherValuesAndOfTheReadDoNotExplainAStaleRead() throws IOException {
        add("write", "older", REDIRECT);
        add("write", "old", "");
        add("write", "new", REDIRECT);
        add("read", "old", REDIRECT);
        assertEquals(List.of(), listed(FurtherSendsTest::asRegister));
    }

    @Test
    void aRedirectOfTheStaleValueMayHaveWrittenItAgain() throws IOException {
        add("write", "old", REDIRECT);
        add("write", "new", REDIRECT);
        add("read", "old", "");
        assertEquals(List.of("write #0 after " + REDIRECT), listed(FurtherSendsTest::asRegister));
    }

    @Test
    void anyChangeMayExplainAnAnomalyOfAnotherChecker() throws IOException {
        add("add", "1", REDIRECT);
        add("read", "2", REDIRECT);
        Anomaly anomaly = new Anomaly(
                "too-high", "The counter was 2.", List.of(new Anomaly.Evidence("it saw 2", List.of(2), null)));
        assertEquals(
                List.of("1 earlier change of the same data after " + REDIRECT),
                listed(history -> CheckResult.of(2, List.of(anomaly))));
    }
}
