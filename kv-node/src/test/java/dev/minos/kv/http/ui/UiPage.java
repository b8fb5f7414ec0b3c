package dev.minos.kv.http.ui;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.Await;
import dev.minos.testing.Browser;
import java.io.FilenameFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.interactions.Actions;

/** The page in a browser, and the store behind it. Keys and values have one character for each byte. One thread. */
record UiPage(Browser browser, TestCluster cluster) {
    private static final String[] OPERATOR = {"Authorization", "Bearer operator"};

    void put(String key, String value) {
        put(key, value, "");
    }

    /** @param more further fields of the put, each after a comma */
    void put(String key, String value, String more) {
        String put = "{\"op\":\"put\",\"keyBase64\":\"%s\",\"valueBase64\":\"%s\"%s}"
                .formatted(base64(key), base64(value), more);
        cluster.acknowledged("POST", "/txn", "{\"success\":[" + put + "]}", OPERATOR);
    }

    /** As the result of a transaction's get. */
    JsonNode stored(String key) throws IOException {
        return post("/txn", "{\"success\":[{\"op\":\"get\",\"keyBase64\":\"" + base64(key) + "\"}]}")
                .at("/results/0");
    }

    String valueOf(String key) throws IOException {
        JsonNode entry = stored(key);
        byte[] value = entry.has("value")
                ? entry.get("value").asText().getBytes(StandardCharsets.UTF_8)
                : entry.get("valueBase64").binaryValue();
        return new String(value, StandardCharsets.ISO_8859_1);
    }

    JsonNode post(String path, String body) throws IOException {
        return new ObjectMapper()
                .readTree(cluster.acknowledged("POST", path, body, OPERATOR).body());
    }

    private static String base64(String bytes) {
        return Base64.getEncoder().encodeToString(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    static String encoded(String bytes) {
        return HexFormat.of().withPrefix("%").formatHex(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Opens a key that exists, and waits for its value. */
    void open(String prefix, String key) {
        browser.run(
                "location.hash = arguments[0]; dispatchEvent(new Event('hashchange'))",
                "prefix=" + encoded(prefix) + "&key=" + encoded(key));
        awaitText("#about", "version");
    }

    /** Stores a key, and opens it in a new page. That page declines every question, and keeps them in {@code asked}. */
    void edit(String key, String value) {
        put(key, value);
        browser.open("about:blank").open(cluster.uri("n1", "/ui").toString());
        browser.run("window.asked = []; window.confirm = (question) => !asked.push(question)");
        browser.await("window.onhashchange");
        open("", key);
    }

    /** Somebody else writes the open key, and the page reads it without waiting for its next round. */
    void putMeanwhile(String key, String value) {
        put(key, value);
        Await.until("the page to read " + key, () -> {
            browser.run("return import('/ui/editor.js').then((editor) => editor.pollKey())");
            return texts("#value").equals(List.of(value)) || isShown("#conflict");
        });
    }

    /** The next write takes effect, but the page gets no response. */
    void loseNextResponse() {
        browser.run("""
                const real = fetch;
                window.fetch = async (url, options) => {
                  const response = await real(url, options);
                  if (!url.endsWith('/txn') || !response.ok) return response;
                  window.fetch = real;
                  throw new TypeError('lost');
                };""");
    }

    /** Writes stay in the browser until {@link #releaseWrites}. */
    void holdWrites() {
        browser.run("""
                const real = fetch, released = new Promise((resolve) => (window.release = resolve));
                window.fetch = async (url, options) => {
                  if (url.endsWith('/txn')) await released;
                  return real(url, options);
                };""");
    }

    void releaseWrites() {
        browser.run("release()");
    }

    /** Returns the file, which is the only one in the empty directory. */
    Path download(Path directory) {
        browser.driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", directory.toString()));
        click("#download");
        FilenameFilter complete = (parent, name) -> !name.startsWith(".") && !name.endsWith(".crdownload");
        Await.until("the download", () -> directory.toFile().list(complete).length == 1);
        return directory.resolve(directory.toFile().list(complete)[0]);
    }

    void load(Path file, String content) throws IOException {
        browser.find("#file").sendKeys(Files.writeString(file, content).toString());
        awaitText("#value", content);
    }

    /** Types another name over the key's, and clicks Save with the mouse, which takes the focus from the name. */
    void saveAs(String name) {
        browser.find("#key").sendKeys(Keys.chord(Keys.CONTROL, "a"), name);
        browser.find("#save").click();
    }

    boolean isShown(String selector) {
        return browser.all(selector).stream().anyMatch(WebElement::isDisplayed);
    }

    boolean warnsBeforeClosing() {
        return browser.run("return !dispatchEvent(new Event('beforeunload', {cancelable: true}))")
                .equals(true);
    }

    /** Keystrokes go to the element that has the focus. */
    void press(CharSequence... keys) {
        new Actions(browser.driver).sendKeys(keys).perform();
    }

    void appendAndSave(String text) {
        browser.find("#value").sendKeys(text, Keys.chord(Keys.CONTROL, Keys.ENTER));
    }

    void click(String selector) {
        browser.run("document.querySelector(arguments[0]).click()", selector);
    }

    /** The text, or the value of a field, of each match. */
    List<?> texts(String selector) {
        return (List<?>) browser.run(
                "return [...document.querySelectorAll(arguments[0])].map(e => e.matches('input, textarea') ? e.value : e.textContent)",
                selector);
    }

    void awaitText(String selector, String part) {
        Await.until(
                () -> "'" + part + "' in " + selector + " " + texts(selector) + "; " + browser.complaints(),
                Duration.ofSeconds(30),
                () -> texts(selector).toString().contains(part));
    }

    void awaitRows(List<String> names) {
        Await.until(
                () -> names + " in place of " + texts("#rows span") + texts("#listing") + browser.complaints(),
                Duration.ofSeconds(30),
                () -> texts("#rows span").equals(names));
    }
}
