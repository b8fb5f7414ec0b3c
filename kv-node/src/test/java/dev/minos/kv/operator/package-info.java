/**
 * A property test of an operator's mistakes on real nodes. {@link OperatorMistakesIT} plays {@link Story stories}, whose
 * actions the {@link Operator} applies to {@link Machine machines} and records in the {@link Model}. The {@link Invariants}
 * are checked after each action, with the exceptions in {@link Undetectable}. Everything here belongs to the test's thread.
 */
@NullMarked
package dev.minos.kv.operator;

import org.jspecify.annotations.NullMarked;
