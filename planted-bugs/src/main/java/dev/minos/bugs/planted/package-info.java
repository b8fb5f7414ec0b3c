/**
 * The catalogue of planted bugs, one in each file. Start at {@link dev.minos.bugs.planted.StaleRead}.
 *
 * <p>A bug's annotated methods are never called: they are copied into the start and the end of a method of the node.
 * They may therefore use only what the whole class path can access, and nothing private.
 */
@NullMarked
package dev.minos.bugs.planted;

import org.jspecify.annotations.NullMarked;
