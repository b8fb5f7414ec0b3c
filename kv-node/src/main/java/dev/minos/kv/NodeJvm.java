package dev.minos.kv;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Chooses the JVM flags that keep a node small and quick to start. A class archive halves the start-up time. It is
 * created once per build, with the class path that the nodes will have (jars only). The flags are listed in the
 * resource {@code jvm-flags}, which the launcher reads too.
 */
public final class NodeJvm {
    /**
     * From Java 25 on the archive is an AOT cache (JEP 483, JEP 514), whose classes are already loaded and linked. The JVM
     * accepts either kind as its {@code SharedArchiveFile}.
     */
    private static final boolean HAS_AOT_CACHE = Runtime.version().feature() >= 25;

    private NodeJvm() {}

    /**
     * Returns the flags for a short-lived node.
     *
     * @param archive the class archive; left out if the file does not exist
     */
    public static List<String> flags(Path archive) {
        return using(archive, listed("short-lived"));
    }

    /** Returns the flags for a node under sustained load, which gets more heap and the optimizing compiler. */
    public static List<String> servingFlags(Path archive) {
        return using(archive, listed("serving"));
    }

    /** Returns the flags for {@code NodeMain --train DIR}, which writes the archive when it ends. */
    public static List<String> trainingFlags(Path archive) {
        List<String> flags = listed("short-lived");
        flags.add((HAS_AOT_CACHE ? "-XX:AOTCacheOutput=" : "-XX:ArchiveClassesAtExit=") + archive);
        return flags;
    }

    private static List<String> using(Path archive, List<String> flags) {
        if (Files.exists(archive)) {
            flags.add("-XX:SharedArchiveFile=" + archive);
        }
        return flags;
    }

    private static List<String> listed(String use) {
        List<String> flags = new ArrayList<>();
        try (InputStream in = Objects.requireNonNull(NodeJvm.class.getResourceAsStream("jvm-flags"))) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                List<String> words = List.of(line.split(" ", -1));
                boolean applies = switch (words.get(0)) {
                    case "always" -> true;
                    case "collector" -> !inheritsCollector();
                    case "huge-pages" -> hasHugePages();
                    case "java-25" -> HAS_AOT_CACHE;
                    default -> use.equals(words.get(0));
                };
                if (applies) {
                    flags.addAll(words.subList(1, words.size()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return flags;
    }

    /** Returns whether a variable that the node inherits chooses a garbage collector. A JVM with two does not start. */
    private static boolean inheritsCollector() {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .anyMatch(name -> System.getenv().getOrDefault(name, "").matches("(?s).*-XX:\\+Use\\w+GC\\b.*"));
    }

    private static boolean hasHugePages() {
        try {
            return !Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled"))
                    .contains("[never]");
        } catch (IOException e) {
            return false;
        }
    }
}
