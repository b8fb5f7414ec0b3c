/** Limits on the heap that requests and responses may use. Start at {@link dev.minos.kv.memory.Heap}. */
@NullMarked
package dev.minos.kv.memory;

import org.jspecify.annotations.NullMarked;
