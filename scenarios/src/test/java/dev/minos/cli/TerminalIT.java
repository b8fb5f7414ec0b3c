package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.fault.internal.support.Tools;
import dev.minos.testing.Printed;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole output of real commands in a pipe, without the numbers and the times that vary. */
final class TerminalIT {
    private static final Path EXAMPLES = Path.of("../docs/examples").toAbsolutePath();

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void requirePython() {
        assumeTrue(Tools.find("python3").isPresent(), "python3 is not installed");
    }

    @Test
    @TakesLong
    void maelstrom() throws Exception {
        assertPrints(
                "maelstrom",
                0,
                "maelstrom test -w lin-kv --node-count 1 --rate 50 --time-limit 3 --bin "
                        + EXAMPLES.resolve("raft/raft.py"));
    }

    @Test
    @TakesLong
    void fromAProbeToAFix() throws Exception {
        Path store = Files.writeString(directory.resolve("store.py"), ConfirmFixIT.STORE.replace("* 20", "* 0"));
        Files.writeString(directory.resolve("store.yaml"), ConfirmFixIT.SYSTEM + "nodes: 1\n");
        Files.writeString(directory.resolve("short.yaml"), ConfirmFixIT.SCENARIO.replace("time: 2s", "time: 1s"));
        assertPrints("probe", 0, "probe --system store.yaml");

        Files.writeString(store, ConfirmFixIT.STORE);
        Shell shell = new Shell(directory);
        assertEquals(
                1,
                shell.run("./minos run short.yaml --system store.yaml --no-preflight --out failed")
                        .code());
        assertPrints("shrink", 0, "shrink failed/latest --times 1 --trials 1 >/dev/null");
        assertEquals(
                1,
                shell.run("./minos replay failed/latest --times 3 --out before").code());

        Files.writeString(store, ConfirmFixIT.STORE.replace("* 20", "* 0"));
        assertPrints("replay-confirms", 0, "replay failed/latest --times 7 --before before/latest");
    }

    private void assertPrints(String name, int code, String command) throws Exception {
        Shell.Said said = new Shell(directory).run("./minos " + command);
        assertEquals(code, said.code(), said.text());
        Transcript.assertIs(
                name,
                Printed.unwrapped(said.text())
                        .replace(directory.toRealPath() + "/", "")
                        .replaceAll("(?m)^ \\.\\.\\. .*\n", "")
                        .replaceAll("\\d[\\d.,]*( m?s\\b)?", "N")
                        .replaceAll(" +", " "));
    }
}
