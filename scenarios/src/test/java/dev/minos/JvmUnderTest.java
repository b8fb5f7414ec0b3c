package dev.minos;

import dev.minos.kv.NodeArchive;
import dev.minos.testbed.minos.Build;
import dev.minos.testing.NodeJars;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How tests start commands and nodes in processes of their own: from the jars under test, with flags and an archive of
 * classes with which they start quickly. Without jars (in an editor) there is no archive.
 */
public final class JvmUnderTest {
    private static final String ARCHIVE = "minos.node.archive";

    static {
        try {
            NodeJars jars = NodeJars.find().orElse(null);
            if (jars != null && NodeArchive.make(jars.archive(), jars.classPath())) {
                jars.offerToTestbed();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private JvmUnderTest() {}

    /** What a node that this process starts is started from. */
    public static Build build() {
        return Build.own();
    }

    /** {@code java} with these options and more, up to the main class. */
    public static List<String> java(String... options) {
        Build build = build();
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of(options));
        words.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-D" + ARCHIVE + "=" + build.archive()));
        if (Files.exists(build.archive())) {
            // A command shares many classes with a node. A JVM that cannot use the archive must not say so.
            words.addAll(List.of("-XX:SharedArchiveFile=" + build.archive(), "-Xlog:disable"));
        }
        words.addAll(List.of("-cp", build.classPath()));
        return words;
    }
}
