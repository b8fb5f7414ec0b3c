/**
 * The engine of {@code minos search}. It is not API.
 *
 * <p>An episode begins when a job of {@code Search} asks {@code Episodes} for work. {@code StrategyPicker} draws a new
 * cluster if the job's has paid for its start, and takes the strategy whose turn it is from the {@code Scheduler}.
 * Regressions, probes, trials and bursts go first. The strategy draws faults with the odds of {@code SearchParameters}
 * and the times of the {@code StoreProfile}, and the {@code Generator} adds workloads and data. The job runs the
 * {@code PlannedEpisode} on its cluster within a budget. {@code Measurements} of the run then update the profile, the
 * {@code EpisodeResult} goes into the {@code Journal}, and {@code Findings} keeps a new failure for {@code Replays}.
 */
@NullMarked
package dev.minos.search.internal;

import org.jspecify.annotations.NullMarked;
