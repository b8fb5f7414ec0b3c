package dev.minos.scenario.internal.judge.mode;

import dev.minos.checker.Anomaly;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The table of the anomalies that built-in workloads report: their families, and whether lost writes can cause them. */
public enum AnomalyKind {
    /** Something that was written is missing or old. */
    MISSING(
            true,
            null,
            "stale-read missed-write resurrected-value false-cas-mismatch order-conflict nonlinearizable",
            "not-sequential causality-violation wrong-count wrong-final-read nil-balance",
            "lost-element lost-event silent-watch lost-message unseen-message poll-skip"),
    /** A version, an offset or a lock was given out again. */
    REISSUED(
            true,
            null,
            "token-regression stale-token-write overlapping-leases two-holders duplicate-id",
            "out-of-order-event conflicting-events torn-page inconsistent-offsets nonmonotonic-send",
            "incompatible-order no-version-order"),
    CYCLE(true, "dependency-cycle", "G0 G1c G-single-item G-nonadjacent-item G2-item lost-update"),
    INVENTED(false, "invented-value", "unwritten-value future-read"),
    /** All other names, such as {@code G1a}, {@code wrong-total}, {@code phantom-event} and those that users define. */
    OTHER(false, null);

    private final boolean mayFollowLoss;
    private final @Nullable String family;
    private final String names;

    AnomalyKind(boolean mayFollowLoss, @Nullable String family, String... names) {
        this.mayFollowLoss = mayFollowLoss;
        this.family = family;
        this.names = String.join(" ", names);
    }

    public static AnomalyKind of(String name) {
        // The name of a cycle also says which order closes it.
        String plain = name.replaceFirst("^(G.*)-(process|realtime)$", "$1");
        return Stream.of(values())
                .filter(kind -> List.of(kind.names.split(" ")).contains(plain))
                .findFirst()
                .orElse(OTHER);
    }

    /** Returns the name under which a search groups the anomaly. Journals store it. */
    public static String family(String name) {
        return Objects.requireNonNullElse(of(name).family, name);
    }

    public static boolean familyMayFollowLoss(String family) {
        return family.equals(CYCLE.family) || of(family).mayFollowLoss;
    }

    /** Returns whether lost writes can cause the anomaly. Lost writes cannot invent or corrupt data. */
    public static boolean mayFollowLoss(Anomaly anomaly) {
        return of(anomaly.name()).mayFollowLoss;
    }
}
