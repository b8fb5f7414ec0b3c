/** Firewall rules, traffic shaping and probes on remote hosts. Not API. */
@NullMarked
package dev.minos.fault.ssh.internal;

import org.jspecify.annotations.NullMarked;
