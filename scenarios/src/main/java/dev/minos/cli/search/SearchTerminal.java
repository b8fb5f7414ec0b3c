package dev.minos.cli.search;

import dev.minos.cli.support.Narration;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.describe.Plural;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.search.Scope;
import dev.minos.search.Search;
import dev.minos.search.finding.Entry;
import dev.minos.search.finding.FindingGroup;
import dev.minos.search.finding.FindingText;
import dev.minos.search.finding.SearchRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** What a search prints: its findings as they appear, the story of the first, and its result. The class is thread-safe. */
final class SearchTerminal implements Search.Listener {
    private static final int MOST_UNDECIDED = 3;

    private final Narration narration;
    private final Console console;
    private final long deadline;
    private volatile String counts = "starting";
    private volatile String activity = "starting";

    SearchTerminal(Narration narration, Duration time) {
        this.narration = narration;
        console = narration.console();
        deadline = System.nanoTime() + time.toNanos();
        console.show(this::status);
    }

    void begin(Entry.Start start, Scope scope, SearchRecord earlier) {
        Entry.Scope tried = scope.entry();
        String workloads = tried.workloads().size() == 1
                ? tried.workloads().get(0)
                : Plural.count(tried.workloads().size(), "workload");
        console.say("seed " + start.seed() + "; " + Plural.count(tried.faults().size(), "kind") + " of fault on "
                + workloads
                + (earlier.episodes() == 0 ? "" : "; resumes after " + Plural.count(earlier.episodes(), "episode")));
        scope.notableOmissions().forEach(omitted -> console.say("left out ", omitted));
    }

    @Override
    public void progress(SearchRecord search, String doing) {
        counts = Plural.count(search.episodes(), "episode") + ", "
                + Plural.count(search.newFindings().size(), "finding");
        activity = doing;
    }

    private Console.Status status() {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(deadline - System.nanoTime());
        String left = seconds > 0
                ? String.format(Locale.ROOT, "%d:%02d left", seconds / 60, seconds % 60)
                : "finishing for " + -seconds + " s";
        return new Console.Status(left + "  " + counts + "  " + activity, left);
    }

    @Override
    public void line(String text) {
        console.say(text);
    }

    @Override
    public void found(Entry.Finding finding, int number) {
        console.say(
                String.format(Locale.ROOT, "%3d s  found %d: ", finding.afterMillis() / 1000, number),
                FindingText.title(finding));
    }

    /** Prints all that follows the search, but for its last line. */
    void conclude(SearchRecord own, SearchRecord all, Path page, Path known) {
        console.close();
        List<FindingGroup> fresh = own.groups().stream()
                .filter(FindingGroup::isNew)
                .sorted(Comparator.comparing(own::numberOf))
                .toList();
        fresh.forEach(group -> tell(group, own, group.equals(fresh.get(0))));
        console.line("");
        if (fresh.isEmpty()) {
            tellOfUndecided(own, page);
            (own.onlySweeps() ? all.sweepLines() : List.<String>of()).forEach(console::say);
            console.say("covered  ", own.coverageLine());
        }
        all.unseen().forEach(one -> console.say(one.text()));
        own.knownLines().forEach(console::say);
        narration.labelled("report", page);
        if (!fresh.isEmpty()) {
            narration.labelled("accept", FindingText.accept(fresh, known));
            narration.labelled("next", FindingText.replay(fresh.get(0)));
        }
    }

    private void tell(FindingGroup group, SearchRecord search, boolean isExplained) {
        Entry.Finding finding = group.finding();
        String former = search.formerNumbersOf(group).stream()
                .map(number -> ", also found as " + number)
                .collect(Collectors.joining());
        console.line("");
        console.say("Finding " + search.numberOf(group) + ": " + FindingText.title(group, search) + " ("
                + Plural.count(search.occurrences(group), "episode") + former + ")");
        if (isExplained) {
            narration.explain(
                    FindingText.happened(finding),
                    finding.details().story(),
                    finding.details().trace());
        }
        console.line("  " + group.episodes().get(0).summary());
    }

    private void tellOfUndecided(SearchRecord search, Path page) {
        for (Entry.Undecided one :
                search.undecided().stream().limit(MOST_UNDECIDED).toList()) {
            console.say("no verdict: " + one.reason());
            if (!one.error().isEmpty()) {
                console.say("  ", "The commonest error, in " + one.error());
            }
            console.line("  " + page.resolveSibling(one.run()));
        }
        if (search.undecided().isEmpty() && search.conclusion() != Conclusion.EXPECTED) {
            search.reasons().stream().limit(1).forEach(reason -> console.say("no verdict: " + reason.getKey()));
        }
    }

    /** Prints the last line. The reason for an unknown result may need more room, and then comes before it. */
    void result(SearchRecord own) {
        String sentence = StringUtils.uncapitalize(own.sentence());
        if ("Unknown: ".length() + sentence.length() > Console.COLUMNS) {
            console.say(own.sentence());
            sentence = sentence.replaceFirst("[:.] .*", ".");
        }
        narration.result(own.conclusion(), sentence);
    }
}
