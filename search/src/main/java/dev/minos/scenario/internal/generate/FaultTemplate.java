package dev.minos.scenario.internal.generate;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A fault with placeholders for its nodes and quantities.
 *
 * @param weight its share within its family
 * @param leastNodes the smallest cluster in which it is drawn
 */
public record FaultTemplate(String text, Effect effect, double weight, int leastNodes) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final long LONGEST_RAMP_MILLIS = 30_000;

    /** What a fault does to the cluster, which decides how long it lasts and which events can follow. */
    public enum Effect {
        /** Cuts off or stops a minority. */
        REMOVES,
        REMOVES_QUORUM,
        /** The same, and the nodes restart. */
        CRASHES,
        CRASHES_QUORUM,
        /** Every node goes on, but worse. Such a fault widens the windows in which another one can strike. */
        DEGRADES,
        /** Done once it is injected. */
        INSTANT;

        FaultTemplate of(double weight, int leastNodes, String text) {
            return new FaultTemplate(text, this, weight, leastNodes);
        }

        boolean leavesQuorum() {
            return this != REMOVES_QUORUM && this != CRASHES_QUORUM;
        }

        boolean restarts() {
            return this == CRASHES || this == CRASHES_QUORUM;
        }
    }

    /** One instance, to ask whether a system or a machine supports the fault. */
    public Fault sample(String node, String other) {
        return Fault.parse(line(node, other, 1000, new Choices()));
    }

    public Set<Need> needs() {
        return sample("n1", "n2").needs();
    }

    /** The first word of the fault, such as {@code isolate}. */
    public String verb() {
        return text.substring(0, text.indexOf(' '));
    }

    boolean removesOne() {
        return text.matches("(isolate|kill|pause) \\{node}");
    }

    /** @param failover in milliseconds; delays are fractions of it */
    String line(String node, String other, long failover, Choices choices) {
        long delay = choices.between(20, Math.max(100, Math.min(failover, Generator.LONGEST_SCALE_MILLIS) * 0.4));
        UnaryOperator<String> value = name -> switch (name) {
            case "node" -> node;
            case "other" -> other;
            case "tick" -> choices.between(10, 80) + "ms";
            case "delay" -> delay + "ms";
            case "jitter" -> delay / 2 + "ms";
            case "long" -> Math.min(LONGEST_RAMP_MILLIS, choices.between(failover * 1.0, failover * 2.5)) + "ms";
            case "share" -> choices.between(5, 30) + "%";
            case "sign" -> choices.any(List.of("+", "-"));
            case "offset" -> choices.any(List.of("+", "-")) + choices.between(1, 7200) + "s";
            default -> throw new IllegalArgumentException("unknown placeholder in " + text);
        };
        return PLACEHOLDER.matcher(text).replaceAll(match -> value.apply(match.group(1)));
    }
}
