package dev.minos.checker.internal.minimize;

/** The boldest use of {@link OldWrites}: all of them go at once. */
public final class AllOldWrites {
    private AllOldWrites() {}

    /** True if there were any. */
    public static boolean drop(SubHistory fates) {
        int[] old = OldWrites.of(fates);
        for (int op : old) {
            fates.drop(op);
        }
        return old.length > 0;
    }
}
