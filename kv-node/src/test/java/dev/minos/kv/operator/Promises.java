package dev.minos.kv.operator;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.minos.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** What the manual promises of a {@link Fleet}. Every wait also fails as soon as a node exits without a reason. */
final class Promises {
    /** "While a quorum works, writes resume within five seconds." */
    private static final Duration FAILOVER = Duration.ofSeconds(5);

    /** For what has no promised time. Narrow links add to it. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The most that a wait is extended by because the nodes had to share the processors. */
    private static final Duration MOST_STARVATION = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration QUICK_POLL = Duration.ofMillis(4);

    private final Fleet fleet;
    private final Writes writes;
    private final Journal journal;

    Promises(Fleet fleet, Writes writes, Journal journal) {
        this.fleet = fleet;
        this.writes = writes;
        this.journal = journal;
    }

    void await(String what, BooleanSupplier condition) {
        await(what, PATIENCE, POLL, condition);
    }

    /** Polls often, to catch a short phase. */
    void watchFor(String what, BooleanSupplier condition) {
        await(what, PATIENCE, QUICK_POLL, condition);
    }

    private void await(String what, Duration time, Duration poll, BooleanSupplier condition) {
        long deadline = System.nanoTime() + time.plus(transferTime()).toNanos();
        Optional<Duration> starvedBefore = starvation();
        while (true) {
            long lateNanos = System.nanoTime() - deadline;
            boolean holds = condition.getAsBoolean();
            judgeExits();
            writes.check();
            if (holds) {
                return;
            }
            if (lateNanos > 0 && (lateNanos > MOST_STARVATION.toNanos() || !isExcused(lateNanos, starvedBefore))) {
                throw new AssertionError("timed out waiting for " + what + fleet.statuses());
            }
            LockSupport.parkNanos(poll.toNanos());
        }
    }

    private static boolean isExcused(long lateNanos, Optional<Duration> starvedBefore) {
        return starvedBefore
                .flatMap(before -> starvation().map(now -> now.minus(before).toNanos() > lateNanos))
                .orElse(true);
    }

    /** For how long some thread of this machine has waited for a processor, if the kernel tells. */
    private static Optional<Duration> starvation() {
        try {
            String some = Files.readAllLines(Path.of("/proc/pressure/cpu")).get(0);
            return Optional.of(Duration.ofNanos(1000 * Long.parseLong(some.substring(some.lastIndexOf('=') + 1))));
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    /** Twice what all data needs on the narrowest link. */
    private Duration transferTime() {
        int narrowest = fleet.hosts().stream()
                .mapToInt(host -> host.link.bytesPerSecond())
                .min()
                .orElse(Link.WIDE);
        return Duration.ofMillis(2000 * writes.logBytes() / narrowest);
    }

    private void judgeExits() {
        for (Host host : fleet.hosts()) {
            host.takeExit().ifPresent(code -> {
                journal.note(host + " exited with " + code);
                assertTrue(
                        code == 0 && host.mayLeave,
                        () -> host + " exited with " + code + " without a reason:" + lastLines(host));
                host.mayLeave = false;
            });
        }
    }

    private static String lastLines(Host host) {
        List<String> lines = host.log().lines().toList();
        return "\n  " + String.join("\n  ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
    }

    /** If a majority runs, a new write is acknowledged in the promised time. That begins when the nodes have started. */
    void writesResume() {
        writesResume(Duration.ZERO);
    }

    /** @param grace for a quorum that does not work yet, because one of its connections is silent */
    void writesResume(Duration grace) {
        for (Host host : fleet.runningMembers()) {
            await(host + " to start", () -> !host.isRunning() || !host.status().isMissingNode());
        }
        int begun = writes.begun();
        await(
                "a write, although " + fleet.running() + " are a majority",
                FAILOVER.plus(grace),
                POLL,
                () -> writes.isAnyAcknowledgedAfter(begun) || !fleet.majorityRuns());
    }

    Host leader() {
        return Await.value(() -> "a leader" + fleet.statuses(), PATIENCE, () -> {
            judgeExits();
            return fleet.leader().orElse(null);
        });
    }

    /** Between changes: the running members agree on who the members are, are healthy, and have every acknowledged write. */
    void clusterIsWhole() {
        writesResume();
        Set<String> ids = fleet.members().stream().map(host -> host.id).collect(toSet());
        for (Host host : fleet.runningMembers()) {
            await(host + " to be healthy", host::isHealthy);
            Map<String, String> acknowledged = writes.acknowledged();
            Map<String, JsonNode> seen = read(host, "consistent");
            List<String> lost = acknowledged.keySet().stream()
                    .filter(key -> !seen.containsKey(key)
                            || !seen.get(key).path("value").asText().equals(acknowledged.get(key)))
                    .sorted()
                    .toList();
            assertEquals(List.of(), lost, "acknowledged writes are lost at " + host);
            await(host + " to list the members " + ids, () -> host.members().equals(ids));
            await(host + " to show no join", () -> host.joinPhase().isEmpty());
        }
    }

    /** Ends the writes. One that was not acknowledged may still take effect, so replicas can differ for a moment. */
    void replicasAreEqual() {
        writes.stop();
        await(
                "equal replicas",
                () -> fleet.members().stream()
                                .map(host -> read(host, "stale"))
                                .distinct()
                                .count()
                        == 1);
    }

    /** Each key with its value and version. */
    private Map<String, JsonNode> read(Host host, String level) {
        TreeMap<String, JsonNode> entries = new TreeMap<>();
        await("a " + level + " read at " + host, () -> {
            String after = entries.isEmpty() ? "" : "&after=" + entries.lastKey();
            JsonNode page = host.json("/key?prefix=&limit=1000&level=" + level + after);
            page.path("keys").forEach(entry -> entries.put(entry.path("key").asText(), entry));
            return !page.path("more").asBoolean(true);
        });
        return entries;
    }
}
