/**
 * Models, engines, verdicts and counterexamples. Start with {@link dev.minos.checker.Linearizability}; the engines are
 * in {@code internal.zones}, {@code internal.search} and {@code internal.generic}, and docs/design/checker.md has the theory.
 * Depends on {@code dev.minos.history} only.
 *
 * <p>{@code KeyHistory}, {@code KeyHistories}, {@code Intervals}, {@code Budget}, {@code Finding}, {@code KeyDecision}
 * and {@code Workers} expose the engines' normal form. No other module of Minos uses them (ArchitectureTest).
 */
@NullMarked
package dev.minos.checker;

import org.jspecify.annotations.NullMarked;
