/** The commands that run scenarios. Not API. */
@NullMarked
package dev.minos.cli.run;

import org.jspecify.annotations.NullMarked;
