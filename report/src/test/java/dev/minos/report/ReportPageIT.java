package dev.minos.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.report.internal.history.HistoryReport;
import dev.minos.report.internal.history.HistoryReport.CheckedHistory;
import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.Cause;
import dev.minos.scenario.Conclusion;
import dev.minos.scenario.internal.judge.verdict.RunVerdict;
import dev.minos.scenario.internal.record.RunRecord;
import dev.minos.testing.Browser;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** Opens reports of recorded runs in a real browser and checks what a person would. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReportPageIT {
    private Browser browser;

    @TempDir
    Path directory;

    @BeforeAll
    void start() throws IOException {
        browser = Browser.start();
    }

    @AfterAll
    void stop() throws IOException {
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void asOnADesk() {
        browser.size(1200, 900).light();
    }

    private void open(Path run) throws IOException {
        Path page = ReportPage.write(run);
        assertTrue(Files.size(page) < 5_000_000, "the page has " + Files.size(page) + " bytes");
        browser.complaints();
        browser.requests();
        browser.open(page).scrollThrough();
        assertEquals(List.of(), browser.complaints());
        List<String> outside = browser.requests().stream()
                .filter(address -> !address.startsWith("file:") && !address.startsWith("data:"))
                .toList();
        assertEquals(List.of(), outside, "the page asks somebody for something");
    }

    private String verdict() {
        WebElement heading = browser.find("#verdict h1");
        assertTrue(heading.isDisplayed());
        assertTrue(heading.getLocation().getY() < 300, "the verdict does not stand first");
        return browser.find("#verdict .badge").getText() + " " + heading.getText();
    }

    /** Every chart has more in it than axes: pixels of one of the colours of the kinds. */
    private void assertChartsHavePoints(int leastCharts) {
        long charts = browser.all(".chart").size();
        assertTrue(charts >= leastCharts, "only " + charts + " charts");
        Object painted = browser.run("""
            const hues = [];
            for (let k = 0; k < 5; k++) {
              const c = getComputedStyle(document.documentElement).getPropertyValue('--kind-' + k).trim();
              hues.push([1, 3, 5].map(i => parseInt(c.slice(i, i + 2), 16)));
            }
            const accent = getComputedStyle(document.documentElement).getPropertyValue('--accent').trim();
            hues.push([1, 3, 5].map(i => parseInt(accent.slice(i, i + 2), 16)));
            return [...document.querySelectorAll('.chart canvas')].filter(canvas => {
              const d = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data;
              let n = 0;
              for (let i = 0; i < d.length; i += 4)
                if (d[i + 3] > 60 && hues.some(h => Math.abs(h[0] - d[i]) + Math.abs(h[1] - d[i + 1]) + Math.abs(h[2] - d[i + 2]) < 30)) n++;
              return n > 15;
            }).length;
            """);
        assertEquals(charts, painted);
    }

    @Test
    @TakesLong
    void aHealthyRun() throws IOException {
        open(Fixtures.ok(directory));
        assertEquals("✓ As expected healthy ended as expected.", verdict());
        assertEquals(0, browser.all("svg.violation").size());
        assertChartsHavePoints(5);
        browser.picture("report-ok");
    }

    @Test
    void aViolationIsDrawn() throws IOException {
        open(Fixtures.violated(directory, 6_000));
        assertTrue(verdict().startsWith("✓ As expected"));
        assertEquals(4, browser.all("svg.violation .op").size());
        assertEquals(1, browser.all("details.allowed").size(), "what stale reads may do is folded");
        WebElement stale = browser.find("svg.violation .culprit");
        assertTrue(stale.isDisplayed());
        assertTrue(stale.getText().contains("read → \"v41\""), stale.getText());
        assertTrue(browser.find("svg.violation .band-label").getText().contains("isolate n3"));
        assertChartsHavePoints(5);
        browser.picture("report");
        browser.dark().picture("report-dark");
        assertEquals(List.of(), browser.complaints());
    }

    @Test
    @TakesLong
    void onAPhoneNothingIsWiderThanTheScreen() throws IOException {
        browser.size(390, 800);
        open(Fixtures.violated(directory.resolve("run")));
        assertEquals(true, browser.run("return document.documentElement.scrollWidth <= innerWidth"));
        assertChartsHavePoints(5);
        browser.await("(box => box.left >= 0 && box.right <= innerWidth)"
                + "(document.querySelector('.op.culprit .op-label').getBoundingClientRect())");
        browser.picture("report-phone");

        open(Fixtures.suite(directory.resolve("suite")));
        assertEquals(true, browser.run("return document.documentElement.scrollWidth <= 390"));
    }

    @Test
    @TakesLong
    void printedItKeepsItsPictures() throws IOException {
        open(Fixtures.violated(directory));
        browser.size(718, 1_000).print();
        browser.run("dispatchEvent(new Event('beforeprint'))");
        browser.await("[...document.querySelectorAll('.u-wrap')].every(chart => chart.clientWidth <= 680)");
        assertEquals(true, browser.run("return document.documentElement.scrollWidth <= innerWidth"));
        assertTrue(browser.find("svg.violation").isDisplayed());
        assertFalse(browser.find(".charts-section .hint").isDisplayed());
        browser.picture("report-print");
    }

    @Test
    @TakesLong
    void aForbiddenViolation() throws IOException {
        open(Fixtures.forbidden(directory));
        assertEquals("✗ Violated paused-leader: default reads were stale, which this scenario forbids.", verdict());
        assertTrue(browser.find("#read_modes span:has(.unmet)").getText().contains("stale reads (unexpected)"));
    }

    @Test
    @TakesLong
    void anUnknownVerdict() throws IOException {
        open(Fixtures.unknown(directory));
        assertTrue(verdict().startsWith("? Unknown"));
        assertChartsHavePoints(3);
        browser.picture("report-unknown");
    }

    @Test
    @TakesLong
    void aRunThatWasKilled() throws IOException {
        open(Fixtures.empty(directory));
        assertTrue(verdict().startsWith("? Unknown"));
        assertTrue(browser.find(".empty").isDisplayed());
    }

    @Test
    @TakesLong
    void hostileKeysAndValuesAreText() throws IOException {
        open(Fixtures.hostile(directory));
        assertTrue(browser.driver.getTitle().startsWith("As expected: bad <img"));
        assertEquals(0, browser.all("img").size());
        assertEquals(true, browser.run("return document.documentElement.scrollWidth <= innerWidth"));
        browser.picture("report-hostile");
    }

    private void openStaleValue(String old, String young) throws IOException {
        browser.open(ReportPage.write(Fixtures.staleValue(directory, old, young)));
        browser.run("document.querySelector('.timeline').scrollIntoView()");
        browser.await("document.querySelector('.timeline .entry')");
        browser.find("select[name=key] option").click();
    }

    private List<String> texts(String selector) {
        return browser.all(selector).stream().map(WebElement::getText).toList();
    }

    @Test
    void valuesThatDifferInSpacesAndKeysThatDifferAtTheirEndLookDifferent() throws IOException {
        openStaleValue("a b c", "a  b\u00a0c ");
        browser.picture("report-spaces");
        assertEquals("write \"a␣␣b\\u00a0c␣\"", texts(".op-label").get(1));
        for (String sentence : List.of("#verdict h1", ".sentence")) {
            assertTrue(texts(sentence).get(0).contains("\"a b c\" although \"a  b\\u00a0c \""), sentence);
        }
        for (String keys : List.of(".op-note", "select[name=key] option")) {
            assertTrue(texts(keys).toString().matches(".*replicas/1.*replicas/2.*"), texts(keys)::toString);
        }
    }

    @Test
    void chineseLabelsHaveRoom() throws IOException {
        openStaleValue("旧的配置值".repeat(11), "新的配置值".repeat(11));
        browser.picture("report-chinese");
        assertEquals(List.of(), browser.run("""
                const boxes = selector => [...document.querySelectorAll(selector)].map(text => text.getBBox());
                const end = box => box.x + box.width;
                const collide = (box, _, all) => all.some(next => next.y === box.y && next.x > box.x && next.x < end(box));
                const width = document.querySelector('svg.violation').viewBox.baseVal.width;
                return [
                  boxes('.op-label').some(box => end(box) > width) && 'outside the picture',
                  boxes('.op-label').some(collide) && 'overlap in the picture',
                  boxes('.timeline .entry text').some(collide) && 'overlap in the timeline',
                ].filter(Boolean);
                """));
    }

    @Test
    void rightToLeftTextDoesNotReorderWhatSurroundsIt() throws IOException {
        openStaleValue("אב\", \"גד", "שלום 1");
        browser.picture("report-right-to-left");
        for (String selector : List.of(".op-label", ".timeline .entry text", ".sentence bdi", "#verdict h1")) {
            assertEquals(true, browser.run("""
                    const node = document.querySelector(arguments[0]).firstChild;
                    const left = letter => {
                      const range = new Range();
                      range.setStart(node, node.data.indexOf(letter));
                      range.setEnd(node, node.data.indexOf(letter) + 1);
                      return range.getBoundingClientRect().left;
                    };
                    return left('ב') < left('א') && left('א') < left('ג');
                    """, selector), selector);
        }
        // ChromeDriver does not type Hebrew.
        browser.run("document.querySelector('input[name=find]').value = arguments[0]", "\"שלום 1\"");
        browser.find("input[name=find]").sendKeys(Keys.ENTER);
        assertEquals(
                "write \"\u2067שלום 1\u2069\" @n1",
                browser.find(".timeline .selected text").getDomProperty("textContent"));
    }

    @Test
    void scriptsRoundDurationsAsTheTerminalDoes() throws IOException {
        openStaleValue("a", "b");
        List<Long> micros = LongStream.of(1, 5, 15, 125, 145, 995, 996, 1_234, 9_949, 9_950, 9_995, 11_995)
                .flatMap(digits -> LongStream.of(0, digits, 10 * digits, 100 * digits, 10_000 * digits))
                .boxed()
                .toList();
        assertEquals(
                micros.stream().map(each -> Formats.duration(1000 * each)).toList(),
                browser.run("return arguments[0].map(micros => minos.millis(micros / 1000))", micros));
    }

    @Test
    void aRunIsFoundAndDeletedInTheListOfAllRuns() throws IOException {
        Path run = Fixtures.leased(directory.resolve("leased/20261123T140000-763124056"), "leased", 6_000, 900, 1);
        Fixtures.forbidden(directory.resolve("paused-leader/20261123T140000-763124057"));
        try (RunsServer server = RunsServer.start(directory, 0)) {
            browser.open(server.address());
            assertEquals(
                    true, browser.run("return runs.offsetWidth <= runs.parentElement.clientWidth"), "all columns fit");
            browser.find("input[name=q]").sendKeys("as expected 2026-11-23 14:00", Keys.ENTER);
            browser.await("document.querySelector('h1')?.textContent === '1 of 2 runs'");
            browser.find("#runs summary").click();
            browser.picture("serve");
            browser.find("#runs button").click();
            browser.await("document.querySelector('h1')?.textContent === '0 of 1 run'");
            assertTrue(browser.find("[role=status]").getText().endsWith("763124056 was deleted."));
            browser.picture("serve-deleted");
        }
        assertFalse(Files.exists(run));
    }

    @Test
    void eachOfManyReadModesHasItsOwnColourAndAnOutsideOperationOpens() throws IOException {
        open(Fixtures.bank(directory));
        assertEquals(9L, browser.run("""
                const marks = document.querySelector('.chart').querySelectorAll('.legend i');
                return new Set([...marks].map(mark => getComputedStyle(mark).color)).size;
                """));
        assertTrue(browser.find(".charts-section .warning").isDisplayed());
        browser.run("document.querySelector('svg.violation .op').focus()");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ENTER);
        browser.await("document.querySelector('.op-card .what')?.textContent.includes('transfer {')");
        assertEquals(0, browser.all("img").size());
        browser.picture("report-bank");
    }

    @Test
    void aCheckedHistoryWithTimesHasCharts() throws IOException {
        History history = Histories.read(Fixtures.unknown(directory).resolve("history.jsonl"));
        HistoryReport report = new HistoryReport(1);
        report.add(new CheckedHistory(
                "h",
                "jsonl",
                "kv",
                history,
                new RunVerdict(Conclusion.UNKNOWN, Cause.INCONCLUSIVE, "", List.of(), RunRecord.NONE),
                false,
                List.of(),
                List.of(),
                Map.of(),
                List.of()));
        browser.complaints();
        browser.open(Files.writeString(directory.resolve("check.html"), report.html()))
                .scrollThrough();
        assertChartsHavePoints(3);
        assertEquals(List.of(), browser.complaints());
    }

    @Test
    @TakesLong
    void aSuiteLinksItsMatrixToItsRuns() throws IOException {
        open(Fixtures.suite(directory));
        assertEquals(4, browser.all("#matrix tbody tr").size());
        assertChartsHavePoints(18);
        browser.find("#matrix a[href='#isolated-leader']").click();
        browser.await("Math.abs(document.getElementById('isolated-leader').getBoundingClientRect().top) < 200");
        browser.picture("report-suite");
    }

    @Test
    void scenariosOpenByLinkByClickAndForPrintWithChartsOfFullWidth() throws IOException {
        String page = ReportPage.write(Fixtures.suite(directory)).toUri().toString();
        browser.complaints();
        browser.open(page + "#isolated-leader_faults");
        browser.await(hasWideCharts("isolated-leader"));
        browser.await("Math.abs(document.getElementById('isolated-leader_faults').getBoundingClientRect().top) < 100");
        assertEquals(0, browser.all("#healthy .chart").size(), "a closed scenario is not drawn");

        browser.find("nav.pages a[href='#halves']").click();
        browser.await(hasWideCharts("halves"));
        browser.find("#halves summary").click();
        assertFalse(browser.find("#halves .charts").isDisplayed());
        browser.find("nav.pages a[href='#halves']").click();
        assertTrue(browser.find("#halves .charts").isDisplayed(), "the same link opens it again");

        int closed = browser.all("details:not([open])").size();
        browser.run("dispatchEvent(new Event('beforeprint'))");
        assertEquals(0, browser.all("details:not([open]), .charts:empty").size());
        browser.run("dispatchEvent(new Event('afterprint'))");
        assertEquals(closed, browser.all("details:not([open])").size());
        browser.run("document.querySelector('#healthy summary').click()");
        browser.await(hasWideCharts("healthy"));

        browser.run("document.querySelector('#top_counterexample .culprit').focus()");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ENTER);
        browser.await("document.querySelector('#top_counterexample .op-card')?.textContent.includes('at node n3')");
        assertEquals(List.of(), browser.complaints());
    }

    private static String hasWideCharts(String scenario) {
        return "document.querySelector('#" + scenario + " details[open] .u-wrap')?.clientWidth > 1000";
    }

    @Test
    @TakesLong
    void allRunsInTheBrowser() throws IOException {
        ReportPage.write(Fixtures.ok(directory.resolve("healthy/20261123T140000-1")));
        ReportPage.write(Fixtures.ok(directory.resolve("healthy/20261123T150000-2")));
        Fixtures.violated(directory.resolve("isolated-leader/20261123T140000-3"));
        try (RunsServer server = RunsServer.start(directory, 0)) {
            browser.complaints();
            browser.open(server.address());
            assertEquals("3 of 3 runs", browser.find("h1").getText());
            browser.find("select[name=scenario] option[value=healthy]").click();
            browser.find(".filter button").click();
            browser.await("document.querySelector('h1')?.textContent === '2 of 3 runs'");
            assertEquals(4, browser.all(".trends circle").size());
            browser.picture("runs");
            browser.find("#runs tbody tr details summary").click();
            browser.find("#runs tbody tr details button").click();
            browser.await("document.querySelector('h1')?.textContent === '1 of 2 runs'");
            browser.open(server.address())
                    .find("a[href*='isolated-leader'][href$='report.html']")
                    .click();
            browser.await("document.querySelector('svg.violation')");
            assertEquals(List.of(), browser.complaints());
        }
    }

    @Test
    @TakesLong
    void twoRunsSideBySide() throws IOException {
        Path then = Fixtures.forbidden(directory.resolve("then"));
        Path now = Fixtures.repaired(directory.resolve("now"));
        browser.complaints();
        browser.open(ComparisonPage.write(then, now));
        assertEquals(List.of(), browser.complaints());
        assertEquals("1 scenario undecided.", browser.find("#verdict h1").getText());
        String listed = browser.all("#verdict li").stream()
                .map(WebElement::getText)
                .toList()
                .toString();
        assertTrue(listed.contains("the verdict of default changed from “stale reads” to “linearizable”"), listed);
        assertEquals(2, browser.all("svg.curve polyline").size());
        browser.picture("comparison");
    }

    @Test
    @TakesLong
    void aClickNearAPointTellsItsOperation() throws IOException {
        open(Fixtures.violated(directory, 6_000));
        WebElement latencies = browser.all(".charts .chart").get(1).findElement(By.cssSelector(".u-over"));
        browser.run("arguments[0].scrollIntoView({block: 'center', behavior: 'instant'})", latencies);
        new Actions(browser.driver).moveToElement(latencies, 0, 30).click().perform();
        browser.await("document.querySelector('.op-card')");
        String card = browser.find(".op-card").getText();
        assertTrue(card.contains("operation "), card);
        assertTrue(browser.all(".op-card .neighbours tbody tr").size() >= 2, card);
    }

    @Test
    void anOperationOfThePictureIsShownWithItsNeighboursAndTheLogOfItsNode() throws IOException {
        open(Fixtures.violated(directory));
        WebElement stale = browser.find("svg.violation .culprit");
        browser.run("arguments[0].scrollIntoView({block: 'center', behavior: 'instant'})", stale);
        new Actions(browser.driver).moveToElement(stale).click().perform();
        browser.await("document.querySelector('.why-figure .op-card')");
        String card = browser.find(".why-figure .op-card").getText();
        assertTrue(card.contains("read → \"v41\""), card);
        assertTrue(card.contains("fault: isolate n3"), card);
        assertTrue(card.contains("n3 leader (term 3)") && card.contains("n1 leader (term 4)"), card);
        assertTrue(card.contains("same key, just before"), card);
        assertTrue(card.contains("Log of n3"), card);
        assertTrue(card.contains("n3 says <b>bold</b> things"), card);
        assertEquals(0, browser.all(".op-card .log b").size(), "what a node logs is text");
        browser.picture("operation");
        browser.find(".op-card .neighbours button").click();
        browser.await("!document.querySelector('.op-card').textContent.startsWith('Closeoperation "
                + stale.getAttribute("data-op") + " ')");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ESCAPE);
        browser.await("!document.querySelector('.op-card')");
        assertEquals(List.of(), browser.complaints());
    }

    @Test
    @TakesLong
    void withoutAMouseAnOperationIsFoundAndAChartIsZoomed() throws IOException {
        open(Fixtures.violated(directory));
        browser.run("document.querySelector('svg.violation .culprit').focus()");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ENTER);
        browser.await("document.activeElement.classList.contains('op-card')");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ESCAPE);
        browser.await("document.activeElement.classList.contains('culprit')");
        browser.run("document.querySelectorAll('.charts .chart .u-over')[1].focus()");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ARROW_RIGHT, Keys.ENTER);
        browser.await("document.querySelector('.charts .chart .op-card')");
        browser.run("document.querySelectorAll('.charts .chart .u-over')[0].focus()");
        Object before = browser.run("return document.querySelectorAll('.charts .chart canvas')[0].toDataURL()");
        browser.driver.switchTo().activeElement().sendKeys("+");
        assertNotEquals(
                before, browser.run("return document.querySelectorAll('.charts .chart canvas')[0].toDataURL()"));
        browser.driver.switchTo().activeElement().sendKeys("0");
        assertEquals(List.of(), browser.complaints());
    }

    /** A million takes a while to write and to read; {@code -Dminos.report.operations=1000000} asks for it. */
    @Test
    @TakesLong
    void manyOperations() throws IOException {
        int operations = Integer.getInteger("minos.report.operations", 60_000);
        Path run = Fixtures.large(directory, operations);
        long started = System.nanoTime();
        Path page = ReportPage.write(run);
        long written = System.nanoTime();
        browser.complaints();
        browser.open(page).scrollThrough();
        long drawn = System.nanoTime();
        System.out.printf(
                "report of %,d operations: written in %d ms, %,d bytes, drawn in %d ms%n",
                operations, (written - started) / 1_000_000, Files.size(page), (drawn - written) / 1_000_000);
        assertTrue(Files.size(page) < 10_000_000, "the page has " + Files.size(page) + " bytes");
        assertEquals(List.of(), browser.complaints());
        assertChartsHavePoints(5);
        String carried = browser.find(".carried").getText();
        assertTrue(carried.contains("cover all " + String.format(Locale.ROOT, "%,d", operations)), carried);
        WebElement latencies = browser.all(".charts .chart").get(1).findElement(By.cssSelector(".u-over"));
        browser.run("arguments[0].focus()", latencies);
        browser.driver.switchTo().activeElement().sendKeys(Keys.ARROW_RIGHT, Keys.ENTER);
        browser.await("document.querySelectorAll('.op-card .neighbours tbody tr').length > 1");
        browser.picture("report-large");
    }
}
