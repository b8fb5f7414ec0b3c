/** The life cycle of a run: cluster, nemesis and samplers. Start at {@link RunExecution}. Not API. */
@NullMarked
package dev.minos.scenario.internal.run;

import org.jspecify.annotations.NullMarked;
