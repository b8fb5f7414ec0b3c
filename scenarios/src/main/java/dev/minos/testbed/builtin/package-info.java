/** Provides the scenarios and suites that come with Minos. Start at {@link Catalogue}. */
@NullMarked
package dev.minos.testbed.builtin;

import org.jspecify.annotations.NullMarked;
