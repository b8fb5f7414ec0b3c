package dev.minos.fault.internal.language;

import dev.minos.fault.Fault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Targets such as {@code service.proxy}: processes beside the nodes, which no role selects. */
public final class Services {
    public static final String PREFIX = "service.";

    private Services() {}

    /** The services that a fault names. */
    public static List<String> in(Fault fault) {
        return Targets.names(fault).stream()
                .filter(name -> name.startsWith(PREFIX))
                .toList();
    }

    /** Why a fault cannot apply where these services exist, as the rest of a sentence about it; null if it can. */
    public static @Nullable String problem(Fault fault, List<String> existing) {
        for (String service : in(fault)) {
            if (!existing.contains(service)) {
                return "refers to " + service + ", but "
                        + (existing.isEmpty()
                                ? "no service runs beside the nodes"
                                : "the services are " + String.join(", ", existing));
            }
            Mechanism.Help help = FaultKind.of(fault).mechanism().help();
            if (help != Mechanism.Help.NONE && help != Mechanism.Help.FAILPOINTS) {
                return "applies only to nodes";
            }
        }
        return null;
    }
}
