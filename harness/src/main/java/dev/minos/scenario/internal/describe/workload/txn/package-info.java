/**
 * The workloads that run transactions: {@code list-append}, {@code rw-register} and {@code bank}. Start at {@code IsolationWorkload}.
 */
@NullMarked
package dev.minos.scenario.internal.describe.workload.txn;

import org.jspecify.annotations.NullMarked;
