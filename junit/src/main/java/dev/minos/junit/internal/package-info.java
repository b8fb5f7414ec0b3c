/** Checks the libraries of the project that runs the tests. Start at {@code HostLibraries}. The package is not API. */
@NullMarked
package dev.minos.junit.internal;

import org.jspecify.annotations.NullMarked;
