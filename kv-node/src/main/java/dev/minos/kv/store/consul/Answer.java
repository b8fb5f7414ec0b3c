package dev.minos.kv.store.consul;

import dev.minos.kv.store.Page;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Request}.
 *
 * @param items what the operations of a transaction return
 * @param failures if there is one, the transaction had no effect
 * @param session the one that was created, renewed or destroyed; null if there is no such session
 */
public record Answer(
        List<Page.Item> items,
        List<Failure> failures,
        @Nullable LockSession session) {
    /** @param isInvalid whether the operation itself is at fault, and not a condition */
    public record Failure(int operation, String message, boolean isInvalid) {}

    public static Answer of(@Nullable LockSession session) {
        return new Answer(List.of(), List.of(), session);
    }
}
