package dev.minos.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class NodeJvmTest {
    private static final Path NO_ARCHIVE = Path.of("no-archive.jsa");

    /** Otherwise the benchmark would measure other nodes than {@code minos node} starts. */
    @Test
    void theLauncherAddsTheSameFlagsBelowTheSameNumberOfCores() throws IOException {
        Matcher launcher = Pattern.compile(
                        "\\$\\(nproc[^)]*\\) < (\\d+)\\)\\); then[^\\n]*\\s+options\\+=\\(([^)]*)\\)")
                .matcher(Files.readString(Path.of("../packaging/launcher.sh")));
        assertTrue(launcher.find());
        int cores = Integer.parseInt(launcher.group(1));
        List<String> onMany = NodeJvm.servingFlags(NO_ARCHIVE, cores);
        List<String> added = NodeJvm.servingFlags(NO_ARCHIVE, cores - 1).stream()
                .filter(flag -> !onMany.contains(flag))
                .toList();
        assertEquals(added, List.of(launcher.group(2).split("\\s+")));
        assertFalse(onMany.stream().anyMatch(flag -> flag.startsWith("-XX:Tier")), onMany::toString);
    }
}
