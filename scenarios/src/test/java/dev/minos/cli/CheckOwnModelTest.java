package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Verdict;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.Recorder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdicts that depend on who interprets an operation: the reader, or the model. */
class CheckOwnModelTest {
    @TempDir
    Path directory;

    /** A whole map, with its own names for the functions. */
    static class Store implements Model<Map<String, Object>> {
        @Override
        public String name() {
            return "store";
        }

        @Override
        public Map<String, Object> initial() {
            return Map.of();
        }

        @Override
        public boolean perKey() {
            return false;
        }

        @Override
        public boolean anonymous() {
            return true;
        }

        @Override
        public boolean verbatim() {
            return true;
        }

        @Override
        public @Nullable Map<String, Object> step(Map<String, Object> state, Operation op) {
            String key = String.valueOf(op.key());
            Map<String, Object> next = new HashMap<>(state);
            Object returns = switch (op.f()) {
                case "get" -> state.getOrDefault(key, op.argument());
                case "put" -> next.put(key, op.argument()) == null ? null : op.result();
                case "contains" -> state.containsKey(key);
                case "size" -> (long) state.size();
                case "cas" -> next.replace(key, op.expected(), op.argument());
                case "clear" -> {
                    next.clear();
                    yield null;
                }
                default -> throw new IllegalArgumentException("no " + op.f());
            };
            return op.outcome() == Outcome.INFO || Objects.equals(returns, op.result()) ? next : null;
        }
    }

    static final class ByKey extends Store {
        @Override
        public boolean perKey() {
            return true;
        }
    }

    /** As the manual of release 0.6.0 had it: standard names, and a cas that returned false has failed. */
    static final class Released implements Model<Object> {
        @Override
        public String name() {
            return "released";
        }

        @Override
        public Object initial() {
            return "none";
        }

        @Override
        public boolean constrains(Operation failed) {
            return failed.refused();
        }

        @Override
        public @Nullable Object step(Object state, Operation op) {
            return switch (op.f()) {
                case "read" -> state.equals(op.result()) ? state : null;
                case "write" -> op.argument();
                case "cas" -> state.equals(op.expected()) == op.refused() ? null : op.refused() ? state : op.argument();
                default -> throw new IllegalArgumentException("no " + op.f());
            };
        }
    }

    /** It takes every unknown function for a read, and the result of a write for the previous value. A cas succeeds. */
    static class Trusting implements Model<Object> {
        @Override
        public String name() {
            return "set";
        }

        @Override
        public Object initial() {
            return "none";
        }

        @Override
        public @Nullable Object step(Object state, Operation op) {
            boolean fits = op.result() == null || state.equals(op.result());
            return switch (op.f()) {
                case "cas" -> state.equals(op.expected()) ? op.argument() : null;
                case "write" -> fits ? op.argument() : null;
                default -> fits ? state : null;
            };
        }
    }

    /** It checks the result of a cas, without saying so. */
    static final class Careful extends Trusting {
        @Override
        public @Nullable Object step(Object state, Operation op) {
            boolean isDeclined = op.f().equals("cas") && Boolean.FALSE.equals(op.result());
            return !isDeclined ? super.step(state, op) : state.equals(op.expected()) ? null : state;
        }
    }

    /** The rows follow one another; each has the cells f, key, value and the one that {@code column} names. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Store     | output | put,a,1,;cas,a,[1 2],false                  | ^1.*cas 1 to 2 -> false
            Store     | output | put,a,1,;cas,a,[3 2],false;get,a,,1         | ^0(?!.*warning)
            Store     | result | put,a,1,;contains,a,,false                  | ^1(?!.*warning)
            Store     | result | put,a,1,;contains,b,,false;size,,,1         | ^0(?!.*warning)(?!.*ignores)
            Store     | result | put,a,1,timeout;contains,a,,false           | ^2.*no write was acknowledged
            Store     | ok     | put,a,1,true;cas,a,[1 2],false              | ^0
            Store     | output | get,a,7,7;put,a,1,;get,a,7,1                | ^0
            Store     | result | get,a,7,;size,,,                            | ^1
            Store     | output | get,a,7,                                    | ^1
            Store     | output | put,a,1,;put,b,1,;size,,,2;clear,,,;get,b,, | ^0
            Store     | output | put,a,1,;clear,,,;get,a,,1                  | ^1
            ByKey     | output | put,a,1,;clear,,,;get,a,,1                  | ^64.*clear.*has no key.*perKey
            Released  | output | Put,a,1,;cas,a,[3 2],false;GET,a,,1         | ^0
            Released  | output | Put,a,1,;cas,a,[1 2],false                  | ^1
            Trusting  | output | put,a,1,;get,a,,1                           | ^0
            Trusting  | output | put,a,1,;put,a,2,;get,a,,1                  | ^1(?!.*warning)
            Trusting  | output | set,a,1,;get,a,,1                           | ^0(?!.*warning)
            Trusting  | output | write,a,1,;set,a,2,;get,a,,2                | ^2.*write and set.*verbatim
            Trusting  | output | put,a,1,;get,a,,1;GET,a,,2                  | ^2.*get and GET.*verbatim
            Trusting  | output | put,a,1,;cas,a,[1 2],false;get,a,,2         | ^1
            Trusting  | output | put,a,1,;cas,a,[5 6],false;get,a,,1         | ^2.*override constrains
            Trusting  | result | get,a,,none;cas,a,[5 6],false               | ^2.*override constrains
            Careful   | output | put,a,1,;cas,a,[1 2],false;get,a,,1         | ^1
            Careful   | result | put,a,1,;cas,a,[5 6],false;get,a,,1         | ^0(?!.*warning)
            kv        | result,error | put,a,1,,;cas,a,[1 2],false,;get,a,1,,;cas,a,[1 3],false,timeout | ^1
            kv        | result,error | put,a,1,,;cas,a,[1 2],false,;get,a,1,,;put,a,3,false,timeout     | ^1
            kv        | result,error | put,a,1,,;cas,a,[2 3],false,;cas,a,[1 3],false,timeout;get,a,3,, | ^0
            kv        | result,error | put,a,1,,;cas,a,[1 2],false,mismatch;get,a,1,,                   | ^1
            kv        | result | put,a,1,true;put,a,2,false;get,a,1,true     | ^0
            kv        | result | put,a,1,;cas,a,[1 2],false;get,a,1,         | ^1
            kv        | result | put,a,1,200;get,a,1,200                     | ^65
            kv        | output | put,a,1,;get,a,1,1;get,a,1,                 | ^1.*found nothing
            mutex     | output | acquire,a,,1;acquire,a,,0                   | ^2.*info=output:0
            mutex     | output | acquire,a,,200;acquire,a,,409;acquire,a,,409 | ^2.*info=output:409
            mutex     | node   | acquire,a,1,n;acquire,a,0,n                 | ^2.*info=value:0
            mutex     | output | acquire,a,,7;acquire,a,,8                   | ^1(?!.*warning)
            """)
    void theModelDecidesWhatAnOperationMeans(String model, String column, String rows, String pattern)
            throws IOException {
        List<String> lines = new ArrayList<>(List.of("start,end,f,key,value," + column));
        for (String row : rows.split(";", -1)) {
            lines.add(2 * lines.size() + "," + (2 * lines.size() + 1) + "," + row);
        }
        Path file = Files.write(directory.resolve("history.csv"), lines);
        String name = Character.isUpperCase(model.charAt(0)) ? getClass().getName() + "$" + model : model;
        StringWriter output = new StringWriter();
        PrintWriter to = new PrintWriter(output);
        String said = Main.execute(to, to, "check", "--model", name, file.toString()) + " " + output;
        if (column.equals("result") && rows.contains("false") && name.contains("$")) {
            Matcher option = Pattern.compile("(?s)65 .*\\nminos check .* --field (\\S+)\\s*")
                    .matcher(said);
            assertTrue(option.matches(), said);
            output.getBuffer().setLength(0);
            said = Main.execute(to, to, "check", "--model", name, "--field", option.group(1), file.toString()) + " "
                    + output;
        }
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(said).find(), said);
    }

    @Test
    void writesThatAllRepeatTheirArgumentReturnNothing() throws IOException {
        Path file = Files.writeString(directory.resolve("history.jsonl"), """
                {"process":0,"type":"invoke","f":"write","value":1}
                {"process":0,"type":"ok","f":"write","value":1}
                """);
        assertInstanceOf(
                Verdict.Linearizable.class,
                Linearizability.check(
                        Histories.read(file), CheckOptions.defaults().withModel(new Trusting())));
    }

    @Test
    void aCasThatReturnedFalseReachesAModelInJava() throws IOException {
        Path file = directory.resolve("history.jsonl");
        History built = History.builder()
                .invoke(1, "put", "a", 1L)
                .ok(1)
                .invokeCas(1, "a", 1L, 2L)
                .ok(1, false)
                .build();
        try (Recorder recorder = Recorder.create(file, () -> 0)) {
            recorder.ok(recorder.invoke(1, "put", "a", 1L, null, null), null, -1, null);
            recorder.ok(recorder.invoke(1, "cas", "a", List.of(1L, 2L), null, null), false, -1, null);
        }
        for (History history : List.of(built, Histories.read(file))) {
            assertTrue(history.refused(1));
            assertInstanceOf(
                    Verdict.Violated.class,
                    Linearizability.check(history, CheckOptions.defaults().withModel(new Store())));
        }
    }
}
