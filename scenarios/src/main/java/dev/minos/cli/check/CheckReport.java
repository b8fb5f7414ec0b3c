package dev.minos.cli.check;

import dev.minos.cli.support.UsageException;
import dev.minos.history.History;
import dev.minos.report.internal.history.HistoryReport;
import dev.minos.report.internal.history.HistoryReport.CheckedHistory;
import dev.minos.report.internal.timeline.Witnesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code minos check --report}: collects the result of each file and writes one page at the end. One thread. */
public final class CheckReport {
    private final Path path;
    private final ReportFile file;
    private final HistoryReport page;
    private boolean hasVerdict;
    private @Nullable String failure;

    /** @throws UsageException if the page cannot be written to {@code path} */
    public CheckReport(Path path, List<Path> inputs, List<String> skipped) {
        this.path = path;
        file = ReportFile.at(path, inputs);
        page = new HistoryReport(inputs.size());
        skipped.forEach(page::addSkipped);
    }

    /** A page that cannot be made does not cost the verdict; {@link #write} reports it. */
    void add(JudgedHistory judged) {
        hasVerdict = true;
        try {
            page.add(checked(judged));
        } catch (OutOfMemoryError e) {
            failure = judged.file() + " needs a larger heap (MINOS_JAVA_OPTS=-Xmx8g)";
        } catch (RuntimeException | StackOverflowError e) {
            failure = judged.file() + " could not be drawn (" + e + ")";
        }
    }

    void addUnchecked(Path history, String reason) {
        page.addUnchecked(history.toString(), reason);
    }

    /** Whether any file was checked. Otherwise there is nothing to show, and an earlier page is left alone. */
    boolean hasVerdict() {
        return hasVerdict;
    }

    /**
     * Returns the path as the user gave it.
     *
     * @throws IOException with the message for the user
     */
    Path write() throws IOException {
        if (failure != null) {
            throw new IOException(ReportFile.failure(path, failure));
        }
        try {
            file.write(page.html());
            return path;
        } catch (IOException e) {
            throw new IOException(ReportFile.failure(path, ReportFile.reason(e)), e);
        }
    }

    private static CheckedHistory checked(JudgedHistory judged) {
        List<String> warnings = new ArrayList<>();
        List<String> notes = new ArrayList<>(judged.remarks(""));
        Map<String, Number> figures = new LinkedHashMap<>();
        List<Witnesses> witnesses = new ArrayList<>();
        for (JudgedMode mode : judged.modes()) {
            History checked = mode.history();
            if (checked != null) {
                witnesses.add(new Witnesses(mode.result().mode(), checked, mode.keyResults()));
            }
            String name = mode.mode() == null ? "" : " (" + mode.mode() + ")";
            mode.warnings().forEach(warning -> warnings.add(warning + name));
            mode.check().figures().forEach((figure, value) -> figures.put(figure + name, value));
            String undecided = mode.undecidedNote();
            if (undecided != null) {
                notes.add(undecided + name);
            }
            mode.hints().forEach(hint -> notes.add("hint" + name + ": " + hint));
            judged.places(mode.shown()).forEach((index, place) -> notes.add("#" + index + " is " + place));
        }
        return new CheckedHistory(
                judged.file().toString(),
                judged.format(),
                judged.model(),
                judged.history(),
                judged.verdict(),
                judged.isOfRun(),
                warnings,
                notes,
                figures,
                witnesses);
    }
}
