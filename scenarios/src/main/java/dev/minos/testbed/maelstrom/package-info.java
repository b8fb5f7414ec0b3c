/** Maelstrom's workloads and faults as a scenario. Start at {@code MaelstromOptions}. Not API. */
@NullMarked
package dev.minos.testbed.maelstrom;

import org.jspecify.annotations.NullMarked;
