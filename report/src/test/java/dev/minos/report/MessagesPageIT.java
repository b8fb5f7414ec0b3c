package dev.minos.report;

import static dev.minos.report.RunFixture.MS;
import static dev.minos.report.RunFixture.S;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.minos.scenario.internal.record.RunFiles;
import dev.minos.testing.Browser;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The message diagram in a real browser. The run has a stale read of k7 at 15.507 s, while n3 is cut off. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class MessagesPageIT {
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

    private static String line(long sent, long took, String route, String extra, String body) {
        String[] ends = route.split(">", 2);
        return ("{'sent':" + sent + ",'time':" + (sent + took) + "," + extra + "'src':'" + ends[0] + "','dest':'"
                        + ends[1] + "','body':" + body + "}")
                .replace('\'', '"');
    }

    /** Gossip among the nodes for 30 s, and seven messages that the tests look for. */
    private Path run(int gossip) throws IOException {
        Path run = Fixtures.violated(directory);
        JsonNode cited = RunFiles.object(run.resolve("verdict.json")).at("/modes/default/counterexamples/0/operations");
        String operation = "'operation':" + cited.get(cited.size() - 1) + ",";
        long at = 15_507 * MS;
        List<String> marked = List.of(
                line(at + 100_000, 50_000, "c2>n3", operation, "{'type':'read','key':7,'msg_id':5}"),
                line(at + 200_000, 0, "n3>n1", "'dropped':'partition',", "{'type':'confirm','op':{'key':7}}"),
                line(at + 300_000, 50_000, "c1>n1", "", "{'type':'read','key':8,'msg_id':5}"),
                line(at + 400_000, 50_000, "n3>c2", "", "{'type':'read_ok','value':41,'in_reply_to':5}"),
                line(at + 2 * MS, 200 * MS, "n1>n2", "'delayed':200000000,", "{'type':'slow'}"),
                line(at + 3 * MS, 50_000, "n1>lin-kv", "", "{'type':'txn','txn':[['r',9,null]]}"),
                line(at + 4 * MS, 50_000, "n2>n2", "", "{'type':HOSTILE,'text':HOSTILE}")
                        .replace(
                                "HOSTILE",
                                TextNode.valueOf(Fixtures.HOSTILE + "\u202e").toString()));
        SplittableRandom random = new SplittableRandom(1);
        try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(run.resolve("messages.jsonl")))) {
            for (int i = 0; i < gossip; i++) {
                String route = "n" + random.nextInt(1, 6) + ">n" + random.nextInt(1, 6);
                String body = "{'type':'gossip','message':" + random.nextInt(1000) + ",'msg_id':" + i + "}";
                out.println(line(30 * S / gossip * i, MS + random.nextInt(100_000), route, "", body));
                if (i == gossip * 0.52) {
                    marked.forEach(out::println);
                }
            }
        }
        return run;
    }

    private void open(Path run) throws IOException {
        Path page = ReportPage.write(run);
        assertTrue(Files.size(page) < 5_000_000, "the page has " + Files.size(page) + " bytes");
        browser.size(1200, 900).light().requests();
        browser.open(page);
    }

    /** Of each message in the window, when it has been found. */
    private List<String> lines() {
        browser.await("document.querySelector('.messages[aria-busy=false]')");
        Object texts = browser.run("return [...document.querySelectorAll('[data-message]')].map(line =>"
                + " [...line.children].slice(1).map(part => part.textContent).join(' ').replaceAll('\"', ''))");
        return ((List<?>) texts).stream().map(String::valueOf).toList();
    }

    private List<String> routes() {
        return lines().stream()
                .map(line -> line.split(" ", 4))
                .map(words -> words[0] + ">" + words[2])
                .toList();
    }

    private void filter(String name, String value) {
        browser.run(
                "const form = document.querySelector('.messages form'); form.reset();"
                        + "const field = form.elements[arguments[0]]; field.value = arguments[1]; field.checked = true;"
                        + "field.dispatchEvent(new Event('input', {bubbles: true}))",
                name,
                value);
    }

    private void press(Keys key) {
        browser.find(".messages .lines").sendKeys(key);
    }

    private void assertPainted(String colour) {
        browser.await("""
                (() => {
                  const canvas = document.querySelector('.messages .picture canvas');
                  const hex = getComputedStyle(document.documentElement).getPropertyValue('%s').trim();
                  const rgb = [1, 3, 5].map(i => parseInt(hex.slice(i, i + 2), 16));
                  const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
                  copy.drawImage(canvas, 0, 0);
                  const d = copy.getImageData(0, 0, canvas.width, canvas.height).data;
                  return d.some((_, i) => i %% 4 == 0 && d[i + 3] > 200 && rgb.every((c, k) => Math.abs(c - d[i + k]) < 4));
                })()""".formatted(colour));
    }

    @Test
    void messagesAreFoundByCounterexampleFilterAndKeyboard() throws IOException {
        open(run(5000));
        assertEquals(24, lines().size());
        press(Keys.PAGE_DOWN);
        assertTrue(lines().get(0).endsWith("msg_id:24}"), lines()::toString);
        press(Keys.ARROW_UP);
        assertTrue(lines().get(0).endsWith("msg_id:0}"), lines()::toString);
        assertTrue(browser.find(".messages pre").getText().endsWith("\"msg_id\":23}"));
        press(Keys.END);
        assertTrue(lines().get(23).endsWith("msg_id:4999}"), lines()::toString);

        browser.find(".why-figure .to-messages button").click();
        assertEquals(24, lines().size(), "a write before the read waited for 2 s");
        press(Keys.END);
        List<String> cited = routes();
        assertEquals(List.of("c2>n3", "n3>n1", "n3>c2"), cited.subList(cited.size() - 3, cited.size()));
        assertTrue(browser.find(".messages .fault").getText().contains("isolate n3"));
        assertPainted("--bad");
        browser.find(".messages [name=between]").click();
        assertEquals(List.of("c2>n3", "n3>c2"), routes());
        browser.find(".messages .cited button").click();

        filter("key", "k7");
        assertEquals(List.of("c2>n3", "n3>n1", "n3>c2"), routes());
        filter("key", "9");
        assertEquals(List.of("n1>lin-kv"), routes());
        filter("lane", "c1");
        assertEquals(List.of("c1>n1"), routes());
        filter("type", "read");
        assertEquals(List.of("c2>n3", "c1>n1"), routes());
        filter("marked", "on");
        assertEquals(
                List.of("n3 → n1 dropped (partition) {type:confirm,op:{key:7}}", "n1 → n2 delayed 200 ms {type:slow}"),
                lines());
        filter("text", "onerror");
        assertEquals(1, lines().size());
        assertTrue(browser.find(".messages pre").getText().contains(Fixtures.HOSTILE + "\\u202e"));
        assertEquals(0, browser.all("img").size());
        filter("text", "absent");
        assertEquals(List.of(), lines());

        filter("time", "15.5");
        assertTrue(routes().contains("n1>lin-kv"));
        browser.picture("messages");
        browser.dark();
        assertPainted("--unsure");
        browser.picture("messages-dark");
        assertEquals(List.of(), browser.complaints());
        assertTrue(browser.requests().stream().allMatch(to -> to.startsWith("file:") || to.startsWith("data:")));
    }

    @Test
    void aDamagedFileIsShownUpToTheDamageAndARunWithoutOneHasNoDiagram() throws IOException {
        Path file = run(100).resolve("messages.jsonl");
        Files.writeString(file, "{torn\n{}\n", StandardOpenOption.APPEND);
        String page = Files.readString(ReportPage.write(directory));
        assertTrue(page.contains("107 messages recorded") && page.contains("messages.jsonl:108"));
        Files.delete(file);
        assertFalse(Files.readString(ReportPage.write(directory)).contains("<h3>Messages"));
    }

    @Test
    @TakesLong
    void aMillionMessages() throws IOException {
        open(run(1_000_000));
        browser.find(".why-figure .to-messages button").click();
        lines();
        browser.find(".messages [name=between]").click();
        assertEquals(List.of("c2>n3", "n3>c2"), routes());

        browser.find(".messages a.whole").click();
        browser.await("location.pathname.endsWith('/messages.html') && document.querySelector('.cited:not([hidden])')");
        assertTrue(browser.find(".messages .hint").getText().endsWith("1,000,007 messages recorded."));
        browser.find(".messages .cited button").click();
        filter("text", "\"msg_id\":999999}");
        assertEquals(1, lines().size());
        filter("time", "15.507");
        assertEquals(24, lines().size());
        browser.picture("messages-million");
        assertEquals(List.of(), browser.complaints());
        assertTrue(Files.size(directory.resolve("messages.html")) < 20_000_000);
    }
}
