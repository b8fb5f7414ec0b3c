/** The workloads that run transactions: {@code list-append}, {@code rw-register} and {@code bank}. Not API. */
@NullMarked
package dev.minos.scenario.internal.workload.txn;

import org.jspecify.annotations.NullMarked;
