/** Encodes and sends responses. Not API. */
@NullMarked
package dev.minos.kv.http.internal.response;

import org.jspecify.annotations.NullMarked;
