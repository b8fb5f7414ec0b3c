package dev.minos.kv.server;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.undertow.server.AbstractServerConnection;
import io.undertow.server.ExchangeCompletionListener;
import io.undertow.server.HttpServerExchange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.xnio.StreamConnection;
import org.xnio.conduits.AbstractStreamSinkConduit;
import org.xnio.conduits.StreamSinkConduit;

/**
 * Gives a JSON error to requests that Undertow cannot parse. Undertow calls no handler for them: it writes a 400
 * without a body to the socket. This conduit replaces those bytes, but only between exchanges, so a stored
 * value with the same bytes is never touched. On the I/O thread of its connection.
 */
final class ParseErrors extends AbstractStreamSinkConduit<StreamSinkConduit> implements ExchangeCompletionListener {
    private static final List<ByteBuffer> STATUS_LINES = List.of(
            ByteBuffer.wrap("HTTP/1.1 400".getBytes(US_ASCII)), ByteBuffer.wrap("HTTP/1.0 400".getBytes(US_ASCII)));

    private final int mostHeaders;
    private final int mostHeaderBytes;
    private boolean isResponding;
    private @Nullable ByteBuffer replacement;

    private ParseErrors(StreamSinkConduit next, int mostHeaders, int mostHeaderBytes) {
        super(next);
        this.mostHeaders = mostHeaders;
        this.mostHeaderBytes = mostHeaderBytes;
    }

    /** Before Undertow takes over the connection. */
    static void install(StreamConnection connection, int mostHeaders, int mostHeaderBytes) {
        StreamSinkConduit socket = connection.getSinkChannel().getConduit();
        connection.getSinkChannel().setConduit(new ParseErrors(socket, mostHeaders, mostHeaderBytes));
    }

    /** Lets everything pass until the response of this exchange is complete. */
    static void suspendDuring(HttpServerExchange exchange) {
        if (exchange.getConnection() instanceof AbstractServerConnection connection
                && connection.getOriginalSinkConduit() instanceof ParseErrors errors) {
            errors.isResponding = true;
            exchange.addExchangeCompleteListener(errors);
        }
    }

    @Override
    public void exchangeEvent(HttpServerExchange complete, NextListener nextListener) {
        isResponding = false;
        nextListener.proceed();
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        if (replacement == null) {
            if (isResponding || !isBadRequest(source)) {
                return next.write(source);
            }
            replacement = response();
        }
        next.write(replacement);
        if (replacement.hasRemaining()) {
            return 0;
        }
        replacement = null;
        int count = source.remaining();
        source.position(source.limit());
        return count;
    }

    private static boolean isBadRequest(ByteBuffer head) {
        int length = STATUS_LINES.get(0).remaining();
        return head.remaining() >= length && STATUS_LINES.contains(head.slice(head.position(), length));
    }

    private ByteBuffer response() {
        return response(
                "400 Bad Request",
                "bad_request",
                "the request is not valid HTTP/1.1: check that spaces"
                        + " and '%' in the URL are written as %20 and %25, that there is one Host header, and that the request has at most "
                        + mostHeaders + " headers and " + mostHeaderBytes + " bytes before its body");
    }

    /** A definite error outside of any exchange. The message must need no escaping. */
    static ByteBuffer response(String status, String error, String message) {
        String body = "{\"error\":\"" + error + "\",\"message\":\"" + message + "\",\"definite\":true}";
        String head = "HTTP/1.1 " + status + "\r\nContent-Type: application/json\r\nCache-Control: no-store\r\n"
                + "Content-Length: " + body.length() + "\r\nConnection: close\r\n\r\n";
        return ByteBuffer.wrap((head + body).getBytes(US_ASCII));
    }
}
