/**
 * Turns Maelstrom's workloads and faults into a scenario. Start at {@code MaelstromOptions}. The package is not API.
 */
@NullMarked
package dev.minos.testbed.maelstrom;

import org.jspecify.annotations.NullMarked;
