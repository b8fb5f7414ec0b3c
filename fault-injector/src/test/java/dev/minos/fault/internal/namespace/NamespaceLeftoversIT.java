package dev.minos.fault.internal.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.testing.Await;
import dev.minos.testing.TakesLong;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever ends the testbed, its namespaces end, and with them interfaces, rules and mounts. */
class NamespaceLeftoversIT {
    @TempDir
    Path directory = Path.of("");

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void nothingIsLeftAfterSigkillOfTheOuterProgram() throws Exception {
        Inside.assumePossible(Carrier.SWITCH);
        assertNothingLeft(Carrier.SWITCH, Process::destroyForcibly);
    }

    @Test
    @TakesLong
    void nothingIsLeftAfterSigkillOfTheInnerProgram() throws Exception {
        Inside.assumePossible(Carrier.BRIDGE);
        assertNothingLeft(Carrier.BRIDGE, outer -> inner(outer).destroyForcibly());
    }

    @Test
    @TakesLong
    void nothingIsLeftAfterSigtermOfTheOuterProgram() throws Exception {
        Inside.assumePossible(Carrier.SWITCH);
        assertNothingLeft(Carrier.SWITCH, Process::destroy);
    }

    @Test
    void anOrphanLeavesNoZombie() throws Exception {
        Inside.assumePossible();
        assumeTrue(
                NamespaceTestbed.builder(Inside.class, List.of()).command().contains("--pid"),
                "the kernel allows no process namespace");
        Inside.run(Orphan.class);
    }

    @Test
    void onlyAProgramThatHasStartedReturnsExitCodeOne() throws Exception {
        Inside.assumePossible();
        assertEquals(1, NamespaceTestbed.relaunch(Exiting.class, List.of("1")));
        assertThrows(IOException.class, () -> NamespaceTestbed.relaunch(Object.class, List.of()));
    }

    static final class Exiting {
        public static void main(String[] arguments) {
            System.exit(Integer.parseInt(arguments[0]));
        }
    }

    static final class Orphan implements Inside.Body {
        @Override
        public void run() throws Exception {
            Process parent = new ProcessBuilder("sh", "-c", "sleep 600 >/dev/null & echo $!").start();
            long orphan =
                    Long.parseLong(new String(parent.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
            assertEquals(0, parent.waitFor());

            ProcessHandle.of(orphan).orElseThrow().destroyForcibly();

            Await.until("the orphan to be reaped", () -> !Files.exists(Path.of("/proc/" + orphan)));
        }
    }

    private interface End {
        void of(Process outer) throws IOException;
    }

    private void assertNothingLeft(Carrier carrier, End end) throws Exception {
        Process outer = victim(carrier);
        Set<String> namespaces = namespaces(outer);
        assertEquals(4, namespaces.size());
        Await.until(
                "the nodes to run in their namespaces",
                () -> holders(namespaces).size() >= 3);
        end.of(outer);
        Await.until("the namespaces to be empty", () -> holders(namespaces).isEmpty());
        Await.until("the outer program to end", () -> !outer.isAlive());
        assertEquals(List.of(), temporaryFiles());
    }

    private Process victim(Carrier carrier) throws IOException {
        List<String> command = List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:+UseSerialGC",
                // The JVM has the same number in every namespace, and the file of these data is named after it.
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
                "-cp",
                System.getProperty("java.class.path"),
                Victim.class.getName(),
                carrier.name(),
                directory.toString());
        Process process = new ProcessBuilder(command)
                .redirectError(directory.resolve("victim.log").toFile())
                .start();
        started.add(process);
        return process;
    }

    private Set<String> namespaces(Process victim) throws IOException {
        BufferedReader reader =
                new BufferedReader(new InputStreamReader(victim.getInputStream(), StandardCharsets.UTF_8));
        String line = reader.readLine();
        if (line == null || !line.startsWith("namespaces ")) {
            throw new AssertionError(line + "\n" + Files.readString(directory.resolve("victim.log")));
        }
        return new HashSet<>(List.of(line.split(" ")).subList(1, 5));
    }

    private static ProcessHandle inner(Process outer) throws IOException {
        for (ProcessHandle process : outer.descendants().toList()) {
            String command = Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
            if (command.contains(Victim.class.getName()) && command.startsWith(System.getProperty("java.home"))) {
                return process;
            }
        }
        throw new AssertionError("the inner program is not to be found");
    }

    private static List<Long> holders(Set<String> namespaces) throws IOException {
        List<Long> pids = new ArrayList<>();
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                try {
                    if (namespaces.contains(
                            Files.readSymbolicLink(process.resolve("ns/net")).toString())) {
                        pids.add(Long.parseLong(process.getFileName().toString()));
                    }
                } catch (IOException goneOrForeign) {
                    // Not one of ours.
                }
            }
        }
        return pids;
    }

    private List<String> temporaryFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("tmp"))) {
            return files.map(Path::toString).toList();
        }
    }
}
