/**
 * Injects faults into an external cluster with the commands of its system file. Start at {@link FaultCommands}, which
 * holds the commands; {@link ExternalFaults} applies them to one cluster.
 */
@NullMarked
package dev.minos.drivers.external;

import org.jspecify.annotations.NullMarked;
