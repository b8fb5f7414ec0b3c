package dev.minos.checker.internal.search;

/**
 * What an operation demands and does; operations with the same signature are interchangeable. A record's own {@code equals}
 * and {@code hashCode} are generated at run time, which takes longer than the check of a small history.
 */
record Signature(byte guard, int guarded, int effect) {
    @Override
    public boolean equals(Object other) {
        return other instanceof Signature that
                && guard == that.guard
                && guarded == that.guarded
                && effect == that.effect;
    }

    @Override
    public int hashCode() {
        return (guard * 31 + guarded) * 1_000_003 + effect;
    }
}
