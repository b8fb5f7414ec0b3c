/** Encodes and sends responses. Not API. */
@NullMarked
package dev.minos.kv.http.response;

import org.jspecify.annotations.NullMarked;
