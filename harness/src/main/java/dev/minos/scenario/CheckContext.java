package dev.minos.scenario;

import dev.minos.checker.CheckOptions;
import dev.minos.system.Guarantee;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a {@link WorkloadDefinition.Checker}.
 *
 * @param mode a read mode of the system, or one of the workload's {@linkplain WorkloadDefinition#guarantee guarantees}
 * @param level the one of {@link WorkloadDefinition#levels} that the scenario's {@code expect} names for the mode; null if it
 *     names none
 * @param claimed what the system claims for the mode; {@code NONE} for a promise
 * @param keys the scenario's number of keys; 0 if it is not known
 * @param options the limits of time, memory and threads
 */
public record CheckContext(String mode, @Nullable String level, Guarantee claimed, int keys, CheckOptions options) {
    /** The name of the detail of a result that says which level was checked, if the workload has levels. */
    public static final String LEVEL = "level";
}
