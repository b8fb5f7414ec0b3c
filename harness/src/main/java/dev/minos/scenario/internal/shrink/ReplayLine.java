package dev.minos.scenario.internal.shrink;

import dev.minos.fault.ssh.SshConnection;
import dev.minos.scenario.internal.judge.stored.RunInfo;
import dev.minos.scenario.internal.record.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The shell command that runs a scenario file against the system of a recorded run. */
public final class ReplayLine {
    private static final String CLASS_PATH = "MINOS_CLASSPATH";
    private static final Pattern PLAIN = Pattern.compile("[\\w./:@%+,-]+");

    private ReplayLine() {}

    /**
     * Returns the command for the system of a recorded run. Relative paths stay relative.
     *
     * @param run the directory of a run, or any other with its {@code run.json} and its description of the system. The
     *     command refers to the files in it
     */
    public static String of(Path scenarioFile, Path run) throws IOException {
        return on(null, scenarioFile, new RunDirectory(run));
    }

    /** Returns the command for another system, or for that of the run if {@code system} is null. */
    public static String on(@Nullable String system, Path scenarioFile, RunDirectory run) throws IOException {
        return of(scenarioFile, run, system, System.getenv(CLASS_PATH));
    }

    static String of(Path scenarioFile, RunDirectory run, @Nullable String system, @Nullable String classPath)
            throws IOException {
        List<String> words = new ArrayList<>(List.of("minos", "run", path(scenarioFile)));
        if (system != null) {
            words.addAll(List.of("--system", path(Path.of(system))));
        } else if (Files.exists(run.system())) {
            words.addAll(List.of("--system", path(run.system())));
        } else if (Files.exists(run.systemClass())) {
            words.addAll(List.of("--system", Files.readString(run.systemClass()).strip()));
        } else if (Files.exists(run.compose())) {
            // The project may not show that it runs Minos' own nodes.
            words.addAll(List.of("--system", "minos"));
        }
        if (Files.exists(run.compose())) {
            words.addAll(Files.readAllLines(run.compose()));
        } else if (Files.exists(run.hosts())) {
            words.addAll(List.of("--hosts", path(run.hosts())));
        } else if (RunInfo.read(run.path()).isInNamespaces()) {
            words.addAll(List.of("--network", "namespace"));
        }
        return environment(classPath) + words.stream().map(ReplayLine::quoted).collect(Collectors.joining(" "));
    }

    /** Returns the line of any command that takes a run, such as {@code minos shrink RUN}. */
    public static String command(String name, Path run) {
        return environment(System.getenv(CLASS_PATH)) + "minos " + name + " " + word(run);
    }

    /** Returns the line of a command that takes a run, and writes its own runs to {@code out}. */
    public static String command(String name, Path run, Path out) {
        return command(name, run) + (out.equals(Path.of("runs")) ? "" : " --out " + word(out));
    }

    /** Returns the path as one argument in a shell. */
    public static String word(Path file) {
        return quoted(path(file));
    }

    private static String environment(@Nullable String classPath) {
        return classPath == null || classPath.isEmpty() ? "" : CLASS_PATH + "=" + quoted(classPath) + " ";
    }

    /**
     * Returns a path that is safe as an argument. The command would take a leading dash for an option, and a leading at
     * sign for a file of arguments.
     */
    private static String path(Path file) {
        String text = file.toString();
        return text.startsWith("-") || text.startsWith("@") ? "./" + text : text;
    }

    private static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : SshConnection.quote(word);
    }
}
