/** One running cluster for consecutive scenarios. Start at {@link WarmCluster} and {@link SharedCluster}. Not API. */
@NullMarked
package dev.minos.scenario.internal.reuse;

import org.jspecify.annotations.NullMarked;
