/**
 * Firewall rules, traffic shaping and probes on remote hosts. Start at {@code Firewall} and {@code HostProbes}. Not
 * API.
 */
@NullMarked
package dev.minos.fault.ssh.internal;

import org.jspecify.annotations.NullMarked;
