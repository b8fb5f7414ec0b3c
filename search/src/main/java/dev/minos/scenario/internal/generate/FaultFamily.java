package dev.minos.scenario.internal.generate;

import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.CRASHES;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.CRASHES_QUORUM;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.DEGRADES;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.INSTANT;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.REMOVES;
import static dev.minos.scenario.internal.generate.FaultTemplate.Effect.REMOVES_QUORUM;

import dev.minos.fault.internal.kind.FaultKind;
import dev.minos.scenario.internal.generate.FaultTemplate.Shape;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The faults that are generated. The weights are estimates of how often a kind of fault triggers a bug, for the time
 * that it takes.
 */
public enum FaultFamily {
    PARTITION(
            5,
            REMOVES.of(4, 2, FaultKind.ISOLATE, Shape.NODE),
            REMOVES.of(1.5, 2, FaultKind.CUT, Shape.FROM_NODE),
            REMOVES.of(1.5, 2, FaultKind.CUT, Shape.TO_NODE),
            REMOVES.of(1, 3, FaultKind.CUT, Shape.BOTH_WAYS),
            REMOVES.of(1, 3, FaultKind.CUT, Shape.LINK),
            REMOVES.of(2, 5, FaultKind.PARTITION, Shape.PAIR),
            REMOVES.of(0.5, 4, FaultKind.PARTITION, Shape.OTHER, "bridge"),
            REMOVES.of(0.5, 5, FaultKind.PARTITION, Shape.OTHER, "ring"),
            REMOVES_QUORUM.of(0.5, 2, FaultKind.CUT, Shape.ALL_LINKS)),
    KILL(
            3,
            CRASHES.of(4, 1, FaultKind.KILL, Shape.NODE),
            CRASHES.of(1.5, 5, FaultKind.KILL, Shape.PAIR),
            CRASHES_QUORUM.of(2, 2, FaultKind.KILL, Shape.OTHER, "all"),
            CRASHES_QUORUM.of(1, 3, FaultKind.KILL, Shape.OTHER, "majority"),
            CRASHES.of(0.5, 1, FaultKind.STOP, Shape.NODE),
            CRASHES_QUORUM.of(0.5, 2, FaultKind.STOP, Shape.OTHER, "all")),
    PAUSE(
            2,
            REMOVES.of(4, 1, FaultKind.PAUSE, Shape.NODE),
            REMOVES_QUORUM.of(1, 3, FaultKind.PAUSE, Shape.OTHER, "majority"),
            DEGRADES.of(1, 1, FaultKind.STROBE, Shape.NODE, "{tick} {tick}")),
    DELAY(
            2,
            DEGRADES.of(2, 2, FaultKind.SLOW, Shape.ALL_LINKS, "{delay} jitter {jitter}"),
            DEGRADES.of(2, 2, FaultKind.SLOW, Shape.TO_NODE, "{delay}"),
            DEGRADES.of(2, 2, FaultKind.SLOW, Shape.FROM_NODE, "{delay}"),
            DEGRADES.of(1, 3, FaultKind.SLOW, Shape.LINK, "{delay}"),
            REMOVES.of(1, 2, FaultKind.RAMP, Shape.TO_NODE, "{long} over {long}"),
            DEGRADES.of(1, 2, FaultKind.FLAKY, Shape.NODE, "{delay} {delay}")),
    LOSS(
            0.5,
            DEGRADES.of(1, 2, FaultKind.LOSE, Shape.ALL_LINKS, "{share}"),
            DEGRADES.of(1, 2, FaultKind.RESET, Shape.NODE)),
    REORDER(0.5, DEGRADES.of(1, 2, FaultKind.REORDER, Shape.ALL_LINKS, "{share}")),
    DUPLICATE(0.25, DEGRADES.of(1, 2, FaultKind.DUPLICATE, Shape.ALL_LINKS, "{share}")),
    POWER(
            2,
            CRASHES_QUORUM.of(3, 2, FaultKind.UNSYNC_DROP, Shape.OTHER, "all"),
            CRASHES.of(1.5, 1, FaultKind.UNSYNC_DROP, Shape.NODE),
            CRASHES.of(1, 1, FaultKind.TORN_WRITE, Shape.NODE)),
    DISK(
            0.75,
            DEGRADES.of(2, 1, FaultKind.SLOW_FSYNC, Shape.OTHER, "all {tick}"),
            DEGRADES.of(2, 1, FaultKind.SLOW_FSYNC, Shape.NODE, "{delay}"),
            REMOVES.of(1, 3, FaultKind.DISK_FULL, Shape.NODE),
            REMOVES.of(0.5, 3, FaultKind.DISK_ERROR, Shape.NODE, "write {share}"),
            REMOVES.of(0.5, 3, FaultKind.DISK_ERROR, Shape.NODE, "fsync {share}")),
    CLOCK(
            0.5,
            DEGRADES.of(2, 1, FaultKind.CLOCK, Shape.NODE, "{offset}"),
            DEGRADES.of(1, 1, FaultKind.CLOCK, Shape.NODE, "strobe {long} {tick}"),
            DEGRADES.of(1, 1, FaultKind.CLOCK, Shape.NODE, "drift {sign}30%")),
    RAFT(
            1,
            INSTANT.of(3, 2, FaultKind.TRANSFER, Shape.OTHER, "follower"),
            INSTANT.of(1, 1, FaultKind.SNAPSHOT, Shape.OTHER, "all"),
            INSTANT.of(1, 1, FaultKind.PURGE, Shape.NODE)),
    MEMBERSHIP(
            0.4,
            REMOVES.of(1, 3, FaultKind.REMOVE, Shape.NODE),
            INSTANT.of(1, 3, FaultKind.REPLACE, Shape.NODE),
            INSTANT.of(1, 3, FaultKind.WIPE, Shape.NODE)),
    FAILPOINT(
            0.5,
            REMOVES.of(1, 3, FaultKind.BLOCK, Shape.OTHER, "appends follower"),
            DEGRADES.of(1, 2, FaultKind.DELAY, Shape.OTHER, "appends followers {delay}"),
            DEGRADES.of(1, 1, FaultKind.DELAY, Shape.OTHER, "log-sync {node} {tick}")),
    /** The store's own, which {@link Operations} draws. */
    ADMIN(0),
    /** {@link Upgrades} draws them, if there is a second build. */
    UPGRADE(0),
    /** Power failures of crash points also lose changes of a directory that ext4 keeps. Only on request. */
    STRICT_DISK(0),
    /** Only on request, since few stores promise to survive it, and only at one node of a cluster. */
    DAMAGE(
            2,
            CRASHES.of(1, 3, FaultKind.FLIP_BIT, Shape.NODE),
            CRASHES.of(1, 3, FaultKind.TRUNCATE, Shape.NODE),
            CRASHES.of(1, 3, FaultKind.TEAR, Shape.NODE),
            CRASHES.of(0.5, 3, FaultKind.LOSE_FILE, Shape.NODE));

    private final double weight;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
    private final List<FaultTemplate> templates;

    FaultFamily(double weight, FaultTemplate... templates) {
        this.weight = weight;
        this.templates = List.of(templates);
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    double weight() {
        return weight;
    }

    public List<FaultTemplate> templates() {
        return templates;
    }

    static List<FaultFamily> of(List<FaultTemplate> faults) {
        return faults.stream().map(FaultFamily::of).distinct().toList();
    }

    List<FaultTemplate> among(List<FaultTemplate> faults) {
        return faults.stream().filter(templates::contains).toList();
    }

    public static List<FaultTemplate> allTemplates() {
        return Arrays.stream(values())
                .flatMap(family -> family.templates.stream())
                .toList();
    }

    /** Empty for a kind that is never drawn. */
    static Optional<FaultFamily> of(FaultKind kind) {
        return Arrays.stream(values()).filter(family -> family.has(kind)).findFirst();
    }

    boolean has(FaultKind kind) {
        return switch (this) {
            case ADMIN -> kind == FaultKind.ADMIN;
            case UPGRADE -> kind.changesBuild();
            default -> templates.stream().anyMatch(template -> template.kind() == kind);
        };
    }

    public static FaultFamily of(FaultTemplate template) {
        return of(template.kind()).orElseThrow();
    }
}
