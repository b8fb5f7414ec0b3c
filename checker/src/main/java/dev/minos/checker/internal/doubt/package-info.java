/**
 * Looks for another plausible reading of a history that would reverse its verdict. Start with {@code Doubts}, which has
 * the list of all rules. The package is not API.
 */
@NullMarked
package dev.minos.checker.internal.doubt;

import org.jspecify.annotations.NullMarked;
