package dev.minos.testing;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The jars of a node under test, and the place of their class archive. An archive takes a quarter of a minute to make and
 * serves every class path that begins with its jars, so the tests of all modules share one.
 */
public record NodeJars(String classPath, Path archive) {
    private static final String CLASS_PATH = "java.class.path";

    /** Empty unless {@code mvn verify} has built the node, as in an editor. */
    public static Optional<NodeJars> find() throws IOException {
        for (String entry : entries(System.getProperty(CLASS_PATH))) {
            Path libraries = Path.of(entry).resolveSibling("libraries.classpath");
            if (entry.matches(".*/kv-node-[^/]*\\.jar") && Files.exists(libraries)) {
                return Optional.of(new NodeJars(
                        entry + File.pathSeparator + Files.readString(libraries).strip(),
                        libraries.resolveSibling("nodes-under-test.jsa")));
            }
        }
        return Optional.empty();
    }

    /** Sets the system properties from which a testbed in this JVM starts its nodes. */
    public void offerToTestbed() {
        System.setProperty("minos.node.archive", archive.toString());
        System.setProperty(
                CLASS_PATH,
                Stream.of(classPath, System.getProperty(CLASS_PATH))
                        .flatMap(path -> entries(path).stream())
                        .distinct()
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    private static List<String> entries(String path) {
        return List.of(path.split(File.pathSeparator));
    }
}
