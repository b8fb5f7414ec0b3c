/** Holds the commands that run scenarios. The package is not API. */
@NullMarked
package dev.minos.cli.run;

import org.jspecify.annotations.NullMarked;
