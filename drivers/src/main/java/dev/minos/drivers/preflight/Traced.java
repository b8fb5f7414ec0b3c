package dev.minos.drivers.preflight;

import org.jspecify.annotations.Nullable;

/** A watch or a membership control that can show the preflight what it sent and received. */
public interface Traced {
    /** The last request and the last response or message; null if there has been no request. */
    @Nullable
    Exchange latest();
}
