/** Stores to test against, and builders of results. Only a module that sets {@code test.support.harness.excluded} has them. */
@NullMarked
package dev.minos.testing.harness;

import org.jspecify.annotations.NullMarked;
