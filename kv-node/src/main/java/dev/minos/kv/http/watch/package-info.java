/** Watches as server-sent events. Not API. */
@NullMarked
package dev.minos.kv.http.watch;

import org.jspecify.annotations.NullMarked;
