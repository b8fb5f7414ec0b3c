package dev.minos.drivers.driver;

import dev.minos.system.ReadMode;
import dev.minos.system.Request;
import dev.minos.yaml.YamlMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which requests go to the primary instead of the client's own node.
 *
 * @param writes whether those that change data do
 * @param modes the read modes that do
 * @param declaration the first mode with {@code at: primary}, or else all modes; null for {@link #NONE}
 */
public record Routing(
        boolean writes, Set<String> modes, @Nullable YamlMap declaration) {
    public static final String KEY = "at";
    public static final Routing NONE = new Routing(false, Set.of(), null);

    private static final String PRIMARY = "primary";
    private static final String NODE = "node";

    public Routing {
        modes = Set.copyOf(modes);
    }

    /** For a driver whose clients stay at their nodes, unless a mode says {@code at: primary}. Writes then follow it. */
    public static Routing read(YamlMap modes) {
        List<String> routed = atPrimary(modes, name -> false);
        return routed.isEmpty() ? NONE : new Routing(true, Set.copyOf(routed), modes.map(routed.get(0)));
    }

    /** For a driver that sends everything to the primary, except {@code node-local} reads and those {@code at: node}. */
    public static Routing primaryByDefault(YamlMap modes) {
        Set<String> local = ModeReader.modes(modes).stream()
                .filter(mode -> mode.role() == ReadMode.Role.NODE_LOCAL)
                .map(ReadMode::name)
                .collect(Collectors.toSet());
        return new Routing(true, Set.copyOf(atPrimary(modes, name -> !local.contains(name))), modes);
    }

    private static List<String> atPrimary(YamlMap modes, Predicate<String> byDefault) {
        String[] places = {PRIMARY, NODE};
        return modes.keys().stream()
                .filter(name -> Fields.word(
                                modes.map(name),
                                KEY,
                                places,
                                Function.identity(),
                                byDefault.test(name) ? PRIMARY : NODE)
                        .equals(PRIMARY))
                .toList();
    }

    String location() {
        return declaration == null ? "" : declaration.location(KEY);
    }

    boolean isForPrimary(Request request) {
        return request.changes() || request.mode() == null ? writes : modes.contains(request.mode());
    }
}
