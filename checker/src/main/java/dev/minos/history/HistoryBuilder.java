package dev.minos.history;

import dev.minos.history.internal.column.HistoryDraft;
import org.jspecify.annotations.Nullable;

/**
 * Takes the events of a history in their order. One thread.
 *
 * <pre>{@code
 * History history = History.builder()
 *         .invoke(1, "write", "x", "v1").invoke(2, "read", "x")
 *         .ok(1).ok(2, "v1")
 *         .build();
 * }</pre>
 *
 * {@link #at}, {@link #in}, {@link #on} and {@link #version} belong to the event that follows them. Events that break
 * the contract of a history (a completion without invocation, a second open invocation of a process, a process that
 * comes back after an unknown outcome) are refused with an {@link IllegalArgumentException}.
 */
public final class HistoryBuilder {
    private final HistoryDraft draft = new HistoryDraft();

    HistoryBuilder() {}

    /** The time of the next event, in ns since the start of the run. */
    public HistoryBuilder at(long nanos) {
        draft.at(nanos);
        return this;
    }

    /** The read mode of the next event. */
    public HistoryBuilder in(@Nullable String mode) {
        draft.in(mode);
        return this;
    }

    /** The node of the next event. */
    public HistoryBuilder on(@Nullable String node) {
        draft.on(node);
        return this;
    }

    /** The version that the next event, a completion, returns. */
    public HistoryBuilder version(long version) {
        draft.version(version);
        return this;
    }

    /** A process asks for something that takes no argument: a read, a delete. */
    public HistoryBuilder invoke(int process, String f, @Nullable Object key) {
        return invoke(process, f, key, null);
    }

    /** An invocation; for a {@code cas} the argument is the list of the expected and the new value. */
    public HistoryBuilder invoke(int process, String f, @Nullable Object key, @Nullable Object argument) {
        draft.invoke(process, f, key, argument);
        return this;
    }

    /** A process asks to replace {@code expected} by {@code value}. */
    public HistoryBuilder invokeCas(
            int process, @Nullable Object key, @Nullable Object expected, @Nullable Object replacement) {
        draft.invokeCas(process, key, expected, replacement);
        return this;
    }

    /** What the process asked for happened; it returned nothing. */
    public HistoryBuilder ok(int process) {
        return ok(process, null);
    }

    /**
     * What the process asked for happened and returned {@code result}: of a read the value, null for an absent key. A cas that
     * returned false was refused.
     */
    public HistoryBuilder ok(int process, @Nullable Object result) {
        draft.ok(process, result);
        return this;
    }

    /** What the process asked for definitely did not happen. */
    public HistoryBuilder fail(int process) {
        return fail(process, null);
    }

    /** What the process asked for definitely did not happen, and why; the error {@link Operation#MISMATCH} refuses a cas. */
    public HistoryBuilder fail(int process, @Nullable String error) {
        draft.fail(process, error);
        return this;
    }

    /** A cas was refused because the value differed; what the value was is not known. */
    public HistoryBuilder refuse(int process) {
        draft.refuse(process);
        return this;
    }

    /** A cas was refused because the value was {@code actual}. */
    public HistoryBuilder refuse(int process, @Nullable Object actual) {
        draft.refuse(process, actual);
        return this;
    }

    /** Nobody knows whether it happened or will happen; the process must not ask for anything more. */
    public HistoryBuilder info(int process) {
        return info(process, null);
    }

    /** Nobody knows whether it happened or will happen, and why not; the process must not ask for anything more. */
    public HistoryBuilder info(int process, @Nullable String error) {
        draft.info(process, error);
        return this;
    }

    /** An event of a process without a number. */
    public HistoryBuilder event(String process, String type, String f, @Nullable Object value) {
        draft.event(process, type, f, value);
        return this;
    }

    /** How many events have been added. */
    public int events() {
        return draft.events();
    }

    /** How many operations have been invoked. */
    public int size() {
        return draft.size();
    }

    /** The history so far; the builder goes on. */
    public History snapshot() {
        return History.of(draft, draft.columns.copy());
    }

    /** The history; nothing more may be added. */
    public History build() {
        return History.of(draft);
    }
}
