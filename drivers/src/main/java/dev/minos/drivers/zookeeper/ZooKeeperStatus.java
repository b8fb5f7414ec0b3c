package dev.minos.drivers.zookeeper;

import dev.minos.drivers.driver.HttpExchange;
import dev.minos.drivers.driver.Nodes;
import dev.minos.drivers.preflight.Excerpt;
import dev.minos.system.NodeStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks servers for their state with {@code srvr}, the one four-letter command that is enabled by default. A follower does
 * not name its leader there, so it is taken to follow the leader of the highest epoch. Thread-safe.
 */
final class ZooKeeperStatus {
    private static final int PATIENCE_MILLIS = 800;
    private static final int MAX_BYTES = 4096;
    private static final Pattern MODE = Pattern.compile("(?m)^Mode: (leader|standalone|follower|observer|read-only)$");
    private static final Pattern ZXID = Pattern.compile("(?m)^Zxid: 0x([0-9a-f]{1,15})$");
    private static final String NO_QUORUM = "not currently serving";

    private final Nodes nodes;
    /** The epochs of the nodes whose latest status said that they lead. */
    private final Map<String, Long> leaders = new ConcurrentHashMap<>();

    private final Map<String, String> findings = new ConcurrentHashMap<>();

    ZooKeeperStatus(Nodes nodes) {
        this.nodes = nodes;
    }

    NodeStatus ask(String node) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(nodes.address(node), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
            return understood(node, new String(socket.getInputStream().readNBytes(MAX_BYTES), StandardCharsets.UTF_8));
        } catch (IOException e) {
            String reason = HttpExchange.reason(e);
            leaders.remove(node);
            findings.put(node, reason);
            throw new IOException(reason, e);
        }
    }

    NodeStatus understood(String node, String response) throws IOException {
        Matcher mode = MODE.matcher(response);
        if (!mode.find()) {
            if (!response.contains(NO_QUORUM)) {
                throw new IOException(
                        "the response to 'srvr' has no mode: " + Excerpt.ofResponse(-1, response.strip()));
            }
            leaders.remove(node);
            findings.put(node, NO_QUORUM);
            return new NodeStatus(node, "candidate", null, 0, 0, 0, false);
        }
        Matcher hex = ZXID.matcher(response);
        long zxid = hex.find() ? Long.parseLong(hex.group(1), 16) : 0;
        long epoch = zxid >>> Integer.SIZE;
        String role = switch (mode.group(1)) {
            case "leader", "standalone" -> "leader";
            case "follower" -> "follower";
            case "observer" -> "listener";
            default -> "candidate";
        };
        findings.put(node, mode.group(1));
        if (role.equals("leader")) {
            leaders.put(node, epoch);
            return new NodeStatus(node, role, node, epoch, zxid, zxid, true);
        }
        leaders.remove(node);
        boolean follows = !role.equals("candidate");
        return new NodeStatus(node, role, follows ? leader() : null, epoch, zxid, zxid, follows);
    }

    private @Nullable String leader() {
        return leaders.entrySet().stream()
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    String explain(List<String> started) {
        String lines = started.stream()
                .filter(findings::containsKey)
                .map(node -> {
                    InetSocketAddress address = nodes.address(node);
                    return "\n" + node + " at " + address.getHostString() + ":" + address.getPort() + ": "
                            + findings.get(node);
                })
                .collect(Collectors.joining());
        if (findings.containsValue(NO_QUORUM)) {
            return lines + "\nA server serves once it is in a quorum. Check its 'myid' file and the 'server.N' lines.";
        }
        return started.size() > 1 && findings.containsValue("standalone")
                ? lines + "\nA standalone server is in no ensemble. Its configuration needs 'server.N' lines."
                : lines;
    }
}
