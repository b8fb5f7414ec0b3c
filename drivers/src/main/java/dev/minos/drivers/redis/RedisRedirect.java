package dev.minos.drivers.redis;

import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * MOVED or ASK. Redis sends these, like TRYAGAIN and CLUSTERDOWN, in place of running the command (server.c,
 * processCommand).
 *
 * @param isAsk whether the slot is still moving, so that its next owner serves it only after ASKING
 * @param address unresolved; an empty host stands for that of the server that has responded
 */
record RedisRedirect(boolean isAsk, InetSocketAddress address) {
    private static final Pattern ERROR = Pattern.compile("(MOVED|ASK) \\d+ (\\S*):(\\d{1,5})");
    private static final int MAX_PORT = 65_535;

    /** Null for any other error. */
    static @Nullable RedisRedirect of(String error) {
        Matcher parts = ERROR.matcher(error);
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > MAX_PORT) {
            return null;
        }
        return new RedisRedirect(
                parts.group(1).equals("ASK"),
                InetSocketAddress.createUnresolved(parts.group(2), Integer.parseInt(parts.group(3))));
    }
}
