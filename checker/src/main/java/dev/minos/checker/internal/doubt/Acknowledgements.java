package dev.minos.checker.internal.doubt;

import dev.minos.checker.Doubt;
import dev.minos.checker.Validity;
import dev.minos.checker.internal.doubt.HistoryFacts.Role;
import dev.minos.checker.internal.doubt.WordReading.Meaning;
import dev.minos.history.History;
import dev.minos.history.Outcome;
import dev.minos.history.internal.column.Ground;
import dev.minos.history.internal.format.FieldRule;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which words of a field acknowledge an update: those of successful reads, and for each kind of write the one
 * whose writes are read most. A pass is checked again with every other word as a refusal. Instances are for one thread.
 */
final class Acknowledgements {
    /** An unused field may describe the request, so its word is taken for harmless once so many of its writes were read. */
    private static final int READ_ENOUGH = 3;

    private final Question question;
    private final History history;
    private final HistoryFacts evidence;
    private final FieldWords field;
    private final Map<String, BitSet> byWord;
    private final Set<String> usual;

    /** The successful updates with each word, by function. */
    private final Map<Integer, Map<String, BitSet>> updates = new LinkedHashMap<>();

    Acknowledgements(Question question, FieldWords field, Map<String, BitSet> byWord, Set<String> usual) {
        this.question = question;
        this.history = question.history;
        this.evidence = question.evidence();
        this.field = field;
        this.byWord = byWord;
        this.usual = usual;
        byWord.forEach((word, ops) -> ops.stream()
                .filter(op -> evidence.role(op) != Role.QUERY)
                .forEach(op -> updates.computeIfAbsent(history.function(op), first -> new LinkedHashMap<>())
                        .computeIfAbsent(word, first -> new BitSet())
                        .set(op)));
    }

    static @Nullable Doubt ofFields(Question question) {
        for (FieldWords field : FieldWords.ofResponses(question.history)) {
            Map<String, BitSet> byWord = field.byWord(question.history, FieldWords.MOST_WORDS);
            if ((byWord.size() < 2 && !byWord.containsKey("false")) || CounterResults.mayBeResults(question, field)) {
                continue;
            }
            Set<String> usual = field.usual(question);
            boolean isContext = field.isContext(question, usual);
            if (isContext && !field.mayRespondToQueries(question)) {
                continue;
            }
            Acknowledgements words = new Acknowledgements(question, field, byWord, usual);
            Doubt doubt = isContext || byWord.size() < 2 || usual.size() > 1 ? null : words.refusal(Doubt.Kind.FIELDS);
            doubt = doubt == null ? words.ofEchoes() : doubt;
            if (doubt != null) {
                return doubt;
            }
        }
        return null;
    }

    /**
     * Returns a doubt if a word of queries that show data may mean that nothing was found. A query that found nothing
     * may still show a value, such as the one that its client expected. So data vouches only for the word of most
     * queries, one beside a stated outcome, and one that a key outlives. A flag that is false needs the majority, and a
     * second query.
     */
    private @Nullable Doubt ofEchoes() {
        // A zero counts here, because it may have been written, and many clients show it for an absent key.
        BitSet withData = evidence.where(op ->
                history.outcome(op) == Outcome.OK && evidence.role(op) == Role.QUERY && !evidence.findsNothing(op));
        for (Map.Entry<String, BitSet> entry : byWord.entrySet()) {
            String word = entry.getKey();
            BitSet ops = HistoryFacts.among(entry.getValue(), withData::get);
            boolean isOfMost = 2 * ops.cardinality() > withData.cardinality();
            boolean isStated = ops.stream().allMatch(op -> history.ground(op) != Ground.ASSUMED);
            boolean isVouched = word.equals("false")
                    ? isOfMost && ops.cardinality() > 1
                    : isOfMost || word.isEmpty() || isStated || evidence.isOutlived(ops);
            Doubt doubt = isVouched || ops.isEmpty()
                    ? null
                    : new WordReading(question, field, ops, Meaning.ABSENT).ofPass(Doubt.Kind.FIELDS, Meaning.OK);
            if (doubt != null) {
                return doubt;
            }
        }
        return null;
    }

    /** Returns whether the word is the one that acknowledges some kind of write. */
    boolean isOfWrites(String word) {
        return updates.values().stream()
                .anyMatch(words -> role(words) == Role.WRITE && best(words).equals(word));
    }

    private Role role(Map<String, BitSet> words) {
        return evidence.role(words.values().iterator().next().nextSetBit(0));
    }

    private String best(Map<String, BitSet> words) {
        Comparator<Map.Entry<String, BitSet>> order = Comparator.comparing(word -> usual.contains(word.getKey()));
        return words.entrySet().stream()
                .max(order.thenComparingDouble(word ->
                                (double) read(word.getValue()) / word.getValue().cardinality())
                        .thenComparingInt(word -> word.getValue().cardinality()))
                .orElseThrow()
                .getKey();
    }

    private long read(BitSet ops) {
        return ops.stream().filter(evidence::isRead).count();
    }

    @Nullable
    Doubt refusal(Doubt.Kind kind) {
        for (Map<String, BitSet> words : updates.values()) {
            Doubt doubt = role(words) == Role.WRITE ? ofWrites(kind, words) : ofResponses(kind, words);
            if (doubt != null) {
                return doubt;
            }
        }
        return null;
    }

    private @Nullable Doubt ofWrites(Doubt.Kind kind, Map<String, BitSet> words) {
        if (words.size() == 2 && words.keySet().stream().anyMatch(word -> marksCreation(word, words))) {
            return null;
        }
        for (Map.Entry<String, BitSet> word : words.entrySet()) {
            BitSet ops = word.getValue();
            // A single write shows too little to tell which of several words is the acknowledgement.
            boolean isBest = word.getKey().equals(best(words))
                    && !(words.containsKey("") && !field.isUnused())
                    && (words.size() == 1 || ops.cardinality() > 1);
            // A stated ok may only say that a response came, if a flag that holds for successful reads is false.
            boolean isDenied = word.getKey().equals("false") && usual.contains("true");
            boolean isHarmless = field.isUnused()
                    ? isBest
                            || usual.contains(word.getKey())
                            || read(ops) >= READ_ENOUGH
                            || (history.ground(ops.nextSetBit(0)) != Ground.ASSUMED && !isDenied)
                    : word.getKey().isEmpty() || (isBest && !word.getKey().equals("false"));
            Doubt doubt =
                    isHarmless ? null : new WordReading(question, field, ops, Meaning.FAIL).ofPass(kind, Meaning.OK);
            if (doubt != null) {
                return doubt;
            }
        }
        return null;
    }

    /** Returns whether each key has the word once, like 201, and at most once more for each delete. */
    private boolean marksCreation(String word, Map<String, BitSet> words) {
        Map<Integer, int[]> byKey = new HashMap<>();
        BitSet marked = words.getOrDefault(word, new BitSet());
        for (int op = 0; op < history.size(); op++) {
            // Each key has the count of the word, and the least and greatest count that fit.
            int[] counts = byKey.computeIfAbsent(history.key(op), first -> new int[] {0, 1, 1});
            counts[0] += marked.get(op) ? 1 : 0;
            counts[1] = history.outcome(op) == Outcome.INFO || evidence.role(op) == Role.CAS ? 0 : counts[1];
            counts[2] += evidence.role(op) == Role.DELETE ? 1 : 0;
        }
        List<Integer> writes =
                words.values().stream().flatMapToInt(BitSet::stream).boxed().toList();
        return !word.isEmpty()
                && writes.size() > marked.cardinality() + 1
                && writes.stream()
                        .map(op -> byKey.getOrDefault(history.key(op), new int[3]))
                        .allMatch(counts -> counts[1] <= counts[0] && counts[0] <= counts[2]);
    }

    /**
     * Returns a doubt if a word of a cas or a delete may be a response that reverses the pass. A cas or a delete may
     * report what it found. Of two words of a delete, it is enough that one fits absent keys.
     */
    private @Nullable Doubt ofResponses(Doubt.Kind kind, Map<String, BitSet> words) {
        boolean isOfCas = role(words) == Role.CAS;
        Doubt rarest = null;
        int fewest = Integer.MAX_VALUE;
        for (Map.Entry<String, BitSet> word : words.entrySet()) {
            WordReading reading =
                    new WordReading(question, field, word.getValue(), isOfCas ? Meaning.MISMATCH : Meaning.ABSENT);
            if (acknowledges(word.getKey(), reading, words)) {
                continue;
            }
            Doubt doubt = reading.ofPass(kind, Meaning.OK);
            if (doubt == null && isOfCas && isOfDeletes(word.getKey())) {
                // An indeterminate write may explain a mismatch, but not an absent key.
                BitSet all = Objects.requireNonNull(byWord.get(word.getKey()));
                doubt = new WordReading(question, field, all, Meaning.ABSENT).ofPass(kind, Meaning.OK);
            }
            if (doubt == null && !isOfCas && words.size() == 2) {
                return null;
            } else if (doubt != null && word.getValue().cardinality() <= fewest) {
                rarest = doubt;
                fewest = word.getValue().cardinality();
            }
        }
        return rarest;
    }

    /** A flag that is false, or empty, may mean something else for each function. */
    private boolean isOfDeletes(String word) {
        return !FieldWords.isUnset(word)
                && updates.values().stream().anyMatch(words -> role(words) == Role.DELETE && words.containsKey(word));
    }

    private boolean acknowledges(String word, WordReading reading, Map<String, BitSet> words) {
        boolean isFlag = words.containsKey("true") || words.containsKey("false");
        boolean isShared =
                updates.values().stream().anyMatch(other -> role(other) == Role.WRITE && other.containsKey(word));
        // A field that the stated successes mostly lack, such as a count of retries, reports no response.
        if (field.isUnused()
                && !isFlag
                && words.containsKey("")
                && history.ground(reading.ops().nextSetBit(0)) == Ground.STATED) {
            return true;
        } else if (word.isEmpty() && !isFlag) {
            return true;
        } else if (words.size() > 1) {
            // Go records false for a flag that does not concern a read, so only its true says something.
            return isFlag ? word.equals("true") && usual.contains(word) : usual.contains(word) || isShared;
        }
        // A single operation does not show that a result is constant.
        boolean isConstant = isFlag || reading.ops().cardinality() > 1;
        return usual.contains(word)
                || isShared
                || (isConstant
                        && FieldRule.isTrue(word)
                        && reading.as(Meaning.FAIL).check().validity() == Validity.INVALID);
    }
}
