/**
 * Builds the HTML report, which shows the result of a run and the reasons for it.
 *
 * <p>Everything in the report is computed from the files of the run directory. Start at
 * {@link dev.minos.report.ReportPage}. {@code Run} holds the recorded run, {@code RunSection} puts it on the page,
 * {@code ViolationPicture} draws the counterexample of a violated mode, and {@code ChartData} feeds the charts of
 * {@code report.js}. {@code Selection} decides which single operations a page includes.
 * {@link dev.minos.report.RunsServer} shows all runs, and {@link dev.minos.report.LiveServer} shows one that is in
 * progress. Text reaches a page only through {@code Markup}, which escapes it.
 */
@NullMarked
package dev.minos.report;

import org.jspecify.annotations.NullMarked;
