package dev.minos.testbed.minos;

import dev.minos.system.SystemFactory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Minos' own nodes are started from.
 *
 * @param classPath as the JVM takes it
 * @param archive the classes of a node as the launcher has archived them; a missing file is ignored
 * @param flags more flags of the nodes' JVM
 */
public record Build(String classPath, Path archive, List<String> flags) {
    /** The node option that names the build of every start but the first. */
    public static final String UPGRADE = SystemFactory.UPGRADE_OPTION;

    private static final Path NO_ARCHIVE = Path.of("no-archive.jsa");

    public Build {
        flags = List.copyOf(flags);
    }

    /** Returns the build that this testbed is part of. Jars come first: an archive of classes covers only jars. */
    public static Build own() {
        List<String> entries = new ArrayList<>(jars());
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.endsWith(".jar"))
                .map(Build::absolute)
                .forEach(entries::add);
        return new Build(
                String.join(File.pathSeparator, entries),
                Path.of(System.getProperty("minos.node.archive", NO_ARCHIVE.toString())),
                List.of());
    }

    /** Returns the jars of this process' class path, in order. */
    public static List<String> jars() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar"))
                .map(Build::absolute)
                .toList();
    }

    /**
     * Returns an entry as an absolute path. A node runs in its own directory, where a relative path would mean another
     * place.
     */
    private static String absolute(String entry) {
        return Path.of(entry).toAbsolutePath().toString();
    }

    /** Returns a copy of this build with these JVM flags. */
    public Build withFlags(String... more) {
        return new Build(classPath, archive, List.of(more));
    }

    /**
     * Returns the build at a given location: a source tree of Minos that has been built, a directory of jars, or a
     * class path.
     *
     * @throws IllegalArgumentException if there is none, with a sentence
     */
    public static Build at(String place) {
        if (place.contains(File.pathSeparator) || place.endsWith(".jar")) {
            List<String> entries = List.of(place.split(File.pathSeparator, -1));
            for (String entry : entries) {
                if (!Files.exists(Path.of(entry))) {
                    throw new IllegalArgumentException("Cannot start nodes from " + entry + ": it does not exist.");
                }
            }
            return of(entries.stream().map(Path::of).toList());
        }
        Path directory = Path.of(place);
        Path target = directory.resolve("scenarios").resolve("target");
        List<Path> jars = new ArrayList<>();
        if (Files.isDirectory(target)) {
            jars.addAll(jars(target));
            jars.addAll(jars(target.resolve("lib")));
        } else {
            jars.addAll(jars(directory));
        }
        if (jars.isEmpty()) {
            throw new IllegalArgumentException("There is no build of Minos in " + place
                    + ": name a source tree that has been built (./minos list), a directory of jars, or a class path.");
        }
        return of(jars);
    }

    private static Build of(List<Path> entries) {
        String classPath = entries.stream()
                .map(entry -> absolute(entry.toString()))
                .collect(Collectors.joining(File.pathSeparator));
        return new Build(classPath, NO_ARCHIVE, List.of());
    }

    private static List<Path> jars(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot read " + directory + ": permission denied.", e);
        }
    }
}
