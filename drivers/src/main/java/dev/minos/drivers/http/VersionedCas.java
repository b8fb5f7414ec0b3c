package dev.minos.drivers.http;

import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.internal.spi.Sends;
import java.util.Map;
import java.util.Objects;

/**
 * A CAS of values on a store that compares versions: a read, and then a write on condition of the version that was read.
 * It assumes that a version of a key never stands for two values, which the preflight checks. Belongs to one thread.
 *
 * <p>A rejected version proves nothing about the value, which may have been written again, so another round follows.
 * Nor does a read that may be stale. Its value is therefore written back on the same condition, which changes no value
 * and succeeds only if the read is current.
 */
record VersionedCas(HttpApi.Requests requests, RequestTemplate write, String prefix, Transport transport) {
    static final String VERSION = "version";

    private static final int MAX_ROUNDS = 8;

    /** The last request, with the reply to the whole CAS. */
    Transport.Call run(Request.Cas cas) {
        long deadline = System.nanoTime() + transport.timeout().toNanos();
        for (int round = 1; ; round++) {
            Transport.Call call = round(cas);
            Reply reply = call.reply();
            Reply.Actual actual = reply.refusal();
            boolean differs = actual != null && !Objects.equals(actual.value(), cas.expected());
            if (differs || !Reply.MISMATCH.equals(reply.error())) {
                return call;
            }
            if (round == MAX_ROUNDS || System.nanoTime() - deadline > 0) {
                return call.with(Reply.fail("each version that was read was rejected", reply.node()));
            }
            Sends.again("a rejected version", reply.node());
        }
    }

    private Transport.Call round(Request.Cas cas) {
        ReadMode mode = requests.modes().get(0);
        Transport.Call read = transport.call(
                new Request.Read(cas.key(), mode.name()),
                Objects.requireNonNull(requests.reads().get(mode.name())),
                Map.of("key", prefix + cas.key()),
                Transport.Success.AS_RULED);
        Reply seen = read.reply();
        if (!read.isOk()) {
            return read.notSent(String.valueOf(seen.error()));
        }
        String current = seen.value();
        boolean matches = Objects.equals(current, cas.expected());
        Reply mismatch = Reply.mismatch(new Reply.Actual(current), seen.version(), seen.node());
        if (!matches && mode.guarantee().impliesLinearizability()) {
            return read.with(mismatch);
        }
        String version = read.response().version();
        if (current == null || version == null) {
            return read.notSent(current == null ? "the key seems to be absent" : "the read returned no version");
        }
        Transport.Call call = send(matches ? cas : new Request.Cas(cas.key(), current, current), version);
        if (matches || Reply.MISMATCH.equals(call.reply().error())) {
            return call;
        }
        return call.isOk() ? call.with(mismatch) : call.asDefiniteFailure();
    }

    /** The conditional write alone. Its mismatch is one of versions. */
    Transport.Call send(Request.Cas cas, String version) {
        String expected = Objects.requireNonNull(cas.expected());
        Map<String, String> values =
                Map.of("key", prefix + cas.key(), "value", cas.value(), "expected", expected, VERSION, version);
        return transport.call(cas, write, values, Transport.Success.AS_RULED);
    }
}
