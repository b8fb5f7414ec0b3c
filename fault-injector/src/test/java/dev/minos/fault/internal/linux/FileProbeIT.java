package dev.minos.fault.internal.linux;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The probes run in a new JVM, where their threads are the first to need many classes. */
@EnabledOnOs(OS.LINUX)
class FileProbeIT {
    @Test
    void probesLoadClassesAlthoughAnotherOpenFileIsNamedLikeTheRuntimeImage(@TempDir Path directory) throws Exception {
        Path output = Files.createDirectory(directory.resolve("lib")).resolve("modules");
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xshare:off",
                        "-cp",
                        System.getProperty("java.class.path"),
                        EveryProbe.class.getName())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(1, TimeUnit.MINUTES));
            String text = Files.readString(output);
            assertEquals(0, process.exitValue(), text);
            assertTrue(text.endsWith("true {file=2} [0, 0, 0] [0, 7] 1"), text);
        } finally {
            process.destroyForcibly();
        }
    }

    static final class EveryProbe {
        private EveryProbe() {}

        public static void main(String[] arguments) throws IOException {
            Path data = Files.createDirectory(Path.of("data"));
            Path file = Files.write(data.resolve("file"), new byte[] {7, 7});
            System.out.printf(
                    "%s %s %s %s %s",
                    FileProbe.device(data) == FileProbe.device(file),
                    FileProbe.sizes(data),
                    Arrays.toString(FileProbe.writeReadAndSync(file)),
                    Arrays.toString(FileProbe.head(file, 9)),
                    FileProbe.sync(List.of(file, data.resolve("missing"))).size());
        }
    }
}
