package dev.minos.drivers.admin;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.driver.NodeShape;
import dev.minos.drivers.driver.Template;
import dev.minos.drivers.file.LaunchReader;
import dev.minos.drivers.http.HttpStep;
import dev.minos.drivers.launch.Checks;
import dev.minos.fault.AdminFault;
import dev.minos.fault.internal.language.Target.Role;
import dev.minos.system.Capability;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry under {@code operations}.
 *
 * @param fault aimed at the role that its node must have; at {@code one} if any will do
 * @param timeout for the action, and again for {@code verify}, for {@code undo} and for the node to serve again
 */
public record Operation(
        AdminFault fault,
        Step action,
        @Nullable Step verify,
        @Nullable Step undo,
        boolean movesLeader,
        boolean worksInCompose,
        Duration timeout) {
    public static final String KEY = "operations";
    public static final List<String> OWN_KEYS = List.of("at", "verify", "undo", "new-leader", "compose", "timeout");

    static final String LEADER = "leader-";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A command or a request. */
    record Step(Checks.@Nullable Check command, @Nullable HttpStep request, boolean toLeader) {
        boolean needsLeader() {
            Set<String> names = command != null
                    ? Template.names(command.command().stream())
                    : request == null ? Set.of() : request.request().names();
            return toLeader || names.stream().anyMatch(name -> name.startsWith(LEADER));
        }
    }

    /** By name, in the file's order. */
    public static Map<String, Operation> read(YamlMap file, NodeShape node, Set<Capability> capabilities) {
        if (file.has(KEY) && file.has("endpoints")) {
            throw file.mistake(KEY, "'operations' applies to nodes that Minos starts, not to an external cluster.");
        }
        List<String> ofLeader =
                node.placeholders().stream().map(name -> LEADER + name).toList();
        NodeShape both = new NodeShape(node.ports(), Fields.concat(node.placeholders(), ofLeader));
        return Fields.named(file, KEY, name -> {
            Operation operation = read(file, name, both);
            if (operation.needsLeader() && !capabilities.contains(Capability.LEADER)) {
                throw file.map(KEY)
                        .mistake(name, "'" + name + "' refers to the leader, which this file does not find.");
            }
            return operation;
        });
    }

    private static Operation read(YamlMap file, String name, NodeShape node) {
        YamlMap all = file.map(KEY);
        YamlMap yaml = all.map(name);
        Step action = step(file, yaml, node, OWN_KEYS, false);
        Duration timeout = yaml.duration("timeout", TIMEOUT);
        if (timeout.isZero()) {
            throw yaml.mistake("timeout", "'timeout' must be greater than zero.");
        }
        Role at = Fields.word(yaml, "at", new Role[] {Role.LEADER, Role.FOLLOWER}, Role::text, Role.ONE);
        try {
            return new Operation(
                    new AdminFault(name, at),
                    action,
                    yaml.has("verify") ? step(file, yaml.map("verify"), node, List.of(), true) : null,
                    yaml.has("undo") ? step(file, yaml.map("undo"), node, List.of(), false) : null,
                    yaml.has("new-leader") && yaml.truth("new-leader"),
                    !yaml.has("compose") || yaml.truth("compose"),
                    timeout);
        } catch (IllegalArgumentException e) {
            throw all.mistake(name, e.getMessage() + ".");
        }
    }

    private static Step step(YamlMap file, YamlMap yaml, NodeShape node, List<String> more, boolean isCheck) {
        if (yaml.has("command")) {
            yaml.allowing(Fields.concat(List.of("command"), more));
            List<Template> words = LaunchReader.command(yaml, "command", node.placeholders());
            return new Step(new Checks.Check("command", words, yaml.location("command")), null, false);
        }
        yaml.allowing(Fields.concat(HttpStep.KEYS, Fields.concat(List.of("to", "command"), more)));
        if (Stream.of("get", "put", "post", "delete").noneMatch(yaml::has)) {
            throw yaml.mistake("command", "Give 'command', or a request with one of get, put, post or delete.");
        }
        String to = Fields.word(yaml, "to", new String[] {"node", "leader"}, word -> word, "node");
        return new Step(null, HttpStep.read(file, yaml, node, isCheck), to.equals("leader"));
    }

    public List<Checks.Check> commands() {
        return Stream.of(action, verify, undo)
                .flatMap(step -> Stream.ofNullable(step == null ? null : step.command()))
                .toList();
    }

    private boolean needsLeader() {
        return movesLeader
                || fault.target() != Role.ONE
                || Stream.of(action, verify, undo).anyMatch(step -> step != null && step.needsLeader());
    }
}
