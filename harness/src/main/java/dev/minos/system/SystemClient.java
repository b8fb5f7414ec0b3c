package dev.minos.system;

/**
 * A client of one node. It belongs to one thread. A request is one attempt: the client never retries, because a second
 * attempt could take effect a second time.
 */
public interface SystemClient extends AutoCloseable {
    /**
     * Sends a request, and returns within the client's timeout. Every failure is a {@link Reply}, never an exception. A
     * type of request that the client does not know gets {@link Reply#unsupported}.
     */
    Reply execute(Request request);

    @Override
    void close();
}
