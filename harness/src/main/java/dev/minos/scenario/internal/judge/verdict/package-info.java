/**
 * Derives a run's verdict from the results of its modes and from its notes. Other modules use this package instead of deriving
 * a verdict of their own. Start at {@code Verdicts}.
 */
@NullMarked
package dev.minos.scenario.internal.judge.verdict;

import org.jspecify.annotations.NullMarked;
