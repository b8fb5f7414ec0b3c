/**
 * One running cluster for consecutive scenarios, and the keys that each stores on it. Start at
 * {@link WarmCluster} and {@link SharedCluster}. Not API.
 */
@NullMarked
package dev.minos.scenario.internal.reuse;

import dev.minos.scenario.internal.run.WarmCluster;
import org.jspecify.annotations.NullMarked;
