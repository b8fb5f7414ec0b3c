package dev.minos.drivers.driver;

import dev.minos.system.Guarantee;
import dev.minos.system.ReadMode;
import dev.minos.system.ReadMode.Role;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Reads the name, {@code guarantee}, {@code role} and {@code max-staleness} of each read mode. */
public final class ModeReader {
    private static final String BOUND = "max-staleness";
    private static final List<String> CLAIMS = List.of("guarantee", "role");

    /** The keys of a mode in every driver. */
    public static final List<String> KEYS = Fields.concat(CLAIMS, List.of(BOUND, Routing.KEY));

    private ModeReader() {}

    /** The modes under {@code read}: by role, strongest first, and within a role in the order of the file. */
    public static List<ReadMode> modes(YamlMap reads) {
        boolean declares =
                reads.keys().stream().anyMatch(name -> CLAIMS.stream().anyMatch(reads.map(name)::has));
        List<ReadMode> standard = declares
                ? ReadMode.STANDARD
                : ReadMode.ofNames(reads.keys().stream()
                        .filter(ReadMode.STANDARD_NAMES::contains)
                        .toList());
        return reads.keys().stream()
                .map(name -> mode(reads, name, standard))
                .sorted(Comparator.comparing(ReadMode::role)
                        .thenComparing(mode -> mode.guarantee() == Guarantee.READ_AFTER_WRITE))
                .toList();
    }

    private static ReadMode mode(YamlMap reads, String name, List<ReadMode> standards) {
        YamlMap yaml = reads.map(name);
        ReadMode standard = ReadMode.named(standards, name).orElse(null);
        Duration bound = yaml.has(BOUND) ? yaml.duration(BOUND) : null;
        if (standard == null && bound == null && !yaml.has("guarantee")) {
            throw reads.mistake(
                    name,
                    "The read mode '" + name + "' needs a 'guarantee', such as linearizable or none. Only "
                            + String.join(", ", ReadMode.STANDARD_NAMES) + " have one by default.");
        }
        Guarantee guarantee = Fields.word(
                yaml,
                "guarantee",
                Guarantee.values(),
                Guarantee::text,
                standard == null || bound != null ? Guarantee.NONE : standard.guarantee());
        Role usual = standard != null && !yaml.has("guarantee") ? standard.role() : usualRole(name, guarantee);
        Role role = Fields.word(yaml, "role", Role.values(), Role::text, usual);
        try {
            return new ReadMode(name, guarantee, role, bound);
        } catch (IllegalArgumentException e) {
            throw reads.mistake(name, "Invalid read mode: " + e.getMessage() + ".");
        }
    }

    /** Many stores call some read "default"; that does not make it one that the leader serves. */
    private static Role usualRole(String name, Guarantee guarantee) {
        if (name.equals(Role.LEADER_LOCAL.text())) {
            return Role.LEADER_LOCAL;
        }
        return Role.referredToBy(name)
                .filter(role -> role != Role.LEADER_LOCAL)
                .orElse(
                        guarantee.impliesLinearizability() || guarantee == Guarantee.READ_AFTER_WRITE
                                ? Role.STRONGEST
                                : Role.OTHER);
    }
}
