package dev.minos.drivers.preflight;

import dev.minos.system.Capability;
import dev.minos.system.ReadMode;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.WriteModes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the checks of one preflight share: fresh keys and values, retries and waiting. Belongs to one thread. */
final class Session {
    /** Never written, and a prefix of keys that are: a request that matches by prefix finds those. */
    static final String MISSING_KEY = "preflight-1";

    private static final String NO_ELECTION =
            " If the nodes elect no leader, check their peers: {peers} includes the node itself, {other-peers} does not.";

    private static final Duration POLL = Duration.ofMillis(100);
    /** For a response that waiting is unlikely to change. */
    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(2);
    /** For a store that reports itself ready before it serves. */
    static final Duration STARTUP_PATIENCE = Duration.ofSeconds(30);

    private static final Duration ATTEMPTS_PATIENCE = Duration.ofSeconds(5);
    private static final int MIN_ATTEMPTS = 3;
    private static final int MAX_ATTEMPTS = 16;

    private final ProbeTarget target;
    private final Preflight.Listener listener;
    private final Preflight.Time time;
    private final List<String> nodes;
    private final Set<String> written = new LinkedHashSet<>();
    private @Nullable List<String> modes;
    private int keys = 10;
    private int values = 10;
    private boolean hasChanged;

    /** The node that acknowledged the first write of this round of checks; null before that. */
    private @Nullable String firstHome;

    Session(ProbeTarget target, Preflight.Listener listener, Preflight.Time time) {
        this.target = target;
        this.listener = listener;
        this.time = time;
        this.nodes = new ArrayList<>(target.nodes());
    }

    /** The node that acknowledged a write last. */
    String home() {
        return nodes.get(0);
    }

    List<String> nodes() {
        return List.copyOf(nodes);
    }

    /** Makes the next node the home, as some stores serve at one node only. */
    void leaveHome() {
        nodes.add(nodes.remove(0));
    }

    /** The modes that have a read, strongest first; the others have only transactions. */
    List<String> modes() {
        if (modes == null) {
            modes = target.modes().stream()
                    .map(ReadMode::name)
                    .filter(mode -> !target.has(Capability.TRANSACTIONS) || hasRead(mode))
                    .toList();
        }
        return modes;
    }

    private boolean hasRead(String mode) {
        return !send(home(), new Request.Read(MISSING_KEY, mode)).reply().isUnsupported();
    }

    boolean isStrongest(String mode) {
        return ReadMode.named(target.modes(), mode).orElseThrow().role() == ReadMode.Role.STRONGEST;
    }

    boolean isNodeLocal(String mode) {
        return ReadMode.named(target.modes(), mode).orElseThrow().role() == ReadMode.Role.NODE_LOCAL;
    }

    boolean reportsLeader() {
        return target.has(Capability.LEADER);
    }

    String freshKey() {
        return "preflight-" + keys++;
    }

    /** Shaped like the values of a workload, so that it needs the same quoting and encoding. */
    String freshValue() {
        return "900-" + values++;
    }

    Exchange send(String node, Request request) {
        if (target.isAborted()) {
            throw new CancellationException();
        }
        if (request instanceof Request.Write
                || request instanceof WriteModes.Write
                || request instanceof Request.Cas
                || request instanceof Request.Append
                || request instanceof Request.Once) {
            written.add(request.key());
        } else if (request instanceof Transaction && request.changes()) {
            written.addAll(request.keys());
        }
        Exchange exchange = target.send(node, request);
        hasChanged |= request.changes() && exchange.isOk();
        if (!exchange.reply().isUnsupported()) {
            listener.exchanged(exchange);
        }
        return exchange;
    }

    /** Writes at the first node that acknowledges it; some stores accept writes at one node only. */
    Exchange write(String key, String value) throws DescriptionMismatchException {
        long since = now();
        long electingNanos = since;
        boolean isMisread = false;
        while (true) {
            List<Exchange> refusals = new ArrayList<>();
            for (String node : nodes()) {
                Exchange write = send(node, new Request.Write(key, value));
                if (write.isOk()) {
                    nodes.remove(node);
                    nodes.add(0, node);
                    firstHome = firstHome == null ? node : firstHome;
                    return write;
                }
                refusals.add(write);
            }
            boolean mayElect = !isMisread;
            Exchange lasting = refusals.stream()
                    .filter(one -> !one.isTransient() && !(mayElect && one.mayAwaitElection(target)))
                    .findFirst()
                    .orElse(null);
            electingNanos = lasting == null ? now() : electingNanos;
            if (lasting != null && hasPassed(isMisread ? since : electingNanos, SHORT_PATIENCE)) {
                throw unacknowledged(lasting, "");
            }
            if (hasPassed(since, STARTUP_PATIENCE)) {
                throw unacknowledged(refusals.get(0), nodes.size() > 1 ? NO_ELECTION : "");
            }
            if (!refusals.get(0).isTransient() && hasPassed(since, SHORT_PATIENCE)) {
                // If the write took effect, the rules misread its response.
                isMisread = send(home(), new Request.Read(key, modes().get(0))).returned(value);
            }
            pause();
        }
    }

    private static DescriptionMismatchException unacknowledged(Exchange write, String more) {
        return mismatch(Finding.ofRule("No node acknowledged a write. " + advice(write) + more, write));
    }

    /** Whether the node that the checks relied on has stopped taking writes, as after an election. A new round then begins. */
    boolean hasLostHome() {
        String first = firstHome;
        firstHome = null;
        return first != null
                && !send(first, new Request.Write(freshKey(), freshValue())).isOk();
    }

    /** What to look at when a request was not successful. */
    static String advice(Exchange exchange) {
        if (!exchange.response().arrived()) {
            return "The node did not respond: check the method, path and body, and the node's log.";
        }
        return exchange.rule() == null
                ? "No rule matches the response: check the method, path, headers and body, or add a rule."
                : "Check the request and the rule that matched.";
    }

    /** Repeats a request until its response is as wanted or the time is over; returns the last exchange. */
    Exchange await(String node, Request request, Duration patience, Predicate<Exchange> wanted) {
        long since = now();
        while (true) {
            Exchange exchange = send(node, request);
            if (wanted.test(exchange) || hasPassed(since, patience)) {
                return exchange;
            }
            pause();
        }
    }

    /** One attempt at a check, on keys of its own. */
    interface Attempt {
        /** Null if the store behaved as described. */
        @Nullable
        Finding run() throws DescriptionMismatchException;
    }

    /** Passes if one attempt does: a mistake in the file shows every time, a bug in the store usually does not. */
    void require(Attempt attempt) throws DescriptionMismatchException {
        long since = now();
        for (int attempts = 1; ; attempts++) {
            Finding finding = attempt.run();
            if (finding == null) {
                return;
            }
            boolean isTransient = finding.exchanges().stream()
                    .anyMatch(one -> one.isTransient()
                            || (!hasChanged && one.request().changes() && one.mayAwaitElection(target)));
            boolean isOver = isTransient
                    ? hasPassed(since, STARTUP_PATIENCE)
                    : attempts >= MAX_ATTEMPTS || hasPassed(since, ATTEMPTS_PATIENCE);
            if (attempts >= MIN_ATTEMPTS && isOver) {
                throw mismatch(finding);
            }
            pause();
        }
    }

    /** For an exchange that did not go through {@link #send}. */
    void report(Exchange exchange) {
        listener.exchanged(exchange);
    }

    void note(String text) {
        listener.noted(text);
    }

    void warn(Finding finding) {
        listener.warned(finding.text());
    }

    static DescriptionMismatchException mismatch(Finding finding) {
        return new DescriptionMismatchException(finding.text()
                + "\nThe preflight failed, so no scenario was run. If the file is right and the store is at fault,"
                + " 'minos run --no-preflight' tests it anyway.");
    }

    /** Deletes the keys that were written, as far as the store allows. */
    void cleanUp() {
        for (String key : target.has(Capability.DELETE) ? written : Set.<String>of()) {
            if (target.isAborted()
                    || !target.send(home(), new Request.Delete(key)).response().arrived()) {
                return;
            }
        }
    }

    long now() {
        return time.nanos();
    }

    boolean hasPassed(long sinceNanos, Duration duration) {
        return now() - sinceNanos >= duration.toNanos();
    }

    void pause() {
        time.pause(POLL);
    }
}
