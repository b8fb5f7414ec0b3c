/** What all commands share. Not API. */
@NullMarked
package dev.minos.cli.support;

import org.jspecify.annotations.NullMarked;
