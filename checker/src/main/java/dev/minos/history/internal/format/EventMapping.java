package dev.minos.history.internal.format;

import static dev.minos.history.internal.format.MappedResponses.says;

import dev.minos.history.Operation;
import dev.minos.history.internal.convention.Functions;
import dev.minos.history.internal.format.OutcomeRules.Completion;
import dev.minos.history.internal.rows.Fields;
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
    private final Map<String, Long> processes = new LinkedHashMap<>();

    /** By the name of a process, and by each number that has such a name. */
    private final Map<Object, Client> clients = new HashMap<>();

    private boolean hasInvocations;

    /** What is remembered of a process that records events. */
    private static final class Client {
        /** Null unless it has a name in place of a number. */
        @Nullable
        Long number;

        @Nullable
        String function;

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

    void apply(long line, Fields event, List<RuleMatcher> matched) {
        Client client = client(event.get("process"));
        if (client.number != null) {
            event.put("process", client.number);
        }
        String open = client.function;
        Object written = event.get("f");
        String name = written == null ? open : FieldRule.text(written);
        if (name == null) {
            return;
        }
        String f = Functions.standard(name);
        String type = FieldRule.text(event.get("type"));
        boolean invokes = type.equalsIgnoreCase("invoke") || says(matched, "invoke");
        // A completion may spell the function in another way.
        name = !invokes && open != null && Functions.standard(open).equals(f) ? open : name;
        client.function = name;
        event.put("f", name.startsWith(":") ? name.substring(1) : name);
        boolean readsNil = responses.readsNil(event, f);
        boolean hasOutput = responses.namesOutput() && event.containsKey("output");
        Object output = hasOutput ? event.remove("output") : null;
        Object stated = namesOutcome ? event.remove("outcome") : null;
        Object replacement = namesNew ? event.remove("new") : null;
        Object value = event.get("value");
        if (f.equals(Operation.CAS) && namesExpected) {
            Object expected = event.remove("expected");
            if (invokes) {
                client.value = value;
                event.put("value", Arrays.asList(expected, replacement == null ? value : replacement));
            } else if (Objects.equals(value, client.value)
                    && !(value instanceof Boolean && (namesNew || expected == null))) {
                event.put("value", null); // It repeats the new value, and is no result.
            }
        } else if (value == null && replacement != null && invokes && !Functions.QUERIES.contains(f)) {
            event.put("value", replacement);
        }
        if (invokes) {
            hasInvocations = true;
            event.put("type", "invoke");
            return;
        }
        if (readsNil) {
            responses.noteErased("value", event.put("value", null));
        } else if (hasOutput && !("".equals(output) && f.equals("txn"))) {
            event.put("value", output);
        }
        boolean isInType = FieldRule.text(stated).isEmpty() && !says(matched, "return");
        Completion completion = MappedResponses.completion(
                line, f, event, isInType ? "type" : "outcome", isInType ? type : stated, matched);
        // Before the first invocation, an unknown word may stand for one.
        String outcome = hasInvocations ? responses.outcome(completion) : responses.outcomeOrWord(completion);
        if (!isInType && !outcome.equals("ok")) {
            event.putIfAbsent("error", MappedResponses.error(event));
        }
        // An event that nothing marks as a completion is left for the reader to refuse.
        if (!isInType || !type.isEmpty() || says(matched, outcome)) {
            complete(event, outcome);
            Boolean found = responses.foundByDelete(f, outcome);
            if (found != null) {
                event.put("value", found);
            }
        }
    }

    private Client client(@Nullable Object process) {
        Client client = clients.get(process instanceof Long ? process : FieldRule.text(process));
        if (client == null) {
            String name = FieldRule.text(process);
            client = clients.computeIfAbsent(name, unused -> new Client());
            if (namesProcess && !name.chars().allMatch(Character::isDigit)) {
                processes.putIfAbsent(name, (long) FIRST_NAMED_PROCESS + processes.size());
                client.number = processes.get(name);
            }
            clients.put(process instanceof Long ? process : name, client);
        }
        return client;
    }

    private static void complete(Fields event, String outcome) {
        switch (outcome) {
            case "absent" -> {
                event.put("type", "ok");
                event.remove("value");
            }
            case Operation.MISMATCH -> event.putAll(Map.of("type", "fail", "error", outcome));
            default -> event.put("type", outcome);
        }
    }

    void report(Consumer<String> notes) {
        if (!processes.isEmpty()) {
            notes.accept("named processes are numbered from " + FIRST_NAMED_PROCESS + ": "
                    + BadInput.brief(String.join(", ", processes.keySet())));
        }
    }
}
