/** Response bodies that are encoded while they are sent. Start at {@link dev.minos.kv.body.Body}. */
@NullMarked
package dev.minos.kv.body;

import org.jspecify.annotations.NullMarked;
