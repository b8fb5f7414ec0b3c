/**
 * The data of a workload: its keys, the size of its values, and the sizes that a store accepts. Start at {@code Data} and
 * {@code PaddedValues}.
 *
 * <p><b>Large values exist only below the history</b> ({@code PaddedValues}). The padding follows from the short value,
 * so reads verify it without state, and checkers never see it. A transaction carries its size to the driver, which
 * computes the sums.
 */
@NullMarked
package dev.minos.scenario.internal.execute.data;

import org.jspecify.annotations.NullMarked;
