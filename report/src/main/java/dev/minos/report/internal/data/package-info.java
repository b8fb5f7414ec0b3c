/** A run as read from its files, and its statistics. Start at {@link Run}. Not API. */
@NullMarked
package dev.minos.report.internal.data;

import org.jspecify.annotations.NullMarked;
