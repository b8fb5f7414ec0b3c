package dev.minos.scenario.internal.generate;

import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.CRASHES;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.CRASHES_QUORUM;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.DEGRADES;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.INSTANT;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.REMOVES;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.REMOVES_QUORUM;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The faults that are generated. The weights are estimates of how often a kind of fault triggers a bug, for the time
 * that it takes.
 */
public enum FaultFamily {
    PARTITION(
            5,
            REMOVES.of(4, 2, "isolate {node}"),
            REMOVES.of(1.5, 2, "cut {node}>all"),
            REMOVES.of(1.5, 2, "cut all>{node}"),
            REMOVES.of(1, 3, "cut {node}<>{other}"),
            REMOVES.of(1, 3, "cut {node}>{other}"),
            REMOVES.of(2, 5, "partition {node},{other}"),
            REMOVES.of(0.5, 4, "partition bridge"),
            REMOVES.of(0.5, 5, "partition ring"),
            REMOVES_QUORUM.of(0.5, 2, "cut all>all")),
    KILL(
            3,
            CRASHES.of(4, 1, "kill {node}"),
            CRASHES.of(1.5, 5, "kill {node},{other}"),
            CRASHES_QUORUM.of(2, 2, "kill all"),
            CRASHES_QUORUM.of(1, 3, "kill majority"),
            CRASHES.of(0.5, 1, "stop {node}")),
    PAUSE(
            2,
            REMOVES.of(4, 1, "pause {node}"),
            REMOVES_QUORUM.of(1, 3, "pause majority"),
            DEGRADES.of(1, 1, "strobe {node} {tick} {tick}")),
    DELAY(
            2,
            DEGRADES.of(2, 2, "slow all>all {delay} jitter {jitter}"),
            DEGRADES.of(2, 2, "slow all>{node} {delay}"),
            DEGRADES.of(2, 2, "slow {node}>all {delay}"),
            DEGRADES.of(1, 3, "slow {node}>{other} {delay}"),
            REMOVES.of(1, 2, "ramp all>{node} {long} over {long}"),
            DEGRADES.of(1, 2, "flaky {node} {delay} {delay}")),
    LOSS(0.5, DEGRADES.of(1, 2, "lose all>all {share}"), DEGRADES.of(1, 2, "reset {node}")),
    REORDER(0.5, DEGRADES.of(1, 2, "reorder all>all {share}")),
    DUPLICATE(0.25, DEGRADES.of(1, 2, "duplicate all>all {share}")),
    POWER(2, CRASHES_QUORUM.of(3, 2, "unsync-drop all"), CRASHES.of(1.5, 1, "unsync-drop {node}")),
    DISK(
            0.75,
            DEGRADES.of(2, 1, "slow-fsync all {tick}"),
            DEGRADES.of(2, 1, "slow-fsync {node} {delay}"),
            REMOVES.of(1, 3, "disk-full {node}"),
            REMOVES.of(0.5, 3, "disk-error {node} write {share}"),
            REMOVES.of(0.5, 3, "disk-error {node} fsync {share}")),
    CLOCK(
            0.5,
            DEGRADES.of(2, 1, "clock {node} {offset}"),
            DEGRADES.of(1, 1, "clock {node} strobe {long} {tick}"),
            DEGRADES.of(1, 1, "clock {node} drift {sign}30%")),
    RAFT(1, INSTANT.of(3, 2, "transfer follower"), INSTANT.of(1, 1, "snapshot all"), INSTANT.of(1, 1, "purge {node}")),
    MEMBERSHIP(
            0.4,
            REMOVES.of(1, 3, "remove {node}"),
            INSTANT.of(1, 3, "replace {node}"),
            INSTANT.of(1, 3, "wipe {node}")),
    FAILPOINT(
            0.5,
            REMOVES.of(1, 3, "block appends follower"),
            DEGRADES.of(1, 2, "delay appends followers {delay}"),
            DEGRADES.of(1, 1, "delay log-sync {node} {tick}")),
    /** The store's own, which {@link Operations} draws. */
    ADMIN(0),
    /** Only on request, since few stores promise to survive it, and only at one node of a cluster. */
    DAMAGE(
            2,
            CRASHES.of(1, 3, "flip-bit {node}"),
            CRASHES.of(1, 3, "truncate {node}"),
            CRASHES.of(1, 3, "tear {node}"),
            CRASHES.of(0.5, 3, "lose-file {node}"));

    private final double weight;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
    private final List<FaultTemplate> templates;

    FaultFamily(double weight, FaultTemplate... templates) {
        this.weight = weight;
        this.templates = List.of(templates);
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    double weight() {
        return weight;
    }

    public List<FaultTemplate> templates() {
        return templates;
    }

    public static List<FaultTemplate> allTemplates() {
        return Arrays.stream(values())
                .flatMap(family -> family.templates.stream())
                .toList();
    }

    public static FaultFamily of(FaultTemplate template) {
        for (FaultFamily family : values()) {
            if (family.templates.contains(template)) {
                return family;
            }
        }
        throw new IllegalArgumentException("no family has " + template);
    }
}
