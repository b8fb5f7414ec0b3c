package dev.minos.search.internal;

import dev.minos.scenario.internal.generate.ClusterSettings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The settings of one job's cluster, and how long they have been used. Guarded by the lock of {@link Episodes}. */
final class ClusterUse {
    /** Settings are kept until the cluster's start has cost less than a fifth of its time, but at least this long. */
    private static final Duration LEAST_TIME = Duration.ofSeconds(10);

    private static final int EPISODES_OF_ONE_NODE = 4;

    private @Nullable ClusterSettings settings;
    private boolean isOpening;
    private long timeout;
    private int episodes;
    private Duration time = Duration.ZERO;

    /** @param isOpening whether the job begins with the measurement and the bursts */
    ClusterUse(boolean isOpening) {
        this.isOpening = isOpening;
    }

    boolean isOpening() {
        return isOpening;
    }

    void endOpening() {
        isOpening = false;
        end();
    }

    /** @param shortened the election timeout for which they were drawn, in milliseconds; 0 for the store's own */
    ClusterSettings begin(ClusterSettings drawn, long shortened) {
        settings = drawn;
        timeout = shortened;
        episodes = 0;
        time = Duration.ZERO;
        return drawn;
    }

    void add(Duration episode) {
        episodes++;
        time = time.plus(episode);
    }

    void end() {
        settings = null;
    }

    /** Null if the next episode needs new ones. */
    @Nullable
    ClusterSettings settings() {
        return settings;
    }

    long timeout() {
        return timeout;
    }

    boolean isOfOneNode() {
        return settings != null && settings.nodes() == 1;
    }

    boolean isFresh() {
        return episodes == 0;
    }

    /** @param hasOtherSizes whether the next cluster may have more nodes */
    boolean isUsedUp(Duration startUp, boolean hasOtherSizes) {
        if (isOfOneNode() && hasOtherSizes) {
            return episodes >= EPISODES_OF_ONE_NODE || (episodes > 1 && time.compareTo(LEAST_TIME) > 0);
        }
        return time.compareTo(LEAST_TIME) > 0 && time.compareTo(startUp.multipliedBy(5)) > 0;
    }
}
