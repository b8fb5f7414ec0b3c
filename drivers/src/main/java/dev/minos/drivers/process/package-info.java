/** The driver whose client is a user's program ({@code driver: process}). Start at {@code ProcessClient}. Not API. */
@NullMarked
package dev.minos.drivers.process;

import org.jspecify.annotations.NullMarked;
