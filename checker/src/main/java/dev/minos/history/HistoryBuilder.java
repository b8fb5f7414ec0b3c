package dev.minos.history;

import dev.minos.history.internal.column.HistoryDraft;
import dev.minos.history.internal.convention.Conventions;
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
 * the contract of a history (a completion without invocation, a second open invocation of a process, a process that is
 * reused after an indeterminate outcome) are rejected with an {@link IllegalArgumentException}.
 */
public final class HistoryBuilder {
    private final HistoryDraft draft = new HistoryDraft();

    HistoryBuilder() {}

    /** Sets {@link History#resent} of the process's open operation. */
    void resent(int process, String causes) {
        draft.columns.resent.set(draft.openRow(process), draft.errors.intern(causes));
    }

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

    /** A process invokes an operation without an argument, such as a read or a delete. */
    public HistoryBuilder invoke(int process, String f, @Nullable Object key) {
        return invoke(process, f, key, null);
    }

    /** An invocation; for a {@code cas} the argument is the list of the expected and the new value. */
    public HistoryBuilder invoke(int process, String f, @Nullable Object key, @Nullable Object argument) {
        draft.invoke(process, f, key, argument);
        return this;
    }

    /** A process invokes a cas that replaces {@code expected} by {@code value}. */
    public HistoryBuilder invokeCas(
            int process, @Nullable Object key, @Nullable Object expected, @Nullable Object replacement) {
        draft.invokeCas(process, key, expected, replacement);
        return this;
    }

    /** A process invokes a read of the test's {@linkplain History#isFinal final phase}. */
    public HistoryBuilder invokeFinalRead(int process, @Nullable Object key) {
        draft.invoke(process, Operation.READ, key, null).markFinal(process);
        return this;
    }

    /** The process's operation succeeded and returned nothing. */
    public HistoryBuilder ok(int process) {
        return ok(process, null);
    }

    /**
     * The process's operation succeeded and returned {@code result}: for a read the value, null for an absent key. A
     * cas that returned false is a mismatch to the built-in models. If a write, delete or cas returns an object that a history cannot hold, the
     * name of its class is kept.
     */
    public HistoryBuilder ok(int process, @Nullable Object result) {
        int row = draft.openRow(process);
        draft.ok(process, result);
        Conventions.answerCas(draft, row);
        return this;
    }

    /** The process's operation definitely failed. */
    public HistoryBuilder fail(int process) {
        return fail(process, null);
    }

    /** The process's operation definitely failed with this error; {@link Operation#MISMATCH} marks a cas mismatch. */
    public HistoryBuilder fail(int process, @Nullable String error) {
        draft.fail(process, error);
        return this;
    }

    /** A cas failed because the value differed; the actual value is unknown. */
    public HistoryBuilder refuse(int process) {
        draft.refuse(process);
        return this;
    }

    /** A cas failed because the value was {@code actual}. */
    public HistoryBuilder refuse(int process, @Nullable Object actual) {
        draft.refuse(process, actual);
        return this;
    }

    /** The process's operation is indeterminate; the process must not invoke another. */
    public HistoryBuilder info(int process) {
        return info(process, null);
    }

    /** The process's operation is indeterminate, with this error; the process must not invoke another. */
    public HistoryBuilder info(int process, @Nullable String error) {
        draft.info(process, error);
        return this;
    }

    /** An event of a non-numeric process, such as the nemesis. */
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

    /** The history so far; the builder remains usable. */
    public History snapshot() {
        return History.of(draft, draft.columns.copy());
    }

    /** The history; nothing more may be added. */
    public History build() {
        return History.of(draft);
    }
}
