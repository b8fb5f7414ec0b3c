package dev.minos.scenario.internal.explain;

import dev.minos.fault.internal.language.FaultKind;
import dev.minos.scenario.internal.judge.verdict.DiskFaults;
import dev.minos.scenario.internal.record.timeline.FaultSpan;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Faults in words, for readers who do not know the syntax of plans. */
public final class FaultWords {
    /** Each row has the syntax of a fault and its words. */
    private static final String[][] WORDS = {
        {"unsync-drop (\\S+) strict", "cut the power of $1 on a strict disk"},
        {"unsync-drop (\\S+)", "cut the power of $1"},
        {"torn-write (\\S+)", "cut the power of $1 in the middle of a write"},
        {"disk-error (\\S+) once", "fail one disk operation of $1"},
        {"admin (\\S+) (\\S+)", "run the store's operation '$1' on $2"},
        {"disk-full (\\S+)", "fill the disk of $1"},
        {"slow-fsync (\\S+)", "delay each fsync of $1 by"},
        {"strobe (\\S+) (\\S+) (\\S+)", "let $1 run for $2 and pause for $3 in turn"},
        {"flaky (\\S+) (\\S+) (\\S+)", "connect $1 for $2 and cut it off for $3 in turn"},
        {"cut (\\w+)<>(\\S+)", "cut the links between $1 and $2"},
        {"cut (\\w+)>(\\S+)", "cut the links from $1 to $2"},
        {"slow all>all", "delay the traffic between all nodes by"},
        {"slow (\\S+)", "delay the traffic of $1 by"},
        {"ramp (\\S+)", "raise the network delay of $1 to"},
        {"(lose|duplicate|reorder) (\\S+) (\\S+%)", "$1 $3 of the packets of $2"},
        {"reset (\\S+)", "reset the connections of $1"},
        {"clock (\\S+)", "change the clock of $1 by"},
        {"transfer (\\S+)", "transfer the leadership to $1"},
        {"flip-bit (\\S+)", "flip a bit in a file of $1"},
        {"tear (\\S+)", "zero the end of a file of $1"},
        {"lose-file (\\S+)", "delete a file of $1"},
    };

    /** Each row has an alias of a node and its words. */
    private static final String[][] ALIASES = {
        {"first-leader", "the initial leader"},
        {"follower-(\\d+)", "initial follower $1"},
        {"previous-leader", "the previous leader"},
        {"last-restarted", "the node that restarted last"},
    };

    private static final String START = "(?<=^|\\d s: )";

    /** Its groups are the nodes, the operations, the glob and the percentage. */
    private static final Pattern DISK_ERROR =
            Pattern.compile(START + "disk-error (\\S+)((?: read| write| fsync)*)( \\S+)??( \\d+%)?$");

    private FaultWords() {}

    /** Rewrites the fault at the start of a line, or after its time. Faults such as {@code kill n1} are plain already. */
    public static String of(String line) {
        // Details may follow the fault, and "it" and "all" are ordinary words there.
        String target = "(" + START + "\\S+| of|' on) ";
        String text = action(line)
                .replaceFirst(target + "all(?= |$)", "$1 all nodes")
                .replaceFirst(target + "it(?= |$)", "$1 that node");
        for (String[] row : ALIASES) {
            text = text.replaceAll("(?<=[ ,>])" + row[0] + "(?=[ ,<>]|$)", row[1]);
        }
        return text;
    }

    private static String action(String line) {
        for (String[] row : WORDS) {
            String text = line.replaceFirst(START + row[0], row[1]);
            if (!text.equals(line)) {
                return text;
            }
        }
        return DISK_ERROR.matcher(line).replaceFirst(FaultWords::diskError);
    }

    private static String diskError(MatchResult fault) {
        String operations = fault.group(2).strip().replace(" ", "s and ");
        return "fail" + (fault.group(4) == null ? "" : "$4 of") + " the disk "
                + (operations.isEmpty() ? "operation" : operations) + "s of $1"
                + (fault.group(3) == null ? "" : " in$3");
    }

    /** Returns the beginning of a fault as an event of a story. */
    static String beginning(FaultSpan fault, List<String> cluster) {
        List<String> away = fault.alone(cluster).away();
        boolean isSplit = fault.kind() == FaultKind.ISOLATE || fault.kind() == FaultKind.PARTITION;
        if (isSplit && !away.isEmpty() && away.size() < cluster.size()) {
            List<String> rest =
                    cluster.stream().filter(node -> !away.contains(node)).toList();
            return subject(away, "is", "are") + " cut off from " + list(rest);
        }
        String event = fault.kind() == null
                ? ""
                : switch (fault.kind()) {
                    case KILL -> subject(fault.nodes(), "is", "are") + " killed";
                    case STOP -> subject(fault.nodes(), "is", "are") + " stopped";
                    case PAUSE -> subject(fault.nodes(), "is", "are") + " paused";
                    case UNSYNC_DROP -> subject(fault.nodes(), "loses", "lose") + " power";
                    case TORN_WRITE -> subject(fault.nodes(), "loses", "lose") + " power during a write";
                    default -> "";
                };
        return (event.isEmpty() ? "fault: " + of(fault.fault()) : event) + DiskFaults.moment(fault);
    }

    /** Returns the healing of a fault as an event of a story; empty if the fault had no duration. */
    static String end(FaultSpan fault) {
        return switch (fault.impact()) {
            case ENDS -> subject(fault.nodes(), "restarts", "restart");
            case PAUSES -> subject(fault.nodes(), "resumes", "resume");
            case CUTS_LINKS -> "the partition heals";
            default -> "";
        };
    }

    /** The kinds of fault as a title names them. The first is the likeliest to matter, if several were active. */
    enum Family {
        POWER_FAILURE("a power failure"),
        DAMAGE("damage to a file"),
        DISK("a disk fault"),
        KILL("a kill"),
        PARTITION("a partition"),
        CLOCK("a change of a clock"),
        PAUSE("a pause"),
        RESTART("a restart"),
        MEMBERSHIP("a change of members"),
        NETWORK("a network fault"),
        OTHER("");

        private final String noun;

        Family(String noun) {
            this.noun = noun;
        }

        static Family of(FaultSpan fault) {
            return fault.kind() == null
                    ? OTHER
                    : switch (fault.kind()) {
                        case UNSYNC_DROP, TORN_WRITE -> POWER_FAILURE;
                        case FLIP_BIT, TRUNCATE, TEAR, COPY_CHUNK, LOSE_FILE -> DAMAGE;
                        case DISK_ERROR, DISK_FULL, SLOW_FSYNC -> DISK;
                        case KILL, CRASH -> KILL;
                        case PARTITION, ISOLATE, CUT, FLAKY -> PARTITION;
                        case CLOCK -> CLOCK;
                        case PAUSE, STROBE -> PAUSE;
                        case STOP, RESTART, ROLL -> RESTART;
                        case ADD, REMOVE, REPLACE, WIPE -> MEMBERSHIP;
                        default -> fault.impact().isOnLinks() ? NETWORK : OTHER;
                    };
        }

        static String noun(FaultSpan fault) {
            return of(fault) == OTHER ? "the fault '" + FaultKind.nameOf(fault.fault()) + "'" : of(fault).noun;
        }
    }

    static String subject(List<String> nodes, String singular, String plural) {
        return list(nodes) + " " + (nodes.size() == 1 ? singular : plural);
    }

    static String list(List<String> names) {
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }
}
