package dev.minos.kv.http.ui;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.kv.security.Tokens;
import dev.minos.testing.Await;
import dev.minos.testing.Browser;
import dev.minos.testing.TakesLong;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page at /ui in a real browser. */
@SuppressWarnings("NullAway.Init") // by start()
final class UiIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    private static Browser browser;
    private static TestCluster shared;

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        browser = Browser.start("--host-resolver-rules=MAP rebound.test 127.0.0.1");
        shared = TestCluster.embedded(data, 1);
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
        }
        if (shared != null) {
            shared.close();
        }
    }

    @BeforeEach
    void leaveTheLastPage() {
        browser.light().open("about:blank").complaints();
    }

    /** Each node leads one group, so some writes go to another origin than the page's. */
    @Test
    @TakesLong
    void keysAreBrowsedAndEditedWithTokensInSeveralGroups() throws Exception {
        Path tokens = Files.write(
                directory.resolve("tokens"), List.of(line("operator", "write"), line("reader-secret", "read app/")));
        Path secret = Files.writeString(directory.resolve("secret"), "the-secret-of-the-nodes");
        String[] flags = {"--groups=2", "--quota=64MiB", "--tokens=" + tokens, "--node-token=" + secret};
        try (TestCluster cluster = TestCluster.prepare(directory, 2, flags)) {
            cluster.launch("n1");
            cluster.launch("n2");
            UiPage page = new UiPage(browser, cluster);
            page.put("app/a", "1");
            cluster.ids().forEach(cluster::awaitHealthy);
            browser.open(cluster.uri("n1", "/ui").toString());
            aReadOnlyTokenSeesItsPrefix(page);
            page.click("#forget");
            signIn(page, "operator");
            page.awaitRows(List.of("a"));
            page.click("#path a");
            hostileKeysStayText(page);
            editsKeepBytesAndLifetimes(page);
            aConflictOverwritesNothing(page);
            aLostResponseIsIndeterminateUntilRetried(page);
            for (String url : browser.requests()) {
                assertFalse(url.contains("reader-secret") || url.contains("operator"), url);
            }
            assertEquals(
                    List.of(),
                    browser.complaints().stream()
                            .filter(line -> !line.contains("Failed to load resource"))
                            .toList());
        }
    }

    private static String line(String token, String grant) {
        return token.substring(0, 4) + " " + HexFormat.of().formatHex(Tokens.hash(token)) + " " + grant;
    }

    private static void signIn(UiPage page, String token) {
        browser.await("document.querySelector('#login')?.open");
        page.press(token, Keys.ENTER);
    }

    private static void aReadOnlyTokenSeesItsPrefix(UiPage page) throws Exception {
        signIn(page, "wrong");
        browser.await("!document.querySelector('#refused').hidden");
        browser.picture("ui-token");
        signIn(page, "reader-secret");
        page.awaitText("#listing", "limited to keys that begin with 'app/'");
        page.press("/app/");
        page.awaitRows(List.of("a"));
        page.press(Keys.DOWN, Keys.ENTER);
        page.awaitText("#value", "1");
        page.appendAndSave("2");
        page.awaitText("#outcome.failed", "lacks the required scope 'write'");
        page.press(Keys.BACK_SPACE);
    }

    private static void hostileKeysStayText(UiPage page) throws Exception {
        for (String key : List.of("..", "/", "//x", MARKUP, "a b+%2F#?&\\", "z/\377\377\377\377\377\377\377\377\377")) {
            page.put(key, MARKUP);
        }
        // A right-to-left override, and bytes that are not UTF-8.
        page.put("\342\200\256\n\377", "\0\377");
        page.awaitRows(List.of("..", "/", MARKUP, "a b+%2F#?&\\\\", "app/", "z/", "\\xe2\\x80\\xae\\x0a\\xff"));
        for (String key : List.of("..", "//x", "a b+%2F#?&\\", MARKUP)) {
            page.open("", key);
            page.appendAndSave("!");
            page.awaitText("#outcome.ok", "Saved");
            assertEquals(MARKUP + "!", page.valueOf(key));
        }
        page.awaitText("#modes tr:last-child td:last-child", MARKUP);
        assertEquals(List.of(), page.texts("main img"));
        browser.picture("ui-light");
    }

    private static void editsKeepBytesAndLifetimes(UiPage page) throws Exception {
        long lease = page.post("/lease?ttl=1h&key=%7Bt%7D", "").get("lease").asLong();
        Map<String, String> edits = Map.of(
                "a\r\nb\r\n", "c", "\357\273\277a\r\nb\nc\r\\x41", "c", "\0\377\r", " 63", "\302\240 \t\n\n", "c");
        for (Map.Entry<String, String> edit : edits.entrySet()) {
            String key = "\377{t}" + edit.getKey();
            page.put(key, edit.getKey(), ",\"lease\":" + lease);
            page.open("", key);
            page.appendAndSave(edit.getValue());
            page.awaitText("#outcome.ok", "Saved");
            assertEquals(edit.getKey() + "c", page.valueOf(key));
            assertEquals(lease, page.stored(key).path("lease").asLong());
        }
        page.awaitText("#leases tbody th", String.valueOf(lease));

        String large = "x".repeat(1 << 20);
        page.put("large", large, ",\"ttl\":\"1h\"");
        String expires = page.stored("large").get("expires").asText();
        page.open("", "large");
        page.click("#save");
        page.awaitText("#outcome.ok", "Saved");
        assertTrue(large.equals(page.valueOf("large")), "only the preview was saved");
        assertEquals(expires, page.stored("large").path("expires").asText());
    }

    private static void aConflictOverwritesNothing(UiPage page) throws Exception {
        page.open("app/", "app/a");
        browser.run("document.activeElement.blur()");
        page.put("app/a", "live");
        page.awaitText("#conflict pre", "live");
        page.click("#theirs");
        browser.find("#value").sendKeys(" and mine");
        page.put("app/a", "theirs");
        page.click("#save");
        page.awaitText("#outcome.failed", "the key has changed");
        page.awaitText("#conflict pre", "theirs");
        assertEquals("theirs", page.valueOf("app/a"));
        browser.dark().picture("ui-conflict");
        page.click("#mine");
        page.awaitText("#outcome.ok", "Saved");
        assertEquals("live and mine", page.valueOf("app/a"));

        browser.run("window.confirm = () => true");
        page.click("#delete");
        page.awaitRows(List.of());
    }

    private static void aLostResponseIsIndeterminateUntilRetried(UiPage page) throws Exception {
        page.loseNextResponse();
        page.click("#new");
        page.press("b", Keys.TAB, "once", Keys.TAB, Keys.ENTER);
        page.awaitText("#outcome.unknown", "Indeterminate");
        long version = page.stored("app/b").get("version").asLong();
        page.click("#retry");
        page.awaitText("#outcome.ok", "Saved as version " + version + ".");
        assertEquals(version, page.stored("app/b").get("version").asLong());
        assertEquals("once", page.valueOf("app/b"));
    }

    @Test
    void aLoadedFileConflictsWithAChangeSinceItsDownload() throws Exception {
        UiPage page = new UiPage(browser, shared);
        page.edit("file", "original");
        Path file = page.download(directory);
        page.putMeanwhile("file", "theirs");
        page.load(file, "mine");
        page.click("#save");
        page.awaitText("#outcome.failed", "the key has changed");
        page.awaitText("#conflict pre", "theirs");
        assertEquals("theirs", page.valueOf("file"));
    }

    @Test
    void savingUnderAnotherNameMakesACopy() throws Exception {
        UiPage page = new UiPage(browser, shared);
        page.edit("name", "value");
        page.saveAs("copy");
        page.awaitText("#outcome.ok", "Saved");
        assertEquals(List.of("value", "value"), List.of(page.valueOf("name"), page.valueOf("copy")));
        browser.await("location.hash.endsWith('key=copy')");
    }

    @Test
    void textThatIsTypedAfterAnIndeterminateWriteStaysUnsaved() throws Exception {
        UiPage page = new UiPage(browser, shared);
        page.edit("retried", "a");
        page.loseNextResponse();
        page.appendAndSave("b");
        page.awaitText("#outcome.unknown", "Indeterminate");
        browser.find("#value").sendKeys("c");
        page.click("#retry");
        page.awaitText("#outcome", "version " + page.stored("retried").get("version"));
        assertFalse(page.texts("#outcome").toString().contains("Saved"));
        assertTrue(page.isShown("#unsaved"));
        assertEquals("ab", page.valueOf("retried"));
        browser.picture("ui-unsaved");

        page.click("#save");
        page.awaitText("#outcome.ok", "Saved");
        assertFalse(page.isShown("#unsaved"));
        assertEquals("abc", page.valueOf("retried"));
    }

    @Test
    void theOutcomeOfAWriteIsShownAfterItsKeyWasLeft() throws Exception {
        UiPage page = new UiPage(browser, shared);
        page.put("next", "other");
        page.edit("left", "a");
        page.holdWrites();
        page.appendAndSave("b");
        page.open("", "next");
        assertEquals(List.of(), browser.run("return asked"));
        page.awaitText("#others", "left: Writing…");
        page.releaseWrites();
        page.awaitText("#others .ok", "left: Saved as version");
        assertEquals("ab", page.valueOf("left"));
        assertEquals(List.of("other", ""), page.texts("#value, #outcome"));
    }

    @Test
    void aConflictShowsEachDifferenceOfALongValue() throws Exception {
        UiPage page = new UiPage(browser, shared);
        String lines = "a line that both have, of 32 B.\n".repeat(64);
        page.edit("long", lines + "port = 80\n" + lines + "last = ");
        browser.find("#value").sendKeys("mine");
        page.putMeanwhile("long", lines + "port = 443\n" + lines + "last = theirs");
        page.awaitText("#conflict pre", "last = theirs");
        assertEquals(List.of("443", "80", "theirs", "mine"), page.texts("#conflict mark"));
        browser.picture("ui-difference");
    }

    @Test
    void aLockedKeyShowsItsSessionAndIsSavedOnlyAfterAWarning() throws Exception {
        String created = shared.acknowledged(
                        "PUT", "/v1/session/create", "{\"TTL\":\"1h\",\"Name\":\"" + MARKUP + "\"}")
                .body();
        String session = new ObjectMapper().readTree(created).get("ID").asText();
        shared.acknowledged("PUT", "/v1/kv/leader?flags=18446744073709551615&acquire=" + session, "db1");
        UiPage page = new UiPage(browser, shared);
        browser.open(shared.uri("n1", "/").toString());
        page.awaitText("#rows .tag", "locked");
        page.awaitText("#sessions td", MARKUP);
        page.open("", "leader");

        browser.run("window.confirm = (text) => { window.warning = text; return false; }");
        page.appendAndSave("!");
        assertTrue(String.valueOf(browser.run("return window.warning")).contains(session));
        assertEquals(List.of(""), page.texts("#outcome"));
        assertEquals("db1", page.valueOf("leader"));

        browser.run("window.confirm = () => true");
        page.click("#save");
        page.awaitText("#outcome.ok", "Saved");
        page.awaitText("#lock", session);
        page.awaitText("#about", "flags 18446744073709551615");
        browser.picture("ui-lock");

        shared.acknowledged("PUT", "/v1/session/destroy/" + session, "");
        browser.await("document.querySelector('#lock').hidden && !document.querySelector('#rows .tag')");
    }

    @Test
    void noOtherSiteWritesOrReadsWithoutTokens() throws Exception {
        HttpServer site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        site.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/html");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        site.start();
        try {
            String node = shared.uri("n1", "").toString();
            JsonNode keys = storedKeys();
            browser.open("http://127.0.0.1:" + site.getAddress().getPort());
            assertEquals("opaque,refused,refused", browser.run("""
                    const node = arguments[0], body = '{"fetch":"x"}';
                    document.body.innerHTML = `<iframe name=sink></iframe><iframe src="${node}/ui"></iframe>
                      <form method=post enctype=text/plain action="${node}/key" target=sink>
                      <input name='{"form":"' value='"}'></form>`;
                    const loaded = Promise.all([...document.querySelectorAll('iframe')].map(f => new Promise(r => f.onload = r)));
                    document.forms[0].submit();
                    return loaded.then(() => Promise.all([
                      fetch(node + '/key', {method: 'POST', mode: 'no-cors', body}),
                      fetch(node + '/key/put', {method: 'PUT', body}),
                      fetch(node + '/key'),
                    ].map(reply => reply.then(r => r.type, () => 'refused')))).then(String);""", node));
            Await.until(
                    "the frame to be refused",
                    () -> browser.complaints().toString().contains("frame-ancestors"));
            browser.driver.switchTo().frame("sink");
            browser.await("document.body.textContent.includes('a browser may write only')");

            String write = "return fetch('/key/' + arguments[0], {method: 'PUT', body: 'x'}).then(r => r.status)";
            browser.open(node.replace("127.0.0.1", "rebound.test") + "/health");
            assertEquals(403L, browser.run(write, "rebound"));
            assertEquals(keys, storedKeys());
            browser.open(node.replace("127.0.0.1", "localhost") + "/health");
            assertEquals(200L, browser.run(write, "own"));
        } finally {
            site.stop(0);
            browser.complaints();
        }
    }

    private static JsonNode storedKeys() throws Exception {
        return new ObjectMapper().readTree(shared.read("n1", "/key").body()).required("keys");
    }
}
