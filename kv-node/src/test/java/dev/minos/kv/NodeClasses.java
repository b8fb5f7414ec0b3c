package dev.minos.kv;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The class path of a node under test, and its archive; where the node's classes are in a directory (in an editor), none. */
record NodeClasses(String path, Path archive) {
    private static final Path NONE = Path.of("none");

    /** Of this test's own class path. */
    static final NodeClasses OWN = own();

    static NodeClasses withoutArchive(String path) {
return new NodeClasses(path, NONE);
}

private static NodeClasses own() {
        List<String> entries = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
        List<String> jars = entries.stream().filter(e -> e.endsWith(".jar")).toList();
        Path own = jars.stream()
                .map(Path::of)
                .filter(jar -> jar.getFileName().toString().startsWith("kv-node-"))
                .findFirst()
                .orElse(null);
        if (own == null) {
            return new NodeClasses(String.join(File.pathSeparator, entries), NONE);
        }
        String path = String.join(File.pathSeparator, jars);
        Path archive = own.resolveSibling("nodes-under-test.jsa");
        try {
            return new NodeClasses(path, NodeArchive.make(archive, path) ? archive : NONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new NodeClasses(path, NONE);
        }
    }
}
