/**
 * Reads crashes from the log and the exit of a process. Start with {@code CrashReader}; {@code TraceFormat} is the table of
 * runtimes. Nothing here knows of faults, or decides whether a crash is excused.
 *
 * <p>What that table does not explain stays in the report ({@code Passage}), where it tells crashes apart but excuses
 * none.
 */
@NullMarked
package dev.minos.system.internal.crash;

import org.jspecify.annotations.NullMarked;
