/** Test code that the root pom compiles into every module. It is in no jar. */
@NullMarked
package dev.minos.testing;

import org.jspecify.annotations.NullMarked;
