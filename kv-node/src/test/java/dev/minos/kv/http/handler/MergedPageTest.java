package dev.minos.kv.http.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.kv.http.watch.WatchCursor;
import dev.minos.kv.store.Change;
import dev.minos.kv.store.Entry;
import dev.minos.kv.store.Page;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class MergedPageTest {
    private static Page page(long index, String keys) {
        boolean more = keys.endsWith("…");
        List<Page.Item> items = Arrays.stream(keys.replace("…", "").split(" "))
                .filter(key -> !key.isEmpty())
                .map(key ->
                        new Page.Item(key.getBytes(UTF_8), new Entry(new byte[10], 1, Change.NEVER, Change.NO_LEASE)))
                .toList();
        return new Page(items, more, index);
    }

    private static String merged(int limit, long maxBytes, Page... pages) {
        MergedPage page = MergedPage.of(List.of(pages), limit, maxBytes);
        return String.join(
                        " ",
                        page.items().stream()
                                .map(item -> new String(item.key(), UTF_8))
                                .toList())
                + (page.more() ? "…" : "");
    }

    @Test
    void theKeysOfAllGroupsAreInOneOrder() {
        assertEquals("a b c d e", merged(10, 1000, page(1, "b e"), page(2, ""), page(3, "a c d")));
    }

    @Test
    void aPageEndsWhereOneGroupHasKeysThatAreNotHere() {
        assertEquals("a b c…", merged(10, 1000, page(1, "a c…"), page(2, "b d e")));
        assertEquals("a b…", merged(10, 1000, page(1, "a c…"), page(2, "b…")));
    }

    @Test
    void aPageEndsAtItsLimits() {
        assertEquals("a b…", merged(2, 1000, page(1, "b e"), page(3, "a c d")));
        assertEquals("a b…", merged(10, 22, page(1, "b e"), page(3, "a c d")));
        assertEquals("a…", merged(10, 1, page(1, "b e"), page(3, "a c d")));
        assertEquals("a b", merged(2, 22, page(1, "b"), page(3, "a")));
    }

    @Test
    void mergingGroupByGroupGivesTheSamePage() {
        Random random = new Random(1);
        for (int round = 0; round < 5000; round++) {
            String[] keys = {"", "", "", ""};
            for (char key = 'a'; key < 'a' + round % 12; key++) {
                keys[random.nextInt(keys.length)] += " " + key;
            }
            int limit = 1 + random.nextInt(12);
            int maxBytes = random.nextInt(140);
            List<Page> pages = new ArrayList<>();
            MergedPage stepwise = MergedPage.of(List.of(), limit, maxBytes);
            for (String own : keys) {
                Page page = page(pages.size(), own + (!own.isEmpty() && random.nextInt(4) == 0 ? "…" : ""));
                pages.add(page);
                stepwise = stepwise.and(page, limit, maxBytes);
            }
            assertEquals(MergedPage.of(pages, limit, maxBytes), stepwise);
        }
    }

    @Test
    void aWatchGoesOnWhereThePageStands() {
        assertEquals(7L, MergedPage.of(List.of(page(7, "a")), 10, 1000).index());
        Object index =
                MergedPage.of(List.of(page(7, "a"), page(9, "")), 10, 1000).index();
        assertEquals("7,9", index);
        assertEquals("7,9", WatchCursor.parse("7,9", 2).toString());
    }
}
