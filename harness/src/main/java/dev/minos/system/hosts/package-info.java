/**
 * Describes the user's own hosts, on which a cluster is started over SSH. Start at
 * {@link dev.minos.system.hosts.HostsFile}.
 */
@NullMarked
package dev.minos.system.hosts;

import org.jspecify.annotations.NullMarked;
