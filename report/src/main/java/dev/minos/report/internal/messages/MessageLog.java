package dev.minos.report.internal.messages;

import dev.minos.history.HistoryFormatException;
import dev.minos.history.Operation;
import dev.minos.report.internal.html.PackedJson;
import dev.minos.report.internal.messages.MessageRows.Row;
import dev.minos.scenario.internal.record.RunFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a run in the order in which they were sent, packed into blocks that a browser unpacks one at a time.
 * A block is deflated JSON with an array for each field. The memory that reading takes does not grow with the file.
 */
final class MessageLog {
    /** The size limit of a page of messages. */
    static final int MAX_BYTES = 48_000_000;

    private static final int BLOCK_ROWS = 2048;
    private static final int BLOCK_CHARS = 400_000;
    /**
     * The size of the buffer that sorts the messages, since the file is in the order of arrival. A message that more
     * than so many bytes overtook is placed a little late.
     */
    private static final int SORTED_BYTES = 48_000_000;

    private static final int ROW_BYTES = 300;
    private static final int BINS = 300;
    private static final int MAX_NAMES = 1000;

    private final List<Operation> cited;
    private final long endMicros;
    private final PriorityQueue<Row> unsorted = new PriorityQueue<>(Comparator.comparingLong(Row::sentMicros));
    private final List<Row> open = new ArrayList<>();
    private final List<Block> blocks = new ArrayList<>();
    private final Set<String> lanes = new TreeSet<>();
    private final Set<String> types = new TreeSet<>();
    private final int[] sent = new int[BINS];
    private final int[] dropped = new int[BINS];
    private long unsortedBytes;
    private int openChars;
    private long packedBytes;
    private String damage = "";

    /**
     * @param rank blocks with a lower rank get a place on a page first
     * @param packed null if no page has room for it
     */
    private record Block(
            long fromMicros,
            long toMicros,
            int rows,
            int rank,
            @Nullable String packed) {}

    private MessageLog(List<Operation> cited, long endNanos) {
        this.cited = cited;
        this.endMicros = Math.max(1, endNanos / 1000);
    }

    /** @param cited the operations of counterexamples, most important first */
    static MessageLog read(Path file, List<Operation> cited, long endNanos) throws IOException {
        MessageLog log = new MessageLog(cited, endNanos);
        MessageRows rows = new MessageRows();
        try {
            RunFiles.lines(file, line -> log.add(rows.of(line)));
        } catch (HistoryFormatException e) {
            log.damage = String.valueOf(e.getMessage()); // The rest of the report does not depend on this file.
        }
        log.sortDownTo(0);
        log.pack();
        return log;
    }

    private void add(Row row) {
        int bin = (int) Math.max(0, Math.min(BINS - 1, row.sentMicros() * BINS / endMicros));
        sent[bin]++;
        dropped[bin] += row.note().startsWith("dropped") ? 1 : 0;
        if (lanes.size() < MAX_NAMES) {
            lanes.add(row.from());
            lanes.add(row.to());
        }
        if (types.size() < MAX_NAMES && !row.type().isEmpty()) {
            types.add(row.type());
        }
        unsorted.add(row);
        unsortedBytes += row.body().length() + ROW_BYTES;
        sortDownTo(SORTED_BYTES);
    }

    private void sortDownTo(long bytes) {
        while (unsortedBytes > bytes) {
            Row first = unsorted.remove();
            unsortedBytes -= first.body().length() + ROW_BYTES;
            open.add(first);
            openChars += first.body().length();
            if (open.size() == BLOCK_ROWS || openChars >= BLOCK_CHARS) {
                pack();
            }
        }
    }

    private void pack() {
        if (open.isEmpty()) {
            return;
        }
        open.sort(Comparator.comparingLong(Row::sentMicros));
        long from = open.get(0).sentMicros();
        long to = open.get(open.size() - 1).sentMicros();
        int rank = rank(from, to);
        String packed = packedBytes < (rank == Integer.MAX_VALUE ? MAX_BYTES : 2L * MAX_BYTES) ? columns() : null;
        packedBytes += packed == null ? 0 : packed.length();
        blocks.add(new Block(from, to, open.size(), rank, packed));
        open.clear();
        openChars = 0;
    }

    /**
     * Ranks the open block. The requests and responses of the cited operations come first, then the traffic in between,
     * then the rest.
     */
    private int rank(long fromMicros, long toMicros) {
        int rank = Integer.MAX_VALUE;
        for (int i = 0; i < cited.size(); i++) {
            Operation op = cited.get(i);
            if (op.invokedNanos() / 1000 <= toMicros && op.completedNanos() / 1000 >= fromMicros) {
                rank = Math.min(rank, cited.size() + i);
            }
            if (open.stream().anyMatch(row -> row.operation() == op.index())) {
                return i;
            }
        }
        return rank;
    }

    private String columns() {
        long[] gaps = new long[open.size()];
        Arrays.setAll(
                gaps,
                i -> open.get(i).sentMicros() - open.get(Math.max(0, i - 1)).sentMicros());
        List<Object> columns = new ArrayList<>();
        columns.add(gaps);
        List.<Function<Row, Object>>of(
                        Row::tookMicros, Row::from, Row::to, Row::type, Row::operation, Row::keys, Row::note, Row::body)
                .forEach(field -> columns.add(open.stream().map(field).toList()));
        return PackedJson.of(columns);
    }

    long total() {
        return blocks.stream().mapToLong(Block::rows).sum();
    }

    /** Returns why the file could not be read to its end, or an empty string if it could. */
    String damage() {
        return damage;
    }

    /** The blocks that fit into a page, and their number of messages. */
    record Excerpt(Map<String, Object> json, long rows) {}

    Excerpt excerpt(int roomBytes) {
        Set<Block> chosen = new HashSet<>();
        long left = roomBytes;
        for (Block block :
                blocks.stream().sorted(Comparator.comparingInt(Block::rank)).toList()) {
            if (block.packed() != null && (left -= block.packed().length()) >= 0) {
                chosen.add(block);
            }
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("end", endMicros / 1e6);
        json.put("lanes", lanes);
        json.put("types", types);
        json.put("sent", sent);
        json.put("dropped", dropped);
        json.put(
                "blocks",
                blocks.stream()
                        .map(block -> Arrays.asList(
                                block.fromMicros(),
                                block.toMicros(),
                                block.rows(),
                                chosen.contains(block) ? block.packed() : null))
                        .toList());
        return new Excerpt(json, chosen.stream().mapToLong(Block::rows).sum());
    }
}
