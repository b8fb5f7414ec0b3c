/** The commands that run scenarios. Not API. */
@NullMarked
package dev.minos.cli.internal.run;

import org.jspecify.annotations.NullMarked;
