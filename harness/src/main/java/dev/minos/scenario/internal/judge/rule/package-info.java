/**
 * The rules that turn what a run has recorded into the notes of its verdict. Start at {@code RunRules}, which lists them.
 */
@NullMarked
package dev.minos.scenario.internal.judge.rule;

import org.jspecify.annotations.NullMarked;
