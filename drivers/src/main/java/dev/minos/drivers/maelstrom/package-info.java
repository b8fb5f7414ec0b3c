/** Runs Maelstrom node programs as a system under test. Start at {@code MaelstromSystem}. Not API. */
@NullMarked
package dev.minos.drivers.maelstrom;

import org.jspecify.annotations.NullMarked;
