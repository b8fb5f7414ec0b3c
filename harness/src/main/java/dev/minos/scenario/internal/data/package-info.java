/**
 * The data of a workload: its keys, the size of its values, and the sizes that a store takes. Start at {@link Data} and
 * {@link PaddedValues}. Not API.
 */
@NullMarked
package dev.minos.scenario.internal.data;

import org.jspecify.annotations.NullMarked;
