/**
 * One running cluster for consecutive scenarios, and the keys and values that each stores on it. Start at
 * {@link WarmCluster}, {@link SharedCluster} and {@link Data}. Not API.
 */
@NullMarked
package dev.minos.scenario.internal.reuse;

import org.jspecify.annotations.NullMarked;
