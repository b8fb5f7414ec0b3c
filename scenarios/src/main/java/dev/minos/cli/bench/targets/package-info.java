/** The comparisons of {@code minos bench testbed} that time whole runs. Start at {@link RunComparison}. */
@NullMarked
package dev.minos.cli.bench.targets;

import org.jspecify.annotations.NullMarked;
