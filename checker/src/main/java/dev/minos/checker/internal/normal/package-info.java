/** The normal form of one key, which the engines decide, and an engine's finding. Not API. */
@NullMarked
package dev.minos.checker.internal.normal;

import org.jspecify.annotations.NullMarked;
