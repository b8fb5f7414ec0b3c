package dev.minos.kv.raft.storage;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.common.collect.Lists;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** The files of a Raft log as they lie on the disk before Ratis opens it, oldest first. */
record LogFiles(List<Segment> segments) {
    private static final Pattern NAME = Pattern.compile("log_(?:(\\d+)-(\\d+)|inprogress_(\\d+))");

    /** @param last the index of its last entry; unknown, and as large as can be, for the file that was being written */
    record Segment(Path file, long first, long last) {
        boolean isOpen() {
            return last == Long.MAX_VALUE;
        }
    }

    LogFiles {
        segments = List.copyOf(segments);
    }

    static LogFiles in(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return new LogFiles(List.of());
        }
        try (Stream<Path> files = Files.list(directory)) {
            return new LogFiles(files.flatMap(LogFiles::segment)
                    .sorted(Comparator.comparingLong(Segment::first))
                    .toList());
        }
    }

    private static Stream<Segment> segment(Path file) {
        Matcher name = NAME.matcher(Objects.requireNonNull(file.getFileName()).toString());
        if (!name.matches()) {
            return Stream.empty();
        }
        return Stream.of(
                name.group(3) == null
                        ? new Segment(file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))
                        : new Segment(file, Long.parseLong(name.group(3)), Long.MAX_VALUE));
    }

    /** The last index of the newest closed file that does not fit into these bytes with the newer ones; or -1. */
    long lastIndexBeyond(long bytes) {
        long left = bytes;
        for (int i = segments.size() - 1; i >= 0; i--) {
            Segment segment = segments.get(i);
            left -= segment.isOpen() ? 0 : segment.file().toFile().length();
            if (left < 0) {
                return segment.last();
            }
        }
        return -1;
    }

    /**
     * Deletes the files of a log that disagrees with a snapshot at its last entry. Builds before 0.8.0 kept such entries when
     * they received a snapshot, and went on after them in a new file. All entries of a file have the same term.
     *
     * @return whether it deleted any
     */
    boolean dropOvertaken(TermIndex snapshot) throws IOException {
        List<Segment> before = segments.stream()
                .filter(segment -> segment.first() <= snapshot.getIndex())
                .toList();
        Segment at = before.isEmpty() ? null : before.get(before.size() - 1);
        if (at == null
                || at.last() < snapshot.getIndex()
                || term(at).orElse(snapshot.getTerm()) == snapshot.getTerm()) {
            return false;
        }
        List<Segment> after = segments.subList(before.size(), segments.size());
        boolean goesOn = at.last() == snapshot.getIndex()
                && !after.isEmpty()
                && term(after.get(0)).orElse(-1) >= snapshot.getTerm();
        // In this order, a start after a crash finds the disagreement again, and no gap.
        for (Segment segment : goesOn ? before : Lists.reverse(segments)) {
            Files.delete(segment.file());
        }
        return true;
    }

    /** Of the file's first record, in the format of {@link OpenSegment}; empty unless that is whole and sound. */
    private static OptionalLong term(Segment segment) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(segment.file()))) {
            in.skipNBytes(OpenSegment.HEADER.length);
            CheckedInputStream record = new CheckedInputStream(in, new CRC32C());
            LogEntryProto entry = LogEntryProto.parseDelimitedFrom(record);
            return entry != null && in.readInt() == (int) record.getChecksum().getValue()
                    ? OptionalLong.of(entry.getTerm())
                    : OptionalLong.empty();
        } catch (EOFException | InvalidProtocolBufferException judgedByLogCheck) {
            return OptionalLong.empty();
        }
    }

    /**
     * Deletes whole files that nobody needs any more, so that Ratis does not read them. It also closes gaps: Ratis drops
     * the newest of several files first, and refuses the log of a node that was killed meanwhile. What lies before a gap
     * goes, too, where a snapshot has all that is missing.
     *
     * @param dispensable the index up to which nobody needs the log
     * @param snapshot the index up to which the newest snapshot goes
     */
    void drop(long dispensable, long snapshot) throws IOException {
        long upTo = dispensable;
        for (int i = 1; i < segments.size(); i++) {
            long before = segments.get(i - 1).last();
            long next = segments.get(i).first();
            if (next > before + 1 && next <= snapshot + 1) {
                upTo = Math.max(upTo, before);
            }
        }
        for (Segment segment : segments) {
            if (segment.last() <= upTo) {
                Files.delete(segment.file());
            }
        }
    }
}
