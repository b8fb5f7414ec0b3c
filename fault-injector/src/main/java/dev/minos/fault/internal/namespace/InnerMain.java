package dev.minos.fault.internal.namespace;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Deletes a marker file, and then runs the main class that its first argument names. The marker tells the program's own exit
 * code 1 from that of {@code unshare} or of a JVM that cannot start.
 */
final class InnerMain {
    static final String MARKER = "MINOS_START_MARKER";

    private InnerMain() {}

    public static void main(String[] arguments) throws Throwable {
        Method main = Class.forName(arguments[0]).getMethod("main", String[].class);
        main.setAccessible(true);
        String marker = System.getenv(MARKER);
        if (marker != null) {
            Files.deleteIfExists(Path.of(marker));
        }
        MethodHandles.lookup().unreflect(main).invokeExact(Arrays.copyOfRange(arguments, 1, arguments.length));
    }
}
