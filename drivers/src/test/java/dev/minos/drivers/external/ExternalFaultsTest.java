package dev.minos.drivers.external;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.driver.Endpoints;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Effect;
import dev.minos.fault.Fault;
import dev.minos.system.ReadMode;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.testing.TakesLong;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Real commands on a cluster whose faults are files: {@code n1} holds that node down or apart, {@code n1-n2} cuts a link. */
final class ExternalFaultsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String KILL = "kill: [touch, 'DIR/{id}'], start: [rm, 'DIR/{id}']";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aValueReachesItsCommandAsOneArgument() throws Exception {
        String odd = "a b; $(echo c) \"d\" *";
        try (ExternalFaults faults =
                faults("kill: [touch, 'DIR/{id}', 'DIR/{odd}'], start: [rm, 'DIR/{id}', 'DIR/{odd}'],"
                        + " nodes: {n1: {odd: '" + odd + "'}, n2: {odd: b}, n3: {odd: c}}")) {
            inject(faults, "kill n1");
            assertEquals(Set.of("n1", odd), files());
        }
        assertEquals(Set.of(), files(), "the watchdog passes it on unchanged");
    }

    @Test
    void aCommandWithoutEffectIsAFailure() {
        try (ExternalFaults faults = faults("kill: ['true', '{id}'], start: ['true'], timeout: 1s")) {
            assertFails("'kill' (f.yaml:1) exited with 0, but n1 still responds", () -> inject(faults, "kill n1"));
        }
    }

    @Test
    void aCommandThatFailsIsUndoneAllTheSame() throws Exception {
        String kill = "kill: [sh, -c, 'touch \"$0\"; echo denied; exit 7', 'DIR/{id}'], start: [rm, 'DIR/{id}']";
        try (ExternalFaults faults = faults(kill)) {
            Effect effect = faults.effect(Fault.parse("kill n1"));
            assertFails("exited with 7: denied", effect::install);
            effect.undo();
            assertEquals(Set.of(), files());
        }
    }

    @Test
    void aCommandThatHangsIsKilled() {
        try (ExternalFaults faults = faults("kill: [sh, -c, 'sleep 600', '{id}'], start: ['true'], timeout: 200ms")) {
            assertFails("did not exit within 200ms", () -> inject(faults, "kill n1"));
        }
    }

    @Test
    void anUndoingWithoutEffectWarnsOfTheFault() throws Exception {
        try (ExternalFaults faults = faults("pause: [touch, 'DIR/{id}'], resume: ['true'], timeout: 1s")) {
            assertFails(
                    "n2 does not respond after 1s; the fault may still be active", inject(faults, "pause n2")::undo);
        }
    }

    @Test
    void aNodeIsCheckedOnceItHasAMajorityAgain() throws Exception {
        try (ExternalFaults faults = faults(KILL)) {
            Effect first = inject(faults, "kill n1");
            Effect others = inject(faults, "kill all");
            assertEquals(List.of("n2", "n3"), others.nodes());
            first.undo();
            assertEquals(Set.of("n1"), faults.owedNodes.keySet());
            others.undo();
            assertEquals(Set.of(), faults.owedNodes.keySet());
            assertEquals(Set.of(), files());
        }
    }

    @Test
    void healingEverythingRestoresTheCutsOfOtherFaults() throws Exception {
        try (ExternalFaults faults = faults("partition: [touch, 'DIR/{peer-id}-{id}'],"
                + " heal: [find, 'DIR', -type, f, -delete], reaches: [test, '!', -e, 'DIR/{id}-{peer-id}']")) {
            Effect first = inject(faults, "cut n1>n2");
            Effect second = inject(faults, "isolate n3");
            second.undo();
            assertEquals(Set.of("n1-n2"), files());
            first.undo();
            assertEquals(Set.of(), files());
        }
    }

    @Test
    void aPartitionThatDataCrossesIsAFailure() {
        try (ExternalFaults faults = faults("partition: ['true', '{id}'], heal: ['true'], timeout: 1s")) {
            assertFails("still carry data", () -> inject(faults, "isolate n1"));
        }
    }

    @Test
    @TakesLong
    void aPartitionIsSeenByAValueThatDoesNotCrossIt() throws Exception {
        try (ExternalFaults faults = faults("partition: [touch, 'DIR/{id}'], heal: [rm, 'DIR/{id}']")) {
            Effect effect = inject(faults, "isolate n1");
            assertEquals(Set.of("n1"), files());
            effect.undo();
            assertEquals(Set.of(), files());
        }
    }

    private static Effect inject(ExternalFaults faults, String line) throws IOException, CannotInjectException {
        Effect effect = faults.effect(Fault.parse(line));
        effect.install();
        assertTrue(effect.installed().proven());
        return effect;
    }

    private static void assertFails(String words, Executable action) {
        String message = String.valueOf(assertThrows(IOException.class, action).getMessage());
        assertTrue(message.contains(words), message);
    }

    private Set<String> files() {
        return Set.of(Objects.requireNonNull(directory.toFile().list()));
    }

    private ExternalFaults faults(String commands) {
        Map<String, InetSocketAddress> addresses = new TreeMap<>();
        NODES.forEach(node -> addresses.put(node, InetSocketAddress.createUnresolved(node, 1)));
        YamlMap file = YamlMap.parse("f.yaml", "faults: {" + commands.replace("DIR", directory.toString()) + "}");
        return new ExternalFaults(FaultCommandReader.read(file, new Endpoints(addresses, "http", "")), new Store());
    }

    private final class Store implements ClusterObserver.Store {
        private final Map<String, String> values = new HashMap<>();

        @Override
        public boolean responds(String node) {
            return !Files.exists(directory.resolve(node));
        }

        @Override
        public boolean isUp(String node) {
            return responds(node);
        }

        @Override
        public List<ReadMode> readModes() {
            return ReadMode.ofNames(Set.of("stale"));
        }

        @Override
        public SystemClient probe(String node, Duration timeout) {
            return new SystemClient() {
                @Override
                public Reply execute(Request request) {
                    if (request instanceof Request.Write write) {
                        NODES.stream()
                                .filter(other -> responds(other) == responds(node))
                                .forEach(other -> values.put(other, write.value()));
                    }
                    return Reply.ok(values.get(node), -1, node);
                }

                @Override
                public void close() {}
            };
        }
    }
}
