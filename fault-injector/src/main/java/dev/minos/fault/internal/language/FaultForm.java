package dev.minos.fault.internal.language;

import java.util.List;

/**
 * One way to write a fault that {@link FaultParser} reads. A search draws every fault from these forms.
 *
 * @param weight the form's share among related faults, by how often it triggers a bug for the time that it takes
 * @param leastNodes the smallest cluster in which the form makes a difference
 * @param words the words after the verb. Braces hold a node, a quantity, or alternatives that bars separate
 */
public record FaultForm(double weight, int leastNodes, String words) {
    /**
     * Returns the forms of a kind, the most usual first. {@code FaultLanguageTest} has the reason for each kind without
     * one.
     */
    public static List<FaultForm> of(FaultKind kind) {
        return switch (kind) {
            case ISOLATE -> only(4, 2, "{node}");
            case CUT ->
                List.of(
                        new FaultForm(1.5, 2, "{node}>all"),
                        new FaultForm(1.5, 2, "all>{node}"),
                        new FaultForm(1, 3, "{node}<>{other}"),
                        new FaultForm(1, 3, "{node}>{other}"),
                        new FaultForm(0.5, 2, "all>all"));
            case PARTITION ->
                List.of(
                        new FaultForm(2, 5, "{node},{other}"),
                        new FaultForm(0.7, 4, "{bridge|halves}"),
                        new FaultForm(0.5, 5, "ring"),
                        new FaultForm(0.3, 5, "leader-minority"));
            case STALL -> only(0.4, 2, "{node}");
            case KILL ->
                List.of(
                        new FaultForm(4, 1, "{node}"),
                        new FaultForm(1.5, 5, "{node},{other}"),
                        new FaultForm(2, 2, "all"),
                        new FaultForm(1, 3, "majority"));
            case STOP -> List.of(new FaultForm(0.5, 1, "{node}"), new FaultForm(0.5, 2, "all"));
            case RESTART, ROLL -> only(0.25, 1, "{node}");
            case PAUSE -> List.of(new FaultForm(4, 1, "{node}"), new FaultForm(1, 3, "majority"));
            case STROBE -> only(1, 1, "{node} {tick} {tick}");
            case CPU -> only(0.4, 1, "{node} {share}");
            case SLOW ->
                List.of(
                        new FaultForm(2, 2, "all>all {delay} jitter {jitter}"),
                        new FaultForm(2, 2, "all>{node} {delay}"),
                        new FaultForm(2, 2, "{node}>all {delay}"),
                        new FaultForm(1, 3, "{node}>{other} {delay}"));
            case RAMP -> only(1, 2, "all>{node} {long} over {long}");
            case FLAKY -> only(1, 2, "{node} {delay} {delay}");
            case THROTTLE -> only(0.4, 2, "{node} {16000|64000|256000}B/s");
            case SLOW_CLOSE -> only(0.25, 2, "{node} {delay}");
            case RESET -> only(1, 2, "{node}");
            case LOSE, REORDER, DUPLICATE -> only(1, 2, "all>all {share}");
            case CORRUPT -> only(0.25, 2, "all>all {share}");
            case UNSYNC_DROP -> List.of(new FaultForm(3, 2, "all"), new FaultForm(1.5, 1, "{node}"));
            case SLOW_FSYNC -> List.of(new FaultForm(2, 1, "all {tick}"), new FaultForm(2, 1, "{node} {delay}"));
            case DISK_ERROR ->
                List.of(
                        new FaultForm(1, 1, "{node} write {100%|30%|5%}"),
                        new FaultForm(1, 1, "{node} fsync {100%|50%}"),
                        new FaultForm(1, 1, "{node} read {100%|50%}"));
            case DISK_FULL -> only(0.7, 1, "{node}");
            case TORN_WRITE, PURGE, UPGRADE, DOWNGRADE -> only(1, 1, "{node}");
            case CLOCK ->
                List.of(
                        new FaultForm(2, 1, "{node} {+|-}{offset}"),
                        new FaultForm(1, 1, "{node} strobe {long} {tick}"),
                        new FaultForm(1, 1, "{node} drift {+|-}30%"));
            case TRANSFER -> only(3, 2, "follower");
            case SNAPSHOT -> only(1, 1, "all");
            case REMOVE, REPLACE, WIPE, FLIP_BIT, TRUNCATE, TEAR -> only(1, 3, "{node}");
            case LOSE_FILE, COPY_CHUNK -> only(0.5, 3, "{node}");
            case BLOCK ->
                List.of(
                        new FaultForm(1, 3, "appends follower {|from leader}"),
                        new FaultForm(1, 3, "{votes|elections|snapshot-chunks} follower"));
            case DELAY ->
                List.of(
                        new FaultForm(1, 2, "appends followers {delay}"),
                        new FaultForm(1, 1, "log-sync {node} {tick}"));
            case FAIL -> only(0.4, 3, "appends follower times {1|3|20}");
            case CRASH -> only(0.4, 3, "{appends|log-sync} follower after {1|5}");
            // A system file declares the operations.
            case ADMIN -> List.of();
            case SAVE, RESTORE, ADD, NICE, MEMORY -> List.of();
        };
    }

    private static List<FaultForm> only(double weight, int leastNodes, String words) {
        return List.of(new FaultForm(weight, leastNodes, words));
    }
}
