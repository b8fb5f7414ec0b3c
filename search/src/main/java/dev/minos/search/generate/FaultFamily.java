package dev.minos.search.generate;

import dev.minos.fault.internal.language.FaultKind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The families of generated faults. The weights are estimates of how often a kind of fault triggers a bug, for the time
 * that it takes.
 *
 * <p>Five faults are in no family. No store promises to survive {@code save} and {@code restore}, {@code add} needs a spare
 * node, and {@code nice} and {@code memory} do not work in the namespace that the disks need.
 */
public enum FaultFamily {
    PARTITION(5, FaultKind.ISOLATE, FaultKind.CUT, FaultKind.PARTITION, FaultKind.STALL),
    KILL(3, FaultKind.KILL, FaultKind.STOP, FaultKind.RESTART, FaultKind.ROLL),
    PAUSE(2, FaultKind.PAUSE, FaultKind.STROBE, FaultKind.CPU),
    DELAY(2, FaultKind.SLOW, FaultKind.RAMP, FaultKind.FLAKY, FaultKind.THROTTLE, FaultKind.SLOW_CLOSE),
    LOSS(0.5, FaultKind.LOSE, FaultKind.RESET, FaultKind.CORRUPT),
    REORDER(0.5, FaultKind.REORDER),
    DUPLICATE(0.25, FaultKind.DUPLICATE),
    POWER(2, FaultKind.UNSYNC_DROP, FaultKind.TORN_WRITE),
    DISK(0.75, FaultKind.SLOW_FSYNC, FaultKind.DISK_FULL, FaultKind.DISK_ERROR),
    CLOCK(0.5, FaultKind.CLOCK),
    RAFT(1, FaultKind.TRANSFER, FaultKind.SNAPSHOT, FaultKind.PURGE),
    MEMBERSHIP(0.4, FaultKind.REMOVE, FaultKind.REPLACE, FaultKind.WIPE),
    FAILPOINT(0.5, FaultKind.BLOCK, FaultKind.DELAY, FaultKind.FAIL, FaultKind.CRASH),
    /** The store's own, which {@code Operations} draws. */
    ADMIN(0),
    /** {@code Upgrades} draws them, if there is a second build. */
    UPGRADE(0),
    /** Power failures of crash points also lose changes of a directory that ext4 keeps. Only on request. */
    STRICT_DISK(0),
    /** Only on request, since few stores promise to survive it, and only at one node of a cluster. */
    DAMAGE(2, FaultKind.FLIP_BIT, FaultKind.TRUNCATE, FaultKind.TEAR, FaultKind.LOSE_FILE, FaultKind.COPY_CHUNK);

    private static final Map<FaultKind, Optional<FaultFamily>> BY_KIND = new ConcurrentHashMap<>();

    private final double weight;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
    private final List<FaultTemplate> templates;

    FaultFamily(double weight, FaultKind... kinds) {
        this.weight = weight;
        this.templates = FaultTemplate.of(kinds);
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public double weight() {
        return weight;
    }

    public List<FaultTemplate> templates() {
        return templates;
    }

    public static List<FaultFamily> of(List<FaultTemplate> faults) {
        return faults.stream().map(FaultFamily::of).distinct().toList();
    }

    public List<FaultTemplate> among(List<FaultTemplate> faults) {
        return faults.stream().filter(fault -> of(fault) == this).toList();
    }

    public static List<FaultTemplate> allTemplates() {
        return Arrays.stream(values())
                .flatMap(family -> family.templates.stream())
                .toList();
    }

    /** Empty for a kind that is never drawn. */
    public static Optional<FaultFamily> of(FaultKind kind) {
        return BY_KIND.computeIfAbsent(
                kind,
                unused -> Arrays.stream(values())
                        .filter(family -> family.has(kind))
                        .findFirst());
    }

    public static boolean takesAMember(FaultKind kind) {
        return MEMBERSHIP.has(kind) || DAMAGE.has(kind);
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
