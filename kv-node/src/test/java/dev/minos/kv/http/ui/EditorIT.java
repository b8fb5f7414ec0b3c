package dev.minos.kv.http.ui;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.kv.fixture.TestCluster;
import dev.minos.testing.Browser;
import dev.minos.testing.TakesLong;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Rarer sequences in the editor at /ui. None may lose a change, or say "Saved" untruly. */
@TakesLong
@SuppressWarnings("NullAway.Init") // by start()
final class EditorIT {
    private static Browser browser;
    private static TestCluster cluster;
    private static UiPage page;

    @TempDir
    Path directory;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        browser = Browser.start();
        cluster = TestCluster.embedded(data, 1);
        page = new UiPage(browser, cluster);
        page.put("elsewhere", "other");
    }

    @AfterAll
    static void stop() throws Exception {
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private static void savingConflictsWith(String key, String value) throws Exception {
        page.click("#save");
        page.awaitText("#outcome.failed", "nothing was written");
        assertEquals(value, page.valueOf(key));
    }

    private static void overwrite() {
        browser.await("!document.querySelector('#conflict').hidden");
        page.click("#mine");
        page.awaitText("#outcome.ok", "Saved");
    }

    @Test
    void aDownloadNamesItsVersionToAnyBrowser() throws Exception {
        page.edit("closed.txt", "original");
        Path file = page.download(directory);
        String version = page.stored("closed.txt").get("version").asText();
        assertTrue(file.toString().matches(".*/closed\\.v" + version + "-.*\\.txt"), file::toString);
        browser.run("sessionStorage.clear(); localStorage.clear()");
        page.edit("closed.txt", "theirs");
        page.load(file, "mine");
        page.awaitText("#conflict p", "from version " + version);
        savingConflictsWith("closed.txt", "theirs");
        overwrite();
    }

    @Test
    void aDownloadIsSavedWhileTheKeyHasItsBytes() throws Exception {
        page.edit("same", "original");
        Path file = page.download(directory);
        page.edit("same", "original");
        page.load(file, "mine");
        assertFalse(page.isShown("#conflict"));
        page.click("#save");
        page.awaitText("#outcome.ok", "Saved");
        assertEquals("mine", page.valueOf("same"));
    }

    @Test
    void anyOtherFileReplacesADifferentValueOnlyOnRequest() throws Exception {
        page.edit("test/config", "theirs");
        Path ofAnotherKey = page.download(directory);
        page.edit("live/config", "theirs");
        page.load(ofAnotherKey, "mine");
        savingConflictsWith("live/config", "theirs");
        page.awaitText("#conflict p", "The file's name");
        page.load(directory.resolve("equal"), "theirs");
        assertFalse(page.isShown("#conflict"));
        page.load(directory.resolve("different"), "mine");
        overwrite();
    }

    @Test
    void theSameVersionInAnotherClusterIsAConflict() throws Exception {
        page.edit("twin", "theirs");
        Path file = page.download(directory);
        page.load(Path.of(file.toString().replaceFirst("\\w{7}$", "0000000")), "mine");
        savingConflictsWith("twin", "theirs");
    }

    @Test
    void aChangeWhileAFileIsChosenIsAConflict() throws Exception {
        page.edit("chosen", "original");
        browser.run("document.querySelector('#file').click = () => {}");
        page.click("#upload");
        page.putMeanwhile("chosen", "theirs");
        page.load(directory.resolve("file"), "mine");
        savingConflictsWith("chosen", "theirs");
    }

    @Test
    void aChangeAfterTheValueWasCopiedIsAConflict() throws Exception {
        page.edit("pasted", "original");
        browser.find("#value").sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.chord(Keys.CONTROL, "c"));
        page.putMeanwhile("pasted", "theirs");
        browser.find("#value").sendKeys(Keys.chord(Keys.CONTROL, "a"), "original and mine");
        savingConflictsWith("pasted", "theirs");
    }

    @Test
    void aFileReplacesTypedTextOnlyAfterAQuestion() throws Exception {
        page.edit("typed", "a");
        browser.find("#value").sendKeys("b");
        browser.find("#file")
                .sendKeys(Files.writeString(directory.resolve("file"), "c").toString());
        browser.await("asked.length || document.querySelector('#value').value === 'c'");
        assertEquals(List.of("ab"), page.texts("#value"));
    }

    @Test
    void aCopyOfABinaryValueOverwritesAnotherKeyOnlyOnRequest() throws Exception {
        page.put("taken", "\0\377\2");
        page.edit("binary", "\0\377\1");
        page.saveAs("taken");
        page.awaitText("#conflict p", "already exists");
        page.awaitText("#outcome.failed", "already exists");
        assertEquals(List.of("\\x02", "\\x01"), page.texts("#conflict mark"));
        assertEquals("\0\377\2", page.valueOf("taken"));
        overwrite();
        assertEquals("\0\377\1", page.valueOf("taken"));
    }

    @Test
    void aCopyKeepsItsNameWhileOtherKeysAreLookedFor() throws Exception {
        page.edit("prod", "a");
        browser.find("#value").sendKeys("b");
        browser.find("#key").sendKeys(Keys.chord(Keys.CONTROL, "a"), "staging");
        browser.find("#prefix").sendKeys("stag");
        // The page declines to discard the edit.
        browser.find("#key").sendKeys(Keys.ENTER);
        page.click("#save");
        page.awaitText("#outcome.ok", "Saved");
        assertEquals(List.of("a", "ab"), List.of(page.valueOf("prod"), page.valueOf("staging")));
    }

    @Test
    void ownTypingIsToldFromAnotherClientsChange() {
        page.edit("whose", "a");
        page.appendAndSave("b");
        page.awaitText("#outcome.ok", "Saved");
        browser.find("#value").sendKeys("c");
        page.awaitText("#outcome", "You have made changes since");
        page.putMeanwhile("whose", "theirs");
        page.awaitText("#outcome", "The key has changed since");
    }

    @Test
    void savedIsSaidOnlyOfTheNameAndTheValueThatAreShown() {
        page.edit("said", "a");
        page.appendAndSave("b");
        page.awaitText("#outcome.ok", "Saved");
        browser.find("#key").sendKeys("2");
        assertFalse(page.texts("#outcome").toString().contains("Saved"));
        assertFalse(browser.find("#delete").isEnabled());
        page.press(Keys.BACK_SPACE);
        page.awaitText("#outcome.ok", "Saved");
        page.putMeanwhile("said", "theirs");
        assertEquals(List.of("ab"), page.texts("#value"));
        assertFalse(page.texts("#outcome").toString().contains("Saved"));
    }

    @Test
    void textThatIsTypedDuringADeleteStays() {
        page.edit("deleted", "a");
        page.holdWrites();
        browser.run("window.confirm = () => true");
        page.click("#delete");
        browser.find("#value").sendKeys("b");
        page.releaseWrites();
        page.awaitText("#about", "does not exist");
        assertEquals(List.of("ab"), page.texts("#value"));
        assertTrue(page.warnsBeforeClosing());
    }

    @Test
    void anEditWhoseWriteFailsAfterItWasLeftIsKept() throws Exception {
        page.edit("kept", "a");
        page.holdWrites();
        page.appendAndSave("b");
        assertFalse(browser.find("#delete").isEnabled());
        page.open("", "elsewhere");
        cluster.acknowledged("DELETE", "/key/kept", "");
        page.releaseWrites();
        page.awaitText("#others .failed", "kept: Failed");
        assertTrue(page.warnsBeforeClosing());
        page.click("#others a");
        page.awaitText("#conflict p", "deleted");
        overwrite();
        assertEquals("ab", page.valueOf("kept"));
        assertFalse(page.warnsBeforeClosing());
    }

    @Test
    void anIndeterminateWriteOfALongKeyIsRetriedAfterItWasLeft() throws Exception {
        String folder = bytes("הגדרות/שרת 1/");
        String key = folder + bytes("很长的配置项名称".repeat(12) + "מפתח");
        page.put(folder + bytes("مفتاح 2"), bytes("قيمة (1)"));
        page.edit(key, "a");
        page.loseNextResponse();
        page.appendAndSave("b");
        page.awaitText("#outcome.unknown", "Indeterminate");
        assertTrue(page.warnsBeforeClosing());
        page.open(folder, folder + bytes("مفتاح 2"));
        page.awaitText("#others .unknown", "Indeterminate");
        page.awaitText("#rows", "مفتاح");
        browser.size(420, 900).picture("ui-long-keys");
        assertEquals(true, browser.run("return document.documentElement.scrollWidth <= 420"));
        assertEquals(true, browser.run("""
                const [, outer, inner] = [...document.querySelectorAll('#path a')].map((a) => a.getBoundingClientRect());
                return outer.right <= inner.left + 1;"""));
        browser.size(1200, 900);
        page.click("#others a");
        page.awaitText("#outcome.unknown", "Indeterminate");
        page.click("#retry");
        page.awaitText("#outcome.ok", "Saved as version " + page.stored(key).get("version"));
    }

    private static String bytes(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    @Test
    void anotherPersonsSaveLeavesTheTextUnderTheCursor() {
        page.edit("cursor", "one two");
        browser.run("const box = document.querySelector('#value'); box.focus(); box.setSelectionRange(0, 3)");

        page.putMeanwhile("cursor", "theirs");

        page.awaitText("#conflict p", "has changed");
        assertEquals("one", browser.run("return String(getSelection())"));
        page.click("#theirs");
        assertEquals(List.of("theirs"), page.texts("#value"));
    }

    @Test
    void anIndeterminateDeleteCanBeGivenUpAndUndone() throws Exception {
        page.edit("regret", "dear");
        browser.run("window.confirm = () => true");
        page.loseNextResponse();
        page.click("#delete");
        page.awaitText("#outcome.unknown", "The delete may or may not");
        assertEquals(List.of("Retry the delete"), page.texts("#retry"));
        browser.picture("ui-indeterminate-delete");

        page.click("#drop");

        page.awaitText("#conflict p", "deleted");
        overwrite();
        assertEquals("dear", page.valueOf("regret"));
    }

    @Test
    void aKeyThatKeepsChangingCanBeDeletedAnyway() throws Exception {
        page.edit("busy", "1");
        browser.run("window.confirm = () => true");
        page.holdWrites();
        page.click("#delete");
        page.put("busy", "2");
        page.releaseWrites();
        page.awaitText("#outcome.failed", "has changed");

        page.holdWrites();
        page.click("#force");
        page.put("busy", "3");
        page.releaseWrites();

        page.awaitText("#outcome.ok", "Deleted");
        assertTrue(page.stored("busy").get("value").isNull());
        assertFalse(page.isShown("#force"));
    }

    @Test
    void theBoxFitsALongValueAndTheSearchSaysThatItIsByPrefix() throws Exception {
        page.edit("long/lines", "a line\n".repeat(15));
        assertEquals(
                true,
                browser.run(
                        "const box = document.querySelector('#value'); return box.scrollHeight <= box.clientHeight"));

        browser.find("#prefix").sendKeys("lines");

        page.awaitText("#listing", "by prefix");
        browser.picture("ui-long-value");
    }

    @Test
    void aKeyThatReturnsAfterItsDeletionOffersNoEmptyValue() {
        page.edit("returns", "dear");
        browser.run("window.confirm = () => true");
        page.click("#delete");
        page.awaitText("#outcome.ok", "Deleted");
        browser.find("#value").click();
        page.putMeanwhile("returns", "theirs");

        page.awaitText("#conflict pre", "theirs");
        assertFalse(page.isShown("#mine"));
    }

    @Test
    void aCopyHasMyValueAfterAnotherPersonHasOverwrittenIt() throws Exception {
        page.edit("shared", "mine");
        browser.find("#key").click();
        page.putMeanwhile("shared", "theirs");
        page.saveAs("shared-copy");

        page.awaitText("#outcome.ok", "Saved");
        assertEquals("mine", page.valueOf("shared-copy"));
    }

    @Test
    void aNewKeyThatExistsIsNotOpened() throws Exception {
        page.edit("exists", "stored");
        page.click("#new");
        page.press("exists", Keys.TAB);
        page.awaitText("#conflict p", "already exists");
        page.press("mine");

        assertEquals(List.of("mine"), page.texts("#value"));
        savingConflictsWith("exists", "stored");
    }

    @Test
    void aFailureIsScrolledIntoView() throws Exception {
        page.edit("tall", "a line\n".repeat(40));
        browser.size(1366, 625);
        try {
            page.putMeanwhile("tall", "theirs");
            page.appendAndSave("mine");
            page.awaitText("#outcome.failed", "nothing was written");

            browser.await("document.querySelector('#outcome').getBoundingClientRect().bottom <= innerHeight + 1");
            browser.picture("ui-failure-in-view");
        } finally {
            browser.size(1200, 900);
        }
    }

    @Test
    void typingIntoAPreviewSaysWhyNothingChanges() {
        page.edit("large", "x".repeat(70_000));
        browser.find("#value").click();
        page.press("y");

        page.awaitText("#outcome.failed", "preview");
    }

    @Test
    void anEmptiedLastPageGivesWayToThePreviousOne() throws Exception {
        IntStream.rangeClosed(0, 50).forEach(i -> page.put("paged/%02d".formatted(i), "v"));
        page.edit("paged/50", "v");
        page.open("paged/", "paged/50");
        page.awaitText("#rows", "49");
        page.click("#next");
        page.awaitRows(List.of("50"));
        cluster.acknowledged("DELETE", "/key/paged/50", "");

        page.awaitText("#rows", "49");
    }
}
