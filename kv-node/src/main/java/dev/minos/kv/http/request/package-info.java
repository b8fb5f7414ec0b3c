/** Parses and validates requests. Start at {@code Target} and {@code Route}. Not API. */
@NullMarked
package dev.minos.kv.http.request;

import org.jspecify.annotations.NullMarked;
