/** Builds the list of runs that {@code minos serve} shows. The package is not API. */
@NullMarked
package dev.minos.report.internal.server;

import org.jspecify.annotations.NullMarked;
