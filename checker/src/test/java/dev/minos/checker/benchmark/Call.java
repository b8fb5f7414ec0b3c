package dev.minos.checker.benchmark;

import org.jspecify.annotations.Nullable;

/** An operation of a simulated client. The {@link Simulation} fills in its process, its times and its outcome. */
final class Call {
    final String f;
    final @Nullable String key;
    final @Nullable Object argument;

    @Nullable
    Object result;

    int client;
    int process;
    long startNanos;
    long endNanos;
    boolean isApplied;
    boolean isIndeterminate;

    Call(String f, @Nullable String key, @Nullable Object argument) {
        this.f = f;
        this.key = key;
        this.argument = argument;
    }

    Call(String f, @Nullable Object argument) {
        this(f, null, argument);
    }

    Call returning(@Nullable Object value) {
        result = value;
        return this;
    }

    String outcome() {
        return isIndeterminate ? "info" : "ok";
    }
}
