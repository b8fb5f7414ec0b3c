package dev.minos.kv.http.request;

import dev.minos.kv.raft.KvGroup;
import io.undertow.server.HttpServerExchange;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The target of a request, decoded here and nowhere else: keys are bytes, may contain '/', and need not be UTF-8, so
 * the server must not decode or normalise the path.
 */
public final class Target {
    /**
     * What stands in a path or a query as it is (RFC 3986, appendix A), beside letters and digits. Not a '#', which would end
     * the key for whoever follows a redirect.
     */
    private static final String PLAIN = "-._~:/?[]@!$&'()*+,;=%";

    /** In place of a route's parameters: it ignores those that it does not know. */
    public static final String ANY = "*";

    private final String path;
    private final Map<String, byte[]> query;

    private Target(String path, Map<String, byte[]> query) {
        this.path = path;
        this.query = query;
    }

    public static Target of(HttpServerExchange exchange) {
        exchange.setRequestURI(encoded(exchange.getRequestURI()), exchange.isHostIncludedInRequestURI());
        exchange.setQueryString(encoded(exchange.getQueryString()));
        String uri = exchange.getRequestURI();
        if (exchange.isHostIncludedInRequestURI()) {
            int start = uri.indexOf('/', uri.indexOf("//") + 2);
            uri = start < 0 ? "/" : uri.substring(start);
        }
        return parse(uri, exchange.getQueryString());
    }

    /** What clients should have encoded and did not, encoded; each char is a byte. */
    static String encoded(String raw) {
        StringBuilder strict = null;
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            boolean plain = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
            if (!plain && PLAIN.indexOf(c) < 0) {
                strict = strict == null ? new StringBuilder(raw.substring(0, i)) : strict;
                strict.append(String.format("%%%02X", c & 0xff));
            } else if (strict != null) {
                strict.append(c);
            }
        }
        return strict == null ? raw : strict.toString();
    }

    static Target parse(String rawPath, String rawQuery) {
        Map<String, byte[]> query = new LinkedHashMap<>();
        if (!rawQuery.isEmpty()) {
            for (String parameter : rawQuery.split("&")) {
                int equals = parameter.indexOf('=');
                String name = equals < 0 ? parameter : parameter.substring(0, equals);
                String value = equals < 0 ? "" : parameter.substring(equals + 1);
                String decoded = text(decode(name.replace('+', ' ')), "the name of a parameter");
                // In Consul's API the first one counts.
                if (query.putIfAbsent(decoded, decode(value.replace('+', ' '))) != null
                        && !rawPath.startsWith("/v1/")) {
                    throw new BadRequestException("the parameter " + decoded + " is given twice");
                }
            }
        }
        return new Target(rawPath, query);
    }

    /** The path as it was sent. */
    public String path() {
        return path;
    }

    /** The bytes of the path behind a prefix of it. */
    public byte[] pathAfter(String prefix) {
        return decode(path.substring(prefix.length()));
    }

    public byte @Nullable [] bytes(String parameter) {
        return query.get(parameter);
    }

    public @Nullable String text(String parameter) {
        byte[] bytes = query.get(parameter);
        return bytes == null ? null : text(bytes, "the parameter " + parameter);
    }

    private static String text(byte[] bytes, String what) {
        String text = ServerJson.text(bytes);
        if (text == null) {
            throw new BadRequestException(what + " is not valid UTF-8");
        }
        return text;
    }

    /** An unsigned number of 64 bits. */
    public static long unsigned(String text, String name) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new BadRequestException("Invalid " + name + ": '" + text + "' is not a number from 0 to 2^64-1");
        }
    }

    /** The group that is asked for by its number, or another where none is. */
    public KvGroup group(List<KvGroup> groups, KvGroup otherwise) {
        String number = text("group");
        if (number == null) {
            return otherwise;
        }
        return groups.stream()
                .filter(group -> String.valueOf(group.number()).equals(number))
                .findFirst()
                .orElseThrow(() ->
                        new BadRequestException("group=" + number + " is not between 0 and " + (groups.size() - 1)));
    }

    public void allow(List<String> parameters) {
        for (String given : query.keySet()) {
            if (!parameters.contains(given) && !parameters.contains(ANY)) {
                String shown = Names.shortened(given);
                throw new BadRequestException("unknown parameter '" + shown + "'."
                        + (parameters.isEmpty()
                                ? " This request takes no parameters."
                                : Names.hint(shown, parameters)));
            }
        }
    }

    private static byte[] decode(String raw) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(raw.length());
        for (int i = 0; i < raw.length(); i++) {
            char c = raw.charAt(i);
            if (c < 0x80 && c != '%') {
                bytes.write(c);
                continue;
            }
            if (c != '%') {
                bytes.writeBytes(String.valueOf(c).getBytes(StandardCharsets.UTF_8));
                continue;
            }
            int high = i + 2 <= raw.length() - 1 ? Character.digit(raw.charAt(i + 1), 16) : -1;
            int low = i + 2 <= raw.length() - 1 ? Character.digit(raw.charAt(i + 2), 16) : -1;
            if (high < 0 || low < 0) {
                throw new BadRequestException("'" + raw + "' has a '%' that is not followed by two hex digits");
            }
            bytes.write(high << 4 | low);
            i += 2;
        }
        return bytes.toByteArray();
    }

    /** Returns a parameter that is true or false; false if it is absent. */
    public boolean flag(String name) {
        String text = text(name);
        if (text != null && !text.equals("true") && !text.equals("false")) {
            throw new BadRequestException(name + " must be true or false, not " + text);
        }
        return "true".equals(text);
    }
}
