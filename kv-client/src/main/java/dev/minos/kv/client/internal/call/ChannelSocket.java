package dev.minos.kv.client.internal.call;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * Presents a channel to TLS and HttpCore. Unlike the channel's own socket, it also works in non-blocking mode: a read that
 * finds nothing then times out at once, and both libraries can resume after a timeout. One thread at a time.
 */
final class ChannelSocket extends Socket {
    /** The JDK copies each transfer through a direct buffer of its size, which the thread then keeps. */
    private static final int TRANSFER_BYTES = 64 << 10;

    private final SocketChannel channel;

    ChannelSocket(SocketChannel channel) {
        super(Proxy.NO_PROXY);
        this.channel = channel;
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = channel.read(ByteBuffer.wrap(bytes, offset, Math.min(length, TRANSFER_BYTES)));
                if (count == 0 && length > 0) {
                    throw new SocketTimeoutException();
                }
                return count;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                try {
                    for (int sent = 0; sent < length; ) {
                        int part = Math.min(length - sent, TRANSFER_BYTES);
                        sent += channel.write(ByteBuffer.wrap(bytes, offset + sent, part));
                    }
                } catch (IOException broken) {
                    // A server may refuse a request and close before it has read the body. The read that follows gets
                    // either that refusal or the failure.
                }
            }
        };
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public InetAddress getInetAddress() {
        return channel.socket().getInetAddress();
    }

    @Override
    public int getPort() {
        return channel.socket().getPort();
    }
}
