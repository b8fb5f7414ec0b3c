/** What the clients of each built-in workload have stored, for the final checks. Start at {@code RegisterState}. Not API. */
@NullMarked
package dev.minos.scenario.internal.state;

import org.jspecify.annotations.NullMarked;
