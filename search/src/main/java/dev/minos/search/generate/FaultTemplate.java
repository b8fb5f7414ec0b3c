package dev.minos.search.generate;

import dev.minos.fault.Fault;
import dev.minos.fault.Need;
import dev.minos.fault.internal.language.DiskTrouble;
import dev.minos.fault.internal.language.FaultForm;
import dev.minos.fault.internal.language.FaultKind;
import dev.minos.fault.internal.language.Impact;
import dev.minos.fault.internal.language.Mechanism;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A {@link FaultForm} with the traits by which strategies select it.
 *
 * @param leastNodes the smallest cluster in which it is drawn
 */
public record FaultTemplate(FaultKind kind, Shape shape, String text, Effect effect, FaultForm form, int leastNodes) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(.*?)}");
    private static final long LONGEST_RAMP_MILLIS = 30_000;

    /** Which nodes or links a fault hits. */
    public enum Shape {
        NODE("{node}"),
        PAIR("{node},{other}"),
        FROM_NODE("{node}>all"),
        TO_NODE("all>{node}"),
        LINK("{node}>{other}"),
        BOTH_WAYS("{node}<>{other}"),
        ALL_LINKS("all>all"),
        OTHER("");

        private final String text;

        Shape(String text) {
            this.text = text;
        }
    }

    /** What a fault does to the cluster, which decides how long it lasts and which events can follow. */
    public enum Effect {
        /** Cuts off or stops a minority. */
        REMOVES,
        REMOVES_QUORUM,
        /** Stops a minority, whose nodes then restart. */
        CRASHES,
        CRASHES_QUORUM,
        /** Every node goes on, but worse. Such a fault widens the windows in which another one can strike. */
        DEGRADES,
        /** Done once it is injected. */
        INSTANT;

        public static Effect of(FaultKind kind, boolean hitsQuorum) {
            Impact impact = kind.impact();
            Mechanism means = kind.mechanism();
            if (impact == Impact.RESTARTS
                    || means == Mechanism.RAFT_REQUESTS
                    || means == Mechanism.WIPING
                    || kind == FaultKind.REPLACE) {
                return INSTANT;
            } else if (impact == Impact.ENDS || means == Mechanism.FILES) {
                return hitsQuorum ? CRASHES_QUORUM : CRASHES;
            }
            boolean silences =
                    Set.of(FaultKind.RAMP, FaultKind.BLOCK, FaultKind.CRASH).contains(kind);
            boolean degrades = !silences && (impact == Impact.OTHER || impact == Impact.DEGRADES_LINKS);
            return degrades ? DEGRADES : hitsQuorum ? REMOVES_QUORUM : REMOVES;
        }

        public boolean leavesQuorum() {
            return this != REMOVES_QUORUM && this != CRASHES_QUORUM;
        }

        public boolean restarts() {
            return this == CRASHES || this == CRASHES_QUORUM;
        }
    }

    public static List<FaultTemplate> of(FaultKind... kinds) {
        return Stream.of(kinds)
                .flatMap(kind -> FaultForm.of(kind).stream().map(form -> of(kind, form)))
                .toList();
    }

    private static FaultTemplate of(FaultKind kind, FaultForm form) {
        String target = form.words().split(" ", 2)[0];
        Shape shape = Stream.of(Shape.values())
                .filter(one -> one.text.equals(target))
                .findFirst()
                .orElse(Shape.OTHER);
        Effect effect = Effect.of(kind, Set.of("all", "all>all", "majority").contains(target));
        return new FaultTemplate(kind, shape, kind.verb() + " " + form.words(), effect, form, form.leastNodes());
    }

    /** Returns the fault for episodes that end without a crash. A node may refuse all work after an I/O error, so it needs replicas. */
    public FaultTemplate withoutClosingCrash() {
        return kind.impact() == Impact.MAY_END ? new FaultTemplate(kind, shape, text, effect, form, 3) : this;
    }

    /** Returns whether it is an I/O error of this request, which its form names after the target. */
    public boolean fails(DiskTrouble.Operation request) {
        return kind == FaultKind.DISK_ERROR && form.words().split(" ", 3)[1].equalsIgnoreCase(request.name());
    }

    /** Returns its share within its family. */
    public double weight() {
        return form.weight();
    }

    /** Returns one instance, to ask whether a system or a machine supports the fault. */
    public Fault sample(String node, String other) {
        return at(node, other, 1000, new Choices());
    }

    public Set<Need> needs() {
        return kind.mechanism().needs();
    }

    public String verb() {
        return kind.verb();
    }

    public boolean losesData() {
        return kind == FaultKind.WIPE || FaultFamily.of(this) == FaultFamily.DAMAGE;
    }

    public boolean takesAMember() {
        return FaultFamily.takesAMember(kind);
    }

    public boolean namesTwo() {
        return shape == Shape.PAIR || shape == Shape.LINK || shape == Shape.BOTH_WAYS;
    }

    public boolean removesOne() {
        return shape == Shape.NODE && (kind == FaultKind.ISOLATE || kind == FaultKind.KILL || kind == FaultKind.PAUSE);
    }

    /** @param failover in milliseconds; delays are fractions of it */
    public Fault at(String node, String other, long failover, Choices choices) {
        long delay = choices.between(20, Math.max(100, Math.min(failover, Generator.LONGEST_SCALE_MILLIS) * 0.4));
        UnaryOperator<String> value = name -> switch (name) {
            case "node" -> node;
            case "other" -> other;
            case "tick" -> choices.between(10, 80) + "ms";
            case "delay" -> delay + "ms";
            case "jitter" -> delay / 2 + "ms";
            case "long" -> Math.min(LONGEST_RAMP_MILLIS, choices.between(failover * 1.0, failover * 2.5)) + "ms";
            case "share" -> choices.between(5, 30) + "%";
            case "offset" -> choices.between(1, 7200) + "s";
            default -> choices.leastTried(text, List.of(name.split("\\|", -1)), SearchParameters.Decay.MILD);
        };
        return Fault.parse(PLACEHOLDER.matcher(text).replaceAll(match -> value.apply(match.group(1))));
    }
}
