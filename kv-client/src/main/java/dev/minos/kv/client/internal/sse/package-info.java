/** The parser of server-sent events that the Java client and the testbed share. Start at {@code EventParser}. */
@NullMarked
package dev.minos.kv.client.internal.sse;

import org.jspecify.annotations.NullMarked;
