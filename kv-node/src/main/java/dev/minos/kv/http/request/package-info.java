/** Parses and validates requests. Not API. */
@NullMarked
package dev.minos.kv.http.request;

import org.jspecify.annotations.NullMarked;
