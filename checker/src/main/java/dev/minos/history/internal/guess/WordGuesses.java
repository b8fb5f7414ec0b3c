package dev.minos.history.internal.guess;

import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.convention.Meaning;
import dev.minos.history.internal.convention.UsualNames;
import dev.minos.history.internal.format.FieldRule;
import dev.minos.history.internal.format.JepsenEvents;
import dev.minos.history.internal.format.OutcomeWords;
import dev.minos.history.internal.rows.Header;
import dev.minos.history.internal.rows.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the fields, functions and outcome words of a whole file, and proposes a meaning for each word. A proposal makes no
 * operation more definite than the file does: a word of writes is {@code info} unless it says more, and a word that may be a
 * response, the acknowledgement or the refusal of a write that was read is a gap. Instances are for one thread.
 */
final class WordGuesses {
    /** A field with more words than this is not counted further. */
    private static final int MOST_WORDS = 40;

    private static final String COMPLETIONS = "(?i)ret(urn.*)?|res(p.*|ult)?|rep(l.*)?|end|done|comp(let.*)?|fin.*";

    /** The functions of the invariants, which rules cannot name. */
    private static final String OTHER_FUNCTIONS = "broadcast|send|poll|assign|subscribe|echo";

    /**
     * A word with its count and its meaning.
     *
     * @param isProposed whether the meaning needs a rule that the user has not given
     */
    record Word(String field, String text, int count, String meaning, boolean isProposed) {
        String rule() {
            return meaning + "=" + field + (text.equals("true") ? "" : ":" + text);
        }
    }

    /** The operations that have one word. */
    private static final class Uses {
        final Map<String, Integer> byFunction = new HashMap<>();
        final Set<String> values = new HashSet<>();
        int count;
        int queries;
        int withData;

        boolean isOnlyOfCas() {
            return byFunction.keySet().equals(Set.of(Operation.CAS));
        }

        boolean hasWrites() {
            return byFunction.keySet().stream()
                    .anyMatch(f -> !Functions.isQuery(f) && !f.matches("cas|delete|remove|contains"));
        }
    }

    final Map<String, Integer> fieldCounts = new LinkedHashMap<>();
    private final Assignment fields;
    private final List<FieldRule> given;
    private final Map<String, Map<String, Uses>> words = new LinkedHashMap<>();
    private final Set<String> results = new HashSet<>();
    private boolean hasSteps;

    /** How often reads return an empty text or 0, as Go and C++ do for an absent key, and which of the two are written. */
    private final Map<String, Integer> readZeros = new TreeMap<>();

    private final Set<String> writtenZeros = new HashSet<>();

    WordGuesses(FieldSample sample, Assignment fields, List<FieldRule> given) {
        this.fields = fields;
        this.given = given;
        Map<String, Map<String, String>> open = new HashMap<>();
        sample.all().forEach(record -> {
            record.forEach((field, text) -> fieldCounts.merge(field, text.isEmpty() ? 0 : 1, Integer::sum));
            String process = text(record, "process");
            Map<String, String> invocation = fields.isInvocation(record) ? null : open.remove(process);
            Map<String, String> request = invocation == null ? record : invocation;
            hasSteps |= text(record, "value").matches("(?s)\\[\\W*\\[.*");
            countZero(record, function(request));
            if (invocation == null) {
                count(fields.field("f"), text(record, "f"), request, record);
            }
            if (fields.isInvocation(record)) {
                open.put(process, record);
                count(fields.field("type"), text(record, "type"), Map.of(), record);
            } else {
                countResponse(request, record);
            }
        });
    }

    private void countZero(Map<String, String> record, String f) {
        String text = record.get(f.equals(Operation.READ) ? fields.resultField() : fields.field("value"));
        if (text == null || !text.matches("0?")) {
            return;
        } else if (f.equals(Operation.READ) && !fields.isInvocation(record)) {
            readZeros.merge(text, 1, Integer::sum);
        } else if (f.matches("write|cas") && (fields.isInvocation(record) || !fields.isOfEvents())) {
            writtenZeros.add(text);
        }
    }

    private String text(Map<String, String> record, String meaning) {
        return record.getOrDefault(fields.field(meaning), "");
    }

    private String function(Map<String, String> request) {
        return fields.function(text(request, "f"));
    }

    private void countResponse(Map<String, String> request, Map<String, String> response) {
        response.forEach((field, text) -> {
            if (!text.isEmpty() && !field.equals(fields.field("f"))) {
                count(field, text, request, response);
            }
        });
        if (fields.knows("outcome") && text(response, "outcome").isEmpty()) {
            count(fields.field("outcome"), "", request, response);
        }
        if (Functions.isQuery(function(request))) {
            results.add(response.getOrDefault(fields.resultField(), ""));
        }
    }

    private void count(String field, String text, Map<String, String> request, Map<String, String> record) {
        Map<String, Uses> ofField = words.computeIfAbsent(field, first -> new LinkedHashMap<>());
        Uses uses =
                ofField.size() > MOST_WORDS ? ofField.get(text) : ofField.computeIfAbsent(text, first -> new Uses());
        if (uses != null) {
            String f = function(request);
            if (!Functions.isQuery(f) && !text(request, "value").isEmpty() && uses.values.size() < FieldSample.FIRST) {
                uses.values.add(text(request, "value"));
            }
            uses.count++;
            uses.byFunction.merge(f, 1, Integer::sum);
            uses.queries += Functions.isQuery(f) ? 1 : 0;
            uses.withData += Functions.isQuery(f) && FieldRule.isSet(record.get(fields.resultField())) ? 1 : 0;
        }
    }

    private Map<String, Uses> of(String field) {
        return words.getOrDefault(field, Map.of());
    }

    /** Returns the functions. Those of a log, of transactions and of a model of the user's own may have any name. */
    List<Word> functions(boolean isForOwnModel) {
        String field = fields.field("f");
        List<String> all = of(field).keySet().stream().map(fields::function).toList();
        boolean takesAnyName = isForOwnModel || hasSteps;
        List<Word> functions = new ArrayList<>();
        of(field).forEach((word, uses) -> {
            String own = UsualNames.among(Functions.standard(word), all);
            String meant = fields.function(word);
            if (stated(field, word) != null) {
                functions.add(new Word(field, word, uses.count, String.valueOf(stated(field, word)), false));
            } else if (takesAnyName || own.matches(OTHER_FUNCTIONS)) {
                functions.add(new Word(field, word, uses.count, word, false));
            } else if (Functions.KNOWN.contains(own)
                    && (!Functions.isKnown(word) || meant.equals(Functions.standard(word)))) {
                // The rules of outcomes see a function by itself, so they need to be told what it means beside the
                // others.
                functions.add(
                        new Word(field, word, uses.count, own, own.equals(Operation.DELETE) && !own.equals(meant)));
            } else {
                functions.add(new Word(
                        field, word, uses.count, Functions.KNOWN.contains(meant) ? meant : FieldRule.GAP, true));
            }
        });
        return functions;
    }

    /** Returns the words of the types and the outcomes, and those of other fields that say how an operation ended. */
    List<Word> outcomes() {
        List<Word> outcomes = new ArrayList<>();
        for (String field : words.keySet()) {
            of(field).forEach((word, uses) -> {
                String stated = stated(field, word);
                Word found =
                        stated == null ? guessed(field, word, uses) : new Word(field, word, uses.count, stated, false);
                if (found != null && !field.equals(fields.field("f"))) {
                    outcomes.add(found);
                }
            });
        }
        String results = fields.resultField();
        boolean isOfRegisters =
                of(fields.field("f")).keySet().stream().map(fields::function).allMatch(Functions.ON_ONE_KEY::contains);
        readZeros.forEach((zero, count) -> {
            if (isOfRegisters && !writtenZeros.contains(zero) && stated(results, zero) == null) {
                outcomes.add(new Word(results, zero, count, "absent", true));
            }
        });
        return outcomes;
    }

    private @Nullable String stated(String field, String word) {
        String renamed = fields.meanings().getOrDefault(field, field);
        return given.stream()
                .filter(rule -> rule.field().equals(field) || rule.field().equals(renamed))
                .filter(rule -> !rule.renames() && rule.holds(word))
                .map(FieldRule::meaning)
                .findFirst()
                .orElse(null);
    }

    private @Nullable Word guessed(String field, String word, Uses uses) {
        String meaning = fields.meanings().getOrDefault(field, "");
        Outcome known = OutcomeWords.of(Header.plain(word));
        if (meaning.equals("type")) {
            return type(field, word, uses);
        } else if (meaning.equals("outcome") && (known != null || word.isEmpty())) {
            return knownOutcome(field, word, uses, known);
        } else if (meaning.equals("outcome")) {
            return new Word(field, word, uses.count, proposed(field, word, uses), true);
        }
        Meaning usual = UsualNames.meaning(field, word);
        boolean isFlag = meaning.isEmpty()
                && word.matches("true|false")
                && given.stream().noneMatch(rule -> rule.field().equals(field));
        boolean isAbsence = usual == Meaning.ABSENT && (isFlag ? uses.queries > 0 : !uses.hasWrites());
        if (isAbsence && (isFlag || meaning.matches("error|output"))) {
            return new Word(field, word, uses.count, "absent", true);
        } else if (usual == Meaning.INFO && (isFlag || (meaning.equals("output") && known != null))) {
            return new Word(field, word, uses.count, "info", true);
        }
        if (isFlag && word.equals("false") && field.matches("(?i).*(swapped|won|succeeded|applied)")) {
            return uses.isOnlyOfCas() ? new Word(field, word, uses.count, "mismatch", true) : null;
        }
        // A flag of success is false after a timeout too.
        boolean explainsFlag =
                meaning.equals("error") && of(fields.field("outcome")).containsKey("false") && Row.isError(word);
        return explainsFlag && uses.count > uses.queries ? new Word(field, word, uses.count, "info", true) : null;
    }

    private Word type(String field, String word, Uses uses) {
        if (fields.isInvocation(Map.of(field, word))) {
            return new Word(field, word, uses.count, "invoke", false);
        } else if (JepsenEvents.isType(Header.plain(word))) {
            return new Word(field, word, uses.count, Header.plain(word), false);
        }
        return new Word(
                field, word, uses.count, word.matches(COMPLETIONS) ? "return" : proposed(field, word, uses), true);
    }

    private @Nullable Word knownOutcome(String field, String word, Uses uses, @Nullable Outcome known) {
        boolean mayBeRefusal = uses.byFunction.keySet().stream().anyMatch(f -> f.matches("cas|acquire|release"));
        boolean isUnexplained = !mayBeRefusal && !fields.knows("error") && uses.hasWrites();
        if (word.equals("false") && isUnexplained) {
            return new Word(field, word, uses.count, isRead(uses) ? FieldRule.GAP : "info", true);
        } else if (known != null) {
            return new Word(field, word, uses.count, known.name().toLowerCase(Locale.ROOT), false);
        }
        // Where a field of codes has none, there was no response.
        boolean hasCodes = Header.columnOf(field) == null && uses.withData == 0 && !isCommonest(field, uses);
        return hasCodes ? new Word(field, word, uses.count, "info", true) : null;
    }

    private String proposed(String field, String word, Uses uses) {
        Meaning usual = UsualNames.meaning(field, word);
        boolean mayBeMismatch = usual == Meaning.FAIL && uses.isOnlyOfCas();
        if (mayBeMismatch || (usual == Meaning.ABSENT && uses.hasWrites())) {
            return FieldRule.GAP;
        } else if (usual != null) {
            return usual.name().toLowerCase(Locale.ROOT);
        } else if (uses.withData > 0 && 2 * uses.withData >= uses.queries) {
            return "ok";
        }
        return uses.hasWrites() && !isRead(uses) && !mayAcknowledge(field, uses) ? "info" : FieldRule.GAP;
    }

    /** Returns whether the value of a write with the word is read, so that the verdict depends on fail or info. */
    private boolean isRead(Uses uses) {
        return !Collections.disjoint(uses.values, results);
    }

    /** Returns whether some function has this word, and no word that is known to acknowledge it. */
    private boolean mayAcknowledge(String field, Uses uses) {
        return uses.byFunction.keySet().stream()
                .anyMatch(f -> of(field).entrySet().stream()
                        .filter(other -> other.getValue().byFunction.containsKey(f))
                        .noneMatch(other -> other.getValue().withData > 0
                                || UsualNames.meaning(field, other.getKey()) == Meaning.OK
                                || other.getKey().matches(COMPLETIONS)));
    }

    private boolean isCommonest(String field, Uses uses) {
        return of(field).values().stream().allMatch(other -> other.count <= uses.count);
    }
}
