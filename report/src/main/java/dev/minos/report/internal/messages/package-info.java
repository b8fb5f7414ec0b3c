/**
 * Builds the message diagram of a run. {@code MessageLog} packs the recorded messages, and {@code messages.js} draws
 * them.
 */
@NullMarked
package dev.minos.report.internal.messages;

import org.jspecify.annotations.NullMarked;
