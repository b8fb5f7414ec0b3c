package dev.minos.kv.client.internal.call;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;
import org.jspecify.annotations.Nullable;

/** HTTP/1.1 to one address of a node. One thread at a time, but any thread may close it. */
final class Connection {
    /** A redirect repeats a target of up to 64 KiB. A small body leaves in one packet with its head. */
    private static final Http1Config HTTP = Http1Config.custom()
            .setMaxLineLength(128 << 10)
            .setMaxHeaderCount(200)
            .setChunkSizeHint(8 << 10)
            .build();

    final URI origin;
    final InetAddress address;
    final SocketChannel channel = SocketChannel.open();
    /** The pool's lock guards it. */
    long idleSinceNanos;

    private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(HTTP);
    private final Socket plain = new ChannelSocket(channel);
    private boolean isPersistent;

    Connection(URI origin, InetAddress address) throws IOException {
        this.origin = origin;
        this.address = address;
    }

    /** @param tls null for plain HTTP */
    void connect(@Nullable SSLSocketFactory tls) throws IOException {
        int usualPort = tls == null ? 80 : 443;
        int port = origin.getPort() < 0 ? usualPort : origin.getPort();
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.connect(new InetSocketAddress(address, port));
        http.bind(tls == null ? plain : handshake(tls, port));
    }

    /** Verifies the certificate against the name in the URI, whichever of its addresses this is. */
    private Socket handshake(SSLSocketFactory tls, int port) throws IOException {
        String name = origin.getHost().replaceAll("^\\[|[.\\]]$", "");
        SSLSocket secure = (SSLSocket) tls.createSocket(plain, name, port, false);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }

    /** Returns the response as soon as its head has arrived. */
    ClassicHttpResponse send(Request request) throws IOException {
        ClassicHttpRequest message = new BasicClassicHttpRequest(request.method, null, null, request.target);
        message.addHeader("Host", origin.getRawAuthority());
        request.headers.forEach(message::addHeader);
        if (!request.method.equals("GET")) {
            message.addHeader("Content-Length", Integer.toString(request.body.length));
            message.setEntity(new ByteArrayEntity(request.body, null));
        }
        try {
            http.sendRequestHeader(message);
            http.sendRequestEntity(message);
            http.flush();
            ClassicHttpResponse response = http.receiveResponseHeader();
            while (response.getCode() < 200) {
                response = http.receiveResponseHeader();
            }
            if (MessageSupport.canResponseHaveBody(request.method, response)) {
                http.receiveResponseEntity(response);
            }
            isPersistent = DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, response, HttpCoreContext.create());
            return response;
        } catch (HttpException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
    }

    /** Whether the last response allows another request. */
    boolean isPersistent() {
        return isPersistent;
    }

    /** Whether the server has neither closed this idle connection nor sent anything. It does not wait. */
    boolean isIntact() {
        try {
            channel.configureBlocking(false);
            int count = channel.read(ByteBuffer.allocate(1));
            channel.configureBlocking(true);
            return count == 0;
        } catch (IOException reset) {
            return false;
        }
    }

    /** Also ends a blocked read or write. It sends no TLS alert, because that could block. */
    void close() {
        Closer.closeQuietly(channel);
        Closer.closeQuietly(plain);
    }
}
