package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.checker.Validity;
import dev.minos.junit.MinosTest;
import dev.minos.scenario.ModeResult;
import dev.minos.scenario.RunResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workload and the system are found on the test's class path. */
class TransfersTest {
    private static final String SYSTEM = "example.LedgerFactory";

    @TempDir
    Path directory;

    @MinosTest(scenario = "transfers.yaml", system = SYSTEM, seed = 1)
    void snapshotReadsAreValidAndScanReadsAreNot(RunResult result) throws IOException {
        assertEquals(
                List.of(Validity.VALID, Validity.INVALID),
                result.modes().stream().map(ModeResult::validity).toList());

        JsonNode modes = new ObjectMapper()
                .readTree(result.directory().resolve("verdict.json").toFile())
                .path("modes");
        assertEquals("true", modes.at("/snapshot/valid").toString());
        assertEquals("false", modes.at("/scan/valid").toString());
        assertEquals("wrong-total", modes.at("/scan/anomalies/0/name").asText());
        assertEquals(1, modes.at("/scan/anomalies/0/evidence/0/operations").size());

        assertTrue(Files.readString(result.directory().resolve("report.html")).contains("wrong-total"));
    }

    @Test
    void theCommandShowsTheAnomalyAndFindsItAgainInTheHistory() throws Exception {
        Path strict = directory.resolve("strict.yaml");
        Files.writeString(
                strict, Files.readString(Path.of("transfers.yaml")).replace("scan: violation", "scan: valid"));

        String run = minos(1, "run", strict.toString(), "--system", SYSTEM, "--out", directory.toString());
        assertTrue(run.contains("wrong-total") && run.contains("instead of 200"), run);

        String check = minos(1, "check", directory.resolve("latest").toString());
        assertTrue(check.contains("wrong-total") && check.contains("instead of 200"), check);
    }

    /** Runs the command in a JVM of its own and returns its output. */
    private String minos(int exitCode, String... arguments) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.minos.cli.Main"));
        command.addAll(List.of(arguments));
        File output = directory.resolve("output").toFile();
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), "the command ends");
            String text = Files.readString(output.toPath());
            assertEquals(exitCode, process.exitValue(), text);
            return text;
        } finally {
            process.destroyForcibly();
        }
    }
}
