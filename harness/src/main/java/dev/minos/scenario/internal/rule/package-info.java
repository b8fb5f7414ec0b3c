/** The rules that turn what a run has recorded into the notes of its verdict. {@code RunRules} lists them. */
@NullMarked
package dev.minos.scenario.internal.rule;

import org.jspecify.annotations.NullMarked;
