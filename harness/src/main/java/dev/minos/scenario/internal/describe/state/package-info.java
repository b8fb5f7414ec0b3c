/**
 * Describes what the clients of each built-in workload have stored, for the final checks. Start at {@code RegisterState}.
 */
@NullMarked
package dev.minos.scenario.internal.describe.state;

import org.jspecify.annotations.NullMarked;
