package dev.minos.scenario.internal.record;

import org.jspecify.annotations.Nullable;

/**
 * How a run came about.
 *
 * @param drawn whether its faults were generated at random
 */
public record RunOrigin(long seed, @Nullable String suite, String command, boolean drawn) {}
