package dev.minos.checker.internal.knossos;

import dev.minos.checker.internal.normal.Finding;
import dev.minos.checker.internal.normal.KeyHistory;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Knossos, Jepsen's checker, as a second opinion: a Java process of its own with the user's class path, so that nothing
 * of Clojure is needed to build or run Minos, and neither its memory nor its time can harm the rest.
 */
public final class Knossos {
    /** Where its jars and Clojure's are. */
    public static final String CLASS_PATH = "MINOS_KNOSSOS_CLASSPATH";

    public static final String HOW_TO_GET_IT =
            "Knossos is not installed: run 'mvn -N -Pknossos' in Minos' source tree, or name its jars in " + CLASS_PATH;

    private static final String SCRIPT = """
            (future (.read System/in) (System/exit 1)) ; Ends with Minos, even if that is killed.
            (require 'knossos.competition 'knossos.model 'clojure.edn 'clojure.java.io)
            (println "started")
            (with-open [in (java.io.PushbackReader. (clojure.java.io/reader (first *command-line-args*)))]
              (loop []
                (when-let [[key history] (clojure.edn/read {:eof nil} in)]
                  (let [start (System/nanoTime)
                        valid (:valid? (knossos.competition/analysis (knossos.model/cas-register 0) history))]
                    (println "verdict" key valid (- (System/nanoTime) start)))
                  (flush)
                  (recur))))
            (System/exit 0)
            """;

    private final String classPath;
    private final long memoryBytes;

    Knossos(String classPath, long memoryBytes) {
        this.classPath = classPath;
        this.memoryBytes = memoryBytes;
    }

    /** Null if the class path does not say where it is. */
    public static @Nullable Knossos find(long memoryBytes) {
        String classPath = System.getenv(CLASS_PATH);
        return classPath == null || classPath.isBlank() ? null : new Knossos(classPath, memoryBytes);
    }

    /** What it said of a history, and how long it took to, reading it apart. */
    public record Judged(Finding.Answer answer, long nanos) {}

    /**
     * Judges histories in normal form, by their place in the list; those that ran out of time are missing. Refusals that
     * do not say what they found are left out, for Knossos does not look at them.
     */
    public Map<Integer, Judged> judge(List<KeyHistory> histories, Duration timeout) {
        try {
            Path directory = Files.createTempDirectory("minos-knossos");
            try {
                return run(directory, histories, timeout);
            } finally {
                delete(directory);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("Knossos could not be run: " + failed.getMessage(), failed);
        }
    }

    private Map<Integer, Judged> run(Path directory, List<KeyHistory> histories, Duration timeout) throws IOException {
        Path script = Files.writeString(directory.resolve("judge.clj"), SCRIPT);
        Path input = directory.resolve("histories.edn");
        Path output = directory.resolve("output");
        try (BufferedWriter out = Files.newBufferedWriter(input)) {
            for (int number = 0; number < histories.size(); number++) {
                new KnossosHistory(histories.get(number)).write(number, out);
            }
        }
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + Math.max(64, memoryBytes >> 20) + "m",
                        "-Dclojure.main.report=none",
                        "-cp",
                        classPath,
                        "clojure.main",
                        script.toString(),
                        input.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = await(process, timeout);
        List<String> lines = Files.readAllLines(output);
        if (ended && !lines.contains("started")) {
            List<String> last = lines.stream().filter(line -> !line.isBlank()).toList();
            throw new IOException(String.join(" ", last.subList(Math.max(0, last.size() - 2), last.size())) + " ("
                    + CLASS_PATH + " is " + classPath + ")");
        }
        Map<Integer, Judged> answers = parse(lines);
        for (int number = 0; ended && number < histories.size(); number++) {
            answers.putIfAbsent(number, new Judged(Finding.Answer.UNKNOWN, 0));
        }
        return answers;
    }

    private static boolean await(Process process, Duration timeout) {
        try {
            return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            process.destroyForcibly();
        }
    }

    private static Map<Integer, Judged> parse(List<String> lines) {
        Map<Integer, Judged> answers = new HashMap<>();
        for (String line : lines) {
            String[] words = line.split(" ");
            if (words.length == 4 && words[0].equals("verdict")) {
                Finding.Answer answer = switch (words[2]) {
                    case "true" -> Finding.Answer.YES;
                    case "false" -> Finding.Answer.NO;
                    default -> Finding.Answer.UNKNOWN;
                };
                answers.put(Integer.valueOf(words[1]), new Judged(answer, Long.parseLong(words[3])));
            }
        }
        return answers;
    }

    private static void delete(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.deleteIfExists(directory);
    }
}
