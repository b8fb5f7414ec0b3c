package dev.minos.drivers.zookeeper;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The znodes of a run. Each key is a child of the root.
 *
 * <p>A znode that is deleted and created again restarts at version 0, so its version alone does not prove that it is
 * unchanged. Each key therefore has a <i>guard</i>, a permanent znode that it shares with some other keys. A delete
 * increments the guard's version in the same multi, and a conditional write checks both versions.
 */
record Layout(String root) {
    private static final int GUARDS = 32;
    /** Keeps an empty key, "." and ".." valid, and apart from the guards. */
    private static final String KEY = "key-";

    /** @param keyPrefix of an external cluster, where each run has a root of its own */
    static Layout under(String parent, String keyPrefix) {
        return new Layout(
                (parent.equals("/") ? "" : parent) + "/" + (keyPrefix.isEmpty() ? "minos" : keyPrefix + "data"));
    }

    String path(String key) {
        return root + "/" + KEY + URLEncoder.encode(key, StandardCharsets.UTF_8);
    }

    /** The key that a child of the root stands for; null if it is none. */
    @Nullable
    String key(String child) {
        return child.startsWith(KEY) ? URLDecoder.decode(child.substring(KEY.length()), StandardCharsets.UTF_8) : null;
    }

    String guard(String key) {
        return guard(Math.floorMod(key.hashCode(), GUARDS));
    }

    private String guard(int number) {
        return root + "/guard-" + number;
    }

    /** The root and the guards, in the order of their creation. */
    List<String> skeleton() {
        List<String> paths = new ArrayList<>(List.of(root));
        for (int number = 0; number < GUARDS; number++) {
            paths.add(guard(number));
        }
        return paths;
    }
}
