package dev.minos.drivers.redis;

import dev.minos.drivers.driver.Driver;
import dev.minos.drivers.driver.DriverKind;
import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.redis.RedisDriver.Primary;
import dev.minos.system.Port;
import dev.minos.yaml.YamlMap;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** {@code driver: redis}. */
public final class RedisKind {
    private static final String SENTINEL = "sentinel";

    public static final DriverKind KIND = new DriverKind(
            "redis",
            List.of("connect", "primary", SENTINEL, "join", "setup", "requests", "errors"),
            List.of(Port.client("redis")),
            RedisKind::read);

    private RedisKind() {}

    private static Driver read(YamlMap file, NodeShape node) {
        Primary primary = Fields.word(
                file,
                "primary",
                Primary.values(),
                one -> one.name().toLowerCase(Locale.ROOT),
                file.has(SENTINEL) ? Primary.SENTINEL : Primary.ROLE);
        if (file.has(SENTINEL) && primary != Primary.SENTINEL) {
            throw file.mistake("primary", "With 'sentinel', the primary is found by Sentinel: remove 'primary'.");
        }
        return new RedisDriver(
                greeting(file),
                primary,
                primary == Primary.SENTINEL ? sentinel(file, node) : null,
                Commands.read(file, "join", node.placeholders()),
                Commands.read(file, "setup", node.placeholders()),
                RedisRequests.read(file.map("requests")),
                errors(file),
                file.location("connect"));
    }

    /** Taken literally, as a password may contain braces. */
    private static List<RedisCommand> greeting(YamlMap yaml) {
        return Commands.literal(yaml, "connect");
    }

    private static RedisDriver.Sentinel sentinel(YamlMap file, NodeShape node) {
        YamlMap yaml = file.map(SENTINEL);
        if (!file.has("endpoints")) {
            yaml.allowing(List.of("name", "port", "connect"));
            if (!yaml.has("port")) {
                throw file.mistake(SENTINEL, "'sentinel' needs 'port': the name of Sentinel's port under 'ports'.");
            }
            return new RedisDriver.Sentinel(yaml.textOrNull("name"), node.port(yaml), Map.of(), greeting(yaml));
        }
        yaml.allowing(List.of("name", "endpoints", "connect"));
        List<String> nodes = List.copyOf(file.map("endpoints").keys());
        YamlMap endpoints = yaml.map("endpoints").allowing(nodes);
        Map<String, InetSocketAddress> addresses =
                Fields.named(file, "endpoints", name -> Fields.address(endpoints, name));
        return new RedisDriver.Sentinel(yaml.textOrNull("name"), SENTINEL, addresses, greeting(yaml));
    }

    private static RedisErrors errors(YamlMap file) {
        List<RedisErrors.Rule> rules = new ArrayList<>();
        for (YamlMap rule : file.has("errors") ? file.maps("errors") : List.<YamlMap>of()) {
            rule.allowing(List.of("contains", "means"));
            if (rule.text("contains").isBlank()) {
                throw rule.mistake("contains", "'contains' is empty, so the rule would match every error.");
            }
            String[] meanings = {RedisErrors.FAIL, RedisErrors.UNKNOWN};
            rules.add(new RedisErrors.Rule(
                    rule.text("contains"),
                    Fields.word(rule, "means", meanings, Function.identity(), null),
                    rule.location("means")));
        }
        return new RedisErrors(rules);
    }
}
