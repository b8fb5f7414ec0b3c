package dev.minos.fault.internal.language;

import dev.minos.fault.CannotInjectException;
import dev.minos.fault.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Words that may stand wherever a node's name may, and that the course of a run gives their meaning. A node that has
 * such a name keeps it.
 */
public final class Alias {
    /** The node of the event that triggered a step. */
    public static final String IT = "it";
    /** All nodes but {@link #IT}. */
    public static final String OTHERS = "others";
    /** The node that lost the leadership last. */
    public static final String PREVIOUS_LEADER = "previous-leader";

    public static final String LAST_RESTARTED = "last-restarted";
    /** The leader at the start of the fault phase. */
    public static final String FIRST_LEADER = "first-leader";

    /** The node of a Maelstrom program that has lately exchanged the most messages with the others. */
    public static final String BUSIEST = "busiest";

    /** Each node in turn: the first for the first fault that names it, and so on. */
    public static final String NEXT = "next";

    private static final String FOLLOWER = "follower-";

    private static final String OTHER = "other-";

    private Alias() {}

    /**
     * A node other than {@link #IT}, counted from 1. Those that earlier triggers have named come first, the latest
     * first; the rest follow in the cluster's order.
     */
    public static String other(int number) {
        return OTHER + number;
    }

    private static boolean isOther(String word) {
        return word.matches(OTHER + "[1-9]\\d{0,3}");
    }

    /** @param named the nodes of the triggers so far, the latest first */
    public static Map<String, String> ofEvents(List<String> named, List<String> nodes) {
        Map<String, String> aliases = new HashMap<>();
        if (!named.isEmpty()) {
            Stream.concat(named.stream(), nodes.stream())
                    .distinct()
                    .forEach(node -> aliases.put(aliases.isEmpty() ? IT : other(aliases.size()), node));
        }
        return aliases;
    }

    /** The node that was this follower, counted from 1 in the cluster's order, at the start of the fault phase. */
    public static String follower(int number) {
        return FOLLOWER + number;
    }

    /** Whether the word is an alias that is bound once, at the start of the fault phase. */
    public static boolean isFixed(String word) {
        return word.equals(FIRST_LEADER) || word.matches(FOLLOWER + "[1-9]\\d{0,3}");
    }

    /** The aliases among the targets of a fault; none if the line is no fault. */
    public static List<String> in(String line) {
        try {
            return Targets.names(Fault.parse(line)).stream().filter(Alias::is).toList();
        } catch (IllegalArgumentException noFault) {
            return List.of();
        }
    }

    /** Whether the line of a fault refers to the node of an event. */
    public static boolean needsEvent(String line) {
        return in(line).stream().anyMatch(alias -> alias.equals(IT) || alias.equals(OTHERS) || isOther(alias));
    }

    static boolean is(String word) {
        return isFixed(word)
                || isOther(word)
                || List.of(IT, OTHERS, PREVIOUS_LEADER, LAST_RESTARTED, BUSIEST, NEXT)
                        .contains(word);
    }

    static List<String> resolve(String alias, Scope scope) throws CannotInjectException {
        String node = scope.aliases().apply(alias.equals(OTHERS) ? IT : alias);
        if (node == null) {
            throw new CannotInjectException("'" + alias + "' names no node: " + why(alias));
        }
        if (!alias.equals(OTHERS)) {
            return List.of(node);
        }
        if (scope.nodes().size() < 2) {
            throw new CannotInjectException("there is no other node");
        }
        return scope.nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    private static String why(String alias) {
        return switch (alias) {
            case IT, OTHERS -> "no trigger has fired";
            case PREVIOUS_LEADER -> "no leader has been lost in this run";
            case LAST_RESTARTED -> "no node has restarted in this run";
            case BUSIEST -> "this system's messages are not counted";
            default ->
                isOther(alias)
                        ? "no trigger has fired, or there are too few nodes"
                        : "no node had this role when the fault phase began";
        };
    }
}
