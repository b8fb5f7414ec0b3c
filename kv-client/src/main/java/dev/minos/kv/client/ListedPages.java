package dev.minos.kv.client;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The log positions at which the pages of a listing were read. One thread fills it before its watch begins. */
final class ListedPages {
    /** One index for each group, by the key after which the page begins. */
    private final NavigableMap<Bytes, List<String>> indexes = new TreeMap<>();

    private String cluster = Watch.UNKNOWN;

    void add(@Nullable Bytes after, Answer page) {
        indexes.put(
                after == null ? Bytes.EMPTY : after,
                List.of(String.valueOf(page.fields().get("index")).split(",", -1)));
        if (cluster.equals(Watch.UNKNOWN)) {
            cluster = page.headers().firstValue(Watch.CLUSTER).orElse(cluster);
        }
    }

    String cluster() {
        return cluster;
    }

    /** The position of the first page, which is the oldest. */
    String cursor() {
        return String.join(",", indexes.firstEntry().getValue());
    }

    /** @param group the event's field; without it, a change is left out only if every group was past it */
    boolean reflect(Event event, @Nullable Object group) {
        Map.Entry<Bytes, List<String>> page = indexes.lowerEntry(event.key());
        if (page == null) {
            return false;
        }
        List<String> candidates =
                group instanceof Number number ? List.of(page.getValue().get(number.intValue())) : page.getValue();
        return candidates.stream().allMatch(index -> event.version() <= Long.parseLong(index));
    }
}
