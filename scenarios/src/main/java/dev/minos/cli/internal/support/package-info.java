/** What all commands share. Not API. */
@NullMarked
package dev.minos.cli.internal.support;

import org.jspecify.annotations.NullMarked;
