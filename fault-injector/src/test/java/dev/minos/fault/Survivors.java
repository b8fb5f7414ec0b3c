package dev.minos.fault;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The processes that a test's nodes are, or have started, directly or not. */
final class Survivors {
    private Survivors() {}

    static List<String> of(Path root) {
        return with(ShellCluster.ENVIRONMENT + "=" + root);
    }

    static List<String> of(ProcessGuard guard) {
        return with(ProcessGuard.MARK + "=" + guard.mark().get(ProcessGuard.MARK));
    }

    private static List<String> with(String variable) {
        byte[] mark = variable.getBytes(StandardCharsets.UTF_8);
        List<String> found = new ArrayList<>();
        try (var processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                if (environmentHolds(process, mark)) {
                    found.add(process.getFileName().toString());
                }
            }
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        return found;
    }

    private static boolean environmentHolds(Path process, byte[] text) {
        try {
            byte[] environment = Files.readAllBytes(process.resolve("environ"));
            for (int i = 0; i + text.length <= environment.length; i++) {
                if (Arrays.equals(environment, i, i + text.length, text, 0, text.length)) {
                    return true;
                }
            }
            return false;
        } catch (IOException goneOrForeign) {
            return false;
        }
    }
}
