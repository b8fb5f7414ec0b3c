/** The list of runs that {@code minos serve} shows. Not API. */
@NullMarked
package dev.minos.report.internal.server;

import org.jspecify.annotations.NullMarked;
