/** One running cluster for consecutive scenarios of a suite. Start at {@link SharedCluster}. Not API. */
@NullMarked
package dev.minos.scenario.internal.reuse;

import org.jspecify.annotations.NullMarked;
