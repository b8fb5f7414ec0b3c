package dev.minos.scenario;

import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.record.WriteModeResult;
import java.util.List;

/**
 * Acknowledged writes, cas operations and deletes that no node holds at the end of a run. The count is a lower bound:
 * the final reads cannot show the loss of a write whose key was written again.
 *
 * @param keys the workload's affected keys, those with the most lost writes first; the methods count only these
 * @param modes the system's write modes, each with its own keys and its own count
 */
public record LostWrites(List<Key> keys, List<WriteModeResult> modes) {
    public static final LostWrites NONE = new LostWrites(List.of());

    public LostWrites {
        keys = List.copyOf(keys);
        modes = List.copyOf(modes);
    }

    /** Creates the lost writes of a system that has no write modes. */
    public LostWrites(List<Key> keys) {
        this(keys, List.of());
    }

    /**
     * The lost writes of one key.
     *
     * @param operations their invocation indexes in the history
     * @param sentence the last of them, and what the final reads returned instead
     */
    public record Key(String key, List<Integer> operations, String sentence) {
        public Key {
            operations = List.copyOf(operations);
        }
    }

    public long count() {
        return keys.stream().mapToLong(key -> key.operations().size()).sum();
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /** Returns the count as a phrase, such as {@code 41 acknowledged writes lost}. */
    public String headline() {
        return Plural.count(count(), "acknowledged write") + " lost";
    }

    /** Returns the {@link #headline} with one lost write as an example, or an empty string if no write was lost. */
    public String sentence() {
        return isEmpty()
                ? ""
                : headline() + " on " + Plural.count(keys.size(), "key") + ". "
                        + keys.get(0).sentence();
    }
}
