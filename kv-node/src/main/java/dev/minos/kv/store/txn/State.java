package dev.minos.kv.store.txn;

import dev.minos.kv.store.Attributes;
import dev.minos.kv.store.Condition;
import dev.minos.kv.store.Entry;
import org.jspecify.annotations.Nullable;

/** The keys before a transaction. Only {@link #get} costs as much as a stored value is long. */
public interface State {
    @Nullable
    Entry get(byte[] key);

    /** -1 for an absent key. */
    int valueBytes(byte[] key);

    /** Null for an absent key, and for one that stores none. */
    @Nullable
    Attributes attributes(byte[] key);

    boolean holds(byte[] key, Condition condition);
}
