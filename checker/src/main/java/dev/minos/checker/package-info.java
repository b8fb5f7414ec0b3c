/**
 * Models, engines, verdicts and counterexamples. Start with {@link dev.minos.checker.Linearizability}; the engines are
 * in {@code internal.zones}, {@code internal.search} and {@code internal.generic}, and docs/design/checker.md has the
 * theory. The package depends on {@code dev.minos.history} only.
 */
@NullMarked
package dev.minos.checker;

import org.jspecify.annotations.NullMarked;
