package dev.minos.search.strategy;

import dev.minos.search.generate.ClusterSettings.ClusterRequirements;
import dev.minos.search.generate.ClusterSettings.Snapshots;
import dev.minos.search.generate.DrawContext;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.WorkloadSource;
import java.util.List;
import java.util.Set;

/**
 * Requests for the same keys arrive together, without a fault. Many published anomalies need nothing else.
 * Brief episodes in between try the extremes of clients and data.
 */
public final class Contention implements Strategy {
    private static final int FIRST_EXTREMES = 4;

    private int extremes;
    private int races;

    /** Faults soon repeat themselves, whereas a rare race only needs time. So the share grows with each episode. */
    private double weight = 1;

    @Override
    public String name() {
        return "contention";
    }

    @Override
    public double share(DrawContext context) {
        boolean hasTransactions = context.workloads().stream().anyMatch(WorkloadSource.TRANSACTIONS::contains);
        // With one fixed primary, faults have few situations to reach, and what remains is its concurrency control.
        boolean hasFixedPrimary = !context.repertoire().promises().failsOver();
        double first =
                context.elects() ? Share.LEAST : hasFixedPrimary ? Share.CONTENTION_AT_PRIMARY : Share.CONTENTION;
        double share = hasTransactions ? Math.min(Share.MOST_CONTENTION, weight * first) : Share.LEAST;
        double untried = context.elects() ? Share.EXTREMES_BESIDE_CHAINS : Share.EXTREMES;
        return context.repertoire().carriesMessages() ? 0 : share + (extremes < FIRST_EXTREMES ? untried : 0);
    }

    @Override
    public Traits traits() {
        return Traits.WITHOUT_FAULTS;
    }

    /** Disks and clocks that can fail would slow the nodes down. */
    @Override
    public ClusterRequirements requirements(DrawContext usual) {
        return new ClusterRequirements(usual.size(), Set.of(), Snapshots.ANY);
    }

    @Override
    public Draft draw(DrawContext context) {
        // A store with a fixed primary gets its first races at once.
        boolean isEarly = context.repertoire().promises().failsOver() || extremes < 2 * races;
        if (extremes < races || (extremes < FIRST_EXTREMES && isEarly)) {
            extremes++;
            return new Draft(TrafficProfile.USUAL, List.of());
        }
        races++;
        weight = Math.min(10, Share.CONTENTION_GROWTH * weight);
        return new Draft(TrafficProfile.DENSE, List.of());
    }
}
