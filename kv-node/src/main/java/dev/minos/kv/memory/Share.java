package dev.minos.kv.memory;

/** Memory taken from a budget until it is closed. Any thread; closing twice is harmless. */
public interface Share extends AutoCloseable {
    /** For an amount that is not counted. */
    Share NONE = new Share() {
        @Override
        public long bytes() {
            return Pool.UNCOUNTED;
        }

        @Override
        public void shrinkTo(long bytes) {}

        @Override
        public void awaitsClient(Runnable disconnect) {}

        @Override
        public void awaitsServer() {}

        @Override
        public void close() {}
    };

    /** The amount that this share covers. */
    long bytes();

    /** Returns everything above this amount to the budget. */
    void shrinkTo(long bytes);

    /**
     * Reports progress, and that the next step is the client's. If the client stalls while others wait for memory, the
     * share is closed and {@code disconnect} is run.
     */
    void awaitsClient(Runnable disconnect);

    /** Reports that the next step is the server's, which is also the initial state. */
    void awaitsServer();

    @Override
    void close();
}
