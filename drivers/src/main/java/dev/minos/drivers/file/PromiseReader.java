package dev.minos.drivers.file;

import dev.minos.drivers.driver.ExactlyOnce;
import dev.minos.system.internal.spi.Promises;
import dev.minos.system.internal.spi.Promises.Hazard;
import dev.minos.yaml.YamlMap;
import dev.minos.yaml.internal.Suggestion;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads {@code promises}, and {@code failover: false}, which stands for {@code serves: leader}. */
public final class PromiseReader {
    public static final String KEY = "promises";

    private static final String SERVES = "serves";
    private static final String TOLERATES = "tolerates";
    private static final String SURVIVES = "survives";
    private static final String EXPIRES = "expires";
    private static final String MIN_TTL = "min-ttl";
    private static final String RECOVER_WITHIN = "recover-within";
    private static final String WALL_CLOCK = "wall-clock";
    private static final List<String> CLOCKS = List.of("monotonic", WALL_CLOCK);
    private static final String LEADER = "leader";
    private static final String ALL = "all";
    private static final List<String> WITH = List.of(Promises.MAJORITY, LEADER, ALL);

    private PromiseReader() {}

    static Promises read(YamlMap file) {
        boolean failsOver = !file.has("failover") || file.truth("failover");
        if (!file.has(KEY)) {
            return new Promises(failsOver, Promises.A_MINORITY, Promises.DEFAULT.survives());
        }
        YamlMap yaml = file.map(KEY)
                .allowing(List.of(SERVES, TOLERATES, SURVIVES, EXPIRES, MIN_TTL, RECOVER_WITHIN, ExactlyOnce.KEY));
        String serves = yaml.has(SERVES) ? yaml.text(SERVES) : failsOver ? Promises.MAJORITY : LEADER;
        if (!WITH.contains(serves)) {
            throw yaml.mistake(SERVES, "There is no promise 'serves: " + serves + "'." + Suggestion.of(serves, WITH));
        }
        if (file.has("failover") && serves.equals(failsOver ? LEADER : Promises.MAJORITY)) {
            throw yaml.mistake(
                    SERVES, "'serves: " + serves + "' contradicts 'failover: " + failsOver + "'. Omit 'failover'.");
        }
        if (yaml.has(TOLERATES) && (yaml.has(SERVES) || !failsOver)) {
            throw yaml.mistake(
                    TOLERATES,
                    "Give either 'tolerates' or '" + (yaml.has(SERVES) ? SERVES : "failover: false")
                            + "': both say when the store must serve.");
        }
        int tolerates = yaml.has(TOLERATES) ? yaml.number(TOLERATES, 0) : serves.equals(ALL) ? 0 : Promises.A_MINORITY;
        if (tolerates >= file.number("nodes", 1, 1000)) {
            throw yaml.mistake(TOLERATES, "'tolerates: " + tolerates + "' leaves no node that could serve.");
        }
        failsOver &= !serves.equals(LEADER);
        Set<Hazard> survives = yaml.has(SURVIVES) ? survives(yaml) : Promises.DEFAULT.survives();
        if (!failsOver && yaml.has(SURVIVES) && survives.contains(Hazard.FAILOVER)) {
            throw yaml.mistake(
                    SURVIVES,
                    "A store that serves only with its leader has no failover to survive. Omit 'failover' here.");
        }
        return new Promises(failsOver, tolerates, survives);
    }

    static Optional<Duration> minTtl(YamlMap file) {
        return file.has(KEY) && file.map(KEY).has(MIN_TTL)
                ? Optional.of(file.map(KEY).duration(MIN_TTL))
                : Optional.empty();
    }

    static Optional<Duration> recoverWithin(YamlMap file) {
        if (!file.has(KEY) || !file.map(KEY).has(RECOVER_WITHIN)) {
            return Optional.empty();
        }
        Duration bound = file.map(KEY).duration(RECOVER_WITHIN);
        if (bound.toMillis() < 1) {
            throw file.map(KEY).mistake(RECOVER_WITHIN, "'" + RECOVER_WITHIN + "' must be positive, such as 45s.");
        }
        return Optional.of(bound);
    }

    static boolean expiresByWallClock(YamlMap file) {
        if (!file.has(KEY) || !file.map(KEY).has(EXPIRES)) {
            return false;
        }
        String clock = file.map(KEY).text(EXPIRES);
        if (!CLOCKS.contains(clock)) {
            throw file.map(KEY)
                    .mistake(EXPIRES, "There is no promise 'expires: " + clock + "'." + Suggestion.of(clock, CLOCKS));
        }
        return clock.equals(WALL_CLOCK);
    }

    private static Set<Hazard> survives(YamlMap yaml) {
        List<String> known = Stream.of(Hazard.values()).map(Hazard::text).toList();
        List<String> words = yaml.texts(SURVIVES);
        Set<Hazard> survives = EnumSet.noneOf(Hazard.class);
        for (String word : words) {
            if (!known.contains(word)) {
                throw yaml.mistake(
                        SURVIVES,
                        words.indexOf(word),
                        "There is no promise to survive '" + word + "'." + Suggestion.of(word, known));
            }
            survives.add(Hazard.values()[known.indexOf(word)]);
        }
        if (survives.contains(Hazard.POWER_FAILURE) && !survives.contains(Hazard.CRASH)) {
            throw yaml.mistake(
                    SURVIVES, "A power failure crashes the processes too. Add 'crash', or omit 'power-failure'.");
        }
        return survives;
    }
}
