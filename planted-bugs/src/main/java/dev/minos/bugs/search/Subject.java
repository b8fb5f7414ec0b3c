package dev.minos.bugs.search;

import dev.minos.scenario.internal.failure.FailureKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The system of a trial. {@code home} is the trial's directory. */
sealed interface Subject {
    /** The search is not tuned on such a bug. */
    String SET_ASIDE = "set-aside";

    /** The area of a bug in the handling of the disk. */
    String DISK = "disk";

    String name();

    /** What the evidence groups it by: its store, whether it is {@link #SET_ASIDE}, and the area of its bug. */
    default List<String> tags() {
        return List.of();
    }

    /** The value of {@code --system}. */
    String system(Path home) throws IOException;

    /** Whether the failure of this run counts as a finding of the subject's bug. */
    default boolean explains(Path run, Path home) throws IOException {
        return true;
    }

    /** Unmodified nodes. {@code programs} is searched before {@code PATH}; null for none. */
    record Store(String name, String system, @Nullable Path programs) implements Subject {
        @Override
        public String system(Path home) {
            return system;
        }
    }

    /** Our node with a planted bug. Each of them corrupts data, while a crash or a stall can have any cause. */
    record Planted(String name, String type) implements Subject {
        @Override
        public String system(Path home) {
            return type;
        }

        @Override
        public boolean explains(Path run, Path home) throws IOException {
            return FailureKind.findings(run).stream()
                    .anyMatch(kind -> kind.isWrongData() || kind.category() == FailureKind.Category.DIVERGED);
        }
    }

    /** The store in {@code planted-bugs/STORE}, with the mistake of this name. {@code scenario} shows it. */
    record Benchmark(String store, String name, String scenario, List<String> tags) implements Subject {
        static final Benchmark RAFT = new Benchmark("raft", "none", "", List.of());
        static final Benchmark RAFT_WITH_LEASE = new Benchmark("raft", "lease-none", "", List.of());
        static final Benchmark PAXOS = new Benchmark("paxos", "paxos-none", "", List.of());
        static final Benchmark TXN = new Benchmark("txn", "txn-none", "", List.of());

        private static final Path DIRECTORY = Path.of(System.getProperty("minos.benchmarks", "planted-bugs"));
        private static final String DECISIONS = "decisions.txt";

        static List<Benchmark> mistakes() throws IOException {
            List<Benchmark> all = new ArrayList<>();
            for (String store : List.of(RAFT.store, PAXOS.store, TXN.store)) {
                List<String> lines = Files.readAllLines(DIRECTORY.resolve(store + "/mistakes.tsv"));
                for (int row = 1; row < lines.size(); row++) {
                    String[] cells = lines.get(row).split("\t", -1);
                    List<String> tags = List.of(store, row % 3 == 0 ? SET_ASIDE : "tuned", cells[4]);
                    all.add(new Benchmark(store, cells[0], cells[1], tags));
                }
            }
            return all;
        }

        /** The same store without the mistake. */
        Benchmark control() {
            Benchmark raft = name.startsWith("lease-") ? RAFT_WITH_LEASE : RAFT;
            return new Benchmark(store, store.equals(raft.store) ? raft.name : store + "-none", scenario, List.of());
        }

        boolean survivesStrictDisk() {
            return !store.equals(RAFT.store);
        }

        Path scenarioFile() {
            return DIRECTORY.resolve(store + "/scenarios/" + scenario + ".yaml");
        }

        @Override
        public String system(Path home) throws IOException {
            String text = Files.readString(DIRECTORY.resolve(store + "/system.yaml"))
                    .replace("{here}/planted-bugs", quoted(DIRECTORY.toAbsolutePath()))
                    .replace("--mistake=none", "--mistake=" + (name.equals(store + "-none") ? "none" : name))
                    .replace("--decisions=/dev/null", "'--decisions=" + quoted(home.resolve(DECISIONS)) + "'");
            return Files.writeString(home.resolve("system.yaml"), text).toString();
        }

        private static String quoted(Path path) {
            return path.toString().replace("'", "''");
        }

        /** A process logs its boot id when it starts, and records it when it first decides wrongly. */
        @Override
        public boolean explains(Path run, Path home) throws IOException {
            if (name.equals(control().name)) {
                return true;
            }
            List<String> boots = recorded(home);
            try (Stream<Path> files = Files.walk(run.resolve("nodes"), 2)) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".log")).toList()) {
                    String log = Files.readString(file, StandardCharsets.ISO_8859_1);
                    if (boots.stream().anyMatch(boot -> log.contains(", boot " + boot + "\n"))) {
                        return true;
                    }
                }
            }
            return false;
        }

        private static List<String> recorded(Path home) throws IOException {
            return Files.exists(home.resolve(DECISIONS)) ? Files.readAllLines(home.resolve(DECISIONS)) : List.of();
        }
    }
}
