package dev.minos.fault.internal.language;

import dev.minos.fault.Fault;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of faults: one row for each word that a line may begin with. Code that treats some faults differently asks a
 * row for its traits, and keeps no list of verbs.
 */
@SuppressWarnings("ImmutableEnumChecker") // parsers have no state, and the list is unmodifiable
public enum FaultKind {
    PARTITION(
            FaultParser::partition,
            Impact.CUTS_LINKS,
            Remains.NOTHING,
            Risk.FAILOVER,
            Mechanism.BLOCKING,
            "n1",
            "halves",
            "bridge",
            "ring",
            "leader-minority"),
    ISOLATE(FaultParser::isolate, Impact.CUTS_LINKS, Remains.NOTHING, Risk.FAILOVER, Mechanism.BLOCKING, "n1"),
    CUT(FaultParser::cut, Impact.CUTS_LINKS, Remains.NOTHING, Risk.FAILOVER, Mechanism.BLOCKING, "n1>n2"),
    FLAKY(
            FaultParser::flaky,
            Impact.DEGRADES_LINKS,
            Remains.STATE,
            Risk.FAILOVER,
            Mechanism.BLOCKING,
            "n1 300ms 200ms"),
    SLOW(
            FaultParser::slow,
            Impact.DEGRADES_LINKS,
            Remains.NOTHING,
            Risk.NEITHER,
            Mechanism.DELAYING,
            "n1 200ms jitter 20ms"),
    RAMP(FaultParser::ramp, Impact.DEGRADES_LINKS, Remains.STATE, Risk.FAILOVER, Mechanism.RAMPING, "n1 4s over 6s"),
    THROTTLE(
            FaultParser::throttle,
            Impact.DEGRADES_LINKS,
            Remains.STATE,
            Risk.FAILOVER,
            Mechanism.THROTTLING,
            "n1 64000B/s"),
    STALL(FaultParser::stall, Impact.STALLS_LINKS, Remains.STATE, Risk.FAILOVER, Mechanism.STALLING, "n1"),
    RESET(FaultParser::reset, Impact.DEGRADES_LINKS, Remains.STATE, Risk.FAILOVER, Mechanism.RESETTING, "n1"),
    SLOW_CLOSE(
            FaultParser::slowClose,
            Impact.DEGRADES_LINKS,
            Remains.STATE,
            Risk.FAILOVER,
            Mechanism.LATE_CLOSING,
            "n1 1s"),
    LOSE(FaultParser::packets, Impact.DEGRADES_LINKS, Remains.STATE, Risk.FAILOVER, Mechanism.PACKETS, "n1 20%"),
    DUPLICATE(FaultParser::packets, Impact.DEGRADES_LINKS, Remains.STATE, Risk.NEITHER, Mechanism.PACKETS, "n1 20%"),
    REORDER(FaultParser::packets, Impact.DEGRADES_LINKS, Remains.STATE, Risk.NEITHER, Mechanism.PACKETS, "n1 20%"),
    CORRUPT(FaultParser::packets, Impact.DEGRADES_LINKS, Remains.STATE, Risk.FAILOVER, Mechanism.PACKETS, "n1 20%"),
    KILL(FaultParser::process, Impact.ENDS, Remains.NOTHING, Risk.FAILOVER, Mechanism.SIGNALS, "n1"),
    PAUSE(FaultParser::process, Impact.PAUSES, Remains.NOTHING, Risk.FAILOVER, Mechanism.SIGNALS, "n1"),
    STOP(FaultParser::process, Impact.ENDS, Remains.NOTHING, Risk.FAILOVER_AND_LATENT, Mechanism.SIGNALS, "n1"),
    RESTART(FaultParser::process, Impact.RESTARTS, Remains.NOTHING, Risk.FAILOVER, Mechanism.SIGNALS, "n1"),
    ROLL(FaultParser::process, Impact.RESTARTS, Remains.NOTHING, Risk.FAILOVER, Mechanism.SIGNALS, "n1"),
    WIPE(FaultParser::process, Impact.ENDS, Remains.NO_FILES, Risk.FAILOVER, Mechanism.WIPING, "n1"),
    UPGRADE(FaultParser::process, Impact.RESTARTS, Remains.STATE, Risk.FAILOVER_AND_LATENT, Mechanism.BUILDS, "n1"),
    DOWNGRADE(FaultParser::process, Impact.RESTARTS, Remains.STATE, Risk.FAILOVER_AND_LATENT, Mechanism.BUILDS, "n1"),
    STROBE(FaultParser::strobe, Impact.OTHER, Remains.STATE, Risk.NEITHER, Mechanism.RAPID_SIGNALS, "n1 20ms 80ms"),
    FLIP_BIT(FaultParser::files, Impact.OTHER, Remains.DAMAGED_FILES, Risk.FAILOVER, Mechanism.FILES, "n1"),
    TRUNCATE(FaultParser::files, Impact.OTHER, Remains.DAMAGED_FILES, Risk.FAILOVER, Mechanism.FILES, "n1"),
    TEAR(FaultParser::files, Impact.OTHER, Remains.DAMAGED_FILES, Risk.FAILOVER, Mechanism.FILES, "n1"),
    COPY_CHUNK(FaultParser::files, Impact.OTHER, Remains.DAMAGED_FILES, Risk.FAILOVER, Mechanism.FILES, "n1"),
    LOSE_FILE(FaultParser::files, Impact.OTHER, Remains.DAMAGED_FILES, Risk.FAILOVER, Mechanism.FILES, "n1"),
    SAVE(FaultParser::files, Impact.OTHER, Remains.STATE, Risk.FAILOVER, Mechanism.FILES, "n1"),
    RESTORE(FaultParser::files, Impact.OTHER, Remains.OLD_FILES, Risk.FAILOVER, Mechanism.FILES, "n1"),
    TRANSFER(FaultParser::raft, Impact.OTHER, Remains.NOTHING, Risk.FAILOVER, Mechanism.RAFT_REQUESTS, "n1"),
    ADD(FaultParser::raft, Impact.ADDS_MEMBER, Remains.STATE, Risk.NEITHER, Mechanism.MEMBER_REQUESTS, "n1"),
    REMOVE(FaultParser::raft, Impact.REMOVES_MEMBER, Remains.STATE, Risk.FAILOVER, Mechanism.MEMBER_REQUESTS, "n1"),
    REPLACE(FaultParser::raft, Impact.REMOVES_MEMBER, Remains.STATE, Risk.FAILOVER, Mechanism.MEMBER_REQUESTS, "n1"),
    SNAPSHOT(FaultParser::raft, Impact.OTHER, Remains.STATE, Risk.LATENT, Mechanism.RAFT_REQUESTS, "n1"),
    PURGE(FaultParser::raft, Impact.OTHER, Remains.STATE, Risk.LATENT, Mechanism.RAFT_REQUESTS, "n1"),
    ADMIN(FaultParser::admin, Impact.OTHER, Remains.STATE, Risk.LATENT, Mechanism.OPERATIONS, "compact n1"),
    BLOCK(
            FaultParser::failpoint,
            Impact.OTHER,
            Remains.STATE,
            Risk.FAILOVER,
            Mechanism.FAILPOINTS,
            "appends n1",
            "elections n1"),
    DELAY(FaultParser::failpoint, Impact.OTHER, Remains.STATE, Risk.FAILOVER, Mechanism.FAILPOINTS, "votes n1 300ms"),
    FAIL(FaultParser::failpoint, Impact.OTHER, Remains.ERRORS, Risk.FAILOVER, Mechanism.FAILPOINTS, "log-sync n1"),
    CRASH(
            FaultParser::failpoint,
            Impact.OTHER,
            Remains.STATE,
            Risk.FAILOVER,
            Mechanism.FAILPOINTS,
            "snapshot-chunks n1 after 1"),
    UNSYNC_DROP(FaultParser::power, Impact.ENDS, Remains.ERRORS, Risk.FAILOVER, Mechanism.FUSE, "n1"),
    TORN_WRITE(FaultParser::power, Impact.ENDS, Remains.ERRORS, Risk.FAILOVER, Mechanism.FUSE, "n1"),
    DISK_ERROR(
            FaultParser::disk,
            Impact.MAY_END,
            Remains.ERRORS,
            Risk.FAILOVER_AND_LATENT,
            Mechanism.FUSE,
            "n1 write 20%",
            "n1 once"),
    DISK_FULL(FaultParser::disk, Impact.MAY_END, Remains.ERRORS, Risk.FAILOVER_AND_LATENT, Mechanism.FUSE, "n1"),
    SLOW_FSYNC(FaultParser::disk, Impact.OTHER, Remains.STATE, Risk.NEITHER, Mechanism.FUSE, "n1 200ms"),
    CLOCK(
            FaultParser::clock,
            Impact.OTHER,
            Remains.STATE,
            Risk.FAILOVER,
            Mechanism.FAKETIME,
            "n1 +5s",
            "n1 strobe 200ms 20ms",
            "n1 drift +10%"),
    CPU(FaultParser::scarcity, Impact.OTHER, Remains.STATE, Risk.FAILOVER, Mechanism.CPU_QUOTA, "n1 20%"),
    NICE(FaultParser::scarcity, Impact.OTHER, Remains.STATE, Risk.FAILOVER, Mechanism.PRIORITY, "n1 19"),
    MEMORY(FaultParser::scarcity, Impact.MAY_END, Remains.ERRORS, Risk.FAILOVER, Mechanism.MEMORY_LIMIT, "n1 64MB");

    private static final Map<String, FaultKind> BY_VERB =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(FaultKind::verb, kind -> kind));

    private final String verb = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final Parser parser;
    private final Impact impact;
    private final Remains remains;
    private final Risk risk;
    private final Mechanism mechanism;
    private final List<String> examples;

    /** Reads the words after the verb, of which there is at least one. It may change the list. */
    interface Parser {
        Fault parse(FaultKind kind, List<String> words);
    }

    /** Creates a row whose examples are given without the verb. */
    FaultKind(
            Parser parser,
            Impact impact,
            Remains remains,
            Risk risk,
            Mechanism mechanism,
            String example,
            String... more) {
        this.parser = parser;
        this.impact = impact;
        this.remains = remains;
        this.risk = risk;
        this.mechanism = mechanism;
        this.examples = Stream.concat(Stream.of(example), Stream.of(more)).toList();
    }

    public static FaultKind of(Fault fault) {
        return find(fault.line()).orElseThrow(() -> new IllegalStateException("the table lacks " + fault.line()));
    }

    /** Returns the kind of a line, or empty if it begins with no known verb. */
    public static Optional<FaultKind> find(String line) {
        return Optional.ofNullable(BY_VERB.get(verbOf(line)));
    }

    /** Returns the first word of a line, even if it is no known verb. */
    public static String verbOf(String line) {
        String text = line.strip();
        int end = 0;
        while (end < text.length() && !Character.isWhitespace(text.charAt(end))) {
            end++;
        }
        return text.substring(0, end);
    }

    /**
     * Returns the name under which a search counts a line: its verb, and for an {@code admin} fault also the operation.
     */
    public static String nameOf(String line) {
        return line.startsWith("admin ") ? line.replaceFirst("^(admin \\S+).*", "$1") : verbOf(line);
    }

    public static List<String> verbs(Predicate<FaultKind> filter) {
        return Arrays.stream(values()).filter(filter).map(FaultKind::verb).toList();
    }

    public String verb() {
        return verb;
    }

    Parser parser() {
        return parser;
    }

    public Impact impact() {
        return impact;
    }

    public Remains remains() {
        return remains;
    }

    public Risk risk() {
        return risk;
    }

    public Mechanism mechanism() {
        return mechanism;
    }

    /** Returns whether the fault decides when its nodes start again, so that the supervisor must leave them down. */
    public boolean holdsNodesDown() {
        return !impact.isOnLinks() && this != SLOW_FSYNC && this != CLOCK && this != ADMIN;
    }

    /**
     * Returns the kind that a graceful stop has in effect tested if it needed SIGKILL. Any other kind returns itself.
     */
    public FaultKind withSigkill() {
        return Map.of(STOP, KILL, ROLL, RESTART).getOrDefault(this, this);
    }

    /** Returns whether the fault restarts its nodes one at a time. */
    public boolean takesTurns() {
        return this == ROLL || changesBuild();
    }

    public boolean changesBuild() {
        return mechanism == Mechanism.BUILDS;
    }

    /** Returns a complete example line for each form of the fault. */
    public List<String> examples() {
        return examples.stream().map(rest -> verb() + " " + rest).toList();
    }
}
