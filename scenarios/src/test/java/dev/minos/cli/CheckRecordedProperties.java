package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Model;
import dev.minos.history.Operation;
import dev.minos.history.Values;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.jspecify.annotations.Nullable;

/** Readers record, and models interpret: neither what a model gets nor the verdict depends on the layout of a file. */
class CheckRecordedProperties {
    private static final String RULES = "process=who,f=verb,key=name,value=arg,output=reply,expected=from,new=to";

    /** The key, the input and the output are JSON. The input of a cas or a replace is a pair. */
    private record Call(int process, String f, String key, String input, String output, String outcome, int start) {
        int end() {
            return start + 3;
        }

        Call with(String otherF, String otherOutput) {
            return new Call(process, otherF, key, input, otherOutput, outcome, start);
        }

        /** The fields arg, from and to. An update has its value in the last. */
        List<String> inputs() {
            if (f.matches("cas|replace")) {
                return List.of("null", input.substring(1, 2), input.substring(3, 4));
            }
            return f.matches("read|get") ? List.of(input, "null", "null") : List.of("null", "null", input);
        }
    }

    /** The arguments of a line are process, type or outcome, f, key, value, output, start, end, arg, from, to, and arg or output. */
    private enum Layout {
        JSONL("", "{'process':%d,'type':'%s','f':'%s','key':%s,'value':%s}"),
        ARRAY("[", JSONL.line + ","),
        OWN_EVENTS("", "{'who':%d,'type':'%s','verb':'%s','name':%s,'reply':%6$s,'arg':%9$s,'from':%10$s,'to':%11$s}"),
        OWN_VALUES("", "{'who':%d,'type':'%s','verb':'%s','name':%s,'arg':%12$s,'from':%10$s,'to':%11$s}"),
        EDN("", "{:process %d :type :%s :key %4$s :f :%3$s :value %5$s}"),
        PORCUPINE("", "{:process %d :type :%s :f :%s :key %s :value %s}"),
        TEXT("", "%d\t:%s\t:%s\t%5$s"),
        LOG("", "INFO  jepsen.util - " + TEXT.line),
        JSON_ROWS("", "{'client':%d,'status':'%s','op':'%s','key':%s,'input':%s,'output':%s,'call':%d,'return':%d}"),
        CSV("client;status;op;key;input;output;call;return\n", "%d;%s;%s;%s;%s;%s;%d;%d"),
        CSV_RESULT("client;op;key;input;result;call;return\n", "%d;%3$s;%4$s;%5$s;%6$s;%7$d;%8$d"),
        OWN_CSV(
                "Run 7, on three nodes\n\nwho;status;verb;name;reply;t0;t1;arg;from;to\n",
                "%d;%s;%s;%s;%6$s;%7$d;%8$d;%9$s;%10$s;%11$s");

        private final String head;
        private final String line;

        Layout(String head, String line) {
            this.head = head;
            this.line = line;
        }

        boolean isCsv() {
            return name().contains("CSV");
        }

        List<String> options() {
            return switch (this) {
                case OWN_EVENTS -> List.of("--field", RULES);
                case OWN_VALUES -> List.of("--field", RULES.replace("output=reply,", ""));
                case OWN_CSV -> List.of("--field", RULES + ",start=t0,end=t1");
                case PORCUPINE -> List.of("--format", "porcupine-kv");
                default -> List.of();
            };
        }

        String text(List<Call> calls) {
            Map<Integer, String> lines = new TreeMap<>();
            for (Call call : calls) {
                if (isCsv() || this == JSON_ROWS) {
                    lines.put(call.start(), line(call, call.outcome(), call.input(), call.output()));
                } else {
                    // A call that starts when another ends is the next of the same process.
                    lines.put(2 * call.start() + 1, line(call, "invoke", call.input(), "null"));
                    lines.put(2 * call.end(), line(call, call.outcome(), call.output(), call.output()));
                }
            }
            String text = head + String.join("\n", lines.values()).replace('\'', '"') + (this == ARRAY ? "]" : "\n");
            boolean isEdn = Set.of(EDN, PORCUPINE, TEXT, LOG).contains(this);
            return isEdn ? text.replace("null", "nil") : isCsv() ? text.replace("null", "") : text;
        }

        private String line(Call call, String type, String value, String output) {
            // Spreadsheets and Python spell the booleans in their own ways. What a read returns may be an appended
            // text.
            String spelled = isCsv() && !call.f().matches("read|get")
                    ? output.replace("true", "TRUE").replace("false", "False")
                    : output;
            List<Object> cells = new ArrayList<>(
                    List.of(call.process(), type, call.f(), call.key(), value, spelled, call.start(), call.end()));
            cells.addAll(call.inputs());
            cells.add(type.equals("invoke") ? call.inputs().get(0) : output);
            return line.formatted(cells.toArray());
        }

        /** The calls as a model gets them that is not verbatim. It is also asked about the opposite of a false cas. */
        List<Call> conventional(List<Call> calls) {
            boolean writesEcho = !isCsv()
                    && this != JSON_ROWS
                    && calls.stream()
                            .filter(call -> call.f().matches("Put|write"))
                            .allMatch(call -> call.output().equals(call.input()));
            List<Call> given = new ArrayList<>();
            for (Call call : calls) {
                String f = Map.of("get", "read", "Put", "write", "putIfAbsent", "putifabsent")
                        .getOrDefault(call.f(), call.f());
                given.add(call.with(f, writesEcho && f.equals("write") ? "null" : call.output()));
                if (f.equals("cas") && call.output().equals("false")) {
                    given.add(call.with(f, "true"));
                }
            }
            return given;
        }

        /** The call as far as this layout can say it. */
        String written(Call call) {
            return String.join(
                    " ",
                    String.valueOf(call.process()),
                    call.f(),
                    this == TEXT || this == LOG ? "null" : call.key(),
                    call.input(),
                    isCsv() && call.output().equals("''") ? "null" : call.output(),
                    "OK");
        }
    }

    /** It accepts everything, and keeps what it was given. Its state is the last result. */
    static class Listener implements Model<String> {
        static final Set<String> HEARD = new ConcurrentSkipListSet<>();

        @Override
        public String name() {
            return "listener";
        }

        @Override
        public String initial() {
            return "";
        }

        @Override
        public boolean perKey() {
            return false;
        }

        @Override
        public String step(String state, Operation op) {
            Object input = op.expected() == null ? op.argument() : Arrays.asList(op.expected(), op.argument());
            HEARD.add(String.join(
                    " ",
                    String.valueOf(op.process()),
                    op.f(),
                    json(op.key()),
                    json(input),
                    json(op.result()),
                    op.outcome().name()));
            return json(op.result());
        }

        private static String json(@Nullable Object value) {
            return value instanceof List<?> list
                    ? list.toString().replace(" ", "")
                    : value == null ? "null" : Values.text(value).replace('"', '\'');
        }
    }

    static final class VerbatimListener extends Listener {
        @Override
        public boolean verbatim() {
            return true;
        }
    }

    private static String any(Random random, String words) {
        String[] choices = words.split(" ", -1);
        return choices[random.nextInt(choices.length)];
    }

    @Property(tries = 40, shrinking = ShrinkingMode.OFF)
    void aModelGetsExactlyWhatWasWritten(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<Call> calls = new ArrayList<>();
        boolean onlyFlags = random.nextInt(3) == 0;
        boolean writesEcho = random.nextInt(3) == 0;
        for (int i = 0, size = 1 + random.nextInt(6); i < size; i++) {
            String f = any(random, "get read Put write cas cas append contains clear acquire putIfAbsent replace");
            String input = any(random, f.matches("cas|replace") ? "[1,2] [2,2]" : "null 1 'x' false");
            String output = any(random, onlyFlags ? "true false null" : "null true false '' 0 'y' [0,3] " + input);
            output = writesEcho && f.matches("Put|write") ? input : output;
            calls.add(new Call(i, f, any(random, "'a' 'b' null"), input, output, "ok", 2 * i));
        }
        for (Layout layout : Layout.values()) {
            assertHears(VerbatimListener.class, layout, calls, calls);
            assertHears(Listener.class, layout, calls, layout.conventional(calls));
        }
    }

    private static void assertHears(Class<?> model, Layout layout, List<Call> calls, List<Call> expected)
            throws IOException {
        Listener.HEARD.clear();
        List<String> options = new ArrayList<>(List.of("--ignore-doubt", "fields,failed-operations,nothing-observed"));
        if (layout == Layout.CSV_RESULT
                && calls.stream().anyMatch(call -> call.output().equals("false"))) {
            options.addAll(List.of("--field", "output=result"));
        }
        String said = check(layout, calls, model.getName(), options.toArray(String[]::new));
        assertTrue(said.startsWith("0"), said);
        assertEquals(new TreeSet<>(expected.stream().map(layout::written).toList()), Listener.HEARD, said);
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void rowsAndEventsGiveTheSameVerdict(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        String model = any(random, "kv kv kv-append mutex");
        List<Call> calls = calls(random, model);
        String expected = check(Layout.JSONL, calls, model);
        for (Layout layout : List.of(
                Layout.ARRAY, Layout.OWN_EVENTS, Layout.OWN_VALUES, Layout.JSON_ROWS, Layout.CSV, Layout.OWN_CSV)) {
            String said = check(layout, calls, model);
            assertEquals(expected.lines().findFirst(), said.lines().findFirst(), expected + said);
            assertEquals(expected.contains("mean that the cas"), said.contains("mean that the cas"), expected + said);
        }
    }

    private static List<Call> calls(Random random, String model) {
        String functions = Map.of("kv", "put put get get cas delete", "kv-append", "put append get")
                .getOrDefault(model, "acquire release");
        List<Call> calls = new ArrayList<>();
        boolean hasReturned = false;
        for (int i = 0, size = 1 + random.nextInt(5); i < size; i++) {
            String f = any(random, functions);
            String outcome = any(random, "ok ok ok ok fail info");
            String output = !outcome.equals("ok")
                    ? "null"
                    : any(
                            random,
                            f.equals("get")
                                    ? "null 1 2"
                                    : f.equals("cas")
                                            ? "true false 0"
                                            : f.equals("acquire") ? "true false" : "null ''");
            // Until some read has an output, the value of a row that reads is its result.
            hasReturned |= f.equals("get") && !output.equals("null");
            String inputs = switch (f) {
                case "cas" -> "[1,2] [2,1]";
                case "put", "append" -> "1 2";
                default -> f.equals("get") && hasReturned ? "null 1" : "null";
            };
            String key = random.nextInt(25) == 0 ? "null" : "'a'";
            Call last = i == 0 ? null : calls.get(i - 1);
            boolean goesOn = last != null && !last.outcome().equals("info") && random.nextBoolean();
            int start = last == null ? 0 : goesOn ? last.end() : last.start() + 2 + 2 * random.nextInt(2);
            calls.add(new Call(
                    last != null && goesOn ? last.process() : i, f, key, any(random, inputs), output, outcome, start));
        }
        return calls;
    }

    /** The exit code on a line of its own, the output and the file. */
    private static String check(Layout layout, List<Call> calls, String model, String... options) throws IOException {
        Path file = Files.writeString(Files.createTempFile("history", ""), layout.text(calls));
        try {
            List<String> arguments = new ArrayList<>(List.of("check", "--model", model, file.toString()));
            arguments.addAll(layout.options());
            arguments.addAll(List.of(options));
            StringWriter output = new StringWriter();
            PrintWriter to = new PrintWriter(output);
            int code = Main.execute(to, to, arguments.toArray(String[]::new));
            return code + "\n" + output + layout.text(calls);
        } finally {
            Files.delete(file);
        }
    }
}
