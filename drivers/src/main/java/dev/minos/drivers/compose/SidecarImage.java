package dev.minos.drivers.compose;

import dev.minos.fault.internal.support.Commands;
import dev.minos.fault.internal.support.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The image of one project's sidecars: Minos' own containers, which do what would need root on the host. It holds this
 * machine's programs and their libraries, so it needs no registry, and is made on first use. Thread-safe.
 */
final class SidecarImage {
    /** Those that the scripts of a {@link dev.minos.fault.ssh.RemoteNetwork} call, and those for files. */
    private static final List<String> PROGRAMS =
            List.of("bash nft tc ip ss sed grep cut head tail readlink sleep timeout find chmod chown".split(" ", -1));

    private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");

    private final Engine engine;
    private final String project;
    private boolean exists;

    SidecarImage(Engine engine, String project) {
        this.engine = engine;
        this.project = project;
    }

    /** The label of this project's sidecars. */
    String label() {
        return "dev.minos.sidecar=" + project;
    }

    /** The engine's arguments for a container that runs Bash, has only the capabilities that the options add, and then goes. */
    List<String> bash(String... options) throws IOException {
        String name = project + "-sidecar-" + UUID.randomUUID().toString().substring(0, 8);
        return Stream.of(
                        List.of("run", "--rm", "--name", name, "--label", label(), "--pull=never", "--read-only"),
                        // SELinux would keep it from the files of other containers.
                        List.of("--cap-drop=ALL", "--security-opt=label=disable", "--log-driver=none"),
                        List.of(options),
                        List.of(image(), "bash"))
                .flatMap(List::stream)
                .toList();
    }

    /** Deletes everything in a volume or host directory, whichever user owns it. Links are not followed. */
    void empty(String source) throws IOException {
        change(source, "find /files -mindepth 1 -delete");
    }

    /** Runs a script as root, with a volume or host path as {@code /files}. */
    void change(String source, String script) throws IOException {
        engine.run(Commands.concat(
                bash(
                        "--network=none",
                        "--cap-add=DAC_OVERRIDE",
                        "--cap-add=FOWNER",
                        "--cap-add=CHOWN",
                        "--volume=" + source + ":/files"),
                List.of("-c", script)));
    }

    synchronized String image() throws IOException {
        String image = "localhost/" + project + "-minos-sidecar";
        if (!exists && engine.attempt("image", "inspect", image).code() != 0) {
            make(image);
        }
        exists = true;
        return image;
    }

    private void make(String image) throws IOException {
        List<String> programs = PROGRAMS.stream()
                .flatMap(program -> Tools.find(program).stream())
                .map(path -> path.toAbsolutePath().normalize().toString())
                .toList();
        // ldd fails for a static program, and goes on with the others.
        List<String> libraries = LIBRARY.matcher(
                        Commands.run(Commands.concat(List.of("ldd"), programs)).out())
                .results()
                .map(found -> Path.of(found.group(1)).normalize().toString())
                .distinct()
                .toList();
        Path archive = Files.createTempFile("minos-sidecar", ".tar");
        try {
            Tools.run(
                    Commands.concat(List.of("tar", "-chf", archive.toString()), Commands.concat(programs, libraries)));
            engine.run(
                    "import",
                    "--change=ENV PATH=" + directories(programs),
                    "--change=ENV LD_LIBRARY_PATH=" + directories(libraries),
                    archive.toString(),
                    image);
        } finally {
            Files.delete(archive);
        }
    }

    private static String directories(List<String> files) {
        return files.stream()
                .map(file -> String.valueOf(Path.of(file).getParent()))
                .distinct()
                .collect(Collectors.joining(":"));
    }
}
