/** Encodes and sends responses. Start at {@code Replies}. Not API. */
@NullMarked
package dev.minos.kv.http.response;

import org.jspecify.annotations.NullMarked;
