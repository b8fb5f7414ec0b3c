package dev.minos.search.finding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Numbers the new findings of one invocation in the order of their discovery. A finding keeps its number while its group changes. */
final class FindingNumbers {
    private final Map<String, Integer> byEpisode = new HashMap<>();
    private final Map<String, Integer> byGroup = new HashMap<>();
    private int last;

    /** Takes the groups after each change. Of two that have become one, the lower number stays. */
    void update(List<FindingGroup> groups) {
        byGroup.clear();
        for (FindingGroup group : groups.stream().filter(FindingGroup::isNew).toList()) {
            int number = announced(group).stream()
                    .filter(one -> !byGroup.containsValue(one))
                    .findFirst()
                    .orElseGet(() -> ++last);
            byGroup.put(name(group.finding()), number);
            byEpisode.put(name(group.finding()), Math.max(number, byEpisode.getOrDefault(name(group.finding()), 0)));
            group.episodes().forEach(one -> byEpisode.putIfAbsent(name(one.finding()), number));
        }
    }

    /** Returns the number of a group; 0 if it is not new. */
    int of(FindingGroup group) {
        return byGroup.getOrDefault(name(group.finding()), 0);
    }

    /** Returns all numbers that the group's episodes have had, in order. */
    List<Integer> announced(FindingGroup group) {
        return group.episodes().stream()
                .flatMap(one -> Stream.ofNullable(byEpisode.get(name(one.finding()))))
                .distinct()
                .sorted()
                .toList();
    }

    private static String name(Entry.Finding finding) {
        return finding.key() + finding.run();
    }
}
