/**
 * Generates random scenarios for {@code minos search} and {@code nightly}. Not API.
 *
 * <p>A {@code Strategy} draws only faults, because whatever else it fixed would never meet them. {@code Pairs} chooses
 * the workloads, {@code DataChoices} the data and {@code ClusterPicker} the cluster; {@code CoverageRatesTest} checks
 * on simulated stores that they all meet.
 */
@NullMarked
package dev.minos.search.generate;

import org.jspecify.annotations.NullMarked;
