package dev.minos.testbed.minos;

import dev.minos.system.Capability;
import java.util.Map;

/** When the default reads of Minos' own nodes must be linearizable. Scenario files allow stale ones, for other stores. */
public final class SafeLease {
    /** Not a standard capability, since other stores declare those too. */
    public static final Capability CAPABILITY = new Capability("safe-lease");

    private SafeLease() {}

    /** Another build may have a longer lease. */
    public static boolean holdsWith(Map<String, String> options) {
        return !options.containsKey("leader-lease") && !options.containsKey(Build.UPGRADE) && !confirmsByRatis(options);
    }

    /** A read after the lease is confirmed, and Ratis' confirmation can be stale itself. */
    public static boolean confirmsByRatis(Map<String, String> options) {
        return "ratis".equals(options.get("consistent-reads"));
    }
}
