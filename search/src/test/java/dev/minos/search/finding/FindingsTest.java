package dev.minos.search.finding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Fault;
import dev.minos.fault.internal.language.Trigger;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.RunResult;
import dev.minos.scenario.Scenario;
import dev.minos.scenario.ScenarioFile;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.scenario.internal.execute.Console;
import dev.minos.scenario.internal.execute.ScenarioRun;
import dev.minos.scenario.internal.execute.reuse.Systems;
import dev.minos.scenario.internal.judge.failure.FailureKind;
import dev.minos.scenario.internal.record.timeline.RunEvents;
import dev.minos.scenario.internal.shrink.CrashRecord;
import dev.minos.search.generate.Generator;
import dev.minos.search.generate.StoreProfile;
import dev.minos.search.generate.Strategy;
import dev.minos.search.generate.TrafficProfile;
import dev.minos.search.generate.When;
import dev.minos.search.strategy.PlannedEpisode;
import dev.minos.search.strategy.Repeat;
import dev.minos.system.internal.spi.Secrets;
import dev.minos.testing.harness.RunResultBuilder;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FindingsTest {
    private static final FailureKind KIND =
            new FailureKind(FailureKind.Category.ANOMALY, "consistent/order", "a violation", "consistent");
    private static final Replays.Time NO_TIME = new Replays.Time(Duration.ZERO, false);
    private static final String KNOWN = "old: {reason: reported, symptoms: [consistent/order], faults: [kill]}";

    private int episodes;
    private boolean isTuned;
    private boolean hasFaultLog = true;
    private String step = "0s +1s kill n1";
    private List<String> retried = List.of();

    @Test
    void aFindingWhoseFilesCannotBeReadIsKeptAndTheSearchGoesOn(@TempDir Path out) throws Exception {
        List<String> told = new ArrayList<>();
        try (SearchDirectory directory = new SearchDirectory(
                out, new Entry.Start("store", "minos search", 1, "1/1", "", KnownFindings.NONE), Secrets.NONE)) {
            Findings findings = new Findings(directory, withoutClusters(), KnownFindings.NONE, told::add);
            RunResult episode = violated(Files.createDirectory(directory.work().resolve("episode")));

            Entry.Finding finding = add(findings, directory, KnownFindings.NONE, episode, List.of(KIND), "kill")
                    .finding();
            directory.add(Entry.of(
                    findings.reproduce(finding, KIND, false, new Replays.Time(Duration.ofSeconds(1), false), 1)));

            SearchRecord journal = SearchRecord.read(List.of(directory.path()));
            assertEquals(Conclusion.VIOLATED, journal.conclusion());
            assertEquals(finding, journal.findings().iterator().next().finding());
            assertEquals(List.of("0s +1s kill n1"), finding.reproduction().plan());
            assertTrue(Files.isDirectory(directory.kept(1)));
            assertFalse(add(findings, directory, KnownFindings.NONE, episode, List.of(KIND), "kill")
                    .isNew());
        }
        assertEquals(
                List.of("report   incomplete for episode 1", "replay   impossible"),
                told.stream().map(line -> line.substring(0, line.indexOf(':'))).toList());
    }

    @Test
    void aNewFailureSpeaksForAnEpisodeBeforeAKnownOneAndAnyFailureBeforeAPass(@TempDir Path out) throws Exception {
        RunResult unknown = result(out.resolve("u"), Conclusion.UNKNOWN, Cause.INCONCLUSIVE);
        RunResult passed = result(out.resolve("p"), Conclusion.EXPECTED, Cause.NONE);
        RunResult known = violatedIn("known", out);
        RunResult fresh = violatedIn("fresh", out);

        assertEquals(fresh, judged(passed, known, fresh).result());
        assertEquals(fresh, judged(fresh, known, unknown).result());
        assertEquals(known, judged(unknown, passed, known).result());
        EpisodeResult both = judged(unknown, passed);
        Entry.Episode entry =
                both.entry(StoreProfile.UNKNOWN, FinishedEpisode.read(both, 0), null, List.of(), List.of(), null);
        assertEquals(
                List.of(new Entry.Outcome("u", "unknown", "A read was stale."), new Entry.Outcome("p", "expected", "")),
                Objects.requireNonNull(entry.results()).workloads());
        assertEquals(List.of("p"), entry.tested());
    }

    @Test
    void ofWorkloadsThatFailAlikeTheOneWithTheLargestValuesIsReplayed(@TempDir Path out) throws Exception {
        RunResult small = violatedIn("small", out);
        RunResult large = result(violatedIn("large", out).directory(), Conclusion.VIOLATED, Cause.ANOMALY, "64KiB");

        assertEquals(large, judged(small, large).result());
        assertEquals(large, judged(large, small).result());
    }

    @Test
    void aSecondFailureOfAnEpisodeIsKept(@TempDir Path out) throws Exception {
        try (SearchDirectory directory = new SearchDirectory(
                out, new Entry.Start("store", "minos search", 1, "1/1", "", KnownFindings.NONE), Secrets.NONE)) {
            EpisodeResult judged = judged(violatedIn("first", out), violatedIn("second", out));
            new Findings(directory, withoutClusters(), KnownFindings.NONE, line -> {})
                    .add(
                            judged,
                            new Triage(List.of(), KnownFindings.NONE, List.of(), ""),
                            new Findings.Moment(Duration.ZERO, 1),
                            NO_TIME);

            Path kept = Path.of(directory.kept(1) + "-2");
            List<FindingGroup> groups = directory.own().groups();
            assertEquals(
                    List.of("first/order/other", "second/order/other"),
                    groups.stream().map(group -> group.finding().key()).toList());
            assertEquals(
                    "cat " + directory.kept(1) + "/known.yaml " + kept + "/known.yaml >> k",
                    FindingText.accept(groups, Path.of("k")));
            assertTrue(Files.exists(kept.resolve("verdict.json")));
        }
    }

    @Test
    void theDataGoesToTheWorkloadThatSpeaksForTheEpisode(@TempDir Path out) throws Exception {
        EpisodeResult judged = judged(violatedIn("known", out), violatedIn("fresh", out));
        Files.createDirectories(out.resolve("known/nodes/n1/data"));
        Files.createDirectories(out.resolve("fresh/nodes/n1"));
        judged.gatherClusterFiles();
        assertTrue(Files.exists(out.resolve("fresh/nodes/n1/data")));
    }

    @Test
    void findingsDifferByTheFaultsThatTheyNeedAndStayFew(@TempDir Path out) throws Exception {
        SearchRecord search = search(
                out,
                "",
                List.of(KIND),
                "delay kill",
                "pause",
                "clock",
                "power",
                "loss",
                "kill",
                "kill loss",
                "kill power",
                "kill raft");
        assertEquals(
                Set.of(List.of("kill"), List.of("pause"), List.of("clock")),
                search.newFindings().stream().map(Entry.Finding::faults).collect(Collectors.toSet()));
        assertEquals(
                5,
                search.groups().stream()
                        .mapToInt(group -> group.episodes().size())
                        .sum());
    }

    @Test
    void failuresThatNoTitleTellsApartAreOneFindingWithAnEntryForEach(@TempDir Path out) throws Exception {
        hasFaultLog = false;
        SearchRecord search = search(out, "", List.of(KIND), "pause", "clock");

        assertEquals(1, search.newFindings().size());
        String entries = Files.readString(search.findings().get(0).run().resolve("known.yaml"));
        assertTrue(entries.contains("faults: [pause]") && entries.contains("faults: [clock]"), entries);
    }

    @Test
    void aFindingKeepsItsNumberWhenAnotherEpisodeSpeaksForIt(@TempDir Path out) throws Exception {
        SearchRecord search = search(out, "", List.of(KIND), "delay kill", "clock", "kill");

        assertEquals(
                Map.of(List.of("kill"), 1, List.of("clock"), 2),
                search.groups().stream()
                        .collect(Collectors.toMap(group -> group.finding().faults(), search::numberOf)));
    }

    @Test
    void aKnownFindingCoversNoOtherFaultSymptomOrLog(@TempDir Path out) throws Exception {
        SearchRecord same = search(out.resolve("a"), KNOWN, List.of(KIND), "kill", "delay kill");
        assertEquals(Map.of("old", 2L), same.known());
        assertEquals(Conclusion.UNKNOWN, same.conclusion(), "no episode has passed");
        assertTrue(FindingText.junit(same).contains("<skipped message=\"Known: reported\""));

        assertEquals(
                "1 new finding in 2 episodes.",
                search(out.resolve("b"), KNOWN, List.of(KIND), "kill", "pause").sentence());
        assertEquals(
                Conclusion.VIOLATED,
                search(out.resolve("c"), KNOWN, List.of(FailureKind.LOST_WRITES, KIND), "kill")
                        .conclusion());
        SearchRecord other = search(out.resolve("d"), KNOWN.replace("}", ", log: gap}"), List.of(KIND), "kill");
        assertEquals(Conclusion.VIOLATED, other.conclusion());
        assertEquals(List.of(new UnseenFinding("old", "reported", false)), other.unseen());
        assertEquals(
                List.of(),
                search(out.resolve("e"), KNOWN.replace("}", ", log: défaut}"), List.of(KIND), "kill")
                        .newFindings());

        SearchRecord merged = SearchRecord.read(List.of(out.resolve("a/search-store"), out.resolve("d/search-store")));
        assertEquals("1 new finding in 3 episodes.", merged.sentence());
        assertEquals(List.of(), merged.unseen());
    }

    @Test
    void aCrashIsKnownAsFarAsItsKeyIdentifiesIt(@TempDir Path out) throws Exception {
        assertTrue(isKnown(out, accepting("crashed/nil", ""), crash("crashed/nil"), "pause"));
        assertTrue(isKnown(out, accepting("last-words/bad", ""), crash("last-words/bad"), "kill pause"));
        assertFalse(isKnown(out, accepting("last-words/bad", ""), crash("last-words/bad"), "pause"));
        assertFalse(isKnown(out, accepting("code-only/1", ""), crash("code-only/1"), "kill"));
        assertTrue(isKnown(out, accepting("code-only/1", ", any-cause: true"), crash("code-only/1"), "kill"));
        assertTrue(isKnown(out, accepting("code-only/1", ", log: défaut"), crash("code-only/1"), "kill"));
    }

    @Test
    void crashesThatWereNotReadAreNeverKnown(@TempDir Path out) throws Exception {
        String key = "failure/a log reports more crashes than were read";
        assertFalse(isKnown(
                out,
                accepting(key, ", any-cause: true"),
                new FailureKind(FailureKind.Category.OTHER, key, key, null),
                "kill"));
    }

    @Test
    void aCrashWithFramesIsOneFindingAndShowsThem(@TempDir Path out) throws Exception {
        SearchRecord search = search(out, "", List.of(crash("crashed/nil")), "kill", "pause");
        assertEquals(
                List.of(2L), search.groups().stream().map(search::occurrences).toList());
        assertTrue(Files.readString(search.findings().get(0).run().resolve("summary.md"))
                .contains("at <init>"));
        assertTrue(Files.readString(SearchPage.write(search, out.resolve("a.html")))
                .contains("at &lt;init&gt;"));
    }

    @Test
    void thePageShowsATraceOnceWhetherOrNotTheEpisodeHasIt(@TempDir Path out) throws Exception {
        SearchRecord search = search(out, "", List.of(crash("crashed/nil")), "kill");
        Path run = search.findings().get(0).run();
        Files.writeString(run.resolve("run.json"), "{}");
        Files.writeString(run.resolve("history.jsonl"), "");
        for (String frame : List.of("at another", "at <init>")) {
            Files.writeString(run.resolve("verdict.json"), """
                    {"outcome":"violated","observations":{"storeFailures":["crash"],
                    "reasons":[{"kind":"exit","sentence":"crash","node":"n1","trace":["\\t%s"]}]}}
                    """.formatted(frame));
            String page = Files.readString(SearchPage.write(search, out.resolve("a.html")));
            assertTrue(page.contains("The log of n1 at its crash"));
            assertEquals(
                    1,
                    Pattern.compile("at &lt;init&gt;").matcher(page).results().count(),
                    frame);
        }
    }

    @Test
    void aSummaryDoesNotDependOnWhereTheSearchRan(@TempDir Path out) throws Exception {
        for (String name : List.of("plain", "it's quoted")) {
            SearchRecord search = search(out.resolve(name), "", List.of(KIND), "kill");
            String summary = Files.readString(search.findings().get(0).run().resolve("summary.md"));
            assertFalse(summary.contains(out.toString()), summary);
            assertTrue(summary.contains("\n    minos replay . --times 3\n"), summary);
        }
    }

    @Test
    void aSummarySaysThatItShowsOnlyAPartOfALongPlan(@TempDir Path out) throws Exception {
        SearchRecord search = search(out, "", List.of(KIND), "kill");
        Entry.Reproduction part = new Entry.Reproduction(
                "finding.yaml", List.of("0s kill n1", "1s kill n2"), "", 1, 1, false, List.of("at 1 s: kill n2"), 1);
        Entry.Finding finding = search.newFindings().get(0).replayed(part, true, false);

        String summary = BugReport.of(
                        new LocatedFinding(finding, out), search.starts().get(0))
                .markdown();

        assertTrue(summary.contains("Of 2 faults, these were nearest"), summary);
    }

    @Test
    void aSummaryNamesTheStoresVersionAndCommandButNoSecret(@TempDir Path out) throws Exception {
        SearchRecord search = search(out, "", List.of(crash("crashed/nil")), "kill");
        LocatedFinding finding = search.findings().get(0);
        Files.writeString(finding.run().resolve("system.yaml"), """
                name: shelf
                command: [java, -Xmx1g, Shelf, --id, '{id}', '--listen=http://{http}', --batch=64, --pw, hunter2, -phunter2,
                          -H, 'Authorization: Bearer hunter2', 'sql://me:hunter2@{host}', 'secret=hunter2 b', --pin-token, '1234',
                          -listen, '{http}', -peers, '{peers}', -raftAddr, a, -key, '{id}', -psesame, -join]
                """);
        Path logs = Files.createDirectories(finding.run().resolve("nodes/n1"));
        Files.writeString(
                logs.resolve("node.log"),
                "java.version=17.0.2\nprotocol version 1.1\n12:00 INFO: shelf v3.3.0-rc1, starting\n");

        String summary = BugReport.of(finding, search.starts().get(0)).markdown();

        assertTrue(summary.startsWith("# shelf: "), summary);
        assertTrue(summary.contains(" in shelf v3.3.0-rc1.\n"), summary);
        assertTrue(
                summary.contains(
                        "command: java -Xmx1g Shelf --id {id} --listen=http://{http} --batch=64 --pw *** *** -H *** ***"
                                + " secret=*** --pin-token *** -listen {http} -peers {peers} -raftAddr *** -key {id} *** -join\n"),
                summary);
        assertEquals(1, Pattern.compile("at <init>").matcher(summary).results().count(), summary);
    }

    @Test
    void aReleasedEntryMatchesAndGetsANarrowerReplacement(@TempDir Path out) throws Exception {
        List<String> lines = search(out, accepting("exit/1", ""), List.of(crash("crashed/nil")), "kill", "delay kill")
                .knownLines();
        assertTrue(lines.contains("  Episodes that it covered: 1 with delay, 2 with kill."), lines::toString);
        assertTrue(lines.contains("    symptoms: [\"crashed/nil\"]"), lines::toString);
        assertFalse(isKnown(out, accepting("exit/1", ""), crash("crashed/nil"), "pause"));
    }

    @Test
    void oneFailureWithoutFaultsDoesNotAcceptEveryFault(@TempDir Path out) throws Exception {
        FailureKind stall = new FailureKind(FailureKind.Category.STALL, "stall", "a stall", null);
        Entry.Finding kept =
                search(out, "", List.of(stall), "kill").newFindings().get(0);
        for (int failed : List.of(1, 3)) {
            Entry.Finding shrunk = kept.replayed(failing(failed), true, true);
            String entry =
                    KnownFindings.snippet(new LocatedFinding(shrunk, out)).replace("\"\"", "reported");
            assertTrue(isKnown(out, entry, stall, "kill"));
            assertEquals(failed == 3, isKnown(out, entry, stall, "pause"));
            assertEquals(failed == 3, known(out, entry).warnings().toString().contains("under every fault"));
        }
    }

    @Test
    void aFindingNamesTheChangedSettings(@TempDir Path out) throws Exception {
        isTuned = true;
        SearchRecord search = search(out, "", List.of(KIND), "kill");
        for (Path file : List.of(
                search.findings().get(0).run().resolve("summary.md"),
                SearchPage.write(search, out.resolve("a.html")))) {
            assertTrue(
                    Pattern.compile("snapshot-every\\W+10")
                            .matcher(Files.readString(file))
                            .find(),
                    file::toString);
        }
    }

    @Test
    void retriesAloneDoNotLetASearchPass(@TempDir Path out) throws Exception {
        RunEvents events =
                new RunEvents(List.of(), List.of(new RunEvents.Strike(1, "kill n1", Set.of(), false)), Set.of());
        CrashRecord crashes = new CrashRecord(List.of(), List.of(), List.of(), List.of());
        EpisodeResult passed = judged(result(out, Conclusion.EXPECTED, Cause.NONE));
        FinishedEpisode finished = new FinishedEpisode(
                passed.episode(), passed.result(), Conclusion.EXPECTED, events, crashes, List.of(), 0);
        SearchRecord search = new SearchRecord();
        for (String name : List.of("a", "b", "c")) {
            search.add(
                    Entry.of(passed.entry(StoreProfile.UNKNOWN, finished, null, List.of(), List.of(name), null)), out);
        }
        assertEquals(Conclusion.UNKNOWN, search.conclusion());
        search.add(Entry.of(passed.entry(StoreProfile.UNKNOWN, finished, null, List.of(), List.of(), null)), out);
        assertEquals(Conclusion.EXPECTED, search.conclusion());
    }

    @Test
    void aFindingOfTheSweepIsKnownOnlyAtItsCall(@TempDir Path out) throws Exception {
        step = aimedAt("write log following start in file 1");
        Path run = search(out, "", List.of(KIND), "kill").findings().get(0).run();
        String entry = Files.readString(run.resolve("known.yaml")).replace("\"\"", "reported");
        assertTrue(entry.contains("call: \"write log following start\""), entry);
        String released =
                "old:\n  reason: reported\n  symptoms: [consistent/order]\n  faults: [kill]\n  reproduction:\n"
                        + ScenarioYaml.text(violated(run).scenario()).indent(4);

        step = aimedAt("write log following start in file 2");
        assertTrue(isKnown(out, entry, KIND, "kill"));
        assertTrue(isKnown(out, released, KIND, "kill"));

        step = aimedAt("fsync table following write table in file 1");
        assertFalse(isKnown(out, entry, KIND, "kill"));
        assertFalse(isKnown(out, released, KIND, "kill"));
        assertTrue(isKnown(out, released + "  call: any\n", KIND, "kill"));
        assertTrue(isKnown(out, KNOWN, KIND, "kill"));
    }

    private static String aimedAt(String call) {
        return When.then(0)
                .on(Trigger.Event.FILE, call, 0, 1000)
                .inject(Fault.parse("kill n1"), 1)
                .line();
    }

    @Test
    void theResultSaysHowLittleAnEntryMatchedBy(@TempDir Path out) throws Exception {
        String lines = search(out.resolve("a"), KNOWN, List.of(KIND), "kill")
                .knownLines()
                .toString();
        assertTrue(lines.contains("only by a generic symptom") && lines.contains("No scenario of its own"), lines);

        retried = List.of("old");
        lines = search(out.resolve("b"), accepting("crashed/nil", ""), List.of(crash("crashed/nil")), "kill")
                .knownLines()
                .toString();
        assertTrue(!lines.contains("generic") && lines.contains("Its own scenario still fails."), lines);

        SearchRecord fixed = new SearchRecord();
        EpisodeResult passed = judged(result(out, Conclusion.EXPECTED, Cause.NONE));
        FinishedEpisode finished = FinishedEpisode.read(passed, 0);
        fixed.add(Entry.of(passed.entry(StoreProfile.UNKNOWN, finished, null, List.of(), retried, null)), out);
        for (Journal journal : Journal.in(out.resolve("a/search-store"))) {
            journal.read(entry -> fixed.add(entry, out));
        }
        assertTrue(fixed.knownLines().toString().contains("Its own scenario passed"), fixed.knownLines()::toString);
    }

    @Test
    void aReleasedEntryWithGeneratedNamesMatchesInAnyBuild(@TempDir Path out) throws Exception {
        String entry = accepting("crashed/nil in Store.lambda$serve$0 < +0x1f", "");
        assertTrue(isKnown(out, entry, crash("crashed/nil in Store.lambda$serve < ?"), "kill"));
        assertFalse(isKnown(out, entry, crash("crashed/nil in Store.lambda$load < ?"), "kill"));
    }

    private static FailureKind crash(String key) {
        return new FailureKind(FailureKind.Category.EXIT, key, key, null, List.of("exit/1"), List.of("\tat <init>"));
    }

    private static String accepting(String key, String more) {
        return KNOWN.replace(KIND.key(), key).replace("}", more + "}");
    }

    private boolean isKnown(Path out, String file, FailureKind kind, String faults) throws IOException {
        return search(Files.createTempDirectory(out, "night"), file, List.of(kind), faults)
                .newFindings()
                .isEmpty();
    }

    @Test
    void aStrictDiskIsAKindBesideItsPowerFailure() {
        assertEquals(List.of("power"), FaultKinds.of(Stream.of("unsync-drop n1")));
        assertEquals(List.of("power", "strict-disk"), FaultKinds.of(Stream.of("unsync-drop n1 strict")));
        assertTrue(FaultKinds.names().containsAll(List.of("power", "strict-disk")));
    }

    @Test
    void lostWritesExplainOnlyWhatALossCanCause() {
        List<FailureKind> symptoms = new ArrayList<>(List.of(FailureKind.LOST_WRITES));
        Stream.of("order/other", "lost-element", "dependency-cycle", "invented-value", "G1a")
                .forEach(name -> symptoms.add(new FailureKind(FailureKind.Category.ANOMALY, "m/" + name, name, "m")));
        assertEquals(List.of(symptoms.get(0), symptoms.get(4), symptoms.get(5)), Symptoms.independent(symptoms));
    }

    @Test
    void aKnownFindingBesideAnotherFailureCountsAsSeen(@TempDir Path out) throws Exception {
        FailureKind stall = new FailureKind(FailureKind.Category.STALL, "stall", "a stall", null);
        SearchRecord search = search(out, KNOWN, List.of(KIND, stall), "kill");
        assertEquals(List.of("stall"), search.newFindings().get(0).symptoms());
        assertEquals(List.of(), search.unseen());
    }

    @Test
    void shrinkingShowsThatAnEpisodeOnlyLookedKnown(@TempDir Path out) throws Exception {
        Entry.Finding kept =
                search(out, KNOWN, List.of(KIND), "kill pause").groups().get(0).finding();
        try (SearchDirectory directory = new SearchDirectory(
                out, new Entry.Start("store", "minos search", 1, "1/1", "", KnownFindings.NONE), Secrets.NONE)) {
            Findings findings = new Findings(directory, withoutClusters(), known(out, KNOWN), line -> {});
            assertEquals(
                    "old",
                    findings.record(kept.replayed(failing(3, "kill"), true, true))
                            .known());
            assertEquals(
                    "old",
                    findings.record(kept.replayed(failing(0, "pause"), false, false))
                            .known());
            assertEquals(
                    "",
                    findings.record(kept.replayed(failing(3, "pause"), true, false))
                            .known());
            assertEquals(
                    "",
                    findings.record(kept.replayed(failing(3, "kill", "pause"), true, true))
                            .known());
        }
    }

    @Test
    void theStoresTextStaysTextAndItsEntryAcceptsIt(@TempDir Path out) throws Exception {
        String text = "`<b>` \"a\\b\" ]]> #: \u0085 😀\n# x";
        List<FailureKind> crash =
                List.of(new FailureKind(FailureKind.Category.CRASH_LINE, "crash/" + text, text, null));
        SearchRecord search = search(out, "", crash, "kill");
        Path run = search.findings().get(0).run();
        assertFalse(FindingText.junit(search).contains("<b>"));
        Files.readAllLines(run.resolve("summary.md")).stream()
                .filter(line -> !line.startsWith("    "))
                .forEach(line -> assertFalse(line.matches(".*(?<!\\\\)[<`*\\[].*"), line));

        String entry = Files.readString(run.resolve("known.yaml")).replace("reason: \"\"", "reason: reported");
        assertEquals(
                List.of(true),
                search(out, entry, crash, "kill").groups().stream()
                        .map(FindingGroup::isKnown)
                        .toList());
    }

    @Test
    void aMistakeInTheKnownFindingsNamesItsLine(@TempDir Path out) {
        Map.of(
                        "reported",
                        "''",
                        "kill",
                        "kil",
                        "consistent/order",
                        "",
                        "faults",
                        "fault",
                        "}",
                        ", scenario: gone.yaml}")
                .forEach((right, wrong) -> {
                    Exception mistake = assertThrows(
                            FileMistakeException.class, () -> known(out, "\n" + KNOWN.replace(right, wrong)));
                    assertTrue(mistake.toString().contains("known.yaml:2:"), mistake::toString);
                });
    }

    private static Entry.Reproduction failing(int times, String... verbs) {
        List<String> plan =
                Stream.of(verbs).map(verb -> "0s +1s " + verb + " n1").toList();
        return new Entry.Reproduction("finding.yaml", plan, "", 3, times, false, List.of(), 1);
    }

    private static KnownFindings known(Path out, String text) throws IOException {
        return KnownFindings.read(Files.writeString(Files.createDirectories(out).resolve("known.yaml"), text));
    }

    /** Each of {@code faults} has the kinds of fault of one failed episode. */
    SearchRecord search(Path out, String file, List<FailureKind> symptoms, String... faults) throws IOException {
        KnownFindings known = known(out, file);
        try (SearchDirectory directory =
                new SearchDirectory(out, new Entry.Start("store", "minos search", 1, "1/1", "", known), Secrets.NONE)) {
            Findings findings = new Findings(directory, withoutClusters(), known, line -> {});
            for (String kinds : faults) {
                Path run = directory.work().resolve("episode");
                Files.writeString(
                        Files.createDirectories(run.resolve("nodes/n1")).resolve("node.log"), "un défaut");
                RunResult result = violated(run);
                String fault = kinds.contains("kill") ? "kill n1" : kinds.equals("clock") ? "clock n1 +1s" : "pause n1";
                if (hasFaultLog) {
                    Files.writeString(
                            run.resolve("faults.jsonl"),
                            "{\"time\":1,\"id\":1,\"phase\":\"installed\",\"fault\":\"" + fault + "\"}\n");
                }
                add(findings, directory, known, result, symptoms, kinds);
            }
            directory.end();
            return directory.all();
        }
    }

    private Findings.Found add(
            Findings findings,
            SearchDirectory directory,
            KnownFindings known,
            RunResult run,
            List<FailureKind> symptoms,
            String kinds)
            throws IOException {
        List<String> faults = List.of(kinds.split(" "));
        EpisodeResult judged = new EpisodeResult(
                PlannedEpisode.repeating(++episodes, run.scenario()), List.of(run), run, symptoms, List.of());
        Triage triage = new Triage(
                directory.own().groups(),
                known.loggedIn(run.directory()),
                faults,
                FaultKinds.callOf(run.scenario().plan().lines()));
        List<Findings.Found> found = findings.add(judged, triage, new Findings.Moment(Duration.ZERO, 1), NO_TIME);
        directory.add(Entry.of(
                judged.entry(StoreProfile.UNKNOWN, FinishedEpisode.read(judged, 0), null, found, retried, null)));
        return found.get(0);
    }

    /** Each workload is named after its directory. */
    private static EpisodeResult judged(RunResult... results) throws IOException {
        List<RunResult> all = List.of(results);
        List<Generator.Part> parts = all.stream()
                .map(one -> new Generator.Part(one.directory().getFileName().toString(), one.scenario(), 0))
                .toList();
        Generator.Episode drawn =
                new Generator.Episode(1, new Strategy.Draft(TrafficProfile.USUAL, List.of()), parts, List.of());
        PlannedEpisode next = new PlannedEpisode(
                new Repeat(), drawn, all.stream().map(RunResult::scenario).toList(), List.of());
        return EpisodeResult.of(next, all, kind -> !kind.key().startsWith("known"));
    }

    private RunResult violatedIn(String mode, Path out) throws IOException {
        Path run = Files.createDirectory(out.resolve(mode));
        Files.writeString(run.resolve("run.json"), "{}");
        Files.writeString(run.resolve("verdict.json"), """
                {"outcome":"violated","modes":{"%s":{"verdict":"violated","expectation":"linearizable","met":false}}}
                """.formatted(mode));
        return violated(run);
    }

    private static ScenarioRun.Setup withoutClusters() {
        Systems systems = (scenario, run) -> {
            throw new IOException("no cluster");
        };
        Console nowhere = Console.silent();
        return new ScenarioRun.Setup(1, "search", "minos search", systems, nowhere);
    }

    private RunResult violated(Path run) {
        return result(run, Conclusion.VIOLATED, Cause.ANOMALY);
    }

    private RunResult result(Path run, Conclusion conclusion, Cause cause) {
        return result(run, conclusion, cause, "32");
    }

    private RunResult result(Path run, Conclusion conclusion, Cause cause, String valueSize) {
        Scenario scenario = ScenarioFile.parse("episode.yaml", """
                name: episode
                description: A test.
                nodes: 1
                workload: {keys: 1, value-size: %s, clients: [{count: 1, mix: {write: 1, consistent-read: 1}}]}
                time: 2s
                plan: ['%s']
                expect: {consistent: linearizable}
                """.formatted(valueSize, step));
        return new RunResultBuilder(isTuned ? scenario.withNodeOption("snapshot-every", "10") : scenario, run)
                .ended(conclusion, cause, "A read was stale.")
                .operations(1)
                .build();
    }
}
