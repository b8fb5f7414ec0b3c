package dev.minos.report;

import static dev.minos.report.RunFixture.MS;
import static dev.minos.report.RunFixture.S;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.report.RunFixture.Op;
import dev.minos.report.internal.html.Formats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The top of a page: the system under test, the comparison of read modes and the most important counterexample. */
class SuitePageTest {
    private static final List<String> MODES = List.of("consistent", "default", "stale");
    private static final long FAULT_FROM = 2 * S;
    private static final long FAULT_TO = 5 * S;

    @TempDir
    Path directory;

    /** A read as the test made it; {@code ageNanos} is -1 unless it is stale. */
    private record Read(String mode, boolean ok, long nanos, boolean isFinal, long ageNanos) {}

    @Test
    void theCounterexampleAtTheTopIsOfTheScenarioWithTheStalestRead() throws IOException {
        Fixtures.violated(directory.resolve("a"));
        Path later = Fixtures.violated(directory.resolve("b"));
        for (String file : List.of("run.json", "verdict.json")) {
            String json = Files.readString(later.resolve(file));
            Files.writeString(
                    later.resolve(file),
                    json.replace("isolated-leader", "later").replace("1800", "30000"));
        }

        String page = Files.readString(ReportPage.write(directory));

        assertTrue(page.contains("id=\"top_counterexample\" class=\"benign\" data-run=\"later\""));
    }

    @Test
    void aPassedRunKeepsItsWarnings() throws IOException {
        RunFixture run = new RunFixture(directory, "calm").verdict("expected", "As expected.");
        run.mode("consistent", "linearizable", "linearizable", true)
                .putObject("details")
                .putArray("warnings")
                .add("an element came twice");
        Files.writeString(run.write().resolve("warnings.txt"), "no rule matches <b>\n");
        String page = page(directory);
        assertTrue(page.contains("Warning: an element came twice."));
        assertTrue(page.contains("Warning: no rule matches &lt;b&gt;"));
    }

    @Test
    void theComparisonLeavesOutOtherWorkloadsBesideRegisters() throws IOException {
        for (String workload : List.of("registers", "set")) {
            RunFixture fixture = new RunFixture(directory.resolve(workload), workload).verdict("expected", "");
            fixture.run.put("workload", workload);
            fixture.mode("of-" + workload, "linearizable", "linearizable", true);
            fixture.write();
        }
        String table = part(page(directory), "<section id=\"read_modes\"", "</table>");
        assertTrue(table.contains("across 1 scenario of registers"), table);
        assertEquals(List.of("of-registers"), all("<code>(.*?)</code>", table));
    }

    @Test
    void onlyAForbiddenViolationIsAFailedCheck() throws IOException {
        RunFixture fixture = new RunFixture(directory, "both").verdict("violated", "");
        fixture.mode("consistent", "violated", "linearizable", false);
        fixture.mode("stale", "violated", "any", true);
        String checks = text(part(page(fixture.write()), "<section class=\"checks\"", "</section>"));
        assertTrue(checks.contains("(consistent) failed") && checks.contains("(stale) ◇ violated"), checks);
    }

    @Test
    void theDetailsHaveTheLoadAndTheOperationsOfTheClients() throws IOException {
        RunFixture fixture =
                new RunFixture(directory, "calm").verdict("expected", "").traffic(30, 3, S, List.of());
        fixture.run.put("loadPercent", 40);
        fixture.verdict.put("operations", 24);
        String details = text(part(page(fixture.write()), "Run details", "</section>"));
        assertTrue(details.contains("mean load 40 %"), details);
        assertTrue(details.contains("operations 24 operations with the final checks 30"), details);
    }

    /** Runs of very different sizes and speeds, so that an average of their quantiles would be far off. */
    @Test
    void theComparisonAgreesWithCountingAllReadsOfAllScenarios() throws IOException {
        SplittableRandom random = new SplittableRandom(28);
        List<Read> reads = new ArrayList<>();
        reads.addAll(randomRun("fast", 1_500, MS / 2, random));
        reads.addAll(randomRun("slow", 150, 40 * MS, random));
        reads.addAll(randomRun("calm", 400, 3 * MS, random));

        String table = part(page(directory), "<section id=\"read_modes\"", "</section>");

        for (String mode : MODES) {
            List<Read> own =
                    reads.stream().filter(read -> read.mode.equals(mode)).toList();
            List<Read> ok = own.stream().filter(Read::ok).toList();
            long[] ages = ok.stream()
                    .mapToLong(Read::ageNanos)
                    .filter(age -> age >= 0)
                    .sorted()
                    .toArray();
            long[] nanos = ok.stream()
                    .filter(read -> !read.isFinal)
                    .mapToLong(Read::nanos)
                    .sorted()
                    .toArray();

            List<String> cells = all("<td class=\"n\">(.*?)</td>", part(table, "<code>" + mode + "<", "</tr>"));
            assertEquals(share(ages.length, ok.size()), cells.get(0), mode);
            assertEquals(mode.equals("consistent") ? "–" : Formats.duration(rank(ages, 0.5)), cells.get(1), mode);
            assertEquals(
                    mode.equals("consistent") ? "0" : Formats.duration(rank(ages, 1)) + "<small>no bound</small>",
                    cells.get(2),
                    mode);
            assertLatency(rank(nanos, 0.5), cells.get(3));
            assertLatency(rank(nanos, 0.99), cells.get(4));
        }
    }

    /** n3 is isolated for 1 s of one run, in which it serves, and for 3 s of another, in which it does not. */
    @Test
    void theAvailabilityOfASuiteIsWeightedByTime() throws IOException {
        for (long healed : List.of(3 * S, 5 * S)) {
            RunFixture fixture = new RunFixture(directory.resolve("r" + healed), "r" + healed).verdict("expected", "");
            fixture.run.put("ended", 6 * S);
            fixture.mode("stale", "linearizable", "any", true);
            fixture.fault(1, "isolate n3", "", 2 * S, healed);
            for (int i = 0; i < 7; i++) {
                boolean ok = healed == 3 * S || i < 2 || i > 4;
                fixture.op(new Op(i, "read", "k", null, "stale", "n3", i * S, i * S + 1, ok ? "ok" : "fail"));
            }
            fixture.write();
        }

        String table = part(page(directory), "<section id=\"read_modes\"", "</section>");

        List<String> cells = all("<td class=\"n\">(.*?)</td>", part(table, "<code>stale<", "</tr>"));
        assertEquals(List.of("66.6 %", "25 %", "<small>no client</small>", "25 %"), cells.subList(5, 9));
    }

    /** One key is written twice at the start; each read then returns the new value, the old one, or fails. */
    private List<Read> randomRun(String name, int count, long typicalNanos, SplittableRandom random) {
        boolean hasFault = !name.equals("calm");
        long stopped = 7 * S;
        long overwritten = 30 * MS;
        RunFixture fixture = new RunFixture(directory.resolve(name), name).verdict("expected", "");
        fixture.run.put("ended", stopped);
        MODES.forEach(mode -> fixture.mode(mode, "linearizable", "any", true));
        fixture.op(new Op(0, "write", "k", "old", null, "n1", 0, 10 * MS, "ok"));
        fixture.op(new Op(0, "write", "k", "new", null, "n1", 20 * MS, overwritten, "ok"));
        if (hasFault) {
            fixture.fault(1, "isolate n3", "", FAULT_FROM, 4 * S).fault(2, "pause n1", "", 3 * S, FAULT_TO);
        }
        List<Read> reads = new ArrayList<>();
        for (int process = 1; process <= count; process++) {
            String mode = MODES.get(random.nextInt(MODES.size()));
            long at = random.nextLong(40 * MS, 8 * S);
            long nanos = random.nextLong(typicalNanos / 2, 4 * typicalNanos) + (at > stopped ? S : 0);
            boolean ok = random.nextInt(5) > 0;
            boolean stale = !mode.equals("consistent") && random.nextInt(4) == 0;
            fixture.op(new Op(
                    process, "read", "k", stale ? "old" : "new", mode, "n1", at, at + nanos, ok ? "ok" : "fail"));
            reads.add(new Read(mode, ok, nanos, at > stopped, stale ? at - overwritten : -1));
        }
        fixture.write();
        return reads;
    }

    private static long rank(long[] ascending, double quantile) {
        return ascending[(int) Math.ceil(quantile * ascending.length) - 1];
    }

    private static String share(long part, long whole) {
        return Formats.percent(part, whole) + "<small>" + Formats.count(part) + " of " + Formats.count(whole)
                + "</small>";
    }

    /** The page's histograms round up by less than 1 %. */
    private static void assertLatency(long nanos, String shown) {
        List<String> allowed = LongStream.rangeClosed(999, 1_010)
                .mapToObj(perMille -> Formats.duration(nanos * perMille / 1_000))
                .toList();
        assertTrue(allowed.contains(shown), shown + " for " + nanos + " ns");
    }

    @Test
    void anUnexpectedViolationIsShownFirstAndItsScenarioIsOpen() throws IOException {
        String page = page(Fixtures.suite(directory));

        String observed = part(part(page, "<section id=\"read_modes\"", "</section>"), "<code>default<", "</td>");
        assertEquals(
                "✗ stale reads in 1 of 4 (unexpected) stale reads in 1 of 4 (expected) linearizable in 2 of 4",
                text(observed.substring(observed.indexOf("<td"))));
        String top = part(page, "<section id=\"top_counterexample\"", "</section>");
        assertTrue(
                text(top).startsWith("Counterexample: unexpected violation in default reads ( paused-leader )"), top);
        assertEquals(List.of("paused-leader"), all("id=\"([^\"]*)\"><details class=\"scenario\" open>", page));
        List<String> ids = all(" id=\"([^\"]*)\"", page);
        assertEquals(ids.size(), Set.copyOf(ids).size(), ids::toString);
        assertTrue(ids.containsAll(all("href=\"#([^\"]*)\"", page)), "a link leads nowhere");
    }

    @Test
    void theOverviewDrawsTheAnomalyThatTheTerminalDraws() throws IOException {
        for (String name : List.of("a", "b")) {
            RunFixture fixture = new RunFixture(directory.resolve(name), name).verdict("expected", "");
            ObjectNode mode = fixture.traffic(9, 3, S, List.of()).mode("default", "violated", "violation", true);
            RunFixture.violation(mode, "x", "The first", Map.of(0L, "", 1L, "", 2L, ""));
            RunFixture.violation(mode, "y", "The shortest", Map.of(0L, ""));
            fixture.write();
        }
        String top = part(page(directory), "<section id=\"top_counterexample\"", "</section>");
        assertTrue(top.contains("The first"), top);
    }

    @Test
    void theOverviewChartsTheStalestReadOfTheStrongestModeAndNamesARaisedLease() throws IOException {
        Fixtures.leased(directory.resolve("a"), "usual", 2_100, 900, 1);
        Fixtures.leased(directory.resolve("b"), "patient", 6_000, 4_300, 3);
        Fixtures.leased(directory.resolve("c"), "calm", 2_100, 0, 0);

        String overview = part(page(directory), "<section id=\"read_modes\"", "</section>");

        assertEquals(List.of("patient"), all("class=\"ages\" data-run=\"(.*?)\"", overview));
        assertTrue(
                text(overview)
                        .contains("patient raises the lease of default reads to 6 s, from 2.1 s in 2 scenarios,"
                                + " and has 3 of the 4 stale reads of that mode."),
                overview);
    }

    @Test
    void equalBoundsNeedNoRemarkAndFreshReadsNoChart() throws IOException {
        Fixtures.leased(directory.resolve("a"), "one", 6_000, 0, 0);
        Fixtures.leased(directory.resolve("b"), "two", 6_000, 0, 0);
        String page = page(directory);
        assertFalse(page.contains("raises") || page.contains("class=\"ages\""), page);
    }

    @Test
    void expectedAndAllowedViolationsDoNotLookLikeFailures() throws IOException {
        Fixtures.ok(directory.resolve("healthy"));
        Fixtures.violated(directory.resolve("isolated-leader"));

        String page = page(directory);

        assertFalse(page.contains("✗") || page.contains("unmet"), page);
        assertTrue(page.contains("◇ stale reads</b> (expected)") && page.contains("◇ stale reads</b> (allowed)"), page);
        assertTrue(page.contains("<section id=\"top_counterexample\" class=\"benign\""), page);
    }

    @Test
    void lostWritesAreAFailureEvenInAModeThatMayBeViolated() throws IOException {
        RunFixture fixture = new RunFixture(directory, "lossy").verdict("violated", "");
        fixture.mode("stale", "violated", "any", true);
        fixture.verdict
                .withObject("/lostWrites")
                .putArray("keys")
                .addObject()
                .putArray("operations")
                .add(0);

        assertTrue(page(fixture.write()).contains("<b class=\"finding unmet\">✗ lost writes</b>"));
    }

    @Test
    void theComparisonNamesTheScenariosOfASaturatedMachine() throws IOException {
        Fixtures.ok(directory.resolve("healthy"));
        Path info = Fixtures.bank(directory.resolve("bank")).resolve("run.json");
        assertFalse(part(page(directory), "<section id=\"read_modes\"", "</section>")
                .contains("saturated"));
        Files.writeString(info, Files.readString(info).replaceFirst("(\"workload\"\\W+)bank", "$1registers"));

        String comparison = part(page(directory), "<section id=\"read_modes\"", "</section>");

        assertTrue(comparison.contains("saturated during 1 of 2 scenarios (bank)"), comparison);
    }

    @Test
    void modesAreExplainedByTheirDeclarationOrInAnOldRunByTheirStandardName() throws IOException {
        String old = text(part(page(Fixtures.ok(directory.resolve("old"))), "<section class=\"system\"", "</section>"));
        assertTrue(old.startsWith("System under test: minos") && old.contains("5 nodes"), old);
        assertTrue(old.contains("default The leader responds from its own state") && !old.contains("Claim"), old);

        RunFixture fixture = new RunFixture(directory.resolve("new"), "new").verdict("expected", "");
        fixture.run
                .put("system", "other")
                .withArray("readModes")
                .addObject()
                .put("name", "default")
                .put("role", "node-local")
                .put("guarantee", "eventual");
        fixture.mode("default", "linearizable", "any", true);
        assertEquals(
                "System under test: other , 5 nodes default Any node responds from its own replica, which may lag."
                        + " Claimed guarantee: eventual.",
                text(part(page(fixture.write()), "<section class=\"system\"", "</section>")));
    }

    @Test
    void chartsKnowTheWarmUpAndTheFinalReads() throws IOException {
        RunFixture fixture = new RunFixture(directory, "phases");
        fixture.run.put("begun", S).put("ended", 6 * S);
        fixture.op(new Op(0, "read", "k", null, "m", "n1", 1_100 * MS, 2 * S, "ok"));
        fixture.op(new Op(0, "read", "k", null, "m", "n1", 6_500 * MS, 7 * S, "ok"))
                .write();
        String finalReads = "[6.0,7.0,\"final reads\"]]";
        assertTrue(Files.readString(ReportPage.write(directory)).contains("\"phases\":[" + finalReads));

        Files.writeString(directory.resolve("scenario.yaml"), "name: phases\nwarm-up: 1500ms\n");
        assertTrue(Files.readString(ReportPage.write(directory))
                .contains("\"phases\":[[1.1,2.5,\"warm-up\"]," + finalReads));
    }

    private static String page(Path run) throws IOException {
        return part(Files.readString(ReportPage.write(run)), "<body>", "</main>");
    }

    private static String part(String html, String from, String to) {
        int start = html.indexOf(from);
        assertTrue(start >= 0, () -> from + " is not in " + html);
        return html.substring(start, html.indexOf(to, start));
    }

    private static String text(String html) {
        return html.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ").strip();
    }

    private static List<String> all(String regex, String html) {
        return Pattern.compile(regex)
                .matcher(html)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
