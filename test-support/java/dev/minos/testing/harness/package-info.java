/** Builders for the records of the harness. Only a module that sets {@code test.support.harness.excluded} has them. */
@NullMarked
package dev.minos.testing.harness;

import org.jspecify.annotations.NullMarked;
