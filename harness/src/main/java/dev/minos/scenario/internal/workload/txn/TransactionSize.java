package dev.minos.scenario.internal.workload.txn;

import dev.minos.yaml.YamlMap;
import java.util.Map;

/**
 * The settings of {@code list-append} and {@code rw-register}.
 *
 * @param maxSteps the most random steps of one transaction
 * @param writesPerKey after how many writes a key is retired
 */
public record TransactionSize(int maxSteps, int writesPerKey) {
    static final TransactionSize DEFAULT = new TransactionSize(4, 32);

    private static final String MAX_STEPS = "max-steps";
    private static final String WRITES_PER_KEY = "writes-per-key";
    private static final int MOST_STEPS = 100;

    static TransactionSize of(YamlMap workload) {
        int maxSteps = workload.number(MAX_STEPS, 1, DEFAULT.maxSteps);
        if (maxSteps > MOST_STEPS) {
            throw workload.mistake(MAX_STEPS, "'" + MAX_STEPS + "' must be at most " + MOST_STEPS + ".");
        }
        return new TransactionSize(maxSteps, workload.number(WRITES_PER_KEY, 1, DEFAULT.writesPerKey));
    }

    Map<String, String> settings() {
        return Map.of(MAX_STEPS, String.valueOf(maxSteps), WRITES_PER_KEY, String.valueOf(writesPerKey));
    }
}
