package dev.minos.history.internal.format;

import dev.minos.history.Format;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.block.BlockOptions;
import dev.minos.history.internal.column.Sources;
import dev.minos.history.internal.rows.TableFile;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import dev.minos.history.internal.text.TextInput;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipException;

/**
 * Reads several files into one table. Lines are counted on from file to file. One thread.
 *
 * <p>A last line without a line end is read like any other, and left out only if it is refused. A row of CSV may be refused
 * only when all rows are interpreted, so the caller may name such rows and have the files read again.
 */
final class JoinedFiles {
    private static final String LEFT_OUT = "is torn (it has no line end) and is left out";
    private static final String REMOVE = "; remove such lines, or the file";

    private final Format format;
    private final boolean hasRules;
    /** The rows that an earlier attempt refused, by their files. */
    private final Map<String, TornLine> refused;

    private final Table table;
    private final List<TableFile> files = new ArrayList<>();
    private final Sources sources = new Sources(new TreeMap<>(), Set.of(), new ArrayList<>());
    private final List<String> notes = new ArrayList<>();
    private long lines;
    private boolean isForAnyRules = true;

    private JoinedFiles(Format format, boolean hasRules, Map<String, TornLine> refused) {
        this.format = format;
        this.hasRules = hasRules;
        this.refused = refused;
        table = FileTable.tableFor(format);
    }

    static FileTable read(HistoryFile source, boolean hasRules, Map<String, TornLine> refused) throws IOException {
        List<Start> starts = new ArrayList<>();
        for (Path file : source.joined()) {
            starts.add(Start.of(file, source.options()));
        }
        Format format = starts.stream()
                .filter(start -> !start.firstLine().isEmpty() && start.isRecognized())
                .findFirst()
                .orElse(starts.get(0))
                .syntax();
        return new JoinedFiles(format, hasRules, refused).read(starts);
    }

    /** What the start of a file shows. */
    private record Start(Path file, String firstLine, boolean isRecognized, Format syntax) {
        static Start of(Path file, ReadOptions options) throws IOException {
            FormatDetection content = HistoryFile.detect(file);
            Format format = Objects.requireNonNullElseGet(options.format(), content::closestFormat);
            Format syntax = switch (format) {
                case JSONL -> Format.JSON;
                case PORCUPINE_KV -> Format.JEPSEN_EDN;
                default -> format;
            };
            return new Start(file, BadInput.brief(content.firstLine()), content.format() != null, syntax);
        }

        void require(Format format) throws HistoryFormatException {
            if (!firstLine.isEmpty() && (syntax != format || !HistoryFile.hasNamedFields(format))) {
                String problem = isRecognized
                        ? "--join needs files of one format: CSV, JSON or EDN"
                        : "the file starts with '" + firstLine + "', which is no operation" + REMOVE;
                throw new HistoryFormatException(file.toString(), 1, problem);
            }
        }
    }

    private FileTable read(List<Start> starts) throws IOException {
        try {
            for (Start start : starts) {
                start.require(format);
            }
            for (Start start : starts) {
                add(start);
            }
        } catch (HistoryFormatException refusal) {
            return new FileTable(format, table, files, notes, sources, refusal, false);
        }
        return new FileTable(format, table, files, notes, sources, null, isForAnyRules);
    }

    private void add(Start start) throws IOException {
        String name = start.file().toString();
        long before = lines;
        int first = table.size();
        table.continueAfter(before);
        TornLine torn = refused.get(name);
        if (!start.firstLine().isEmpty() && (torn == null || !torn.above().isBlank())) {
            FileTable read;
            try (BufferedInputStream in = torn == null ? TextInput.open(start.file()) : torn.openAbove()) {
                read = FileTable.read(format, in, name, BlockOptions.DEFAULT, hasRules, table);
            } catch (ZipException | EOFException e) {
                throw HistoryFile.damaged(start.file(), e);
            }
            dropOtherRecords(name, first, before);
            if (table.size() > first) {
                files.addAll(read.files());
                lines = table.line(table.size() - 1);
            }
            isForAnyRules &= format != Format.CSV || read.isForAnyRules();
            if (read.refusal() != null) {
                TornLine last = format == Format.CSV ? null : TornLine.of(read.refusal());
                if (last == null || !last.isOnlyLossAfter(lines - before)) {
                    throw read.refusal();
                }
                tear(name, before, last, LEFT_OUT, !last.isCompletion());
            }
        }
        if (torn != null) {
            tear(name, before, torn, LEFT_OUT + ": " + torn.problem(), true);
        }
        if (lines == before) {
            notes.add(name + " has no operation");
        } else {
            sources.files().put(before, name);
        }
    }

    /**
     * Drops a file that has no operation, such as the settings of the run. With rules of {@code --field}, such a record may be
     * an operation that they do not fit.
     */
    private void dropOtherRecords(String name, int first, long before) throws HistoryFormatException {
        int end = first;
        while (format != Format.CSV && end < table.size() && isNoOperation(table.record(end))) {
            end++;
        }
        isForAnyRules &= end == first;
        if (!hasRules && end > first && end < table.size()) {
            throw new HistoryFormatException(name, table.line(end - 1) - before, "this is no operation" + REMOVE);
        } else if (!hasRules && end > first) {
            table.truncate(first);
        }
    }

    private boolean isNoOperation(Map<String, ?> record) {
        return Collections.disjoint(record.keySet(), Set.of("time", "type", "f")) && !JsonHistoryReader.isRow(record);
    }

    private void tear(String name, long before, TornLine torn, String effect, boolean hidesUpdate) {
        lines = before + torn.number();
        String description = name + ":" + torn.number() + " " + effect;
        sources.tears().add(new Sources.Tear(lines, description, hidesUpdate));
        notes.add(description);
    }
}
