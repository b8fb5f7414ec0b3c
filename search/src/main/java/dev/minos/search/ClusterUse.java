package dev.minos.search;

import dev.minos.search.generate.ClusterSettings;
import dev.minos.search.generate.SearchParameters.Millis;
import dev.minos.search.generate.SearchParameters.Share;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import org.jspecify.annotations.Nullable;

/** The settings of one job's cluster, and how long they have been used. The lock of {@link Episodes} guards it. */
final class ClusterUse {
    private static final int EPISODES_OF_ONE_NODE = 4;

    /** The settings are null if the next episode needs new ones. */
    @Nullable
    ClusterSettings settings;

    /** The settings were drawn for this election timeout, in milliseconds; 0 is the store's own. */
    long timeout;

    /** The strategy that has the cluster to itself; null if all share it. */
    @Nullable
    Strategy owner;

    /** So many jobs share the machine. */
    int jobs = 1;

    int episodes;
    long millis;

    ClusterSettings begin(ClusterSettings drawn, long shortened) {
        settings = drawn;
        timeout = shortened;
        owner = null;
        episodes = 0;
        millis = 0;
        return drawn;
    }

    /** The next episode runs on a cluster of this strategy's own, which is kept for as long as the strategy allows. */
    ClusterSettings giveTo(Strategy strategy) {
        Strategy.OwnCluster own = strategy.ownCluster().orElseThrow();
        if (!strategy.equals(owner) || episodes >= own.episodes()) {
            begin(own.settings(), 0);
        }
        owner = strategy;
        settings = own.settings();
        return own.settings();
    }

    boolean isOfOneNode() {
        return settings != null && settings.nodes() == 1;
    }

    /** A cluster is kept until it has paid for its start. A single node soon makes room for a larger cluster. */
    boolean isUsedUp(StoreProfile profile, boolean hasOtherSizes) {
        return isOfOneNode() && hasOtherSizes
                ? episodes >= EPISODES_OF_ONE_NODE || (episodes > 1 && millis > Millis.LEAST_CLUSTER_LIFE)
                : millis > Math.max(Millis.LEAST_CLUSTER_LIFE, Share.CLUSTER_LIFE_PER_START * profile.start());
    }
}
