/**
 * Generates random scenarios for {@code minos search} and {@code nightly}. The package is not API.
 *
 * <p>A {@code Strategy} draws only faults, because a strategy that also fixed the workload or the data would never
 * combine its faults with the others. {@code Pairs} chooses the workloads, {@code DataChoices} the data and
 * {@code ClusterPicker} the cluster; {@code CoverageRatesTest} checks on simulated stores that all combinations occur.
 */
@NullMarked
package dev.minos.search.generate;

import org.jspecify.annotations.NullMarked;
