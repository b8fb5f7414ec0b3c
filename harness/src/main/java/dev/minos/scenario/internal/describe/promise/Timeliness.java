package dev.minos.scenario.internal.describe.promise;

import dev.minos.checker.CheckResult;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A node must deliver a change or end the watch: it may not keep a watch open and silent while a write is undelivered. */
public final class Timeliness {
    public static final String NAME = "timeliness";

    /** A watcher listens for a fraction of this at a time. If an operation took longer, the client itself was held up. */
    private static final long LONGEST_LISTEN_NANOS = Duration.ofSeconds(1).toNanos();

    private record Silence(@Nullable String node, Operation missed, long nanos) {}

    private Timeliness() {}

    /** Returns the version after which a watch continues. {@code 12.0} and {@code 12} are both places at version 12. */
    public static long cursor(Operation watch) {
        String place = String.valueOf(watch.argument());
        int dot = place.indexOf('.');
        return Long.parseLong(dot < 0 ? place : place.substring(0, dot));
    }

    public static CheckResult check(History history, String watch, Duration limit) {
        List<Operation> writes = operations(history, Operation.WRITE).stream()
                .filter(write -> write.outcome() == Outcome.OK && write.version() >= 0)
                .sorted(Comparator.comparingInt(Operation::completed))
                .toList();
        List<Operation> listens = operations(history, watch);
        if (writes.isEmpty() || listens.stream().noneMatch(listen -> listen.outcome() == Outcome.OK)) {
            return CheckResult.of(Findings.nothing("no watch was open, or no write was acknowledged with a version"));
        }
        Findings findings = new Findings(NAME);
        Map<Integer, Silence> silences = new HashMap<>();
        Operation newest = null;
        int next = 0;
        for (Operation listen : listens) {
            while (next < writes.size() && writes.get(next).completed() < listen.invoked()) {
                Operation write = writes.get(next++);
                newest = newest == null || write.version() > newest.version() ? write : newest;
            }
            Silence before = silences.remove(listen.process());
            if (newest != null && isSilent(listen) && newest.version() > cursor(listen)) {
                Silence silence = extend(before, listen, newest);
                if (silence.nanos() > limit.toNanos()) {
                    findings.bad(
                            NAME,
                            listens.size(),
                            "silent-watch",
                            sentence(listen, silence),
                            Findings.roles(silence.missed(), "was acknowledged", listen, "still received nothing"));
                    return findings.result();
                }
                silences.put(listen.process(), silence);
            }
        }
        findings.good(NAME, listens.size());
        return findings.result();
    }

    private static List<Operation> operations(History history, String f) {
        return IntStream.range(0, history.size())
                .filter(i -> history.f(i).equals(f))
                .mapToObj(history::operation)
                .toList();
    }

    private static boolean isSilent(Operation listen) {
        return listen.outcome() == Outcome.OK && listen.result() instanceof List<?> events && events.isEmpty();
    }

    private static Silence extend(@Nullable Silence before, Operation listen, Operation missed) {
        long nanos = Math.min(listen.completedNanos() - listen.invokedNanos(), LONGEST_LISTEN_NANOS);
        return before != null && Objects.equals(before.node(), listen.node())
                ? new Silence(before.node(), before.missed(), before.nanos() + nanos)
                : new Silence(listen.node(), missed, nanos);
    }

    private static String sentence(Operation listen, Silence silence) {
        return "The watch of process " + listen.process() + " at " + listen.node() + " stayed open and silent for "
                + silence.nanos() / 1_000_000 + " ms after the write of "
                + silence.missed().argument() + " to "
                + silence.missed().key() + " was acknowledged";
    }
}
