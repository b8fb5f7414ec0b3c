package dev.minos.system.internal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LifecycleTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /** A word for each node: the leader that it names, "-" for none, "?" if it is not ready, "x" if it is silent. */
    private static Lifecycle of(String cluster) {
        List<String> words = List.of(cluster.split(" ", -1));
        return new Lifecycle(node -> {
            int index = NODES.indexOf(node);
            String word = words.get(index);
            if (word.equals("x")) {
                throw new IOException("is silent");
            }
            String leader = NODES.contains(word) ? word : null;
            return new NodeStatus(
                    node, node.equals(leader) ? "leader" : "follower", leader, index, 0, 0, !word.equals("?"));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "n1 n1 n1, ANY_LEADER AGREED_LEADER UNDISPUTED_LEADER SINGLE_LEADER",
        "n1 - -,   ANY_LEADER UNDISPUTED_LEADER SINGLE_LEADER",
        "n1 n3 n1, ANY_LEADER SINGLE_LEADER",
        "- n1 n1,  ANY_LEADER",
        "n1 n2 n2, ANY_LEADER",
        "- - -,    ANY_LEADER",
        "n1 n1 ?,  ''",
        "n1 x n1,  ''"
    })
    void eachReadinessAcceptsItsOwnClusters(String cluster, String met) {
        assertEquals(
                met,
                Stream.of(Lifecycle.Readiness.values())
                        .filter(readiness -> of(cluster).isReady(NODES, readiness))
                        .map(Enum::name)
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void theLeaderIsThatOfTheHighestTerm() {
        assertEquals("n2", of("n1 n2 x").leader(NODES));
        assertNull(of("x n1 n1").leader(NODES));
    }

    @Test
    void theStatesSayWhyANodeHasNoRole() {
        assertEquals(
                "n1 leader, n2 follower (not ready), n3 is silent", of("n1 ? x").states(NODES, node -> node));
    }

    @Test
    void theStartUpGoesOnUntilTheConditionHolds() throws Exception {
        AtomicInteger rounds = new AtomicInteger();
        new Lifecycle.Startup(() -> {}, rounds::incrementAndGet, () -> "late")
                .await(() -> rounds.get() == 2, Long.MAX_VALUE);
        assertEquals(2, rounds.get());
    }

    @Test
    void anExitIsReportedBeforeTheTimeoutThatItCauses() {
        Lifecycle.Action exited = () -> {
            throw new IOException("exited");
        };
        assertEquals("exited", failure(exited));
        assertEquals("late", failure(() -> {}));
    }

    private static String failure(Lifecycle.Action requireAlive) {
        Lifecycle.Startup startup = new Lifecycle.Startup(requireAlive, () -> {}, () -> "late");
        return String.valueOf(assertThrows(IOException.class, () -> startup.await(() -> false, Long.MIN_VALUE))
                .getMessage());
    }
}
