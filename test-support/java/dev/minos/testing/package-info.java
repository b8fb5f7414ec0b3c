/**
 * Independent helpers for tests, such as {@link Await} and {@link TakesLong}. The root POM compiles them into every
 * module's tests, and they are in no jar.
 */
@NullMarked
package dev.minos.testing;

import org.jspecify.annotations.NullMarked;
