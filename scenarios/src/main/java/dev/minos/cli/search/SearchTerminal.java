package dev.minos.cli.search;

import dev.minos.cli.support.Terminal;
import dev.minos.fault.internal.support.Threads;
import dev.minos.scenario.Conclusion;
import dev.minos.search.Scope;
import dev.minos.search.Search;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.FindingGroup;
import dev.minos.search.finding.FindingText;
import dev.minos.search.finding.SearchRecord;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a search prints. On a terminal its progress is one line that is redrawn; elsewhere a new line every 15 s, if it has changed. Safe for
 * use by many threads.
 */
final class SearchTerminal implements Search.Listener, AutoCloseable {
    private static final String CLEAR = "\r\033[K";
    private static final int MAX_REASONS = 3;

    private final PrintWriter out;
    private final boolean rewritable;
    private final long deadline;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Threads.named("search-progress"));
    private String counts = "";
    private String printed = "";

    SearchTerminal(Terminal terminal, Duration time) {
        out = terminal.out();
        rewritable = terminal.rewritable();
        deadline = System.nanoTime() + time.toNanos();
        long period = rewritable ? 1 : 15;
        Future<?> ignored = timer.scheduleWithFixedDelay(this::draw, period, period, TimeUnit.SECONDS);
    }

    void begin(Entry.Start start, Scope scope, SearchRecord earlier) {
        line("seed " + start.seed() + "  (to repeat: --seed " + start.seed() + ")");
        if (earlier.episodes() > 0) {
            line("resumes  after " + earlier.episodes() + " episodes");
        }
        Entry.Scope tried = scope.entry();
        line("clients  " + String.join(", ", tried.workloads()));
        line("faults   " + (tried.faults().isEmpty() ? "none" : String.join(", ", tried.faults())));
        scope.notableOmissions().forEach(omitted -> line("left out " + omitted));
    }

    @Override
    public synchronized void progress(SearchRecord search, String activity) {
        counts = "episodes " + search.episodes()
                + (search.leaderChanges() == 0 ? "" : "  elections " + search.leaderChanges()) + "  findings "
                + search.newFindings().size()
                + (activity.isEmpty() ? "" : "  " + activity);
    }

    private synchronized void draw() {
        if (!counts.isEmpty() && (rewritable || !counts.equals(printed))) {
            printed = counts;
            long left = Math.max(0, TimeUnit.NANOSECONDS.toSeconds(deadline - System.nanoTime()));
            String line = String.format(Locale.ROOT, "%3d:%02d left  %s", left / 60, left % 60, counts);
            out.print(rewritable ? CLEAR + line : line + System.lineSeparator());
            out.flush();
        }
    }

    /** Text from a store or a journal cannot move the cursor. */
    @Override
    public synchronized void line(String text) {
        out.println((rewritable ? CLEAR : "") + text.replaceAll("[\\p{Cntrl}&&[^\\n]]", "?"));
        out.flush();
    }

    @Override
    public void found(Entry.Finding finding, int number) {
        line("found    " + number + ". " + FindingText.title(finding) + ", after " + finding.afterMillis() / 1000
                + " s");
    }

    /** Ends the progress line. */
    synchronized void conclude(SearchRecord own, SearchRecord all, Path page, Path known) {
        counts = "";
        int number = 0;
        List<FindingGroup> fresh =
                own.groups().stream().filter(FindingGroup::isNew).toList();
        for (FindingGroup group : fresh) {
            Entry.Finding finding = group.finding();
            long times = own.occurrences(group);
            line("");
            line("Finding " + ++number + ": " + FindingText.title(finding) + " (" + times
                    + (times == 1 ? " episode)" : " episodes)"));
            Stream.concat(FindingText.evidence(finding).stream(), FindingText.conditions(finding).stream())
                    .forEach(text -> line("  " + text));
            FindingText.nextSteps(group, fresh, known).forEach(this::line);
        }
        line("");
        line(own.sentence());
        if (own.conclusion() == Conclusion.UNKNOWN || own.conclusion() == Conclusion.FAILED) {
            own.reasons().stream()
                    .limit(MAX_REASONS)
                    .forEach(reason -> line("  " + reason.getValue() + " without a verdict: " + reason.getKey()));
        }
        if (own.onlySweeps()) {
            all.sweepLines().forEach(text -> line("  " + text));
        }
        own.undecided().stream()
                .limit(MAX_REASONS)
                .forEach(one -> line("kept     " + page.resolveSibling(one.run()) + "  " + one.error()));
        all.unseen().forEach(one -> line(one.text()));
        own.knownLines().forEach(this::line);
        line("covered  " + own.coverageLine());
        line("report   " + page);
        line("next     "
                + (fresh.isEmpty()
                        ? "run the same command again to continue the search"
                        : FindingText.replay(fresh.get(0))));
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
