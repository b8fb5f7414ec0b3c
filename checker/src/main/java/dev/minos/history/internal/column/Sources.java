package dev.minos.history.internal.column;

import dev.minos.history.HistoryFormatException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The files of a joined history, whose lines are counted on from file to file.
 *
 * @param files each file by the number of lines before it; empty if the history is not joined
 * @param sorted those of these numbers whose files have their events in the order of time
 */
public record Sources(NavigableMap<Long, String> files, Set<Long> sorted, List<Tear> tears) {
    public static final Sources NONE = new Sources(new TreeMap<>(), Set.of(), List.of());

    /** A line in its own file. */
    public record Place(String file, long line) {
        @Override
        public String toString() {
            return file + ":" + line;
        }
    }

    /** A torn last line. It {@code hidesUpdate} if it may stand for an update that the history lacks. */
    public record Tear(long line, String description, boolean hidesUpdate) {}

    public boolean isJoined() {
        return !files.isEmpty();
    }

    /** Returns the number of lines before the file of this line. */
    public long start(long line) {
        return Objects.requireNonNullElse(files.lowerKey(line), 0L);
    }

    /**
     * Returns the number of lines before the file of this line if that file is in the order of time, and otherwise -1.
     */
    public long sortedFile(long line) {
        return !sorted.isEmpty() && sorted.contains(start(line)) ? start(line) : -1;
    }

    public Place place(long line) {
        return new Place(Objects.requireNonNull(files.get(start(line))), line - start(line));
    }

    /**
     * Returns the exception for a problem, which names the line in its own file.
     *
     * @param file the name of a history that is not joined
     */
    public HistoryFormatException refusal(String file, long line, String problem) {
        Place place = isJoined() ? place(line) : new Place(file, line);
        return new HistoryFormatException(place.file(), place.line(), problem);
    }
}
