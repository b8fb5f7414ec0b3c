package dev.minos.cli.check;

import dev.minos.history.Histories;
import dev.minos.scenario.internal.judge.stored.RecordedRun;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the histories in a directory: one for each run of Minos, Jepsen or Maelstrom, and elsewhere all there are. */
public final class HistoryFiles {
    /** The name of standard input on the command line. */
    public static final Path STANDARD_INPUT = Path.of("-");

    /** The first of these in a directory is the history of a run; the other files there were made from it. */
    private static final List<String> PREFERRED = List.of(
            "history.jsonl", "history.jsonl.gz", "history.edn", "history.edn.gz", "history.txt", "history.txt.gz");

    /** A directory with one of these is a run of Jepsen or Maelstrom. */
    private static final List<String> OF_JEPSEN = List.of("jepsen.log", "results.edn", "test.jepsen", "test.fressian");

    private static final Pattern DATA = Pattern.compile(".*\\.(jsonl|ndjson|json|edn|csv|tsv)(\\.gz)?");
    private static final Pattern LOG = Pattern.compile(".*\\.(log|txt)(\\.gz)?");
    private static final Set<String> NO_HISTORIES =
            Set.of("faults.jsonl", "status.jsonl", "other-reads.jsonl", "results.edn", "test.edn", "jepsen.log");
    /** Unreadable, but reading one says what it is, which helps more than "no history". */
    private static final Set<String> NAMED = Set.of("operations.json", "test.jepsen");
    /** Jepsen's links to its newest run. Archives of CI jobs turn them into copies. */
    private static final Set<String> LINKS = Set.of("latest", "current");

    private final List<Path> found = new ArrayList<>();
    private final List<Path> unreadable = new ArrayList<>();

    private HistoryFiles() {}

    /** Returns the file itself, or the histories below a directory in alphabetical order. */
    public static List<Path> in(Path path) throws IOException {
        if (path.equals(STANDARD_INPUT) || !Files.isDirectory(path)) {
            return List.of(path);
        }
        HistoryFiles files = new HistoryFiles();
        files.search(path, List.of(DATA, LOG));
        if (files.found.isEmpty()) {
            return files.unreadable.stream().limit(1).toList();
        }
        List<Path> distinct = new ArrayList<>();
        for (Path file : files.found) {
            if (!files.isCopyOfNewest(file)) {
                distinct.add(file);
            }
        }
        distinct.sort(null);
        return distinct;
    }

    /**
     * The files of a directory whose histories are joined.
     *
     * @param files the histories, and all that is named like them: a client's file that looks like no history must be refused
     * @param others the rest
     */
    public record Clients(List<Path> files, List<Path> others) {
        /** Sorts what is below the path, given the histories that were found there. */
        public static Clients in(Path path, List<Path> histories) throws IOException {
            Set<String> kinds = histories.stream().map(HistoryFiles::extension).collect(Collectors.toSet());
            Set<Path> files = new TreeSet<>(histories);
            List<Path> others = new ArrayList<>();
            Deque<Path> directories = new ArrayDeque<>(Files.isDirectory(path) ? List.of(path) : List.of());
            while (!directories.isEmpty()) {
                for (Path entry : entries(directories.pop())) {
                    boolean isSkipped = name(entry).startsWith(".")
                            || NO_HISTORIES.contains(name(entry))
                            || LINKS.contains(name(entry));
                    if (!isSkipped && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                        directories.add(entry);
                    } else if (!isSkipped && Files.isRegularFile(entry) && kinds.contains(extension(entry))) {
                        files.add(entry);
                    } else if (!files.contains(entry)) {
                        others.add(entry);
                    }
                }
            }
            return new Clients(List.copyOf(files), others);
        }
    }

    /**
     * Returns a file's extension without the endings of compressed and rotated files. The result is empty if there is
     * none.
     */
    private static String extension(Path file) {
        String name = name(file).toLowerCase(Locale.ROOT).replaceFirst("(\\.gz|\\.\\d+)+$", "");
        return name.contains(".") ? name.substring(name.lastIndexOf('.')) : "";
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> listed = Files.list(directory)) {
            return listed.sorted().toList();
        }
    }

    /**
     * Adds the histories in and below a directory. The start may be a link ({@code store/latest}); links to directories
     * below it are not followed.
     */
    private void search(Path directory, List<Pattern> names) throws IOException {
        List<Path> entries = entries(directory);
        entries.stream().filter(entry -> NAMED.contains(name(entry))).forEach(unreadable::add);
        Path preferred = preferred(directory, names);
        List<Path> here = preferred == null ? others(directory, entries, names) : List.of(preferred);
        found.addAll(here);
        addRunsWithoutHistory(directory, here);
        boolean jepsen = OF_JEPSEN.stream().anyMatch(name -> Files.exists(directory.resolve(name)))
                || (preferred != null && Files.isDirectory(directory.resolve("independent")));
        // Below a run, logs are those of its nodes. Below one of Jepsen's, only another run can have a history.
        List<Pattern> below = jepsen || names.isEmpty() ? List.of() : preferred == null ? names : List.of(DATA);
        for (Path entry : entries) {
            String name = name(entry);
            boolean ofThisRun = (jepsen && !here.isEmpty() && name.equals("independent"))
                    || (preferred != null && (name.equals("nodes") || name.equals("write-modes")));
            if (!name.startsWith(".") && !ofThisRun && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                search(entry, below);
            }
        }
    }

    /**
     * Adds the runs that have no history. A scenario that was skipped, failed to start or never began has a verdict
     * too.
     */
    private void addRunsWithoutHistory(Path directory, List<Path> here) throws IOException {
        if (here.isEmpty() && RecordedRun.isOfRun(directory)) {
            found.add(directory.resolve(PREFERRED.get(0)));
        }
        for (Path run : RecordedRun.ofSuite(directory)) {
            if (!Files.exists(run)) {
                found.add(run.resolve(PREFERRED.get(0)));
            }
        }
    }

    private static @Nullable Path preferred(Path directory, List<Pattern> names) throws IOException {
        // Maelstrom's history.edn lacks the results of kafka's final polls. Jepsen's own keys are not strings.
        Path text = directory.resolve("history.txt");
        if (!Files.exists(directory.resolve(PREFERRED.get(0)))
                && start(text, 4096).contains("\t:send\t[[:send \"")) {
            return text;
        }
        return PREFERRED.stream()
                .map(directory::resolve)
                .filter(file -> names.isEmpty() ? isHistory(file) : Files.isRegularFile(file))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the histories of a directory that has no file with a preferred name. A run that crashed before it wrote
     * its history still has its log.
     */
    private static List<Path> others(Path directory, List<Path> entries, List<Pattern> names) {
        List<Path> histories = entries.stream()
                .filter(file -> isCandidate(name(file), names) && isHistory(file))
                .toList();
        Path log = directory.resolve("jepsen.log");
        return histories.isEmpty() && isHistory(log) ? List.of(log) : histories;
    }

    private static boolean isCandidate(String name, List<Pattern> names) {
        String plain = name.toLowerCase(Locale.ROOT);
        return !NO_HISTORIES.contains(plain.replaceFirst("\\.gz$", ""))
                && names.stream().anyMatch(pattern -> pattern.matcher(plain).matches());
    }

    private static boolean isHistory(Path file) {
        try {
            return Files.isRegularFile(file) && Histories.isHistory(file);
        } catch (IOException damaged) {
            return true; // reading it will say what is wrong
        }
    }

    private boolean isCopyOfNewest(Path file) throws IOException {
        if (isInLink(file) && Files.exists(file)) {
            for (Path other : found) {
                if (!isInLink(other)
                        && Files.exists(other)
                        && Files.size(other) == Files.size(file)
                        && Files.mismatch(other, file) < 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isInLink(Path file) {
        Path directory = file.getParent();
        return directory != null && LINKS.contains(name(directory));
    }

    /** Returns the first bytes of a file as text, which is empty if there is no such file. */
    static String start(Path file, int bytes) throws IOException {
        try (InputStream in = Files.isRegularFile(file) ? Files.newInputStream(file) : InputStream.nullInputStream()) {
            return new String(in.readNBytes(bytes), StandardCharsets.ISO_8859_1);
        }
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
