package dev.minos.fault.internal.support;

import java.util.Map;
import java.util.regex.Pattern;

/** What a node may be called, so that every fault can be written as one line and read back. */
public final class Names {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    private Names() {}

    public static String check(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a node name may contain only letters, digits, '.', '_' and '-', not '" + name + "'");
        }
        return name;
    }

    /** @throws IllegalArgumentException if the map has no such node */
    public static <T> T at(Map<String, T> byNode, String node) {
        T found = byNode.get(node);
        if (found == null) {
            throw new IllegalArgumentException("there is no node " + node);
        }
        return found;
    }
}
