package dev.minos.scenario.internal.run;

import dev.minos.history.Outcome;
import dev.minos.scenario.Clause;
import dev.minos.scenario.internal.client.ClientContext;
import dev.minos.scenario.internal.client.Clients;
import dev.minos.scenario.internal.verdict.LivenessViolation;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.internal.spi.Logs;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** With everything healed and the clients gone, every node must serve again, and all must come to hold the same. */
record FinalChecks(ClientContext shift, Supervisor supervisor, LongSupplier clock) {
    private static final Duration WRITE_PATIENCE = Duration.ofSeconds(5);
    /** Enough for an election, so that the final reads can still count lost writes. */
    private static final Duration AFTER_VIOLATION = Duration.ofSeconds(5);
    /** So many that every Raft group of a cluster has one. */
    private static final List<String> KEYS =
            IntStream.range(0, 16).mapToObj(i -> ClientContext.PROBE_PREFIX + i).toList();

    /** What is wrong; not to be believed when somebody has stopped the run meanwhile. Nothing where a node is lost for good. */
    List<LivenessViolation> ask(Clients clients) throws IOException, InterruptedException {
        long fromNanos = clock.getAsLong();
        List<Clause> wrong =
                recovered() ? reads(clients).stream().map(shift::reason).toList() : List.of(notRecovered());
        if (!wereComplete()) {
            return List.of();
        }
        long toNanos = clock.getAsLong();
        return wrong.stream()
                .map(reason -> new LivenessViolation(reason, fromNanos, toNanos))
                .toList();
    }

    /** False if a node is lost to damaged files, or a violation or a crash cut the checks short; then they prove nothing. */
    boolean wereComplete() {
        return supervisor.lost().isEmpty() && !shift.hasFailed();
    }

    /** Whether all nodes serve, or the run was stopped before it could be told. */
    private boolean recovered() throws IOException, InterruptedException {
        shift.state().enter("recovering");
        Duration patience = shift.state().hasFailed() ? AFTER_VIOLATION : shift.settleWithin();
        long deadline = System.nanoTime() + patience.toNanos();
        while (!shift.system().isReady() && !shift.state().interrupted() && !supervisor.hasLost()) {
            // Nobody starts a node that has crashed.
            if (shift.hasCrashed()) {
                return false;
            }
            if (supervisor.startAgain(node -> false)) {
                deadline = System.nanoTime() + patience.toNanos();
            }
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(50);
        }
        return true;
    }

    private Clause notRecovered() {
        return Clause.Kind.NO_RECOVERY.saying(
                "the cluster did not recover within " + shift.settleWithin().toSeconds() + " s"
                        + (shift.system().isExternal() ? ": " : " after all faults were healed: ")
                        + shift.system().states());
    }

    private List<String> reads(Clients clients) throws InterruptedException {
        if (shift.state().interrupted()) {
            return List.of();
        }
        shift.state().enter("final reads");
        List<String> refused = shift.require(this::writesRefused);
        List<String> unread = clients.finish();
        return refused.isEmpty() ? unread : refused;
    }

    /** Why no node takes a write of some key that nobody else uses and no verdict is about; null when all are taken. */
    private @Nullable String writesRefused() {
        return KEYS.stream()
                .map(this::writeRefused)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private @Nullable String writeRefused(String key) {
        boolean hasOnlyLogs = shift.system().capabilities().contains(Logs.ONLY);
        Request write = hasOnlyLogs ? new Logs.Send(key, 1, null) : new Request.Write(key, "written");
        String error = "";
        for (String node : shift.system().members()) {
            try (SystemClient client = shift.system().client(node, WRITE_PATIENCE)) {
                Reply reply = client.execute(write);
                if (reply.outcome() == Outcome.OK || reply.isUnsupported()) {
                    return null;
                }
                error = String.valueOf(reply.error());
            }
        }
        String what = "no node accepts a write of " + key + ": " + error;
        return shift.system().isExternal() ? what : shift.notRecovered(what);
    }
}
