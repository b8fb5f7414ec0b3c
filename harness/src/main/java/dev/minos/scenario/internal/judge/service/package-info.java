/**
 * Measures what the store served, and decides when it owed service: traffic, recovery times, availability and stalls. Start at
 * {@code Liveness}.
 */
@NullMarked
package dev.minos.scenario.internal.judge.service;

import org.jspecify.annotations.NullMarked;
