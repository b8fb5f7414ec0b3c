package dev.minos.cli.bench;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * What the clients of a benchmark need to be served.
 *
 * @param authority the CA's certificate, which the sockets trust; null without TLS
 */
record Credentials(
        SocketFactory sockets,
        @Nullable Path authority,
        @Nullable String token) {
    static final Credentials NONE = new Credentials(SocketFactory.getDefault(), null, null);

    String scheme() {
        return authority == null ? "http://" : "https://";
    }

    /** Adds the token after the request line. */
    byte[] authorize(byte[] request) {
        if (token == null) {
            return request;
        }
        String text = new String(request, StandardCharsets.ISO_8859_1);
        return new StringBuilder(text)
                .insert(text.indexOf('\r'), "\r\nAuthorization: Bearer " + token)
                .toString()
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
