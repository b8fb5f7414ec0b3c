package dev.minos.report;

import static dev.minos.report.RunFixture.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.minos.report.RunFixture.Op;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.testing.Browser;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The timeline of a key, in a real browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TimelinePageIT {
    private Browser browser;

    @TempDir
    Path directory;

    @BeforeAll
    void start() throws IOException {
        browser = Browser.start().size(1200, 900);
    }

    @AfterAll
    void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void theConsoleIsEmpty() {
        assertEquals(List.of(), browser.complaints());
    }

    private void open(Path run) throws IOException {
        browser.open(ReportPage.write(run));
        browser.run("document.querySelector('.timeline').scrollIntoView({behavior: 'instant'})");
        browser.await("document.querySelector('.timeline .entry')");
    }

    private Object texts(String selector) {
        return browser.run(
                "return [...document.querySelectorAll('.timeline ' + arguments[0])].map(e => e.textContent)", selector);
    }

    private void assertShows(String selector, String text) {
        String shown = texts(selector).toString();
        assertTrue(shown.contains(text), shown);
    }

    private RunFixture valid() {
        RunFixture fixture = new RunFixture(directory, "small").verdict("expected", "");
        fixture.mode("consistent", "linearizable", "linearizable", true);
        return fixture;
    }

    /** The indeterminate write of b takes effect after that of c, which began later. */
    private Path lateWrite() {
        RunFixture fixture = valid().op(new Op(0, "write", "x", "b", null, "n1", MS, 2 * MS, "info"))
                .op(new Op(1, "write", "x", "c", null, "n1", 3 * MS, 4 * MS, "ok"))
                .op(new Op(1, "write", "x", "d", null, "n1", 5 * MS, 6 * MS, "fail"))
                .op(new Op(11, "read", "x", "b", "consistent", "n1", 7 * MS, 8 * MS, "ok"))
                .op(new Op(2, "read", "x", null, "stale", "n2", 9 * MS, 10 * MS, "ok"));
        fixture.mode("stale", "violated", "any", true);
        return fixture.write();
    }

    @Test
    void outcomesModesAndTheOrderAreShown() throws IOException {
        open(lateWrite());
        assertEquals(List.of("? write \"b\" @n1"), texts(".entry.indeterminate text"));
        assertEquals(List.of("✕ write \"d\" @n1"), texts(".entry.failed text"));
        assertShows(".entry.ok text", "[stale] read → nothing");
        assertEquals(3, browser.all(".timeline .lane").size(), "process 11 is the client of process 0");
        assertEquals(List.of("step 1: #2", "step 2: #0", "step 3: #6"), texts(".point title"));

        browser.find(".timeline [name=order]").sendKeys("stale");
        assertEquals(List.of(), texts(".point"));
        assertShows(".order-note", "No order");

        browser.find(".timeline .legend button").sendKeys(Keys.ENTER);
        assertEquals(4, browser.all(".timeline .entry").size());
    }

    @Test
    void everyStaleReadIsMarkedThoughNoAnomalyCitesIt() throws IOException {
        open(Fixtures.leased(directory, "leased", 6_000, 4_300, 3));
        assertEquals(List.of("x (6, 3 stale)"), texts("[name=key] option"));
        assertEquals(3, browser.all(".timeline .entry.stale").size());
        assertShows(".overview text", "▽");
        browser.find(".timeline .lanes").sendKeys(Keys.END);
        assertShows(".detail", "stale by 4.3 s");
        assertTrue(
                browser.find("#read_modes .ages .legend").getText().contains("default reads: 3 of 4 stale, bound 6 s"));
    }

    @Test
    void longValuesShowWhereTheyDiffer() throws IOException {
        String start = "{\"about\":\"" + "x".repeat(90) + "\",\"revision\":";
        open(valid().op(new Op(0, "write", "x", start + "41}", null, "n1", MS, 2 * MS, "ok"))
                .op(new Op(1, "write", "x", start + "42}", null, "n1", 3 * MS, 4 * MS, "ok"))
                .write());
        assertShows(".entry text", "\"revision\":41}");
        assertShows(".entry text", "\"revision\":42}");
    }

    @Test
    void anOperationWhoseCaptionIsWiderThanTheLanesIsInViewWhenSelected() throws IOException {
        open(valid().op(new Op(0, "write", "x", "a".repeat(99), null, "n1", MS, 2 * MS, "ok"))
                .write());
        browser.run("document.querySelector('.timeline').style.width = '300px'; dispatchEvent(new Event('resize'))");
        browser.find(".timeline .lanes").sendKeys(Keys.END);
        assertShows(".selected text", "write");
    }

    @Test
    void anOperationHasOneColourInThePictureAndTheTimeline() throws IOException {
        open(Fixtures.violated(directory));
        browser.find(".to-timeline").sendKeys(Keys.ENTER);
        browser.await("document.querySelector('.timeline .selected')");
        String fill = "return getComputedStyle(document.querySelector(arguments[0])).fill";
        Object read = browser.run(fill, ".violation .culprit rect");
        Object write = browser.run(fill, ".violation .write rect");
        assertEquals(read, browser.run(fill, ".timeline .selected .span"));
        assertEquals(write, browser.run(fill, ".timeline .same:not(.selected) .span"));
        assertFalse(read.equals(write));
    }

    @Test
    void onAPhoneACounterexampleOpensWithTheLabelsOfItsWritesInView() throws IOException {
        try {
            browser.size(390, 800).open(ReportPage.write(Fixtures.violated(directory)));
            browser.await("""
                    document.querySelector('.picture').scrollLeft > 0
                    && [...document.querySelector('.violation').querySelectorAll('.op-label')].every(label =>
                        label.getBoundingClientRect().left >= document.querySelector('.names').getBoundingClientRect().right
                        && label.getBoundingClientRect().right <= innerWidth)""");
        } finally {
            browser.size(1200, 900);
        }
    }

    /** A write that outlasts forty reads, and a short write beside the first of them. */
    private Path longWrite() {
        RunFixture fixture = valid().op(new Op(0, "write", "x", "a", null, "n1", MS, 100 * MS, "ok"))
                .op(new Op(2, "write", "x", "short".repeat(6), null, "n1", 2 * MS, 3 * MS, "fail"));
        for (long i = 2; i < 42; i++) {
            fixture.op(new Op(1, "read", "x", "a", "consistent", "n1", 2 * i * MS, (2 * i + 1) * MS, "ok"));
        }
        return fixture.write();
    }

    @Test
    void theArrowKeysGoOnFromAnOperationThatBeganOutOfView() throws IOException {
        open(longWrite());
        browser.find(".timeline .lanes").sendKeys(Keys.END, Keys.HOME, Keys.ARROW_RIGHT);
        assertShows(".detail b", "#1 ");
    }

    @Test
    void aCaptionLeavesTheViewWithItsBar() throws IOException {
        open(longWrite());
        assertEquals(1, browser.all(".timeline .entry.failed").size());
        browser.run("document.querySelector('.timeline .lanes').dispatchEvent(new WheelEvent('wheel', {deltaX: 60}))");
        assertEquals(List.of(), texts(".entry.failed text"));
    }

    @Test
    void theFinalReadsAreCountedApart() throws IOException {
        Path run = lateWrite();
        assertFalse(Files.readString(ReportPage.write(run)).contains("of the final checks"));
        Path info = run.resolve("run.json");
        Files.writeString(
                info, ((ObjectNode) RunFiles.object(info)).put("ended", 7 * MS).toString());
        open(run);
        assertShows(
                ".hint", "all 5 operations, one key at a time. That total includes 2 operations of the final checks");
    }

    @Test
    void onlyAnotherWidthRedrawsTheLanes() throws IOException {
        open(lateWrite());
        String isKept = """
                const entry = document.querySelector('.timeline .entry');
                document.querySelector('.timeline').style.width = arguments[0];
                dispatchEvent(new Event('resize'));
                return entry.isConnected;
                """;
        assertEquals(true, browser.run(isKept, ""));
        assertEquals(false, browser.run(isKept, "600px"));
        assertEquals(600L, browser.run("return document.querySelector('.timeline .lanes').viewBox.baseVal.width"));
    }

    @Test
    void theThroughputChartHasTheOfferedLoad() throws IOException {
        open(lateWrite());
        assertTrue(browser.find(".charts .legend").getText().contains("offered load"));
        assertEquals(5L, browser.run("""
                const { offered, slice } = JSON.parse(document.getElementById('minos-data').textContent).small;
                return Math.round(offered.reduce((a, b) => a + b) * slice);
                """));
    }

    @Test
    void aCounterexampleLeadsToItsPlaceInAClosedScenario() throws IOException {
        browser.open(ReportPage.write(Fixtures.suite(directory)));
        browser.run("document.querySelectorAll('details.scenario').forEach(scenario => scenario.open = false)");
        browser.find("#top_counterexample .to-timeline").sendKeys(Keys.ENTER);
        browser.await("document.querySelector('.timeline .selected')");
        assertTrue(browser.find(".timeline .selected").isDisplayed());
        assertShows(".selected text", "read → \"v41\"");
        assertShows(".fault-name", "isolate n3");
        assertShows(".cited-list", "stale read");
        assertShows(".same text", "write \"v41\"");
        assertShows(".latest", "write \"v42\"");

        browser.driver.switchTo().activeElement().sendKeys(Keys.ARROW_LEFT);
        assertShows(".selected text", "write \"v42\"");
    }

    @Test
    void aRepeatedValueHasNoSingleSource() throws IOException {
        open(valid().op(new Op(0, "write", "x", "a", null, "n1", MS, 2 * MS, "ok"))
                .op(new Op(1, "write", "x", "a", null, "n1", 3 * MS, 4 * MS, "info"))
                .op(new Op(2, "write", "x", "a", null, "n1", 5 * MS, 6 * MS, "fail"))
                .op(new Op(2, "read", "x", "a", "consistent", "n1", 7 * MS, 8 * MS, "ok"))
                .write());
        browser.find(".timeline .lanes").sendKeys(Keys.END);
        assertShows(".source", "Last of 2 writes of this value (the read may have seen another): #2");
    }

    @Test
    @TakesLong
    void anAnomalyWithinAnotherKeepsItsOwnRoles() throws IOException {
        RunFixture fixture = new RunFixture(directory, "nested").verdict("expected", "");
        for (int i = 0; i < 3; i++) {
            fixture.op(new Op(i, "read", "x", "a", "stale", "n1", 2L * i * MS, (2L * i + 1) * MS, "ok"));
        }
        ObjectNode mode = fixture.mode("stale", "violated", "any", true);
        RunFixture.violation(mode, "x", "Large", Map.of(0L, "outer", 2L, "outer", 4L, "outer"));
        RunFixture.violation(mode, "x", "Small", Map.of(0L, "inner", 2L, "inner"));
        open(fixture.write());
        browser.run("[...document.querySelectorAll('.to-timeline')].at(-1).click()");
        browser.await("document.querySelector('.timeline .selected')");
        assertEquals(2, browser.all(".timeline .cited-list button").size());
    }

    @Test
    @TakesLong
    void keysThatLookAlikeStayApart() throws IOException {
        String prefix = "p".repeat(100);
        List<Object> steps = List.of(
                List.of("w", 1, 1), List.of("w", "1", 1), List.of("w", prefix + "a", 1), List.of("w", prefix + "b", 1));
        open(new RunFixture(directory, "txn")
                .verdict("expected", "")
                .op(new Op(0, "txn", null, steps, null, "n1", MS, 2 * MS, "ok"))
                .write());
        List<String> keys = ((List<?>) texts("[name=key] option"))
                .stream().map(String::valueOf).toList();
        assertEquals(5, Set.copyOf(keys).size(), keys::toString);
        assertEquals(List.of("\"1\" (1)", "1 (1)"), keys.subList(1, 3));
        assertTrue(keys.get(3).contains("ppa ") && keys.get(4).contains("ppb "), keys::toString);
    }

    @Test
    @TakesLong
    void keysWithOneLabelAreNumbered() throws IOException {
        List<Object> steps = List.of(List.of("w", "a ", 1), List.of("w", "a␣", 1));
        open(new RunFixture(directory, "txn")
                .verdict("expected", "")
                .op(new Op(0, "txn", null, steps, null, "n1", MS, 2 * MS, "ok"))
                .write());
        List<?> keys = (List<?>) texts("[name=key] option");
        assertEquals(Set.of("a␣ (1)", "a␣ [2] (1)"), Set.copyOf(keys.subList(1, keys.size())));
    }

    @Test
    void markupInKeysAndValuesIsText() throws IOException {
        open(Fixtures.hostile(directory));
        browser.find(".timeline [name=find]").sendKeys("<img", Keys.ENTER);
        for (String part : List.of("[name=key] :checked", ".selected text", ".detail", ".overview title")) {
            assertShows(part, "<img src=x onerror=alert(1)>");
        }
        assertShows(".entry text", "\\u202eevil");
        assertEquals(List.of(), browser.all("img"));
        assertFalse(browser.driver.getTitle().equals("owned"));
    }

    @Test
    @TakesLong
    void aTransactionIsListedUnderEachOfItsKeys() throws IOException {
        RunFixture fixture = new RunFixture(directory, "txn").verdict("expected", "");
        List<Object> x = List.of("w", "x", 1);
        open(fixture.op(new Op(0, "txn", null, List.of(x, List.of("w", "y", 2)), null, "n1", MS, 2 * MS, "ok"))
                .op(new Op(1, "txn", null, List.of(x), null, "n1", 3 * MS, 4 * MS, "ok"))
                .write());
        assertEquals(List.of("no single key (2)", "x (2)", "y (1)"), texts("[name=key] option"));
        browser.find(".timeline [name=key]").sendKeys("y");
        assertEquals(1, browser.all(".timeline .entry").size());
        assertShows(".order-note", "No order");
    }

    @Test
    @TakesLong
    void aHundredThousandOperationsAreAllThere() throws IOException {
        open(Fixtures.large(directory, 100_000));
        assertTrue(Files.size(directory.resolve(ReportPage.FILE)) < 10_000_000);
        assertShows(".hint", "all 100,000 operations");
        Object first = texts(".entry text");
        browser.find(".timeline .lanes").sendKeys(Keys.END);
        assertFalse(first.equals(texts(".entry text")));
        assertFalse(browser.all(".timeline .point").isEmpty());
    }

    @Test
    @TakesLong
    void aLongValueIsFoundByItsWholeText() throws IOException {
        String value = "7c9e6679-7425-40de-944b-e07fc1f90ae7/révision";
        open(valid().op(new Op(0, "write", "x", "short", null, "n1", MS, 2 * MS, "ok"))
                .op(new Op(1, "write", "x", value, null, "n1", 3 * MS, 4 * MS, "ok"))
                .write());

        find(value);
        assertShows(".detail", "#2 write");

        find(value + "s");
        assertShows(".detail", "No operation");
    }

    private void find(String text) {
        browser.run("document.querySelector('.timeline [name=find]').value = arguments[0]", text);
        browser.find(".timeline [name=find]").sendKeys(Keys.ENTER);
    }
}
