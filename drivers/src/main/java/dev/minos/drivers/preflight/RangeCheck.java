package dev.minos.drivers.preflight;

import dev.minos.system.Reply;
import dev.minos.system.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the range scan of each mode: prefix, start, limit, values and versions. */
record RangeCheck(Session session, Observer observer) {

    @Nullable
    Finding attempt() throws DescriptionMismatchException {
        String stem = session.freshKey();
        String prefix = stem + ".";
        // The neighbours of the range, of which the first is a prefix of the prefix.
        session.write(stem, session.freshValue());
        session.write(stem + "x", session.freshValue());
        List<Reply.Item> keys = new ArrayList<>();
        for (String name : List.of("c", "a", "b")) {
            String value = session.freshValue();
            keys.add(new Reply.Item(
                    prefix + name,
                    value,
                    session.write(prefix + name, value).reply().version()));
        }
        keys.sort(Comparator.comparing(Reply.Item::key));
        for (String mode : session.modes()) {
            Finding finding = isVisible(keys, mode) ? scans(prefix, keys, mode) : null;
            if (finding != null) {
                return finding;
            }
        }
        return null;
    }

    /** A mode whose reads lag or lose writes says nothing about its range request. */
    private boolean isVisible(List<Reply.Item> keys, String mode) {
        Observer inMode = new Observer(session, observer.node(), mode, observer.patience(), observer.seesUpdates());
        return keys.stream()
                .allMatch(key -> inMode.await(key.key(), key.value()).returned(key.value()));
    }

    private @Nullable Finding scans(String prefix, List<Reply.Item> keys, String mode) {
        Map<Request.Page, Reply.Page> expected = new LinkedHashMap<>();
        expected.put(new Request.Page(prefix, null, 3, mode), new Reply.Page(keys, false));
        expected.put(new Request.Page(prefix, null, 2, mode), new Reply.Page(keys.subList(0, 2), true));
        expected.put(new Request.Page(prefix, prefix + "a", 5, mode), new Reply.Page(keys.subList(1, 3), false));
        expected.put(new Request.Page(prefix + "z", null, 5, mode), new Reply.Page(List.of(), false));
        // Replicas are compared by scans of all keys.
        expected.put(new Request.Page("", prefix + "a", 1, mode), new Reply.Page(keys.subList(1, 2), true));
        for (Map.Entry<Request.Page, Reply.Page> one : expected.entrySet()) {
            Exchange scan = session.await(
                    observer.node(), one.getKey(), observer.patience(), sent -> mistake(sent, one.getValue()) == null);
            String mistake = mistake(scan, one.getValue());
            if (mistake != null) {
                return Finding.ofRequest("The " + scan.name() + " " + mistake, scan);
            }
        }
        return null;
    }

    private static @Nullable String mistake(Exchange scan, Reply.Page expected) {
        Reply.Page page = scan.reply().page();
        if (!scan.isOk() || page == null) {
            return "did not succeed. " + Session.advice(scan);
        }
        if (!Exchange.text(page).equals(Exchange.text(expected))) {
            return "must return " + Exchange.text(expected) + ". Check its bounds, its limit and 'items'."
                    + " Keys must compare as bytes, which in SQL needs a binary collation.";
        }
        long moment = scan.reply().version();
        for (int i = 0; i < page.items().size() && moment >= 0; i++) {
            Reply.Item item = page.items().get(i);
            long written = expected.items().get(i).version();
            if (item.version() > moment || (written >= 0 && item.version() != written)) {
                return "reports version " + moment + " and has " + item.key() + " at version " + item.version()
                        + (written < 0 ? "" : ", which was written at version " + written)
                        + ". These must be positions in one log: check each 'version'.";
            }
        }
        return null;
    }
}
