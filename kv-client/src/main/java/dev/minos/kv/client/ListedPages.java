package dev.minos.kv.client;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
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
        String theirs = page.headers().header(Watch.CLUSTER).orElse(Watch.UNKNOWN);
        if (cluster.equals(Watch.UNKNOWN)) {
            cluster = theirs;
        } else if (!theirs.equals(Watch.UNKNOWN) && !theirs.equals(cluster)) {
            throw new WatchCompactedException(
                    "a different cluster has answered within the listing; list the keys again");
        }
    }

    String cluster() {
        return cluster;
    }

    /** The position of the first page, which is the oldest. */
    String cursor() {
        return String.join(",", indexes.firstEntry().getValue());
    }

    /** Whether a watch that has read up to these indexes has reached the last page, which is the newest. */
    boolean arePassedBy(List<Long> read) {
        List<String> last = indexes.lastEntry().getValue();
        return read.size() == last.size()
                && IntStream.range(0, read.size())
                        .allMatch(group -> read.get(group) >= Long.parseLong(last.get(group)));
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
