/**
 * Presents a result to people and to other programs: in the terminal, as JSON and as JUnit XML. Start at {@code ViolationText}.
 */
@NullMarked
package dev.minos.scenario.internal.explain;

import org.jspecify.annotations.NullMarked;
