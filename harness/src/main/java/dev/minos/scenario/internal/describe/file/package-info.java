/**
 * Reads, validates and writes scenario files. Start at {@code ScenarioReader}.
 */
@NullMarked
package dev.minos.scenario.internal.describe.file;

import org.jspecify.annotations.NullMarked;
