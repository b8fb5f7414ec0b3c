package dev.minos.fault.internal.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells whether this program was relaunched into a network namespace of its own. */
public final class OuterNetwork {
    /** The environment variable that holds the launching program's {@link #current} namespace. */
    public static final String VARIABLE = "MINOS_OUTER_NETWORK";

    private OuterNetwork() {}

    /** Whether this program runs in another namespace than the one that launched it. */
    public static boolean isLeft() {
        String outer = System.getenv(VARIABLE);
        return outer != null && !outer.equals(current());
    }

    /** This program's network namespace as the kernel names it: net:[4026531840]. Empty on other systems. */
    public static String current() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/net")).toString();
        } catch (IOException notLinux) {
            return "";
        }
    }
}
