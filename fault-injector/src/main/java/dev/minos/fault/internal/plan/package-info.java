/** Runs a plan of faults at its times and events. Start at {@link PlanRunner}. Not API. */
@NullMarked
package dev.minos.fault.internal.plan;

import org.jspecify.annotations.NullMarked;
