package dev.minos.fault.internal.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** The door through which one node reaches one address of another. Owned by the loop's thread. */
public final class Route implements SelectorLoop.Handler {
    private static final int BACKLOG = 1024;
    private static final long PAUSE_NANOS = 100_000_000;

    private final SelectorLoop loop;
    private final ServerSocketChannel listener;
    private final InetSocketAddress target;
    private final LinkState forward;
    private final LinkState backward;
    private final SelectionKey key;

    public Route(SelectorLoop loop, InetSocketAddress target, LinkState forward, LinkState backward)
            throws IOException {
        this.loop = loop;
        this.target = target;
        this.forward = forward;
        this.backward = backward;
        this.listener = ServerSocketChannel.open();
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
        this.key = loop.register(listener, SelectionKey.OP_ACCEPT, this);
    }

    public InetSocketAddress address() throws IOException {
        return (InetSocketAddress) listener.getLocalAddress();
    }

    /** No more connections; those that were made stay. */
    public void close() {
        key.cancel();
        SelectorLoop.closeQuietly(listener);
    }

    @Override
    public void ready(SelectionKey selected) throws IOException {
        for (@Nullable SocketChannel client = listener.accept(); client != null; client = listener.accept()) {
            try {
                new Connection(loop, client, target, forward, backward);
            } catch (IOException clientIsGone) {
                SelectorLoop.closeQuietly(client);
            }
        }
    }

    /** Accepting failed, for want of descriptors perhaps: the connections that exist go on, the next may succeed. */
    @Override
    public void broken(IOException why) {
        SelectorLoop.want(key, SelectionKey.OP_ACCEPT, SelectorLoop.Want.NO);
        loop.at(
                System.nanoTime() + PAUSE_NANOS,
                () -> SelectorLoop.want(key, SelectionKey.OP_ACCEPT, SelectorLoop.Want.YES));
    }
}
