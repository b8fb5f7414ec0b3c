/**
 * What a search has found and tested. {@link Findings} tells new failures from known ones, the {@link Journal} stores
 * them, and {@link SearchRecord} adds journals up for the verdict and the page.
 *
 * <p><b>Each invocation has a journal of its own,</b> which ends with its outcome. Shards merge by union, and the worst
 * of their latest outcomes counts ({@code Shards}).
 *
 * <p><b>A finding is a symptom and the kinds of fault that it needs,</b> and in the sweep also its disk call.
 * {@code Identity.covers} alone decides what is the same finding, and an episode is known only if each of its failures
 * is. {@code Triage} applies it to each failure, and {@code Findings} keeps and replays it. {@code FindingGroup} groups
 * the episodes of the journals, so shards merge by the same rule. {@code Reproducer} makes its {@code finding.yaml}:
 * {@code shrink.Originals} derives the {@code Forms} from the run's files, {@code Repeating} picks a form and its
 * rounds, and {@code Shrinking} reduces and replays it.
 */
@NullMarked
package dev.minos.search.finding;

import org.jspecify.annotations.NullMarked;
