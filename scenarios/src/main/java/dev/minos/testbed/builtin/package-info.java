/** The scenarios and suites that come with Minos. */
@NullMarked
package dev.minos.testbed.builtin;

import org.jspecify.annotations.NullMarked;
