/**
 * The situations in which replication protocols break, and the strategy that aims at them. Start at {@link Situation}.
 */
@NullMarked
package dev.minos.scenario.internal.replication;

import org.jspecify.annotations.NullMarked;
