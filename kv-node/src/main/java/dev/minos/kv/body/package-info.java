/**
 * Response bodies that are encoded while they are sent. Start at {@link dev.minos.kv.body.Body}.
 *
 * <p>A request that waits for memory therefore holds no value.
 */
@NullMarked
package dev.minos.kv.body;

import org.jspecify.annotations.NullMarked;
