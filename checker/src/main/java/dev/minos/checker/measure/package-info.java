/**
 * How far a history is from linearizable, in common measures: how stale reads were, which session guarantees were
 * violated, and how much clocks or versions would have to be relaxed. Start with
 * {@link dev.minos.checker.measure.Consistency}; docs/design/measures.md defines each measure. No measure reports an
 * anomaly in a linearizable history. The package depends on the normal form and the engines of
 * {@code dev.minos.checker}; any package may depend on it.
 */
@NullMarked
package dev.minos.checker.measure;

import org.jspecify.annotations.NullMarked;
