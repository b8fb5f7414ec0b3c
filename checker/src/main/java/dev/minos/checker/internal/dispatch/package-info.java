/** Splits a history by key, picks an engine for each part and merges the verdicts. Not API. */
@NullMarked
package dev.minos.checker.internal.dispatch;

import org.jspecify.annotations.NullMarked;
