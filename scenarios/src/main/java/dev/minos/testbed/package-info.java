/**
 * Provides the library behind the commands that run scenarios, and behind the JUnit extension. A {@code Store} is what
 * is tested, a {@code Place} is where its nodes run, and {@code Testbed} selects and runs scenarios there. The package
 * is not API.
 */
@NullMarked
package dev.minos.testbed;

import org.jspecify.annotations.NullMarked;
