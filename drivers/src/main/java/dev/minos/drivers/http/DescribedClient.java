package dev.minos.drivers.http;

import dev.minos.drivers.driver.DriverClient;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.driver.RequestNumbers;
import dev.minos.drivers.driver.UnexplainedTally;
import dev.minos.drivers.preflight.VersionedWrite;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client of one node of a described system. It turns each request into the HTTP requests that the file gives for it. */
public final class DescribedClient implements DriverClient {
    private final HttpApi.Requests requests;
    private final String prefix;
    private final String home;
    private final Transport transport;

    /**
     * @param prefix stands before every key; empty in a store that is there for the run alone
     * @param nodes where each is
     * @param home the one that is asked
     */
    public DescribedClient(
            HttpApi api, String prefix, Map<String, InetSocketAddress> nodes, String home, Duration timeout) {
        this.requests = api.requests();
        this.prefix = prefix;
        this.home = home;
        this.transport = new Transport(api, nodes, home, timeout);
    }

    /** Responses that no rule explains are counted in this tally from now on. */
    public DescribedClient countingIn(UnexplainedTally tally) {
        transport.countIn(tally);
        return this;
    }

    /** Redirects lead to where this cluster says from now on. */
    DescribedClient resolvingWith(Nodes cluster) {
        transport.resolveWith(cluster);
        return this;
    }

    @Override
    public Completion attempt(Request request) {
        Transport.Call call = call(request);
        return call == null
                ? Completion.unsupported(request, home)
                : new Completion(call.reply(), () -> transport.shown(request, call));
    }

    /** Null if the file does not describe the request. */
    private Transport.@Nullable Call call(Request request) {
        Request plain = RequestNumbers.plain(request);
        RequestTemplate ask = ask(request instanceof VersionedWrite write ? write.cas() : plain);
        if (ask == null
                || (request instanceof Request.Once && !requests.repeatable().contains(request.f()))) {
            return null;
        }
        if (request instanceof Request.Page page) {
            return new RangeScan(page, ask, prefix).run(transport);
        }
        if (request instanceof Transaction transaction) {
            RequestTemplate read = Objects.requireNonNull(requests.reads().get(transaction.mode()));
            return new HttpTransaction(transaction, ask, read, prefix, transport).run();
        }
        if (request instanceof VersionedWrite write) {
            return ask.uses(VersionedCas.VERSION)
                    ? new VersionedCas(requests, ask, prefix, transport).send(write.cas(), write.version())
                    : null;
        }
        if (request instanceof Request.Cas cas && ask.uses(VersionedCas.VERSION)) {
            return new VersionedCas(requests, ask, prefix, transport).run(cas);
        }
        return transport.call(request, ask, values(plain), Transport.Success.AS_RULED);
    }

    private @Nullable RequestTemplate ask(Request request) {
        if (request instanceof Request.Read read) {
            return requests.reads().get(read.mode());
        }
        if (request instanceof Request.Page page) {
            return requests.ranges().get(page.mode());
        }
        if (request instanceof Transaction transaction) {
            return requests.transactions().get(transaction.mode());
        }
        if (request instanceof Request.Cas cas) {
            return requests.changes().get(cas.expected() == null ? "create" : "cas");
        }
        boolean isStandard = request instanceof Request.Write
                || request instanceof Request.Append
                || request instanceof Request.Delete
                || request instanceof Request.Acquire
                || request instanceof Request.Release;
        return isStandard ? requests.changes().get(request.f()) : null;
    }

    private Map<String, String> values(Request request) {
        Map<String, String> values = new HashMap<>();
        values.put("key", prefix + request.key());
        if (request instanceof Request.Write || request instanceof Request.Append) {
            values.put("value", String.valueOf(request.argument()));
        } else if (request instanceof Request.Cas cas) {
            values.put("value", cas.value());
            values.put("expected", Objects.requireNonNullElse(cas.expected(), ""));
        } else if (request instanceof Request.Acquire acquire) {
            values.put("value", acquire.owner());
            // Rounded up: a lock may last longer than was asked for, but not shorter.
            Duration ttl = acquire.ttl();
            values.put("ttl-ms", Long.toString(ttl.plusMillis(1).minusNanos(1).toMillis()));
            values.put(
                    "ttl-seconds",
                    Long.toString(ttl.plusSeconds(1).minusNanos(1).toSeconds()));
        } else if (request instanceof Request.Release release) {
            values.put("version", Long.toString(release.version()));
        }
        return values;
    }

    @Override
    public void close() {
        transport.close();
    }
}
