package dev.minos.scenario.internal.execute.reuse;

import dev.minos.system.Capability;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.SystemClient;
import dev.minos.system.SystemUnderTest;
import dev.minos.system.internal.spi.ForwardingSystem;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Puts a character before the name of each register, so that a store that divides its keys by range gets some in every
 * shard. Histories keep the plain names. Keys that are read by their prefix stay together.
 */
public final class SpreadKeys extends ForwardingSystem {
    private static final Pattern REGISTER = Pattern.compile("(s\\d+-)?(k\\d+|once-.*|final-\\d+)");
    /** Coprime to 36, so that consecutive names are far apart and take every character. */
    private static final int STRIDE = 13;

    private SpreadKeys(SystemUnderTest system) {
        super(system);
    }

    /** Returns the system with spread keys if it is sharded, and otherwise the system itself. */
    public static SystemUnderTest of(SystemUnderTest system) {
        return system.capabilities().contains(Capability.SHARDED) ? new SpreadKeys(system) : system;
    }

    private static String stored(String key) {
        return REGISTER.matcher(key).matches()
                ? Character.forDigit(
                                Math.floorMod((long) STRIDE * key.hashCode(), Character.MAX_RADIX), Character.MAX_RADIX)
                        + "-" + key
                : key;
    }

    @Override
    public SystemClient client(String node, Duration timeout) {
        SystemClient client = super.client(node, timeout);
        return new SystemClient() {
            @Override
            public Reply execute(Request request) {
                return client.execute(
                        Objects.requireNonNullElse(KeySpace.renamed(request, SpreadKeys::stored), request));
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }
}
