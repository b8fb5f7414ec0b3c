package dev.minos.drivers.zookeeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Endpoints;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.system.NodeStatus;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.common.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ZooKeeperDriverTest {
    private static final String GOOD = """
            parent: /tests
            requests:
              read:
                stale: {before: nothing}
            errors: [{code: THROTTLEDOP, means: fail}, {code: NOAUTH, means: unknown}]
            """;

    static ZooKeeperDriver read(String text) {
        DriverKind kind = ZooKeeperKind.KIND;
        return (ZooKeeperDriver) kind.read(YamlMap.parse("t.yaml", text), new NodeShape(kind.ports(), List.of()));
    }

    @Test
    void onlyTheListedCodesAreDefiniteFailures() {
        ZooKeeperErrors errors = new ZooKeeperErrors(Map.of());
        assertEquals(
                Set.of(
                        Code.NONODE,
                        Code.NODEEXISTS,
                        Code.BADVERSION,
                        Code.NOAUTH,
                        Code.INVALIDACL,
                        Code.NOTEMPTY,
                        Code.BADARGUMENTS,
                        Code.NOTREADONLY,
                        Code.QUOTAEXCEEDED),
                Arrays.stream(Code.values()).filter(errors::hadNoEffect).collect(Collectors.toSet()));
    }

    @Test
    void theRulesOfTheFileComeFirst() {
        assertTrue(read(GOOD).errors().hadNoEffect(Code.THROTTLEDOP));
        assertFalse(read(GOOD).errors().hadNoEffect(Code.NOAUTH));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '^', quoteCharacter = '`', textBlock = """
                    /tests          ^ tests/         ^ 1 ^ 'tests/' is not the path of a znode
                    nothing         ^ synch          ^ 4 ^ Did you mean 'sync'?
                    before: nothing ^ role: other    ^ 4 ^ 'before' is missing.
                    stale           ^ plain          ^ 4 ^ needs a 'guarantee'
                    THROTTLEDOP     ^ THROTTLED      ^ 5 ^ Did you mean 'THROTTLEDOP'?
                    THROTTLEDOP     ^ CONNECTIONLOSS ^ 5 ^ may have taken effect
                    NOAUTH          ^ BADVERSION     ^ 5 ^ cannot be changed
                    """)
    void mistakesAreReportedWithTheirLine(String right, String wrong, int line, String sentence) {
        String message = String.valueOf(assertThrows(FileMistakeException.class, () -> read(GOOD.replace(right, wrong)))
                .getMessage());
        assertTrue(message.startsWith("t.yaml:" + line + ": ") && message.contains(sentence), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "a/b", "../guard-1", "a b+c%20", "\0\n", "é😀"})
    void everyKeyIsOneValidChildOfTheRoot(String key) {
        Layout layout = Layout.under("/", "");
        String path = layout.path(key);
        PathUtils.validatePath(path);
        assertEquals("/minos".length(), path.lastIndexOf('/'));
        assertEquals(key, layout.key(path.substring("/minos/".length())));
        assertTrue(layout.skeleton().contains(layout.guard(key)));
        assertNull(layout.key(layout.guard(key).substring("/minos/".length())));
    }

    @Test
    void followersFollowTheLeaderOfTheHighestEpoch() throws IOException {
        ZooKeeperStatus status = new ZooKeeperStatus(
                new Endpoints(Map.of("n1", InetSocketAddress.createUnresolved("one", 1)), "client", ""));
        assertEquals(
                new NodeStatus("n1", "leader", "n1", 1, 0x100000005L, 0x100000005L, true),
                status.understood("n1", "Outstanding: 0\nZxid: 0x100000005\nMode: leader\n"));
        status.understood("n2", "Zxid: 0x200000000\nMode: leader\n");
        assertEquals(
                "n2",
                status.understood("n3", "Zxid: 0x100000005\nMode: follower\n").leader());
        assertFalse(status.understood("n1", "This ZooKeeper instance is not currently serving requests\n")
                .ready());
        assertTrue(status.explain(List.of("n1")).contains("Check its 'myid' file"));
        assertThrows(IOException.class, () -> status.understood("n1", "HTTP/1.1 400 Bad Request"));
    }
}
