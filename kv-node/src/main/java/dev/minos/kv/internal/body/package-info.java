/** Response bodies that are encoded while they are sent. Start at {@link dev.minos.kv.internal.body.Body}. */
@NullMarked
package dev.minos.kv.internal.body;

import org.jspecify.annotations.NullMarked;
