/** Splits a history by key, picks an engine for each part and merges the verdicts. The package is not API. */
@NullMarked
package dev.minos.checker.internal.dispatch;

import org.jspecify.annotations.NullMarked;
