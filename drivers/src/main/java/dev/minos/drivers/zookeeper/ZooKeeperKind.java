package dev.minos.drivers.zookeeper;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.ModeReader;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.Routing;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.drivers.zookeeper.ZooKeeperDriver.Barrier;
import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.common.PathUtils;

/** {@code driver: zookeeper}. */
public final class ZooKeeperKind {
    public static final DriverKind KIND = new DriverKind(
            "zookeeper",
            List.of("parent", "auth", "requests", "errors"),
            List.of(Port.client("client"), Port.peer("quorum"), Port.peer("election")),
            ZooKeeperKind::read);

    private ZooKeeperKind() {}

    private static Driver read(YamlMap file, NodeShape node) {
        YamlMap requests = file.map("requests").allowing(List.of("read"));
        YamlMap modes = requests.map("read");
        if (modes.keys().isEmpty() || modes.has("before")) {
            throw requests.mistake("read", "'read' needs at least one read mode, such as 'stale: {before: nothing}'.");
        }
        List<String> keys = Fields.concat(List.of("before"), ModeReader.KEYS);
        Map<String, Barrier> barriers = Fields.named(
                requests,
                "read",
                mode -> Fields.word(modes.map(mode).allowing(keys), "before", Barrier.values(), Barrier::text, null));
        return new ZooKeeperDriver(
                ModeReader.modes(modes),
                Routing.read(modes),
                barriers,
                parent(file),
                Fields.named(file, "auth", scheme -> file.map("auth").text(scheme)),
                errors(file),
                file.location("requests"));
    }

    private static String parent(YamlMap file) {
        String parent = file.has("parent") ? file.text("parent") : "/";
        try {
            PathUtils.validatePath(parent);
            return parent;
        } catch (IllegalArgumentException e) {
            throw file.mistake("parent", "'" + parent + "' is not the path of a znode, such as /tests.");
        }
    }

    private static ZooKeeperErrors errors(YamlMap file) {
        Map<Code, Exchange.Rule> rules = new EnumMap<>(Code.class);
        Code[] codes =
                Arrays.stream(Code.values()).filter(code -> code != Code.OK).toArray(Code[]::new);
        for (YamlMap rule : file.has("errors") ? file.maps("errors") : List.<YamlMap>of()) {
            rule.allowing(List.of("code", "means"));
            Code code = Fields.word(rule, "code", codes, Code::name, null);
            String[] meanings = {ZooKeeperErrors.FAIL, ZooKeeperErrors.UNKNOWN};
            String means = Fields.word(rule, "means", meanings, Function.identity(), null);
            if (ZooKeeperErrors.isFixed(code)) {
                throw rule.mistake(
                        "code",
                        "The meaning of " + code + " cannot be changed: "
                                + (ZooKeeperErrors.isSilence(code)
                                        ? "a write without a response may have taken effect."
                                        : "requests are built on it."));
            }
            rules.putIfAbsent(
                    code,
                    new Exchange.Rule(rule.location("means"), "{code: " + code + ", means: " + means + "}", means));
        }
        return new ZooKeeperErrors(rules);
    }
}
