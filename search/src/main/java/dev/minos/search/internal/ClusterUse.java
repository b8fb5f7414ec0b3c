package dev.minos.search.internal;

import dev.minos.scenario.internal.generate.ClusterSettings;
import dev.minos.scenario.internal.generate.SearchParameters.Millis;
import dev.minos.scenario.internal.generate.SearchParameters.Share;
import dev.minos.scenario.internal.generate.StoreProfile;
import org.jspecify.annotations.Nullable;

/** The settings of one job's cluster, and how long they have been used. The lock of {@link Episodes} guards it. */
final class ClusterUse {
    private static final int EPISODES_OF_ONE_NODE = 4;

    /** The settings are null if the next episode needs new ones. */
    @Nullable
    ClusterSettings settings;

    /** The settings were drawn for this election timeout, in milliseconds; 0 is the store's own. */
    long timeout;

    /** Whether the cluster is that of the sweep, which no other strategy uses. */
    boolean sweeps;

    int episodes;
    long millis;

    ClusterSettings begin(ClusterSettings drawn, long shortened) {
        settings = drawn;
        timeout = shortened;
        sweeps = false;
        episodes = 0;
        millis = 0;
        return drawn;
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
