package dev.minos.fault.internal.support;

import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Targets such as {@code service.proxy}: processes beside the nodes, which no role selects. */
public final class Services {
    public static final String PREFIX = "service.";

    private static final Pattern NAME = Pattern.compile("(?<![\\w.-])service\\.[\\w.-]+");
    private static final Set<String> FOR_NODES =
            Set.of("wipe", "add", "remove", "replace", "transfer", "snapshot", "purge");

    private Services() {}

    /** The services that the line of a fault names. */
    public static List<String> in(String line) {
        return NAME.matcher(line).results().map(MatchResult::group).toList();
    }

    /** Why a fault cannot apply where these services exist, as the rest of a sentence about it; null if it can. */
    public static @Nullable String problem(String line, List<String> existing) {
        for (String service : in(line)) {
            if (!existing.contains(service)) {
                return "refers to " + service + ", but "
                        + (existing.isEmpty()
                                ? "no service runs beside the nodes"
                                : "the services are " + String.join(", ", existing));
            }
            if (FOR_NODES.contains(line.split(" ", 2)[0])) {
                return "applies only to nodes";
            }
        }
        return null;
    }
}
