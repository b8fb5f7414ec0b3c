/**
 * The syntax of EDN: a reader for all of it, a fast scanner for its common forms, and a printer. The package is not
 * API.
 */
@NullMarked
package dev.minos.history.internal.edn;

import org.jspecify.annotations.NullMarked;
