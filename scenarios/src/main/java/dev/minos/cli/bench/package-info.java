/**
 * {@code minos bench}: how fast a cluster is, compared with another store in the same run, and what the testbed costs.
 * Start at {@link dev.minos.cli.bench.KvBench}.
 */
@org.jspecify.annotations.NullMarked
package dev.minos.cli.bench;
