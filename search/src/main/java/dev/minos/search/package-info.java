/**
 * Implements the engine of {@code minos search}. The package is not API.
 *
 * <p>An episode begins when a job of {@code Search} asks {@code Episodes} for work. {@code ClusterPicker} chooses a new
 * cluster if the job's cluster has run long enough to justify its start, and {@code StrategyPicker} asks the
 * {@code Scheduler} which of the {@code Strategies} is next. Regressions, probes, trials and bursts go first. The
 * strategy draws faults with the odds of {@code SearchParameters} and the times of the {@code StoreProfile}, and the
 * {@code Generator} adds workloads and data. The job runs the {@code PlannedEpisode} on its cluster, as its
 * {@code Handling} says. {@code Calibration} then updates the profile, the {@code EpisodeResult} goes into the
 * {@code Journal}, and {@code Findings} keeps a new failure for {@code Replays}.
 *
 * <p><b>The search prefers what it has tried least.</b> It does not learn which faults find bugs, because two cores
 * give too few episodes for that. The {@code Scheduler} shares the time among the strategies, and {@code Search} runs
 * the episodes on a {@code WarmCluster} of a {@code SearchedSystem}, which {@code SearchedPlace} implements.
 * {@code Calibration} keeps what was measured in a {@code StoreProfile}, {@code SearchParameters} has the shares and
 * odds, and {@code JobLimit} admits clusters by their processor time and memory.
 *
 * <p><b>The engine knows no strategy.</b> {@code Strategies} lists them. Whatever a strategy needs from the engine is a
 * method or a trait of {@code Strategy}, or the {@code Handling} of its draft. A strategy gets the engine's
 * measurements through its {@code DrawContext}.
 */
@NullMarked
package dev.minos.search;

import org.jspecify.annotations.NullMarked;
