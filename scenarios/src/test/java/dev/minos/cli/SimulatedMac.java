package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.cli.Shell.Said;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A source tree and an unpacked archive with the real launchers and empty jars, and a {@code PATH} of tools that reject GNU's
 * options. {@code MINOS_TEST_BASH} names a Bash 3.2; without it, the installed Bash only loses some newer features. One thread.
 */
final class SimulatedMac {
    static final String TREE = "source tree/minos";
    static final String ARCHIVE = "my programs/bin/minos";

    /** Each tool with the options that it rejects, besides all long ones. */
    private static final Map<String, String> REJECTED = Map.of(
            "readlink", "-[fem]",
            "stat", "-c",
            "find", "-printf|-xtype|-quit",
            "touch", "-d",
            "sed", "-[irz]",
            "grep", "-P",
            "mktemp", "-p",
            "mv", "-[tT]");

    private final Path root;

    SimulatedMac(Path root) throws IOException {
        this.root = root;
        installTools();
        installTree();
        write(ARCHIVE, source("packaging/bin/minos"));
        write("my programs/lib/launcher.sh", source("packaging/launcher.sh"));
        write("my programs/lib/scenarios-1.jar", "");
        write("my jdk/release", "JAVA_VERSION=\"17.0.1\"\n");
        installJava("my jdk/bin/java", "17");
        installJava("bin/java", "17");
    }

    private void installTools() throws IOException {
        for (Map.Entry<String, String> tool : REJECTED.entrySet()) {
            write("bin/" + tool.getKey(), """
                    #!/bin/sh
                    for word; do case $word in --?*|%s) echo "$0: illegal option $word" >&2; exit 1;; esac; done
                    exec %s "$@"
                    """.formatted(tool.getValue(), installed(tool.getKey())));
        }
        for (String tool : List.of("sh", "cat", "cksum", "mkdir", "rm", "tail")) {
            write("bin/" + tool, "#!/bin/sh\nexec " + installed(tool) + " \"$@\"");
        }
        write("bash-env", """
                OSTYPE=darwin21
                unset BASH_CMDS BASHPID EPOCHSECONDS EPOCHREALTIME
                enable -n mapfile readarray 2>/dev/null
                """);
    }

    private void installTree() throws IOException {
        for (String file : List.of("minos", "packaging/launcher.sh", "scenarios/mark-built")) {
            write("source tree/" + file, source(file));
        }
        for (String file : List.of("pom.xml", "systems/a.yaml", "systems/a.json", "scenarios/builtin/a.yaml")) {
            write("source tree/" + file, "");
        }
        for (String module :
                "checker fault-injector kv-client kv-node harness report search drivers scenarios".split(" ", -1)) {
            write("source tree/" + module + "/pom.xml", "");
            write("source tree/" + module + "/src/main/A.java", "");
        }
        write("bin/mvn", """
                #!/bin/sh
                cd scenarios/target && mkdir -p lib && touch scenarios-1.jar lib/checker-1.jar &&
                  sh ../mark-built 2100-01-02T03:04:05.678Z lib/checker-1.jar
                """);
    }

    /** A Java that prints its arguments, each in brackets. */
    void installJava(String file, String version) throws IOException {
        write(file, """
                #!/bin/sh
                case $1 in
                  -XshowSettings:*) echo "    java.specification.version = %s" >&2 ;;
                  *) printf '[%%s]' "$@" ;;
                esac
                """.formatted(version));
    }

    void write(String file, String text) throws IOException {
        Files.writeString(created(file), text);
        Files.setPosixFilePermissions(root.resolve(file), PosixFilePermissions.fromString("rwx------"));
    }

    void link(String file, String target) throws IOException {
        Files.createSymbolicLink(created(file), Path.of(target));
    }

    Said run(String launcher, Map<String, String> variables, String... words) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(System.getenv().getOrDefault("MINOS_TEST_BASH", "bash"), launcher));
        command.addAll(List.of(words));
        Path output = root.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of("PATH", root + "/bin", "HOME", root + "/home", "BASH_ENV", root + "/bash-env"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            assertTrue(process.waitFor(2, TimeUnit.MINUTES), command + " does not end");
            return new Said(process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
    }

    private Path created(String file) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        return root.resolve(file);
    }

    private static String source(String file) throws IOException {
        return Files.readString(Path.of("..", file));
    }

    private static String installed(String tool) {
        return Tools.find(tool).orElseThrow().toString();
    }
}
