package dev.minos.drivers.driver;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The client id, the sequence number and the request id of one connection's requests. All copies of a {@link Request.Once} have
 * the same. An instance belongs to one thread.
 */
public final class RequestNumbers {
    public static final String CLIENT = "client-id";
    public static final String SEQUENCE = "sequence";
    public static final String REQUEST = "request-id";
    public static final List<String> NAMES = List.of(CLIENT, SEQUENCE, REQUEST);

    /** A request id joins the other two numbers, and a double holds it exactly. */
    private static final long SEQUENCES = 1L << 22;

    private static final Pattern NUMBERED = Pattern.compile("(.*):(\\d{1,6})");

    /** Client ids fit 32 bits. They are independent of the seed, because an external cluster remembers earlier runs. */
    private static final AtomicLong LAST_CLIENT =
            new AtomicLong(ThreadLocalRandom.current().nextLong(1L << 30));

    private static final Map<String, Long> NAMED_CLIENTS = new ConcurrentHashMap<>();

    /** The last request id of the writes and of the reads. They count as two clients, so that reads leave no gaps between writes. */
    private final Map<Boolean, Long> latest = new HashMap<>();

    /** Returns whether a request that uses these placeholders tells the store which write it repeats. */
    public static boolean identify(Predicate<String> uses) {
        return uses.test(REQUEST) || (uses.test(CLIENT) && uses.test(SEQUENCE));
    }

    /** Returns the names of the writes that can be repeated. A {@code cas} of an absent key is sent as {@code create}. */
    public static <T> Set<String> repeatable(Map<String, T> writes, BiPredicate<String, T> isRepeatable) {
        Set<String> names = new HashSet<>(writes.keySet());
        writes.forEach((name, write) -> {
            if (!isRepeatable.test(name, write)) {
                names.remove(name.equals("create") ? "cas" : name);
            }
        });
        names.remove("create");
        return names;
    }

    public static Request plain(Request request) {
        return request instanceof Request.Once once ? once.write() : request;
    }

    /** Returns the values of the {@link #NAMES} for a request. */
    public Map<String, String> next(Request request) {
        long id = request instanceof Request.Once once
                ? idOf(once.name())
                : latest.compute(
                        request.changes(),
                        (any, last) -> last == null || (last + 1) % SEQUENCES == 0
                                ? LAST_CLIENT.incrementAndGet() * SEQUENCES + 1
                                : last + 1);
        return Map.of(
                CLIENT,
                Long.toString(id / SEQUENCES),
                SEQUENCE,
                Long.toString(id % SEQUENCES),
                REQUEST,
                Long.toString(id));
    }

    private static long idOf(String name) {
        Matcher parts = NUMBERED.matcher(name);
        boolean isNumbered = parts.matches();
        long client =
                NAMED_CLIENTS.computeIfAbsent(isNumbered ? parts.group(1) : name, any -> LAST_CLIENT.incrementAndGet());
        return client * SEQUENCES + (isNumbered ? Long.parseLong(parts.group(2)) : 1);
    }

    /** A client has one request open at a time, so the connection takes a new client id after an undecided one. */
    public void ended(Request request, Reply reply) {
        if (!reply.decided()) {
            latest.remove(request.changes());
        }
    }
}
