/** Adapts Minos' own nodes to the contract of a system under test. Start at {@link MinosSystem}. */
@NullMarked
package dev.minos.testbed.minos;

import org.jspecify.annotations.NullMarked;
