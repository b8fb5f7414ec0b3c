/**
 * Two property tests of an operator's actions on real nodes. A class belongs to the test's thread unless it says
 * otherwise.
 *
 * <p>{@link OperatorMistakesIT} plays {@link Story stories} of mistakes with disks, whose actions the {@link Operator}
 * applies to {@link Machine machines} and records in the {@link Model}. The {@link Invariants} are checked after each
 * action, with the exceptions in {@link Undetectable}.
 *
 * <p>{@link InterruptedChangesIT} interrupts correct actions. Its {@link Episode} takes random {@link Step steps} on a
 * {@link Fleet} of processes, and checks them against the manual's {@link Promises}.
 */
@NullMarked
package dev.minos.kv.operator;

import org.jspecify.annotations.NullMarked;
