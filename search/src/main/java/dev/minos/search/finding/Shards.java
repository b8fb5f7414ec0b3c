package dev.minos.search.finding;

import dev.minos.report.internal.html.Formats;
import dev.minos.scenario.Conclusion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The invocations that no later one has continued. The worst of their outcomes is that of the whole search. */
record Shards(List<Invocation> latest, boolean needsAll) {
    private static final int MOST_MISSING_SHOWN = 20;

    /** One journal, by its name. */
    record Invocation(Path directory, String journal, SearchRecord own) {
        String shard() {
            return own.starts().isEmpty() ? "1/1" : own.starts().get(0).shard();
        }

        /** Only the other shards of one split are independent of it. */
        boolean isContinuedBy(String other) {
            return other.equals(shard()) || count(other) != count(shard());
        }
    }

    /** @param all oldest first within each directory */
    static Shards of(List<Invocation> all) {
        Set<String> passedOver = new HashSet<>();
        for (int i = 0; i < all.size(); i++) {
            Path directory = all.get(i).directory();
            for (Entry.Start start : all.get(i).own().starts()) {
                if (start.continues() != null) {
                    passedOver.addAll(start.continues());
                } else {
                    all.subList(0, i).stream()
                            .filter(old -> old.directory().equals(directory) && old.isContinuedBy(start.shard()))
                            .forEach(old -> passedOver.add(old.journal()));
                }
            }
        }
        return new Shards(
                all.stream().filter(one -> passedOver.add(one.journal())).toList(), false);
    }

    /** The N of {@code I/N}. */
    private static int count(String shard) {
        return shard.matches("\\d+/\\d{1,6}") ? Integer.parseInt(shard.substring(shard.indexOf('/') + 1)) : 0;
    }

    private boolean isAlone() {
        return latest.size() == 1 && !(needsAll && missing().findAny().isPresent());
    }

    Entry.End outcome(SearchRecord all) {
        if (isAlone()) {
            return latest.get(0).own().outcome();
        }
        Conclusion worst = Conclusion.worst(Stream.concat(
                        latest.stream().map(one -> one.own().conclusion()),
                        missing().map(shard -> Conclusion.UNKNOWN))
                .toList());
        String in = " in "
                + Formats.count(
                        latest.stream().mapToLong(one -> one.own().episodes()).sum(), "episode") + ".";
        String sentence = switch (worst) {
            case EXPECTED, VIOLATED -> all.verdict().found() + in;
            case FAILED -> "The testbed of a shard failed.";
            case UNKNOWN ->
                missing().findAny().isPresent()
                        ? "Too little was tested: a shard is missing."
                        : "Too little was tested in a shard.";
        };
        return new Entry.End(worst, sentence);
    }

    /** The outcome of each, if there are several. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (!isAlone()) {
            latest.forEach(one -> lines.add("Shard " + one.shard() + " in " + one.directory() + ": "
                    + one.own().sentence()));
            missing().forEach(shard -> lines.add("Shard " + shard + " is missing."));
        } else if (missing().findAny().isPresent()) {
            lines.add("This is the result of shard " + latest.get(0).shard() + " alone.");
        }
        return lines;
    }

    private Stream<String> missing() {
        List<String> present = latest.stream().map(Invocation::shard).toList();
        return present.stream()
                .map(Shards::count)
                .distinct()
                .flatMap(count -> IntStream.rangeClosed(1, count).mapToObj(number -> number + "/" + count))
                .filter(shard -> !present.contains(shard))
                .limit(MOST_MISSING_SHOWN);
    }
}
