/** The routing table and one handler for each resource. Start at {@link Routes}. Not API. */
@NullMarked
package dev.minos.kv.http.handler;

import org.jspecify.annotations.NullMarked;
