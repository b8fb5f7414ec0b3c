package dev.minos.scenario.internal.judge.mode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Anomaly;
import dev.minos.checker.Anomaly.Evidence;
import dev.minos.history.History;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnomalyTextTest {
    @Test
    void theFirstAnomalyOfEachNameIsExplainedWithItsOperations() {
        History history = History.builder()
                .invoke(1, "transfer", null, List.of("a", "b", 3L))
                .ok(1)
                .invoke(2, "read", null, List.of("a", "b"))
                .ok(2, List.of(47L, 50L))
                .build();
        Evidence edge = Evidence.edge("wr", "the read saw the debit", history.operation(0), history.operation(1));
        Anomaly skew = Anomaly.of("read-skew", "The total was 97.", edge);
        Anomaly other = Anomaly.of("overdraft", "Account \033[2J is negative.");
        assertEquals("""
                anomalies: read-skew (2), overdraft
                read-skew: The total was 97.
                  - the read saw the debit (#0 -wr-> #2)

                  #0 process 1  |----------|                           transfer ["a", "b", 3]
                  #2 process 2                         |-----------|   read ["a", "b"] -> [47, 50]

                overdraft: Account ?[2J is negative.""", String.join("\n", AnomalyText.lines(List.of(skew, other, skew), Map.of(), history)));
    }
}
