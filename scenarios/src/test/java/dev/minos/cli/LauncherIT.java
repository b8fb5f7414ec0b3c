package dev.minos.cli;

import static dev.minos.cli.SimulatedMac.ARCHIVE;
import static dev.minos.cli.SimulatedMac.TREE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.minos.cli.Shell.Said;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both launchers on a {@link SimulatedMac}, and in its directories with the tools of Linux. */
final class LauncherIT {
    private static final List<List<String>> COMMANDS = List.of(
            List.of(),
            List.of("--version"),
            List.of("check", "my history.edn"),
            List.of("kv", "put", "*", ""),
            List.of("run"),
            List.of("node", "--id", "n1"));

    private Path root;
    private SimulatedMac mac;

    @BeforeEach
    void install(@TempDir Path directory) throws IOException {
        root = directory.toRealPath();
        mac = new SimulatedMac(root);
        mac.write("my history.edn", """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value 1}
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {TREE, ARCHIVE})
    void everyWayOfCallingReachesJavaWithTheSameWords(String launcher) throws Exception {
        mac.link("my links/relative", "../" + launcher);
        mac.link("linked/directory", "../my links");
        mac.link("chain", root + "/linked/directory/relative");
        assertSaid(0, "Main]", mac.run(launcher, Map.of()));
        List<Map<String, String>> environments = List.of(
                Map.of("CDPATH", root.toString()),
                Map.of("JAVA_HOME", root + "/my jdk", "LC_CTYPE", "C"),
                Map.of("MINOS_JAVA_OPTS", "-XX:+UseParallelGC", "HOME", ""));

        for (String path : List.of(launcher, "chain")) {
            for (Map<String, String> variables : environments) {
                for (List<String> words : COMMANDS) {
                    Said said = mac.run(path, variables, words.toArray(String[]::new));

                    String expected = "(\\[-[^]]+])+\\[-cp]\\[\\Q" + root + "\\E/[^]]+jar]\\Q[dev.minos.cli.Main]"
                            + (words.isEmpty() ? "" : "[" + String.join("][", words) + "]");
                    assertTrue(said.text().matches(expected), path + variables + words + said);
                    assertEquals(2, said.text().split("-XX:\\+Use\\w+GC", -1).length, "one collector: " + said);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TREE, ARCHIVE})
    void noFailureLooksLikeAViolation(String launcher) throws Exception {
        assertSaid(0, "Main]", mac.run(launcher, Map.of(), "check"));
        assertSaid(3, "JAVA_HOME is", mac.run(launcher, Map.of("JAVA_HOME", root + "/none"), "check"));
        assertSaid(3, "MINOS_JAVA_OPTS", mac.run(launcher, realJava("-Xmx8gb"), "check"));

        mac.write("copy/bin/minos", Files.readString(root.resolve(launcher)));
        assertSaid(3, "launcher.sh", mac.run("copy/bin/minos", Map.of(), "check"));

        // The java of macOS is a stub that stays the same while runtimes come and go.
        mac.installJava("bin/java", "1.8");
        assertSaid(3, "is Java 1.8", mac.run(launcher, Map.of(), "check"));
        mac.write("bin/java", "#!/bin/sh\necho Unable to locate a Java Runtime. >&2; exit 1");
        assertSaid(3, "install Java 17", mac.run(launcher, Map.of(), "check"));
        Files.delete(root.resolve("bin/java"));
        assertSaid(3, "no Java found", mac.run(launcher, Map.of(), "check"));

        Files.deleteIfExists(root.resolve("source tree/scenarios/target/scenarios-1.jar"));
        Files.delete(root.resolve("my programs/lib/scenarios-1.jar"));
        assertSaid(3, "jars are missing", mac.run(launcher, realJava(""), "check"));

        for (String mistake : List.of("false", "echo $unset", "echo $((1 / 0))", "if")) {
            mac.write("source tree/packaging/launcher.sh", mistake);
            mac.write("my programs/lib/launcher.sh", mistake);
            assertEquals(3, mac.run(launcher, Map.of()).code(), mistake);
        }
    }

    @Test
    void aSourceThatIsNewerThanTheStartOfTheBuildIsBuilt() throws Exception {
        assertSaid(0, "building", mac.run(TREE, Map.of("TZ", "PST8")));
        Instant start = Instant.parse("2100-01-02T03:04:05Z");
        assertEquals(
                FileTime.from(start), Files.getLastModifiedTime(root.resolve("source tree/scenarios/target/.built")));

        Files.setLastModifiedTime(
                root.resolve("source tree/report/src/main/A.java"), FileTime.from(start.plusSeconds(1)));
        mac.write("bin/mvn", "#!/bin/sh\nexit 1");
        assertSaid(3, "the build failed", mac.run(TREE, Map.of()));
    }

    @Test
    void theWrapperBuildsOnlyWhereMavenIsMissing() throws Exception {
        mac.write("source tree/mvnw", "#!/bin/sh\nexit 1");
        assertSaid(0, "building", mac.run(TREE, Map.of()));

        Files.delete(root.resolve("source tree/scenarios/target/.built"));
        Files.move(root.resolve("bin/mvn"), root.resolve("source tree/mvnw"), StandardCopyOption.REPLACE_EXISTING);
        assertSaid(0, "building", mac.run(TREE, Map.of()));
    }

    @Test
    void everyCheckHasOnlyTheQuickCompiler() throws Exception {
        for (int bytes : new int[] {1_000, 100_000, 5_000_000}) {
            String history = Files.write(root.resolve("sized history.edn"), new byte[bytes])
                    .toString();
            assertSaid(0, "TieredStopAtLevel=1", mac.run(ARCHIVE, Map.of(), "check", history));
            assertSaid(0, "TieredStopAtLevel=1", mac.run(ARCHIVE, Map.of(), "check", "--timeout", "10m", history));
        }
    }

    @Test
    void aRealJavaChecksAndRefusesToRun() throws Exception {
        mac.write("options", "\"-Dos.name=Mac OS X\" -XX:TieredStopAtLevel=1");
        Map<String, String> java = realJava("@options");

        assertSaid(0, "linearizable", mac.run(ARCHIVE, java, "check", "my history.edn"));
        assertSaid(0, "Faults: they need Linux", mac.run(ARCHIVE, java, "list"));
        Said refusal = mac.run(ARCHIVE, java, "run");
        assertSaid(3, "'minos run' needs Linux", refusal);
        assertEquals(1, refusal.text().lines().count(), refusal.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JAVA_TOOL_OPTIONS=-XX:+Misspelled",
                "JDK_JAVA_OPTIONS=--add-modules=none",
                "_JAVA_OPTIONS=-Xmx1k",
                "MINOS_JAVA_OPTS=-javaagent:none.jar",
                "MINOS_JAVA_OPTS=-agentlib:jdwp=none",
                "MINOS_JAVA_OPTS=-Djava.system.class.loader=None",
                "MINOS_CLASSPATH=none.jar"
            })
    void aJvmThatCannotStartIsAFailureOfTheTestbed(String setting) throws Exception {
        Map<String, String> variables = new HashMap<>(realJava(""));
        variables.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);

        assertSaid(3, "Java cannot start Minos", mac.run(ARCHIVE, variables, "check", "my history.edn"));
    }

    @Test
    void aJavaThatRejectsTuningRunsWithoutIt() throws Exception {
        mac.write("my jdk/bin/java", "#!/bin/sh\ncase $* in *-XX:+Use*) exit 1;; esac; printf '[%s]' \"$@\"");

        for (List<String> words : COMMANDS) {
            assertSaid(
                    0, "Main]", mac.run(ARCHIVE, Map.of("JAVA_HOME", root + "/my jdk"), words.toArray(String[]::new)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GNU", "coreutils", "busybox"})
    void withAnyToolsOfLinuxJavaStartsOnceUntilAJarChanges(String tools) throws Exception {
        Map<String, String> linux = linux(tools);
        mac.write(
                "my jdk/bin/java",
                "#!/bin/sh\ncase $* in *warm-up*) exit 1;; esac\n"
                        + "echo start >>starts; [ ! -f damaged ] && printf '[%s]' \"$@\"");
        installNodeFlags();

        for (String launcher : List.of(TREE, ARCHIVE)) {
            assertSaid(0, "Main]", mac.run(launcher, linux, "--version"));
            for (List<String> words : COMMANDS) {
                assertSaid(0, "Main]", mac.run(launcher, linux, words.toArray(String[]::new)));
                Files.delete(root.resolve("starts"));
                Said again = mac.run(launcher, linux, words.toArray(String[]::new));

                assertTrue(again.text().startsWith("[-XX:+IgnoreUnrecognizedVMOptions]"), again.text());
                assertEquals("start\n", Files.readString(root.resolve("starts")), launcher + words);
            }
        }

        assertSaid(0, "Main]", mac.run(TREE, linux));
        mac.write("damaged", "");
        Files.setLastModifiedTime(
                root.resolve("source tree/scenarios/target/lib/checker-1.jar"),
                FileTime.from(Instant.now().plusSeconds(2)));
        assertSaid(3, "Java cannot start Minos", mac.run(TREE, linux));
    }

    @ParameterizedTest
    @ValueSource(strings = {TREE, ARCHIVE})
    void anArchiveIsMadeOnlyByACommandThatRepaysIt(String launcher) throws Exception {
        Map<String, String> linux = linux("GNU");
        mac.write("my jdk/bin/java", """
                #!/bin/sh
                case $* in
                  *-Xshare:dump*) echo short ;;
                  *ArchiveClassesAtExit*) echo commands ;;
                  *'warm-up --nodes'*) echo nodes; exit 1 ;;
                esac >>made
                """);
        installNodeFlags();

        if (launcher.equals(TREE)) {
            assertEquals(List.of(), archivesMade(launcher, linux, "check"), "the check that builds");
        }
        for (String command : List.of("--version", "list", "node --id n1", "run --help", "cluster down")) {
            assertEquals(List.of(), archivesMade(launcher, linux, command), command);
        }
        String first = launcher.equals(TREE) ? "warm-up" : "run";
        assertEquals(List.of("commands", "nodes"), archivesMade(launcher, linux, first));
        assertEquals(List.of(), archivesMade(launcher, linux, "search"));
        assertEquals(List.of("short"), archivesMade(launcher, linux, "check"));
    }

    private List<String> archivesMade(String launcher, Map<String, String> variables, String command) throws Exception {
        mac.write("made", "");
        assertSaid(0, "", mac.run(launcher, variables, command.split(" ", -1)));
        return Files.readAllLines(root.resolve("made"));
    }

    private void installNodeFlags() throws IOException {
        for (String list : List.of("my programs/lib", "source tree/kv-node/src/main/resources/dev/minos/kv")) {
            mac.write(list + "/jvm-flags", "always -Xmx99m\n");
        }
    }

    /** The Rust coreutils and BusyBox are each one program, whose first argument names the tool. */
    private Map<String, String> linux(String tools) throws IOException, InterruptedException {
        mac.link("linux/mvn", "../bin/mvn");
        if (!tools.equals("GNU")) {
            assumeTrue(Tools.find(tools).isPresent(), "the program " + tools + " is not installed");
            String program = Tools.find(tools).orElseThrow().toString();
            mac.write("list", program + " --list || " + program + " --help");
            List<String> offered = List.of(mac.run("list", Map.of()).text().split("[\\s,]+"));
            assertTrue(offered.contains("stat"), offered::toString);
            for (String tool :
                    "cat cksum find flock grep md5sum mkdir mktemp mv nproc readlink rm sed sh stat tail touch"
                            .split(" ", -1)) {
                if (offered.contains(tool)) {
                    mac.write("linux/" + tool, "#!/bin/sh\nexec " + program + " " + tool + " \"$@\"");
                }
            }
        }
        String others = tools.equals("busybox") ? "" : ":" + System.getenv("PATH");
        return Map.of("PATH", root + "/linux" + others, "BASH_ENV", "", "JAVA_HOME", root + "/my jdk");
    }

    private static Map<String, String> realJava(String options) {
        return Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "MINOS_CLASSPATH", System.getProperty("java.class.path"),
                "MINOS_JAVA_OPTS", options);
    }

    private static void assertSaid(int code, String text, Said said) {
        assertTrue(
                said.code() == code && said.text().contains(text), "wanted " + code + " and '" + text + "': " + said);
    }
}
