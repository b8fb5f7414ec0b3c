package dev.minos.drivers.driver;

import dev.minos.system.internal.host.SocketRoute;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnectionFactory;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.SessionInputBuffer;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * A kept-alive connection to one address. Belongs to one thread. It separates what happened before a request left this
 * process ({@link NotSentException}: definitely no effect) from what happened after.
 */
public final class HttpExchange implements AutoCloseable {
    /** A connection that has been idle for longer is looked at before it is used again. */
    private static final long FRESH_NANOS = Duration.ofMillis(500).toNanos();

    private final InetSocketAddress address;
    private final Timeout timeout;
    private final Sockets sockets;
    private final @Nullable SSLContext tls;
    private final HttpRequestExecutor executor = new HttpRequestExecutor();
    private final DefaultBHttpClientConnectionFactory connections = DefaultBHttpClientConnectionFactory.builder()
            .responseParserFactory(config -> new WholeHeads())
            .build();
    private @Nullable DefaultBHttpClientConnection connection;
    private @Nullable String authorization;
    private long usedNanos;
    private volatile @Nullable Socket latestSocket;
    private volatile boolean isAborted;

    /** Makes a socket that is not connected yet. */
    private interface Sockets {
        Socket make() throws IOException;
    }

    public HttpExchange(InetSocketAddress address, Duration timeout) {
        this(address, timeout, Socket::new, null);
    }

    /** @param tls for HTTPS; null for HTTP */
    public HttpExchange(InetSocketAddress address, Duration timeout, @Nullable SSLContext tls) {
        this(address, timeout, Socket::new, tls);
    }

    public HttpExchange(SocketRoute route, Duration timeout) {
        this(route.address(), timeout, route::newSocket, null);
    }

    private HttpExchange(InetSocketAddress address, Duration timeout, Sockets sockets, @Nullable SSLContext tls) {
        this.address = address;
        this.timeout = Timeout.of(timeout);
        this.sockets = sockets;
        this.tls = tls;
    }

    /** Sends this {@code Authorization} with every request. */
    public HttpExchange authorized(String credentials) {
        authorization = credentials;
        return this;
    }

    /** The library takes the end of the connection for the end of the headers, although the response is incomplete. */
    private static final class WholeHeads extends DefaultHttpResponseParser {
        @Override
        public ClassicHttpResponse parse(SessionInputBuffer buffer, InputStream in) throws IOException, HttpException {
            return super.parse(buffer, new FilterInputStream(in) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = super.read(bytes, offset, length);
                    if (count < 0) {
                        throw new NoHttpResponseException("the connection ended before the headers did");
                    }
                    return count;
                }
            });
        }
    }

    /** A status, the body as it came, and the headers by their names in lower case. */
    public record Answer(int status, String body, Map<String, String> headers) {
        public Answer {
            headers = Map.copyOf(headers);
        }

        /** Whether only the end of the connection ended the body, so that it may be incomplete (RFC 9112, 6.3). */
        public boolean endsWithConnection() {
            return status != 204 && !headers.containsKey("content-length") && !headers.containsKey("transfer-encoding");
        }

        /** Where a redirect points to. */
        public @Nullable String location() {
            return headers.get("location");
        }
    }

    /** A response whose body is read while it arrives. Close the exchange, not the body, which would be read to its end. */
    public record Streamed(int status, Reader body, Map<String, String> headers) {
        public Streamed {
            headers = Map.copyOf(headers);
        }
    }

    /** No byte of the request was sent. */
    public static final class NotSentException extends IOException {
        private static final long serialVersionUID = 1L;

        NotSentException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    public Answer send(ClassicHttpRequest request) throws IOException {
        DefaultBHttpClientConnection open = connect();
        boolean reusable = false;
        HttpCoreContext context = HttpCoreContext.create();
        try (ClassicHttpResponse response = execute(request, open, context)) {
            HttpEntity entity = response.getEntity();
            String body = entity == null ? "" : text(entity);
            reusable = DefaultConnectionReuseStrategy.INSTANCE.keepAlive(request, response, context);
            return new Answer(response.getCode(), body, headers(response));
        } catch (HttpException e) {
            throw malformed(e);
        } finally {
            usedNanos = System.nanoTime();
            if (!reusable) {
                drop();
            }
        }
    }

    /**
     * Sends the last request of this exchange.
     *
     * @param silence the longest pause in the body of a 2xx response; zero for no limit
     */
    public Streamed stream(ClassicHttpRequest request, Duration silence) throws IOException {
        DefaultBHttpClientConnection open = connect();
        try {
            ClassicHttpResponse response = execute(request, open, HttpCoreContext.create());
            if (response.getCode() / 100 == 2) {
                open.setSocketTimeout(Timeout.of(silence));
            }
            HttpEntity entity = response.getEntity();
            Reader body = entity == null
                    ? Reader.nullReader()
                    : new InputStreamReader(entity.getContent(), StandardCharsets.UTF_8);
            return new Streamed(response.getCode(), body, headers(response));
        } catch (HttpException e) {
            throw malformed(e);
        }
    }

    /** Ends a blocked call or read, and refuses all later requests. Any thread may call it. */
    public void abort() {
        isAborted = true;
        Socket socket = latestSocket;
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            // The connection is over either way.
        }
    }

    private ClassicHttpResponse execute(
            ClassicHttpRequest request, DefaultBHttpClientConnection open, HttpCoreContext context)
            throws IOException, HttpException {
        request.setHeader("Host", authority(address));
        if (authorization != null) {
            request.setHeader("Authorization", authorization);
        }
        HttpEntity sent = request.getEntity();
        if (sent != null) {
            request.setHeader("Content-Length", Long.toString(sent.getContentLength()));
        }
        return executor.execute(request, open, context);
    }

    /** Decoding all bytes at once is cheaper than the library's reader, which only a stated charset needs. */
    private static String text(HttpEntity entity) throws IOException, HttpException {
        return String.valueOf(entity.getContentType()).contains(";")
                ? EntityUtils.toString(entity, StandardCharsets.UTF_8, Integer.MAX_VALUE)
                : new String(EntityUtils.toByteArray(entity, Integer.MAX_VALUE), StandardCharsets.UTF_8);
    }

    private static IOException malformed(HttpException e) {
        return new IOException("not an HTTP response: " + e.getMessage(), e);
    }

    private DefaultBHttpClientConnection connect() throws NotSentException {
        DefaultBHttpClientConnection old = connection;
        try {
            if (old != null) {
                if (!isAborted && old.isOpen() && (System.nanoTime() - usedNanos < FRESH_NANOS || !old.isStale())) {
                    return old;
                }
                drop();
            }
            return open();
        } catch (IOException e) {
            drop();
            throw new NotSentException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
        }
    }

    private DefaultBHttpClientConnection open() throws IOException {
        Socket socket = sockets.make();
        latestSocket = socket;
        try {
            if (isAborted) {
                throw new SocketException("aborted");
            }
            socket.setTcpNoDelay(true);
            socket.setSoTimeout((int) timeout.toMilliseconds());
            socket.connect(address, (int) timeout.toMilliseconds());
            DefaultBHttpClientConnection opened =
                    connections.createConnection(tls == null ? socket : secured(socket, tls));
            opened.setSocketTimeout(timeout);
            connection = opened;
            return opened;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** The certificate must name the address. */
    private Socket secured(Socket socket, SSLContext context) throws IOException {
        SSLSocket secure = (SSLSocket)
                context.getSocketFactory().createSocket(socket, address.getHostString(), address.getPort(), true);
        SSLParameters parameters = secure.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        secure.startHandshake();
        return secure;
    }

    private void drop() {
        if (connection != null) {
            connection.close(CloseMode.IMMEDIATE);
            connection = null;
        }
    }

    private static Map<String, String> headers(ClassicHttpResponse response) {
        Map<String, String> headers = new HashMap<>();
        for (Header header : response.getHeaders()) {
            if (header.getValue() != null) {
                headers.putIfAbsent(header.getName().toLowerCase(Locale.ROOT), header.getValue());
            }
        }
        return headers;
    }

    /** Host and port as a URL has them, with an IPv6 address in brackets. */
    public static String authority(InetSocketAddress address) {
        String host = address.getHostString();
        return (host.contains(":") ? "[" + host.replaceAll("[\\[\\]]|%.*", "") + "]" : host) + ":" + address.getPort();
    }

    /** Why there was no response, in a few words. */
    public static String reason(IOException trouble) {
        Throwable cause = trouble.getCause() == null ? trouble : trouble.getCause();
        if (cause instanceof SocketTimeoutException) {
            return "timeout";
        }
        if (cause instanceof ConnectException) {
            return "connection refused";
        }
        if (cause instanceof UnknownHostException) {
            return "unknown host " + cause.getMessage();
        }
        if (cause instanceof SocketException || cause instanceof NoHttpResponseException) {
            return "connection closed";
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    /** Host and port of a redirect's target. {@link URI} does not know a host with an underscore, which many have. */
    public static InetSocketAddress addressOf(URI location) {
        return addressOf(location, InetSocketAddress::new);
    }

    /** Returns the host and port of a redirect's target, as the given resolver maps them. */
    public static InetSocketAddress addressOf(URI location, BiFunction<String, Integer, InetSocketAddress> resolver) {
        String authority = location.getRawAuthority();
        int colon = authority.indexOf(':');
        if (location.getHost() != null || colon < 0) {
            String host = location.getHost() == null ? authority : location.getHost();
            int usual = "https".equalsIgnoreCase(location.getScheme()) ? 443 : 80;
            return resolver.apply(host, location.getPort() < 0 ? usual : location.getPort());
        }
        return resolver.apply(authority.substring(0, colon), Integer.parseInt(authority.substring(colon + 1)));
    }

    @Override
    public void close() {
        drop();
    }
}
