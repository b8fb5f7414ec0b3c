package dev.minos.fault.internal.support;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collection;

/** Applies an action to several items in turn, and continues with the rest if one fails. */
public final class ForEach {
    public interface Work<T> {
        void on(T one) throws IOException;
    }

    private ForEach() {}

    /** @throws IOException what went wrong first, once all have had their turn */
    public static <T> void forEach(Collection<T> all, Work<T> work) throws IOException {
        IOException first = null;
        for (T one : all) {
            try {
                work.on(one);
            } catch (IOException | RuntimeException e) {
                IOException failure = e instanceof IOException io ? io : new IOException(e.getMessage(), e);
                first = first == null ? failure : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** Releases what a failed step has opened. A second failure is added to the first, which the caller throws. */
    public static void closeAfter(Exception failure, Closeable opened) {
        try {
            opened.close();
        } catch (IOException leftover) {
            failure.addSuppressed(leftover);
        }
    }
}
