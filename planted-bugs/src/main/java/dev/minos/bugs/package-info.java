/**
 * Measures the testbed's strength with nodes that have one planted bug each, and hunts that must find it. Start at
 * {@link dev.minos.bugs.PlantedBug}, then any class of {@link dev.minos.bugs.planted}. {@link dev.minos.bugs.Agent}
 * puts a bug into a node while it starts, and {@link dev.minos.bugs.HuntCommand} hunts all of them.
 *
 * <p><b>Planted bugs are Java agents.</b> Flags would put hooks into the code under test, and forks would drift from
 * it. An agent changes one method at class loading. If that method is renamed, a unit test fails, and the node exits
 * instead of running without its bug.
 */
@NullMarked
package dev.minos.bugs;

import org.jspecify.annotations.NullMarked;
