/** The normal form of one key, which the engines decide, and an engine's finding. The package is not API. */
@NullMarked
package dev.minos.checker.internal.normal;

import org.jspecify.annotations.NullMarked;
