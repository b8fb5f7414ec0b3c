package dev.minos.history.internal.format;

import static dev.minos.history.internal.format.MappedResponses.says;

import dev.minos.history.Operation;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.OutcomeRules.Completion;
import dev.minos.history.internal.format.Spellings.Spelling;
import dev.minos.history.internal.rows.Row;
import dev.minos.history.internal.table.Cells;
import dev.minos.history.internal.table.Field;
import dev.minos.history.internal.table.Meanings;
import dev.minos.history.internal.table.Table;
import dev.minos.history.internal.text.BadInput;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives an event the process, type and value that the rules of {@code --field} mean. One thread, one file. */
final class EventMapping {
    private static final int FIRST_NAMED_PROCESS = 1_000_000;

    private final MappedResponses responses;
    private final boolean namesProcess;
    private final boolean namesOutcome;
    private final boolean namesExpected;
    private final boolean namesNew;
    private final Map<String, Long> named = new LinkedHashMap<>();
    private final Map<String, Client> clients = new HashMap<>();
    private boolean hasInvocations;

    /** What is remembered of a process that records events. */
    private static final class Client {
        /** Null unless it has a name in place of a number. */
        @Nullable
        Long number;

        @Nullable
        Spelling function;

        @Nullable
        Object value;
    }

    EventMapping(MappedResponses responses, Set<String> meanings) {
        this.responses = responses;
        namesProcess = meanings.contains("process");
        namesOutcome = meanings.contains("outcome");
        namesExpected = meanings.contains("expected");
        namesNew = meanings.contains("new");
    }

    /** The events of one table. A large file has several, one after another. */
    final class OfTable {
        private final Spellings words;
        private final Meanings<Client> clientOf;
        private final Field processes;
        private final Field functions;
        private final Field types;
        private final Field values;
        private final Field errors;
        /** Each of these is empty unless a rule names it. */
        private final Field outputs;

        private final Field outcomes;
        private final Field replacements;
        private final Field expectations;

        OfTable(Spellings words) {
            this.words = words;
            Table table = words.table;
            clientOf = new Meanings<>(table.cells(), EventMapping.this::client);
            processes = table.field("process");
            functions = table.field("f");
            types = table.field("type");
            values = table.field("value");
            errors = table.field("error");
            Field none = new Field(table.cells());
            outputs = responses.namesOutput() ? table.field("output") : none;
            outcomes = namesOutcome ? table.field("outcome") : none;
            replacements = namesNew ? table.field("new") : none;
            expectations = namesExpected ? table.field("expected") : none;
        }

        void apply(Row event, List<RuleMatcher> matched) {
            int at = event.record();
            Client client = clientOf.of(processes.code(at));
            if (client.number != null) {
                processes.put(at, client.number);
            }
            Spelling open = client.function;
            Spelling name = Cells.isNull(functions.code(at)) ? open : words.of(functions, at);
            if (name == null) {
                return;
            }
            Spelling type = words.of(types, at);
            boolean invokes = type.text().equalsIgnoreCase("invoke") || says(matched, "invoke");
            // A completion may spell the function in another way.
            name = !invokes && open != null && open.function().equals(name.function()) ? open : name;
            client.function = name;
            functions.put(at, name.text().startsWith(":") ? name.text().substring(1) : name.text());
            mapArgument(at, name.function(), invokes, client);
            if (invokes) {
                hasInvocations = true;
                types.put(at, "invoke");
            } else {
                mapResponse(event, name.function(), type, matched);
            }
            outputs.remove(at);
            outcomes.remove(at);
            replacements.remove(at);
        }

        private void mapArgument(int at, String f, boolean invokes, Client client) {
            Object replacement = replacements.get(at);
            if (namesExpected && f.equals(Operation.CAS)) {
                Object value = values.get(at);
                Object expected = expectations.get(at);
                expectations.remove(at);
                if (invokes) {
                    client.value = value;
                    values.put(at, Arrays.asList(expected, replacement == null ? value : replacement));
                } else if (Objects.equals(value, client.value)
                        && !(value instanceof Boolean && (namesNew || expected == null))) {
                    values.put(at, null); // It repeats the new value, and is no result.
                }
            } else if (replacement != null && invokes && values.get(at) == null && !Functions.QUERIES.contains(f)) {
                values.put(at, replacement);
            }
        }

        private void mapResponse(Row event, String f, Spelling type, List<RuleMatcher> matched) {
            int at = event.record();
            if (responses.readsNil(outputs.code(at), f)) {
                responses.noteErased("value", values.get(at));
                values.put(at, null);
            } else if (outputs.has(at) && !(f.equals("txn") && "".equals(outputs.get(at)))) {
                values.take(at, outputs);
            }
            Spelling stated = words.of(outcomes, at);
            boolean isInType = stated.text().isEmpty() && !says(matched, "return");
            Completion completion = MappedResponses.completion(
                    event, f, isInType ? "type" : "outcome", isInType ? type : stated, matched);
            // Before the first invocation, an unknown word may stand for one.
            String decided = hasInvocations ? responses.outcome(completion) : responses.outcomeOrWord(completion);
            String outcome = MappedResponses.settle(completion, decided, words.table, at);
            if (!isInType && !outcome.equals("ok") && errors.get(at) == null) {
                errors.put(at, event.error());
            }
            // An event that nothing marks as a completion is left for the reader to refuse.
            if (!isInType || !type.text().isEmpty() || says(matched, decided)) {
                complete(at, outcome);
                Boolean found = responses.foundByDelete(f, outcome);
                if (found != null) {
                    values.put(at, found);
                }
            }
        }

        private void complete(int at, String outcome) {
            switch (outcome) {
                case "absent" -> {
                    types.put(at, "ok");
                    values.remove(at);
                }
                case Operation.MISMATCH -> {
                    types.put(at, "fail");
                    errors.put(at, outcome);
                }
                default -> types.put(at, outcome);
            }
        }
    }

    private Client client(@Nullable Object process) {
        String name = FieldRule.text(process);
        Client client = clients.get(name);
        if (client == null) {
            client = new Client();
            clients.put(name, client);
            if (namesProcess && !name.chars().allMatch(Character::isDigit)) {
                client.number = (long) FIRST_NAMED_PROCESS + named.size();
                named.put(name, client.number);
            }
        }
        return client;
    }

    void report(Consumer<String> notes) {
        if (!named.isEmpty()) {
            notes.accept("named processes are numbered from " + FIRST_NAMED_PROCESS + ": "
                    + BadInput.brief(String.join(", ", named.keySet())));
        }
    }
}
