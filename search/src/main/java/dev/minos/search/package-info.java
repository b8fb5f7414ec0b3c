/**
 * The engine of {@code minos search}. It is not API.
 *
 * <p>An episode begins when a job of {@code Search} asks {@code Episodes} for work. {@code ClusterPicker} chooses a new
 * cluster if the job's has paid for its start, and {@code StrategyPicker} takes the one of the {@code Strategies} whose
 * turn it is from the {@code Scheduler}. Regressions, probes, trials and bursts go first. The strategy draws faults with
 * the odds of {@code SearchParameters} and the times of the {@code StoreProfile}, and the {@code Generator} adds workloads
 * and data. The job runs the {@code PlannedEpisode} on its cluster, as its {@code Handling} says. {@code Calibration} then
 * updates the profile, the {@code EpisodeResult} goes into the {@code Journal}, and {@code Findings} keeps a new failure
 * for {@code Replays}.
 */
@NullMarked
package dev.minos.search;

import org.jspecify.annotations.NullMarked;
