package dev.minos.kv.metrics;

import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.metrics.impl.MetricRegistriesImpl;

/**
 * Discards Ratis' own metrics, which the node does not export. The default implementation samples a dozen timers for each
 * log entry. Ratis finds this class with {@link java.util.ServiceLoader}. It does so in a user's project too, which keeps
 * its metrics unless it starts a node in its own process. Any thread.
 */
public final class DiscardedRatisMetrics extends MetricRegistriesImpl {
    private static final Nothing NOTHING = new Nothing();

    private static volatile boolean discarding;

    public static void discardFromNowOn() {
        discarding = true;
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return discarding ? new Registry(info) : super.create(info);
    }

    private record Registry(MetricRegistryInfo info) implements RatisMetricRegistry {
        @Override
        public Timekeeper timer(String name) {
            return NOTHING;
        }

        @Override
        public LongCounter counter(String name) {
            return NOTHING;
        }

        @Override
        public boolean remove(String name) {
            return false;
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> gauge) {}

        @Override
        public MetricRegistryInfo getMetricRegistryInfo() {
            return info;
        }
    }

    private static final class Nothing implements Timekeeper, Timekeeper.Context, LongCounter {
        @Override
        public Context time() {
            return this;
        }

        @Override
        public long stop() {
            return 0;
        }

        @Override
        public void inc(long n) {}

        @Override
        public void dec(long n) {}

        @Override
        public long getCount() {
            return 0;
        }
    }
}
