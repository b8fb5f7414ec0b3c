package dev.minos.checker.internal.doubt;

import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.OutcomeWords;
import dev.minos.history.internal.rows.Header;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What one field says about each operation of a history.
 *
 * @param name its name in the file if it is unused, and otherwise its meaning for {@code --field}
 * @param words gives the content for an operation; empty if there is none, and null if it is known what it means
 */
record FieldWords(String name, boolean isUnused, IntFunction<@Nullable String> words) {
    /** A field with more different words than this holds no outcomes. */
    static final int MOST_WORDS = 8;

    static final FieldWords FALSE_OUTCOME = new FieldWords("outcome", false, op -> "false");

    /** Returns the fields that the reader did not use, as the invocations have them, or else the completions. */
    static List<FieldWords> ofOperations(History history) {
        return unused(history).stream()
                .map(field -> new FieldWords(field.name(), true, op -> {
                    String word = field.at(history.invokedRecord(op));
                    return word.isEmpty() && history.endedRecord(op) >= 0 ? field.at(history.endedRecord(op)) : word;
                }))
                .toList();
    }

    /**
     * Returns the fields that the reader did not use, as the completions have them. A content counts as empty where an
     * event only repeats its invocation.
     */
    static List<FieldWords> ofResponses(History history) {
        return unused(history).stream()
                .map(field -> new FieldWords(field.name(), true, op -> {
                    int record = history.origin().isOfRows() ? history.invokedRecord(op) : history.endedRecord(op);
                    boolean isOpen = record >= 0 && !history.ground(op).isRuled();
                    String word = isOpen ? field.at(record) : null;
                    int request = history.invokedRecord(op);
                    return word == null || FieldRule.isBoolean(word) || request == record
                            ? word
                            : word.equals(field.at(request)) ? "" : word;
                }))
                .toList();
    }

    private static List<Origin.Field> unused(History history) {
        Origin.File file = history.origin().file();
        return file == null ? List.of() : file.unused();
    }

    String at(int op) {
        String word = words.apply(op);
        return word == null ? "" : word;
    }

    /** Returns a copy of the field in which all contents are one word. */
    FieldWords presence() {
        return new FieldWords(name, isUnused, op -> at(op).isEmpty() ? words.apply(op) : "…");
    }

    /** Returns a copy of the field in which all but the most frequent words are one word. */
    FieldWords withRareWordsMerged(History history) {
        Map<String, Integer> counts = new HashMap<>();
        for (int op = 0; op < history.size(); op++) {
            counts.merge(at(op), 1, Integer::sum);
        }
        List<String> frequent = counts.keySet().stream()
                .sorted(Comparator.comparing(counts::get).reversed())
                .limit(MOST_WORDS)
                .toList();
        return new FieldWords(
                name, isUnused, op -> at(op).isEmpty() || frequent.contains(at(op)) ? words.apply(op) : "…");
    }

    /** Returns whether the word is what Go records for a flag that does not concern an operation. */
    static boolean isUnset(String word) {
        return word.isEmpty() || word.equals("false");
    }

    /** Returns whether the word is one that the formats document for an indeterminate outcome. */
    boolean saysTimeout(int op) {
        return OutcomeWords.of(Header.plain(at(op))) == Outcome.INFO;
    }

    /**
     * Returns the successful operations by their words. The result is empty if there are more than {@code most} words.
     */
    Map<String, BitSet> byWord(History history, int most) {
        Map<String, BitSet> byWord = new LinkedHashMap<>();
        for (int op = 0; op < history.size() && byWord.size() <= most; op++) {
            String word = history.outcome(op) == Outcome.OK ? words.apply(op) : null;
            if (word != null) {
                byWord.computeIfAbsent(word, unused -> new BitSet()).set(op);
            }
        }
        return byWord.size() > most ? Map.of() : byWord;
    }

    /** Returns up to three words of queries that returned data. Such words cannot mean a failure. */
    Set<String> usual(Question question) {
        Set<String> usual = new HashSet<>();
        for (int op = 0; op < question.history.size() && usual.size() < 3; op++) {
            if (!usual.contains(at(op)) && question.evidence().returnsData(op)) {
                usual.add(at(op));
            }
        }
        return usual;
    }

    /**
     * Returns whether the operation may have had any content. Where a successful operation leaves an unused field empty, that
     * is a content like any other.
     */
    boolean isMissing(History history, int op) {
        return at(op).isEmpty() && !(isUnused && history.outcome(op) == Outcome.OK);
    }

    /** Returns whether each process keeps to one content, or each content to one process that never returns to it. */
    boolean followsProcess(History history) {
        Map<Integer, String> contents = new HashMap<>();
        Map<String, Integer> users = new HashMap<>();
        boolean isByProcess = true;
        boolean isByContent = true;
        for (int op = 0; op < history.size() && (isByProcess || isByContent); op++) {
            if (isMissing(history, op)) {
                continue;
            }
            String content = at(op);
            int process = history.process(op);
            String previous = contents.put(process, content);
            Integer user = users.putIfAbsent(content, process);
            isByProcess &= previous == null || previous.equals(content);
            isByContent &= user == null || (user == process && content.equals(previous));
        }
        // If most operations have a process of their own, that says nothing.
        return contents.size() > 1 && (isByContent || (isByProcess && 2 * contents.size() <= history.size() + 1));
    }

    /** Returns how the content changes from each operation to the next. */
    Changes changes(History history) {
        Map<String, Integer> counts = new HashMap<>();
        int changes = 0;
        String previous = null;
        for (int op = 0; op < history.size(); op++) {
            if (!isMissing(history, op)) {
                String content = at(op);
                counts.merge(content, 1, Integer::sum);
                changes += previous == null || content.equals(previous) ? 0 : 1;
                previous = content;
            }
        }
        double all = counts.values().stream().mapToInt(count -> count).sum();
        double byChance = counts.values().stream()
                .mapToDouble(count -> count * (1 - count / all))
                .sum();
        return new Changes(changes >= counts.size(), 3 * changes < byChance);
    }

    /**
     * How the content of a field changes in the course of a history.
     *
     * @param comeBack whether some content comes back after another
     * @param areRare whether there are less than a third as many changes as in a random order
     */
    record Changes(boolean comeBack, boolean areRare) {
        boolean followTime() {
            return !comeBack || areRare;
        }
    }

    /**
     * Returns whether a field that looks like context may be a response to queries. A rare response follows the time
     * or the process too, but circumstances also change for writes, or have more words than "found" and "not found". A
     * write may report whether it found its key too, so a flag that is false is context only if a key outlives that.
     */
    boolean mayRespondToQueries(Question question) {
        HistoryFacts evidence = question.evidence();
        BitSet writes = evidence.where(op -> evidence.role(op) == HistoryFacts.Role.WRITE && words.apply(op) != null);
        BitSet answered = evidence.where(op -> evidence.returnsData(op) && !at(op).isEmpty());
        BitSet denied = HistoryFacts.among(answered, op -> at(op).equals("false"));
        boolean mayBeLoss = !denied.isEmpty() && !evidence.isOutlived(denied);
        return (writes.stream().mapToObj(this::at).distinct().count() < 2 || mayBeLoss)
                && answered.stream().mapToObj(this::at).distinct().count() <= 2;
    }

    /**
     * Returns whether the field describes the circumstances of operations, not their outcomes. A short history cannot
     * show that.
     */
    boolean isContext(Question question, Set<String> usual) {
        History history = question.history;
        if (usual.size() > 2 || history.size() <= MOST_WORDS) {
            return usual.size() > 2;
        }
        // A burst of timeouts follows the time too, but then no read succeeds.
        Changes changes = changes(history);
        return followsProcess(history)
                || (usual.size() == 1 ? changes.areRare() && !question.isViolated() : changes.followTime());
    }
}
