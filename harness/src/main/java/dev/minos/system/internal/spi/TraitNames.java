package dev.minos.system.internal.spi;

import dev.minos.system.Capability;
import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.internal.spi.Promises.Hazard;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The capabilities, such as {@code tolerates-2}, by which users' classes declare and see {@link StoreTraits}. No other
 * class builds or parses these names; {@code docs/reference/system.md} lists them.
 */
public final class TraitNames {
    private static final String TOLERATES = "tolerates-";
    private static final String MAX_VALUE = "max-value-";
    private static final String MIN_TTL = "min-ttl-";
    private static final String RECOVER_WITHIN = "recover-within-";

    private static final String REMEMBERS = "exactly-once-within-";

    /** The name of a store that applies some kinds of write once, however often they are sent. */
    public static final Capability EXACTLY_ONCE = new Capability("exactly-once");

    private TraitNames() {}

    /** Of several limits the lowest counts. A name that stands for no trait stays a capability. */
    public static StoreTraits parse(List<ReadMode> modes, Set<Capability> declared) {
        Set<Capability> rest = new HashSet<>(declared);
        boolean failsOver = !rest.remove(Capability.NO_FAILOVER);
        Set<Hazard> survives = EnumSet.allOf(Hazard.class);
        survives.removeIf(hazard -> rest.remove(losesIn(hazard)));
        int tolerates = take(rest, TOLERATES, "\\d{1,9}")
                .mapToInt(Integer::parseInt)
                .min()
                .orElse(Promises.A_MINORITY);
        Integer maxValue = take(rest, MAX_VALUE, ".*")
                .map(ValueSize::bytes)
                .min(Integer::compare)
                .orElse(null);
        Map<String, Guarantee> claims = new HashMap<>();
        for (ReadMode mode : modes) {
            for (Guarantee claim : Guarantee.values()) {
                Capability name = transactionsIn(mode.name(), claim);
                if (declared.contains(name)) {
                    claims.putIfAbsent(mode.name(), claim);
                    rest.remove(name);
                }
            }
        }
        return new StoreTraits(rest, new Promises(failsOver, tolerates, survives), claims, maxValue);
    }

    /** Removes the names that consist of the prefix and such an argument, and returns the arguments. */
    private static Stream<String> take(Set<Capability> names, String prefix, String argument) {
        List<Capability> taken = names.stream()
                .filter(one -> one.name().matches(prefix + argument))
                .toList();
        taken.forEach(names::remove);
        return taken.stream().map(one -> one.name().substring(prefix.length()));
    }

    /** All that a class would declare for these traits. */
    public static Set<Capability> of(StoreTraits traits) {
        Set<Capability> all = new HashSet<>(traits.capabilities());
        all.addAll(of(traits.stated()));
        traits.transactionClaims().forEach((mode, claim) -> all.add(transactionsIn(mode, claim)));
        if (traits.maxValueBytes() != null) {
            all.add(new Capability(MAX_VALUE + traits.maxValueBytes()));
        }
        return Set.copyOf(all);
    }

    /** A name for each way in which they fall short of {@link Promises#DEFAULT}. */
    public static Set<Capability> of(Promises promises) {
        Set<Capability> all = new HashSet<>();
        Stream.of(Hazard.values())
                .filter(hazard -> !promises.survives().contains(hazard))
                .forEach(hazard -> all.add(losesIn(hazard)));
        if (!promises.failsOver()) {
            all.add(Capability.NO_FAILOVER);
        }
        if (promises.tolerates() != Promises.A_MINORITY) {
            all.add(new Capability(TOLERATES + promises.tolerates()));
        }
        return all;
    }

    /** The name of a store that raises every TTL to this one. It stays among the capabilities. */
    public static Capability minTtl(Duration ttl) {
        return new Capability(MIN_TTL + ttl.toMillis());
    }

    /** The shortest TTL that these names declare; null if they declare none. */
    public static @Nullable Duration minTtl(Set<Capability> declared) {
        return longest(declared, MIN_TTL);
    }

    /** Returns the name of a store whose outages may last this long. It stays among the capabilities. */
    public static Capability recoverWithin(Duration bound) {
        return new Capability(RECOVER_WITHIN + bound.toMillis());
    }

    /** Returns the longest outage that these names allow, or null if they declare none. */
    public static @Nullable Duration recoverWithin(Set<Capability> declared) {
        return longest(declared, RECOVER_WITHIN);
    }

    /** Returns the name of a store that applies this kind of write once. It stays among the capabilities. */
    public static Capability exactlyOnce(String f) {
        return new Capability(EXACTLY_ONCE.name() + "-" + f);
    }

    /** Returns the name of a store that recognizes a repeated write for only so long. It stays among the capabilities. */
    public static Capability remembers(Duration time) {
        return new Capability(REMEMBERS + time.toMillis());
    }

    /** Returns how long a repeated write is recognized, or null if these names declare no limit. */
    public static @Nullable Duration remembers(Set<Capability> declared) {
        return longest(declared, REMEMBERS);
    }

    private static @Nullable Duration longest(Set<Capability> declared, String prefix) {
        return take(new HashSet<>(declared), prefix, "\\d{1,18}")
                .map(millis -> Duration.ofMillis(Long.parseLong(millis)))
                .max(Duration::compareTo)
                .orElse(null);
    }

    /** The name of a store that has transactions, but not in this read mode. It stays among the capabilities. */
    public static Capability noTransactionsIn(String mode) {
        return new Capability("no-transactions-in-" + mode.replace('_', '-'));
    }

    private static Capability losesIn(Hazard hazard) {
        return new Capability("loses-in-" + hazard.text());
    }

    private static Capability transactionsIn(String mode, Guarantee claim) {
        return new Capability(claim.text() + "-transactions-in-" + mode.replace('_', '-'));
    }
}
