/**
 * Faults in a cluster that is already running, through the commands of its system file. {@link FaultCommands} is what
 * the file says; {@link ExternalFaults} applies it to one cluster.
 */
@NullMarked
package dev.minos.drivers.external;

import org.jspecify.annotations.NullMarked;
