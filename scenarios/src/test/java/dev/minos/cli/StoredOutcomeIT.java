package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.internal.support.Commands;
import dev.minos.report.internal.server.RunsIndex;
import dev.minos.scenario.Conclusion;
import dev.minos.search.finding.StoredSearch;
import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All readers of a directory give one outcome, whenever its command is killed, and none passes before the end. */
final class StoredOutcomeIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    @TakesLong
    void allReadersAgreeOnASuiteAfterEachWrite() throws Exception {
        ScriptedStore store = new ScriptedStore(directory);
        store.write("", "");
        String brief = Files.readString(directory.resolve("brief.yaml"));
        Path second = Files.writeString(directory.resolve("second.yaml"), brief.replace("brief", "second"));

        follow(store, store.run() + " " + second, "suite.json", "\"finished\" : true");
    }

    @Test
    @TakesLong
    void allReadersAgreeOnASearchAfterEachWrite() throws Exception {
        ScriptedStore store = new ScriptedStore(directory);
        store.write("", "");

        follow(store, "search --faults kill --time 15s --seed 1 --jobs 1" + store.system(), "journals", "\"end\":");
    }

    /** Runs a command that passes, and reads a copy of its directory after each change of its small files. */
    private void follow(ScriptedStore store, String line, String record, String end) throws Exception {
        Path latest = store.runs().resolve("latest");
        List<Path> copies = new ArrayList<>();
        try (CommandProcess minos = CommandProcess.start(directory, (line + " --out " + store.runs()).split(" "))) {
            Await.until(
                    minos::output,
                    CommandProcess.PATIENCE,
                    () -> !text(latest.resolve(record)).isEmpty());
            assertEquals("running", listed(latest.toRealPath(), store.runs()).verdict());
            List<String> before = List.of();
            while (minos.process().isAlive()) {
                List<String> now = smallFiles(latest);
                if (!now.equals(before)) {
                    copies.add(copy(latest, minos.process(), copies.size()));
                }
                before = now;
            }
            assertEquals(0, minos.exitCode(), minos::output);
        }
        copies.add(latest.toRealPath());
        assertTrue(copies.size() > 4, copies::toString);
        for (Path copy : copies) {
            boolean hasEnded = text(copy.resolve(record)).contains(end);
            Conclusion outcome = hasEnded ? Conclusion.EXPECTED : Conclusion.UNKNOWN;
            String junit = text(copy.resolve("junit.xml"));
            RunsIndex.Entry row = listed(copy, copy.resolveSibling(""));

            assertTrue(hasEnded || !junit.contains("errors=\"0\""), junit);
            assertEquals(outcome, row.outcome());
            assertEquals(!hasEnded, row.verdict().equals("killed"));
            assertEquals(outcome.exitCode(), minos("check", copy.toString()), copy::toString);
            assertEquals(outcome.exitCode(), minos("report", "--exit-code", copy.toString()), copy::toString);
            assertTrue(text(copy.resolve("report.html")).contains("verdict verdict-" + outcome.text()), copy::toString);
        }
    }

    private static int minos(String... words) {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        return Main.execute(nowhere, nowhere, words);
    }

    private static RunsIndex.Entry listed(Path stored, Path root) throws IOException {
        Path real = root.toRealPath();
        return Objects.requireNonNull(new RunsIndex(real, StoredSearch::at)
                .entry(real.relativize(stored).toString()));
    }

    /** Returns a copy of the directory as a kill would leave it now. */
    private Path copy(Path stored, Process minos, int number) throws IOException {
        Path copy = Files.createDirectory(directory.resolve("copy-" + number))
                .toRealPath()
                .resolve("stored");
        String script = "kill -STOP $0; cp -a \"$1/\" \"$2\"; kill -CONT $0";
        Commands.run(List.of("sh", "-c", script, "" + minos.pid(), stored.toString(), copy.toString()));
        return copy;
    }

    private static List<String> smallFiles(Path stored) throws IOException {
        try (Stream<Path> files = Files.walk(stored.toRealPath(), 2)) {
            return files.filter(file -> file.toString().matches(".*(\\.(json|xml|html|yaml)|/journals/.*)"))
                    .map(file -> file + " " + file.toFile().length())
                    .toList();
        } catch (UncheckedIOException renamedMeanwhile) {
            return List.of();
        }
    }

    /** Returns the text of a file, or of the files in a directory; empty if there is none. */
    private static String text(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return Files.exists(path) ? Files.readString(path) : "";
        }
        try (Stream<Path> files = Files.list(path)) {
            StringBuilder all = new StringBuilder();
            for (Path file : files.toList()) {
                all.append(Files.readString(file));
            }
            return all.toString();
        }
    }
}
