package dev.minos.drivers.external;

import dev.minos.drivers.driver.Template;
import dev.minos.drivers.launch.Checks;
import dev.minos.drivers.launch.Placeholders;
import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import dev.minos.fault.Link;
import dev.minos.fault.ProcessFault;
import dev.minos.fault.internal.language.Grudges;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Trouble;
import dev.minos.system.internal.spi.UnbreakableCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands under {@code faults}, and the faults that they make possible.
 *
 * @param values each node's placeholders, in the order of the nodes
 * @param timeout for each command, and again for its effect to show
 */
public record FaultCommands(
        Map<Action, Checks.Check> commands, Map<String, Map<String, String>> values, Duration timeout) {
    public static final FaultCommands NONE = new FaultCommands(Map.of(), Map.of(), Duration.ZERO);

    static final String PEER = "peer-";
    private static final int DRAWS = 100;

    /** What a command does. */
    public enum Action {
        KILL,
        START,
        PAUSE,
        RESUME,
        PARTITION,
        HEAL,
        REACHES;

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The command that this one needs; for a fault, the one that undoes it. */
        Action partner() {
            return switch (this) {
                case KILL -> START;
                case START -> KILL;
                case PAUSE -> RESUME;
                case RESUME -> PAUSE;
                case PARTITION -> HEAL;
                case HEAL, REACHES -> PARTITION;
            };
        }
    }

    public boolean isEmpty() {
        return commands.isEmpty();
    }

    /** The programs that must be on this machine. */
    public List<String> programs() {
        return commands.keySet().stream()
                .flatMap(action -> nodes().stream()
                        .map(node -> command(action, node, node).words().get(0)))
                .distinct()
                .toList();
    }

    /** Why the commands cannot inject a fault, as the rest of a sentence about it; null if they can. */
    public @Nullable String obstacle(Fault fault) {
        if (isEmpty()) {
            return "needs commands under 'faults'";
        }
        SortedSet<Link> links;
        try {
            Fault resolved = example(fault);
            Action action = action(resolved);
            if (action == null) {
                return "cannot be injected into an external cluster";
            }
            if (!has(action)) {
                return "needs the commands '" + action.key() + "' and '"
                        + action.partner().key() + "' under 'faults'";
            }
            if (action != Action.PARTITION) {
                return null;
            }
            links = links(resolved);
        } catch (CannotInjectException e) {
            return "does not apply to these endpoints: " + e.getMessage();
        }
        if (!namesPeer(Action.PARTITION) && !isIsolation(links)) {
            return "needs a 'partition' command that names a peer; this one isolates a node from all others";
        }
        return has(Action.REACHES) || isBetweenGroups(links) ? null : "can be verified only with a 'reaches' command";
    }

    /** One of the faults that an intent can become. Aliases are drawn again if, say, both ends of a link are the same. */
    private Fault example(Fault intent) throws CannotInjectException {
        Random random = new Random(0);
        List<String> nodes = nodes();
        Scope scope = new Scope(nodes, () -> "n1", random, alias -> nodes.get(random.nextInt(nodes.size())));
        for (int i = 1; ; i++) {
            try {
                return intent.resolve(scope);
            } catch (CannotInjectException e) {
                if (i == DRAWS) {
                    throw e;
                }
            }
        }
    }

    /** The command that injects a resolved fault; null if there can be none. */
    static @Nullable Action action(Fault fault) {
        if (fault instanceof ProcessFault process) {
            return switch (process.verb()) {
                case KILL, RESTART -> Action.KILL;
                case PAUSE -> Action.PAUSE;
                case STOP, ROLL, WIPE, UPGRADE, DOWNGRADE -> null;
            };
        }
        return Fault.cutsLinks(fault.line()) ? Action.PARTITION : null;
    }

    /** The links that a resolved fault cuts. */
    SortedSet<Link> links(Fault fault) throws CannotInjectException {
        return fault.on(new UnbreakableCluster(nodes(), "only its links are asked for") {
                    @Override
                    public boolean bears(Trouble trouble) {
                        return true;
                    }
                })
                .links();
    }

    private List<String> isolated(Set<Link> links) {
        return nodes().stream()
                .filter(node -> links.containsAll(Grudges.isolate(nodes(), node)))
                .toList();
    }

    private boolean isIsolation(Set<Link> links) {
        List<String> isolated = isolated(links);
        return links.stream().allMatch(link -> isolated.contains(link.from()) || isolated.contains(link.to()));
    }

    /** Whether data has no way around any of the links. */
    private boolean isBetweenGroups(Set<Link> links) {
        return links.stream()
                .allMatch(link -> links.contains(link.reversed())
                        && nodes().stream()
                                .filter(via -> !via.equals(link.from()) && !via.equals(link.to()))
                                .allMatch(via -> links.contains(new Link(link.from(), via))
                                        || links.contains(new Link(via, link.to()))));
    }

    /** One run of a command that injects a fault, and the command that undoes it. */
    record Change(Command apply, Command undo) {}

    Change change(Action action, String node, String peer) {
        return new Change(command(action, node, peer), command(action.partner(), node, peer));
    }

    /** The receiver of a link drops what its peer sends. Without a peer, the command isolates a node. */
    List<Change> cuts(Set<Link> links) {
        Stream<Change> changes = namesPeer(Action.PARTITION)
                ? links.stream().map(link -> change(Action.PARTITION, link.to(), link.from()))
                : isolated(links).stream().map(node -> change(Action.PARTITION, node, node));
        return changes.distinct().toList();
    }

    Command command(Action action, String node, String peer) {
        Map<String, String> filling = new HashMap<>(Objects.requireNonNull(values.get(node)));
        Objects.requireNonNull(values.get(peer)).forEach((name, value) -> filling.put(PEER + name, value));
        filling.put("here", Placeholders.HERE);
        Checks.Check given = Objects.requireNonNull(commands.get(action));
        return new Command(given.key(), given.location(), Template.fill(given.command(), filling), timeout);
    }

    boolean has(Action action) {
        return commands.containsKey(action);
    }

    boolean namesPeer(Action action) {
        Checks.Check given = commands.get(action);
        return given != null
                && Template.names(given.command().stream()).stream().anyMatch(name -> name.startsWith(PEER));
    }

    List<String> nodes() {
        return List.copyOf(values.keySet());
    }
}
