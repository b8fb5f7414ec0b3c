/**
 * The interfaces that a driver implements, and the code that all drivers share. Start at {@link DriverKind}, which
 * reads a {@link Driver}; a {@link Connector} is that driver connected to one cluster. Not API.
 */
@NullMarked
package dev.minos.drivers.driver;

import org.jspecify.annotations.NullMarked;
