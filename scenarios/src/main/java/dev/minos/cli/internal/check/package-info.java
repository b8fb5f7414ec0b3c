/** Parts of {@code minos check}: the option {@code --initial}, and hints at options that would explain a violation. */
@NullMarked
package dev.minos.cli.internal.check;

import org.jspecify.annotations.NullMarked;
