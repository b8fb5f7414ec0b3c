package dev.minos.kv.client.internal.call;

import java.util.ArrayList;
import java.util.List;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.message.BasicHeader;
import org.jspecify.annotations.Nullable;

/** An HTTP request that any node can be sent. Immutable. */
public final class Request {
    final String method;
    final String target;
    final List<Header> headers;
    final byte[] body;

    private Request(String method, String target, List<Header> headers, byte[] body) {
        this.method = method;
        this.target = target;
        this.headers = headers;
        this.body = body;
    }

    /** @param target the path and query, percent-encoded */
    public static Request of(String method, String target) {
        return of(method, target, new byte[0]);
    }

    /** @param body must not be changed afterwards */
    public static Request of(String method, String target, byte[] body) {
        return new Request(method, target, List.of(), body);
    }

    /** Returns this request with a further header, unless the value is null. */
    public Request with(String name, @Nullable String value) {
        if (value == null) {
            return this;
        }
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) < ' ' || value.charAt(i) > '~') {
                throw new IllegalArgumentException(
                        "the header " + name + " must consist of printable ASCII characters");
            }
        }
        List<Header> more = new ArrayList<>(headers);
        more.add(new BasicHeader(name, value));
        return new Request(method, target, more, body);
    }

    public int bodyBytes() {
        return body.length;
    }
}
