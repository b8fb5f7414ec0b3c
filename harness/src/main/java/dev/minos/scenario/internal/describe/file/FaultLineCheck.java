package dev.minos.scenario.internal.describe.file;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import dev.minos.fault.NoSuchNodeException;
import dev.minos.fault.Split;
import dev.minos.fault.internal.language.Alias;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Scope;
import dev.minos.fault.internal.language.Target;
import dev.minos.yaml.internal.Suggestion;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the mistakes in the line of a fault. */
public final class FaultLineCheck {
    /**
     * How often a fault is tried, since it may depend on who leads and on what is drawn whether the fault can ever be
     * injected.
     */
    private static final int TRIES = 50;

    private FaultLineCheck() {}

    /** Returns one sentence about why the line is no fault, or null. */
    public static @Nullable String problem(String line) {
        String verb = FaultKind.verbOf(line);
        if (!Fault.VERBS.contains(verb)) {
            return "There is no fault '" + verb + "'." + Suggestion.of(verb, Fault.VERBS);
        }
        try {
            Fault.parse(line);
            return null;
        } catch (IllegalArgumentException e) {
            return "Invalid fault: " + e.getMessage() + ".";
        }
    }

    /** Returns one sentence about why the line can never be done to a cluster of so many nodes, or null. */
    public static @Nullable String problem(String line, int nodes) {
        String problem = problem(line);
        if (problem != null) {
            return problem;
        }
        Fault fault = Fault.parse(line);
        List<String> names =
                IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
        String reason = "";
        for (int i = 0; i < TRIES; i++) {
            String leader = names.get(i % nodes);
            try {
                fault.resolve(new Scope(names, () -> leader, new Random(i), standIns(names, leader, i)));
                return null;
            } catch (NoSuchNodeException e) {
                return "'" + line + "' refers to " + e.node() + ", but the nodes are n1 to n" + nodes + "."
                        + role(e.node(), fault);
            } catch (CannotInjectException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        return "'" + line + "' cannot be applied to " + nodes + " nodes: " + reason + ".";
    }

    /** Returns one possible meaning of each alias; the seed chooses those that depend on the run. */
    private static Function<String, @Nullable String> standIns(List<String> nodes, String leader, long seed) {
        Map<String, String> aliases = new HashMap<>(Map.of(Alias.FIRST_LEADER, leader));
        nodes.stream()
                .filter(node -> !node.equals(leader))
                .forEach(node -> aliases.put(Alias.follower(aliases.size()), node));
        SplittableRandom random = new SplittableRandom(seed);
        for (String alias : List.of(Alias.IT, Alias.PREVIOUS_LEADER, Alias.LAST_RESTARTED, Alias.BUSIEST, Alias.NEXT)) {
            aliases.put(alias, nodes.get(random.nextInt(nodes.size())));
        }
        List<String> others = nodes.stream()
                .filter(node -> !node.equals(aliases.get(Alias.IT)))
                .toList();
        for (int i = 0; i < others.size(); i++) {
            aliases.put(Alias.other(i + 1), others.get(i));
        }
        return aliases::get;
    }

    /** Returns a suggestion of what was meant by a word that looks like no node's name. */
    private static String role(String word, Fault fault) {
        if (word.matches("n\\d*")) {
            return "";
        }
        Stream<String> roles = Stream.concat(
                Arrays.stream(Target.Role.values()).map(Target.Role::text),
                Stream.of(
                        Alias.OTHERS,
                        Alias.other(1),
                        Alias.PREVIOUS_LEADER,
                        Alias.LAST_RESTARTED,
                        Alias.BUSIEST,
                        Alias.NEXT,
                        Alias.FIRST_LEADER,
                        Alias.follower(1)));
        Stream<String> shapes = FaultKind.of(fault) == FaultKind.PARTITION
                ? Arrays.stream(Split.Shape.values()).map(Split.Shape::text)
                : Stream.of();
        return Suggestion.of(word, Stream.concat(roles, shapes).toList());
    }
}
