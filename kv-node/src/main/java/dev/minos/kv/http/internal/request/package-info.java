/** Parses and validates requests. Not API. */
@NullMarked
package dev.minos.kv.http.internal.request;

import org.jspecify.annotations.NullMarked;
