package dev.minos.fault.internal.language;

import dev.minos.fault.DiskFault;
import dev.minos.fault.internal.support.Durations;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A fault of a disk that keeps operating. Each prints as the verb and the parameters of the fault's line. */
public sealed interface DiskTrouble {

    /** The first word of the line. */
    String verb();

    /** The words after the nodes in the line; empty if there are none. */
    String parameters();

    /** The verb and the parameters, in the form that is parsed. */
    default String line() {
        return parameters().isEmpty() ? verb() : verb() + " " + parameters();
    }

    /** Whether a store may legitimately exit because of it. */
    default boolean endsStores() {
        return true;
    }

    /** The type of a disk request. */
    enum Operation {
        READ,
        WRITE,
        FSYNC;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Some requests fail with EIO: {@code disk-error n1 fsync raft/** 20%}.
     *
     * @param operations the affected types; in the line any of read, write and fsync, or nothing for all
     * @param glob the affected files, by their path below the node's directory
     * @param percent the percentage of requests that fail
     */
    record Faulty(List<Operation> operations, String glob, int percent) implements DiskTrouble {
        public Faulty {
            operations = operations.stream().distinct().sorted().toList();
            if (operations.isEmpty()) {
                throw new IllegalArgumentException("a disk error applies to read, write or fsync");
            }
            if (percent < 1 || percent > 100) {
                throw new IllegalArgumentException("the probability must be 1% to 100%, not " + percent + "%");
            }
        }

        static Faulty parse(List<String> words) {
            List<Operation> operations = new ArrayList<>();
            String glob = DiskFault.ANY_FILE;
            int percent = 100;
            for (String word : words) {
                if (word.matches("read|write|fsync")) {
                    operations.add(Operation.valueOf(word.toUpperCase(Locale.ROOT)));
                } else if (word.matches("\\d{1,3}%")) {
                    percent = Integer.parseInt(word.substring(0, word.length() - 1));
                } else if (glob.equals(DiskFault.ANY_FILE)) {
                    glob = word;
                } else {
                    throw new IllegalArgumentException(
                            "expected 'read', 'write', 'fsync', a glob or a percentage, not '" + word + "'");
                }
            }
            return new Faulty(operations.isEmpty() ? List.of(Operation.values()) : operations, glob, percent);
        }

        /** Whether the fault may affect this request. A null path is a file that is affected regardless of the glob. */
        public boolean strikes(Operation operation, @Nullable String path) {
            return operations.contains(operation)
                    && (path == null
                            || glob.equals(DiskFault.ANY_FILE)
                            || FileSystems.getDefault()
                                    .getPathMatcher("glob:" + glob)
                                    .matches(Path.of(path)));
        }

        @Override
        public String verb() {
            return "disk-error";
        }

        @Override
        public String parameters() {
            List<String> words = new ArrayList<>();
            if (operations.size() < Operation.values().length) {
                operations.forEach(operation -> words.add(operation.text()));
            }
            if (!glob.equals(DiskFault.ANY_FILE)) {
                words.add(glob);
            }
            if (percent < 100) {
                words.add(percent + "%");
            }
            return String.join(" ", words);
        }
    }

    /** The one operation that a {@code file} trigger holds fails with EIO: {@code disk-error it once}. */
    record Once() implements DiskTrouble {
        @Override
        public String verb() {
            return "disk-error";
        }

        @Override
        public String parameters() {
            return "once";
        }
    }

    /** The disk is full: every request that needs space fails with ENOSPC. */
    record Full() implements DiskTrouble {
        @Override
        public String verb() {
            return "disk-full";
        }

        @Override
        public String parameters() {
            return "";
        }
    }

    /** Every fsync is delayed by this much. */
    record SlowFsync(Duration delay) implements DiskTrouble {
        public SlowFsync {
            if (delay.toMillis() < 1 || delay.compareTo(Duration.ofMinutes(1)) > 0) {
                throw new IllegalArgumentException("the fsync delay must be 1ms to 1m, not " + Durations.text(delay));
            }
        }

        @Override
        public String verb() {
            return "slow-fsync";
        }

        @Override
        public boolean endsStores() {
            return false;
        }

        @Override
        public String parameters() {
            return Durations.text(delay);
        }
    }

    /** Reads what follows the verb and the nodes. */
    static DiskTrouble parse(String verb, List<String> words) {
        if (verb.equals("disk-error")) {
            return words.equals(List.of("once")) ? new Once() : Faulty.parse(words);
        }
        if (verb.equals("disk-full") && words.isEmpty()) {
            return new Full();
        }
        if (verb.equals("slow-fsync") && words.size() == 1) {
            return new SlowFsync(Durations.parse(words.get(0)));
        }
        throw new IllegalArgumentException("expected 'disk-full n2' or 'slow-fsync n3 200ms'");
    }
}
