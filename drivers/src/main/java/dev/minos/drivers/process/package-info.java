/** {@code driver: process}: the client is a program of the user. Start at {@code ProcessClient}. Not API. */
@NullMarked
package dev.minos.drivers.process;

import org.jspecify.annotations.NullMarked;
