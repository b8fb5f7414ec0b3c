package dev.minos.kv.client;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The changes that a watch has received and its reader has not taken, divided into whole log entries. One thread at a time.
 *
 * <p>An id has a place for each group: {@code 12.3} lies within entry 12, and {@code 12} behind it. An entry is whole once an
 * id lies behind it. A node sends such an id at once. Up to 0.8.0 it came only with the next change or after five seconds, and
 * the entries of several groups could interleave, so the rule is right for those nodes too.
 */
final class EventQueue {
    private final Deque<Whole> wholes = new ArrayDeque<>();
    private Deque<Event> unfinished = new ArrayDeque<>();
    /** By group, the entry of the last change. */
    private final Map<Integer, Long> begun = new HashMap<>();

    private List<Long> consumed = List.of();
    private int size;

    /** Changes that take the reader to the end of these entries, one for each group. */
    private record Whole(Deque<Event> events, List<Long> indexes) {}

    /**
     * Takes an id in, before its change if it has one.
     *
     * @throws IllegalArgumentException if the id is malformed
     */
    void reach(String id) {
        List<Long> finished = new ArrayList<>();
        for (String place : places(id)) {
            finished.add(place.contains(".") ? index(place) - 1 : index(place));
        }
        if (!covers(finished)) {
            return;
        }
        begun.clear();
        if (!unfinished.isEmpty()) {
            wholes.add(new Whole(unfinished, finished));
            unfinished = new ArrayDeque<>();
        } else if (!wholes.isEmpty()) {
            wholes.add(new Whole(wholes.removeLast().events(), finished));
        } else {
            consumed = finished;
        }
    }

    private boolean covers(List<Long> finished) {
        return begun.entrySet().stream()
                .allMatch(
                        entry -> entry.getKey() < finished.size() && finished.get(entry.getKey()) >= entry.getValue());
    }

    /** @param group the event's field; without it, the change may belong to any group that is within an entry */
    void add(Event event, @Nullable Object group) {
        String[] places = places(event.cursor());
        for (int i = 0; i < places.length; i++) {
            if (group instanceof Number number ? number.intValue() == i : places[i].contains(".")) {
                begun.put(i, index(places[i]));
            }
        }
        unfinished.add(event);
        size++;
    }

    private static String[] places(String id) {
        int tag = id.indexOf(':');
        return (tag < 0 ? id : id.substring(0, tag)).split(",", -1);
    }

    private static long index(String place) {
        int dot = place.indexOf('.');
        return Long.parseLong(dot < 0 ? place : place.substring(0, dot));
    }

    int size() {
        return size;
    }

    boolean hasWhole() {
        return !wholes.isEmpty();
    }

    /** For each group, the last entry of which all changes have been taken. */
    List<Long> consumed() {
        return consumed;
    }

    /** Takes the next change, whether or not its entry is whole. There must be one. */
    Event take() {
        size--;
        if (wholes.isEmpty()) {
            return unfinished.remove();
        }
        Event event = wholes.element().events().remove();
        if (wholes.element().events().isEmpty()) {
            consumed = wholes.remove().indexes();
        }
        return event;
    }

    /** Takes the changes up to the next end of an entry. There must be one. */
    List<Event> takeWhole() {
        Whole whole = wholes.remove();
        size -= whole.events().size();
        consumed = whole.indexes();
        return List.copyOf(whole.events());
    }
}
