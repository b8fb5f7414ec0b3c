/** What a run shows beside the verdicts of the checker: lost writes, whether it tested anything, and recovery times. */
@NullMarked
package dev.minos.scenario.internal.verdict;

import org.jspecify.annotations.NullMarked;
