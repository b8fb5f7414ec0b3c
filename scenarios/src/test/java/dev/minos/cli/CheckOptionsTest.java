package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code minos check} on Jepsen's histories: initial values, nil reads, invariants, vacuity and hints. */
class CheckOptionsTest {
    private static final Pattern SUGGESTED = Pattern.compile("with --initial (?:'([^']*)'|(\\S+))");

    @TempDir
    Path directory;

    private String output = "";

    @Test
    void theSuggestedInitialValueMakesEveryModelPass() throws IOException {
        assertSuggests("4", "cas-register", ok("read", "nil", "4"), ok("write", "5"));
        assertSuggests("\":idle\"", "register", ok("read", "nil", ":idle"));
        assertSuggests("[1,2]", "register", ok("read", "nil", "#{1 2}"));
        assertSuggests("{\":n\":1}", "register", ok("read", "nil", "{:n 1}"));
        assertSuggests("10", "counter", ok("add", "2"), ok("read", "nil", "12"));
        assertSuggests("10", "counter-bounds", ok("add", "2"), ok("read", "nil", "12"));
        assertSuggests("[9]", "set", ok("add", "2"), ok("read", "nil", "#{2 9}"));
        assertSuggests("[9]", "set-final", ok("add", "2"), ok("read", "nil", "#{2 9}"));
        assertSuggests("[9,8]", "queue", ok("enqueue", "2"), ok("drain", "nil", "[9 8 2]"));
        assertSuggests("true", "mutex", ok("release", "nil"));
        assertSuggests("\"ab\"", "kv-append", ok("append", "\"c\""), ok("read", "nil", "\"abc\""));
        assertSuggests("1", "multi-register", ok("txn", "[[:r :p nil] [:r :q nil]]", "[[:r :p 1] [:r :q 1]]"));
        assertSuggests(
                "{\"p\":1,\"q\":2}", "multi-register", ok("txn", "[[:r :p nil] [:r :q nil]]", "[[:r :p 1] [:r :q 2]]"));
    }

    private void assertSuggests(String json, String model, String... events) throws IOException {
        String file = history(events);
        assertEquals(1, check(file, "--model", model), output);
        Matcher hint = SUGGESTED.matcher(output);
        assertTrue(hint.find(), output);
        assertEquals(json, hint.group(1) != null ? hint.group(1) : hint.group(2), output);
        assertEquals(0, check(file, "--model", model, "--initial", json), output);
    }

    @Test
    void initialValuesByKeyReachTheMeasuresAndTheWitness() throws IOException {
        String file = history(
                ok("read", "[1 nil]", "[1 10]"), ok("read", "[:b nil]", "[:b 20]"), ok("read", "[3 nil]", "[3 nil]"));
        assertEquals(1, check(file, "--independent"));
        assertSays("with --initial '{\"1\":10,\"b\":20}' the history is linearizable");
        assertEquals(
                0, check(file, "--independent", "--initial", "{\"1\":10,\"b\":20,\"c\":0}", "--measure", "--witness"));
        assertSays("order of key :b");
        assertSays("0 of 3");
        assertSays("--initial names keys that this history does not have: \"c\"");
        assertEquals(0, check(file, "--independent", "--initial", "{\"1\":10,\"b\":20}", "--bench", "1"));
        assertSays("linearizable");
    }

    @Test
    void anObjectIsOneValueForRegistersThatHoldIt() throws IOException {
        String file = history(ok("read", "[\"a\" nil]", "[\"a\" {\"a\" 1}]"));
        assertEquals(0, check(file, "--independent", "--initial", "{\"a\":1}"), output);
    }

    @Test
    void independentKeysHaveAMultiRegisterEach() throws IOException {
        String file = history(ok("txn", "[1 [[:w :x 5]]]"), ok("txn", "[2 [[:r :x nil]]]", "[2 [[:r :x 0]]]"));
        assertEquals(0, check(file, "--independent", "--model", "multi-register", "--initial", "0"), output);
    }

    @Test
    void unusableValuesOfTheOptionsAreWrongUsage() throws IOException {
        String file = history(ok("read", "nil", "1"));
        assertEquals(64, check(file, "--model", "counter", "--initial", "many"));
        assertSays("--initial: the initial value of a counter must be an integer");
        assertEquals(64, check(file, "--initial", "{:x 0}"));
        assertSays("is not JSON");
        assertEquals(64, check(file, "--nil-read", "maybe"));
        assertSays("expected absent or any");
        assertEquals(64, check(file, "--independent", "--single-key"));
        assertSays("exclude each other");
    }

    @Test
    void singleKeyIgnoresKeyFields() throws IOException {
        String file =
                history(ok("write", "1, :key :a"), ok("write", "1, :key :a"), ok("read", "nil, :key :b", "1, :key :b"));
        assertEquals(1, check(file));
        assertEquals(0, check(file, "--single-key"), output);
    }

    @Test
    void aViolationThatNoOptionExplainsGetsNoHint() throws IOException {
        List<String> histories = List.of(
                ok("write", "1") + ok("write", "2") + ok("read", "nil", "1"),
                ok("write", "1") + ok("read", "nil", "0"),
                ok("read", "nil", "nil") + ok("read", "nil", "4"),
                ok("write", "1") + failed("cas", "[2 3]") + ok("read", "nil", "3"),
                ok("write", "1") + ok("write", "2") + ok("read", "nil", "1.0"),
                ok("read", "nil", "nil") + ok("write", "1") + failed("write", "3") + ok("read", "nil", "4"),
                ok("write", "1") + ok("read", "nil", "2") + failed("write", "2"));
        for (String events : histories) {
            assertEquals(1, check(history(events)), output);
            assertFalse(output.contains("hint"), output);
        }
    }

    @Test
    void aNilReadIsAbsentUnlessTheOptionSaysAny() throws IOException {
        String file = history(ok("write", "2"), ok("read", "nil", "nil"), ok("read", "nil", "2"));
        assertEquals(1, check(file));
        assertSays("with --nil-read any the history is linearizable");
        assertEquals(0, check(file, "--nil-read", "any", "--fail-on-vacuous"));
        file = history(ok("read", "nil", "0"), ok("write", "2"), ok("read", "nil", "nil"));
        assertEquals(1, check(file, "--json"));
        assertSays("\"hints\":[");
        assertSays("with --initial 0 --nil-read any");
    }

    @Test
    void numbersOfDifferentTypesAreNamed() throws IOException {
        assertEquals(1, check(history(ok("read", "nil", "3.0")), "--initial", "3"));
        assertSays("the register held its initial value 3");
        assertSays("3 and 3.0 are different values");
        assertEquals(1, check(history(ok("write", "3"), ok("read", "nil", "\"3\""))));
        assertSays("3 and \"3\" are different values");
    }

    @Test
    void aFailedOperationThatTookEffectIsAViolationWithAHintAtInfo() throws IOException {
        assertEquals(1, check(history(failed("write", "8"), ok("read", "nil", "8"))));
        assertSays("the write at index 0 is recorded as :fail (timed-out)");
        assertFalse(output.contains("--initial"), output);
        assertEquals(
                1, check(history(ok("write", "8"), ok("write", "9"), failed("write", "8"), ok("read", "nil", "8"))));
        assertSays("the write at index 4 is recorded as :fail");
        for (String model : List.of("counter", "counter-bounds")) {
            assertEquals(1, check(history(failed("add", "8"), ok("read", "nil", "8")), "--model", model));
            assertSays("as :info");
        }
    }

    @Test
    void oldDefiniteFailuresAreNotBlamedForALaterViolation() throws IOException {
        String rejected = event("fail", "release", "nil", "nil, :error :not-held", 0);
        String busy = event("fail", "acquire", "nil", "nil, :error :held", 0);
        String file = history(rejected, ok("acquire", "nil"), busy.repeat(3), ok("acquire", "nil"));
        assertEquals(1, check(file, "--model", "mutex"));
        assertFalse(output.contains("hint"), output);
    }

    @Test
    void aCasIsExplainedWithItsKeyAndItsExpectedValue() throws IOException {
        assertEquals(
                1, check(history(ok("write", "[5 1]"), ok("cas", "[5 [2 3]]"), ok("write", "[5 2]")), "--independent"));
        assertSays("compare-and-set of key 5 by process 0 (expected 2, new 3)");
        assertSays("the register held 1");
    }

    @Test
    void aVacuousHistoryIsUnknown() throws IOException {
        String file = history(ok("write", "1"), failed("read", "nil"));
        assertEquals(0, check(file, "--ignore-doubt", "nothing-observed"));
        assertEquals(2, check(file, "--ignore-doubt", "nothing-observed", "--fail-on-vacuous"));
        assertEquals(2, check(file, "--json"));
        assertSays("\"valid\":\"unknown\"");
        assertSays("\"vacuous\":true");
        assertEquals(0, check(history(ok("write", "1"), ok("read", "nil", "1")), "--fail-on-vacuous", "--json"));
        assertSays("\"vacuous\":false");
    }

    @Test
    void invariantsAreCalledValidAndNotLinearizable() throws IOException {
        String file = history(ok("add", "1"), event("info", "add", "3", "3", 1), ok("read", "nil", "2"));
        assertEquals(1, check(file, "--model", "counter"));
        assertEquals(0, check(file, "--model", "counter-bounds", "--witness"));
        assertSays("  valid  (");
        assertEquals(2, check(history(failed("add", "3"), ok("read", "nil", "#{3}")), "--model", "set-final"));
        assertSays("the last read contains 3, whose add failed");
        assertEquals(2, check(history(ok("add", "3")), "--model", "set-final"));
        assertSays("never read");
    }

    @Test
    void duplicatesAndWritesWithoutValuesGetNoVerdict() throws IOException {
        var twice = history(ok("add", "3"), ok("read", "nil", "[3 3]"));
        assertEquals(2, check(twice, "--model", "set"));
        assertEquals(0, check(twice, "--model", "set", "--ignore-doubt", "tolerated-anomalies"));
        assertSays("warning: the read by process 0 (index 2) holds 3 more than once");
        assertEquals(2, check(history("op,value,start,end\nput,,1,2\nget,,3,4\n")));
        assertSays("no write has a value");
    }

    @Test
    void aMessagePrintsAValueAsTheFileHasIt() throws IOException {
        assertEquals(65, check(history(ok("txn", "[[:append :q 4]]"), ok("txn", "[[:r :q nil]]", "[[:r :q #{4}]]"))));
        assertSays("#{4}");
        assertEquals(1, check(history(ok("write", "{:a [1 nil]}"), ok("read", "nil", "[2 3]"))));
        assertSays("returned [2 3] although");
        assertSays("the register held {:a [1 nil]}");
    }

    @Test
    void stepsWithoutTimesBeginAsZeroAndHaveOnlySessionOrder() throws IOException {
        assertEquals(0, check(history("w(7,1,0,0)\nw(7,2,0,1)\nr(7,0,1,2)\n")), output);
        assertSays("only session order is checked");
        assertSays("timelines show no order between sessions");
        assertEquals(1, check(history("w(7,1,0,0)\nr(7,0,0,1)\n")), output);
        assertSays("G-single-item-process");
        assertEquals(1, check(history("w(7,1,0,-1)\nr(7,1,1,0)\n"), "--consistency", "read-committed"), output);
        assertSays("G1a");
        String skew = history("r(3,0,0,4)\nr(8,0,1,5)\nw(8,1,0,4)\nw(3,1,1,5)\n");
        assertEquals(0, check(skew, "--consistency", "snapshot-isolation"), output);
        assertEquals(1, check(skew, "--consistency", "serializable"), output);
        assertSays("G2-item");
    }

    private void assertSays(String words) {
        assertTrue(output.contains(words), output);
    }

    private static String ok(String f, String value) {
        return ok(f, value, value);
    }

    private static String ok(String f, String asked, String returned) {
        return event("ok", f, asked, returned, 0);
    }

    private static String failed(String f, String value) {
        return event("fail", f, value, value + ", :error :timed-out", 0);
    }

    private static String event(String type, String f, String asked, String returned, int process) {
        String line = "{:type :%s, :process " + process + ", :f :" + f + ", :value %s}\n";
        return line.formatted("invoke", asked) + line.formatted(type, returned);
    }

    private String history(String... events) throws IOException {
        return Files.writeString(directory.resolve("history.edn"), String.join("", events))
                .toString();
    }

    private int check(String file, String... options) {
        List<String> arguments = new ArrayList<>(List.of("check", file));
        arguments.addAll(List.of(options));
        StringWriter text = new StringWriter();
        int code = Main.execute(new PrintWriter(text), new PrintWriter(text), arguments.toArray(String[]::new));
        output = text.toString();
        return code;
    }
}
