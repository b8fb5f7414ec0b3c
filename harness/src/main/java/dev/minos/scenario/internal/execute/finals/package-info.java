/**
 * The checks at the end of a run: recovery, loss and convergence. Start at {@code FinalChecks}.
 *
 * <p><b>The harness owns the end of a run.</b> A workload only describes its {@code WorkloadState}. {@code ReadBack}
 * asks every node and decides loss, convergence and recovery, so no workload has rules of its own for nodes or retries.
 * Each step of {@code FinalChecks} returns its results, and one loop decides which of them count. A check without a
 * result is not made.
 */
@NullMarked
package dev.minos.scenario.internal.execute.finals;

import org.jspecify.annotations.NullMarked;
