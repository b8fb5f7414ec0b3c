package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** A file that can be read in two ways never gets the wrong verdict, and the option that is printed gives the right one. */
class CheckDoubtsProperties {

    /** An operation of a store that serves one at a time. A write that timed out had no effect. */
    private record Call(int number, String f, String key, String value, boolean timedOut) {
        String row(String cells) {
            return number % 3 + "," + f + "," + cells + "," + (1000 + 10 * number) + "," + (1005 + 10 * number) + ";";
        }

        String written() {
            return f.equals("put") ? value : "";
        }

        String read(String ifAbsent) {
            return !f.equals("get") || timedOut ? "" : value.isEmpty() ? ifAbsent : value;
        }

        String outcome(String ifTimedOut, String otherwise) {
            return timedOut ? ifTimedOut : otherwise;
        }

        String events() {
            String event = "{'process':%d,'type':'%s','f':'%s','key':'%s','value':%s,'time':%d};";
            Function<String, String> json = text -> text.isEmpty() ? "null" : "'" + text + "'";
            return event.formatted(number, "invoke", f, key, json.apply(written()), 1000 + 10 * number)
                    + event.formatted(number, outcome("info", "ok"), f, key, json.apply(read("")), 1005 + 10 * number);
        }
    }

    enum Layout {
        TIMEOUT_AS_RESULT("key,value,result"),
        WORD_FOR_ABSENT("key,value,output,outcome"),
        ERROR_FOR_ABSENT("key,value,error"),
        OTHER_NAME_OF_KEY("account,value,outcome"),
        FLAG_FOR_TIMEOUT("key,value,gave_up"),
        CODE_FOR_REFUSAL("key,value,output");

        private final String columns;

        Layout(String columns) {
            this.columns = columns;
        }

        String text(List<Call> calls) {
            return "client,op," + columns + ",start,end;"
                    + calls.stream()
                            .map(call -> call.row(call.key() + "," + cells(call)))
                            .collect(Collectors.joining());
        }

        private String cells(Call call) {
            return switch (this) {
                case TIMEOUT_AS_RESULT -> call.written() + "," + call.outcome("timeout", call.read(""));
                case WORD_FOR_ABSENT -> call.written() + "," + call.read("NotFound") + "," + call.outcome("info", "ok");
                case ERROR_FOR_ABSENT ->
                    call.value() + "," + call.outcome("timeout", call.value().isEmpty() ? "no such key" : "");
                case OTHER_NAME_OF_KEY -> call.value() + "," + call.outcome("info", "ok");
                case FLAG_FOR_TIMEOUT -> call.value() + "," + call.timedOut();
                case CODE_FOR_REFUSAL ->
                    call.written() + ","
                            + (call.f().equals("put")
                                    ? call.outcome("409", "ok")
                                    : call.outcome("timeout", call.read("")));
            };
        }
    }

    @Property(tries = 60, seed = "137", shrinking = ShrinkingMode.OFF)
    void thePrintedOptionGivesTheRightVerdictOfRows(@ForAll long seed, @ForAll Layout layout, @ForAll boolean loses)
            throws IOException {
        follow(layout.text(calls(new Random(seed), loses)), loses);
    }

    @Property(tries = 10, seed = "137", shrinking = ShrinkingMode.OFF)
    void thePrintedOptionGivesTheRightVerdictOfLogsOutOfOrder(@ForAll long seed, @ForAll boolean loses)
            throws IOException {
        List<Call> calls = calls(new Random(seed), loses);
        calls.add(0, calls.remove(calls.size() - 1));
        follow(calls.stream().map(Call::events).collect(Collectors.joining()), loses);
    }

    @Property(tries = 10, seed = "137", shrinking = ShrinkingMode.OFF)
    void thePrintedOptionGivesTheRightVerdictOfAFileForEachClient(@ForAll long seed, @ForAll boolean loses)
            throws IOException {
        List<Call> calls = calls(new Random(seed), loses);
        Call last = calls.remove(calls.size() - 1);
        Call own = new Call(last.number() + 1, "put", "other", "v", false);
        follow(
                (calls.stream().map(Call::events).collect(Collectors.joining()) + " & " + last.events() + own.events()),
                loses);
    }

    @Property(tries = 20, seed = "137", shrinking = ShrinkingMode.OFF)
    void thePrintedOptionGivesTheRightVerdictOfNamedLocks(@ForAll long seed, @ForAll boolean grantsTwice)
            throws IOException {
        Random random = new Random(seed);
        List<String> names = random.nextBoolean() ? List.of("north", "south") : List.of("70", "80");
        StringBuilder rows = new StringBuilder("client,op,input,start,end;");
        for (int time = 0; time < 100; time += 10) {
            int first = random.nextInt(2);
            String second = names.get(grantsTwice && time == 50 ? first : 1 - first);
            rows.append("1,acquire,%s,%d,%d;".formatted(names.get(first), time, time + 1))
                    .append("2,acquire,%s,%d,%d;".formatted(second, time + 2, time + 3))
                    .append("1,release,%s,%d,%d;".formatted(names.get(first), time + 4, time + 5))
                    .append("2,release,%s,%d,%d;".formatted(second, time + 6, time + 7));
        }
        follow(rows.toString(), grantsTwice);
    }

    /** The last read misses an acknowledged write if the store {@code loses} it. */
    private static List<Call> calls(Random random, boolean loses) {
        List<Call> calls = new ArrayList<>();
        Map<String, String> store = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            String key = i > 37 ? "x" : List.of("x", "y", "z").get(i % 3);
            boolean writes = i == 38 || (i > 2 && i < 6) || (i > 8 && i < 35 && random.nextBoolean());
            boolean timedOut = i > 8 && i < 35 && random.nextInt(4) == 0;
            if (writes && !timedOut) {
                store.put(key, "v" + i);
            }
            String read = timedOut || (loses && i == 39) ? "" : store.getOrDefault(key, "");
            calls.add(new Call(i, writes ? "put" : "get", key, writes ? "v" + i : read, timedOut));
        }
        return calls;
    }

    private static String check(String files, List<String> options) throws IOException {
        Map<String, String> named = new HashMap<>();
        for (String text : files.split(" & ", -1)) {
            named.put("c" + named.size() + ".jsonl", text);
        }
        return ClientFiles.check(named, named.size() == 1 ? "c0.jsonl" : "", options);
    }

    private static void follow(String files, boolean isViolated) throws IOException {
        List<String> options = new ArrayList<>();
        String output = check(files, options);
        for (int round = 0; output.charAt(0) != '0' && output.charAt(0) != '1'; round++) {
            assertTrue(round < 2, files + options + output);
            options = PrintedCommand.followed(options, output, "info");
            output = check(files, options);
        }
        assertEquals(isViolated ? '1' : '0', output.charAt(0), files + options + output);
    }
}
