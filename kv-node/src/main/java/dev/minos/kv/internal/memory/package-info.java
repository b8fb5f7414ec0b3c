/** Limits on the heap that requests and responses may use. Start at {@link dev.minos.kv.internal.memory.Heap}. */
@NullMarked
package dev.minos.kv.internal.memory;

import org.jspecify.annotations.NullMarked;
