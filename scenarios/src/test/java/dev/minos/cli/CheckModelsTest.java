package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.minos.checker.Model;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.testing.TakesLong;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code minos check}: the models of Jepsen's queue, set, counter and id tests, and the choice of a model. */
class CheckModelsTest {
    @TempDir
    Path directory;

    private Path file = Path.of("");
    private String output = "";

    /** Every operation stores its argument and returns the previous value. */
    static class Swap implements Model<String> {
        @Override
        public String name() {
            return "swap";
        }

        @Override
        public String initial() {
            return "null";
        }

        @Override
        public @Nullable String step(String value, Operation operation) {
            boolean fits = operation.outcome() == Outcome.INFO || value.equals(String.valueOf(operation.result()));
            return fits ? String.valueOf(operation.argument()) : null;
        }
    }

    static final class Broken extends Swap {
        @Override
        public String step(String value, Operation operation) {
            throw new IllegalStateException("broken");
        }
    }

    @Test
    void anExceptionOfAModelClassIsNotBlamedOnTheChecker() throws IOException {
        history("0 put 7 ok nil");
        check(2, "--model", Broken.class.getName());
        assertSays("your own model failed: java.lang.IllegalStateException: broken");
    }

    @Test
    void aModelClassSeesWhatUpdatesReturned() throws IOException {
        history("0 put 7 ok nil", "0 put 7 ok 7", "1 remove nil ok 7");
        check(0, "--model", Swap.class.getName());
        assertFalse(output.contains("warning"), output);
        history("0 put 7 ok nil", "0 remove nil ok 7", "1 remove nil ok 7");
        check(1, "--model", Swap.class.getName());
        assertSays("the remove by process 1, which returned 7");
    }

    @ParameterizedTest
    @CsvSource({
        "a.Missing,MINOS_CLASSPATH",
        "java.lang.String,does not implement",
        "dev.minos.checker.Model,needs a constructor"
    })
    void anUnusableModelClassIsAUsageError(String name, String words) throws IOException {
        history("0 read nil ok nil");
        check(64, "--model", name);
        assertSays(words);
    }

    @Test
    void aQueueThatReordersIsValidAsATotalQueueAndTheStrictModelSaysSo() throws IOException {
        history("0 enqueue 7 ok 7", "0 enqueue 8 ok 8", "1 enqueue 9 info 9", "2 drain nil ok [9,8,7,7]");
        check(1);
        assertSays(
                "suggest --model queue",
                "hint: the history is not linearizable, but it is valid with the weaker --model total-queue");
        check(0, "--model", "total-queue");
        assertSays("  valid  (", "lost-count 0", "duplicated-count 1", "recovered: 9");
    }

    @Test
    @TakesLong
    void aLongKeyGetsHintsAtAnEarlyMistakeAndAtALateFailure() throws IOException {
        List<String> operations = new ArrayList<>(Collections.nCopies(200_100, "0 read nil ok 0"));
        history(operations.toArray(String[]::new));
        check(1, "--model", "register");
        assertSays("the initial value would explain this: with --initial 0");
        operations.addAll(List.of("0 write 1 fail 1", "0 read nil ok 1"));
        history(operations.toArray(String[]::new));
        check(1, "--model", "register", "--initial", "0");
        assertSays("is recorded as :fail");
    }

    @Test
    void aLostElementIsNamedWithWhatMakesTheLossDoubtful() throws IOException {
        history("0 enqueue 7 ok 7", "1 dequeue nil info nil");
        check(2, "--model", "total-queue");
        assertSays("is indeterminate and may have removed");
        history("0 enqueue 7 ok 7", "0 enqueue 8 ok 8", "1 dequeue nil info nil");
        check(1, "--model", "total-queue");
        assertSays("anomaly: lost-element", "end the test with a drain", "more elements are missing than");
        history("0 enqueue 7 ok 7", "1 drain nil ok []");
        check(1, "--model", "total-queue");
        assertFalse(output.contains("warning"), output);
        check(1);
        assertFalse(output.contains("valid with the weaker"), output);
        history("0 enqueue 7 ok 7", "1 drain nil info nil");
        check(2, "--model", "total-queue");
    }

    @Test
    void aDrainThatOverlapsTheLastEnqueueMakesALossDoubtful() throws IOException {
        file = Files.writeString(directory.resolve("overlap.edn"), """
                {:process 0 :type :invoke :f :enqueue :value 7}
                {:process 1 :type :invoke :f :drain :value nil}
                {:process 1 :type :ok :f :drain :value []}
                {:process 0 :type :ok :f :enqueue :value 7}
                """);
        check(1, "--model", "total-queue");
        assertSays("may still be in the queue");
    }

    @Test
    void elementsThatNoReadFollowsMakeAPassDoubtful() throws IOException {
        history("0 add 4 ok 4", "1 read nil ok #{4}", "0 add 5 ok 5", "0 add 6 fail 6", "1 read nil info nil");
        check(0, "--model", "set-full");
        assertSays("warning: the last successful read began before 1 element had been acknowledged or seen");
        history("0 add 4 ok 4", "0 add 6 info 6", "1 read nil ok #{4}");
        check(0, "--model", "set-full");
        assertFalse(output.contains("warning"), output);
    }

    @Test
    void aReadThatAFailedReadFollowsIsTheLastSuccessfulOne() throws IOException {
        history("0 add 4 ok 4", "1 read nil ok #{}", "1 read nil fail nil");
        check(1, "--model", "set-full");
        assertSays("(#2), the last successful one, lacks 4");
    }

    @Test
    void aLongCounterexampleIsPrintedWholeAndInItsTrueOrder() throws IOException {
        List<String> operations = new ArrayList<>();
        for (int process = 0; process < 38; process++) {
            operations.add(process + " add 2 info 2");
        }
        operations.add("99 read nil ok 3");
        history(operations.toArray(String[]::new));
        check(1, "--model", "counter-final");
        assertEquals(
                38,
                output.lines()
                        .filter(line -> line.contains(" add 2 "))
                        .map(line -> line.indexOf('|'))
                        .distinct()
                        .count(),
                output);
    }

    @Test
    void nilIsQuotedAsNil() throws IOException {
        history("0 add 4 ok 4", "1 read nil ok nil");
        check(1, "--model", "counter-final");
        assertSays("returned nil, which counts as 0, but");
        history("0 generate nil ok 4", "1 generate nil ok nil");
        check(2);
        assertSays("the generate by process 1 (#2) returned nil");
    }

    @Test
    void aFinalReadBeforeTheLastAddMakesAViolationDoubtful() throws IOException {
        file = Files.writeString(directory.resolve("early.edn"), """
                {:process 1 :type :invoke :f :read :value nil :final? true}
                {:process 1 :type :ok :f :read :value 0 :final? true}
                {:process 0 :type :invoke :f :add :value 7}
                {:process 0 :type :ok :f :add :value 7}
                """);
        check(1, "--model", "counter-final");
        assertSays("began before every add was acknowledged");
    }

    @Test
    void independentLocksThatAreReadAsOneGetANote() throws IOException {
        history("0 acquire [1,nil] ok [1,nil]", "1 acquire [2,nil] ok [2,nil]");
        check(2);
        assertSays("use --independent");
        check(0, "--independent");
        assertFalse(output.contains("use --independent"), output);
    }

    @Test
    void aVectorWithinADrainOrASetIsPrintedAsEdn() throws IOException {
        history("1 drain nil ok [[1,2]]");
        check(1, "--model", "total-queue");
        assertSays("returned [1 2], which");
        history("0 add 4 ok 4", "1 read nil ok #{4,[1,2]}");
        check(2, "--model", "set-full");
        assertSays("contains [1 2], which");
    }

    @Test
    void aStaleSetHasItsLatenciesAsNumbersInJsonAndInTheReport() throws IOException {
        history("0 add 4 ok 4", "1 read nil ok #{}", "1 read nil ok #{4}");
        check(1);
        assertSays("suggest --model set,", "weaker --model set-full and --model set-final");
        Path page = directory.resolve("page.html");
        check(0, "--model", "set-full", "--json", "--report", page.toString());
        JsonNode json = new ObjectMapper().readTree(output);
        assertEquals("set-full", json.get("model").asText());
        assertEquals(1, json.at("/figures/stale-count").intValue());
        assertEquals(10, json.at("/figures/stable-latency-p50-ms").intValue());
        assertTrue(Files.readString(page).contains("<dt>stable-latency-max-ms</dt><dd>10</dd>"));
    }

    @Test
    void whatSetFullAcceptsButNoSetShouldDoIsSaidEverywhere() throws IOException {
        history("0 add 4 ok 4", "0 add 5 fail 5", "1 read nil ok [4,4,5,6]");
        Path page = directory.resolve("page.html");
        check(2, "--model", "set-full", "--report", page.toString());
        assertSays("contains 4 more than once", "contains 5, whose add failed", "contains 6, which no operation");
        assertTrue(Files.readString(page).contains("the read by process 1 (#4) contains 4 more than once"));
        check(0, "--model", "set-full", "--json", "--ignore-doubt", "tolerated-anomalies");
        assertTrue(
                new ObjectMapper().readTree(output).get("warnings").toString().contains("whose add failed"));
    }

    @Test
    void anElementThatAReadHasTwiceIsNoPass() throws IOException {
        history("0 add 4 ok 4", "1 read nil ok [4,4]");
        check(2, "--model", "set-full");
        assertSays("contains 4 more than once");
    }

    @Test
    void figuresCoverAllIndependentKeys() throws IOException {
        history(
                "0 add [:a,1] ok [:a,1]",
                "0 add [:b,1] ok [:b,1]",
                "1 read [:a,nil] ok [:a,#{1}]",
                "1 read [:b,nil] ok [:b,#{}]");
        check(1, "--model", "set-full", "--independent");
        assertSays("attempt-count 2, stable-count 1, lost-count 1", "lost: key :b: 1");
    }

    @Test
    void onlyTheFinalReadsOfACounterCount() throws IOException {
        String[] converging = {"0 add 5 ok 5", "1 add -2 info -2", "2 read nil ok 0", "3 read nil ok 3,:final?,true"};
        history(converging);
        check(0, "--model", "counter-final");
        assertSays("acceptable: 3 to 5 in steps of 2", "final-reads: 3");
        check(0);
        assertSays("suggest --model counter-final,");
        check(1, "--model", "counter");
        assertSays("weaker --model counter-final");
        converging[3] = "3 read nil ok 3";
        history(converging);
        check(1);
        assertSays("suggest --model counter,");
        check(1, "--model", "counter-final");
        assertSays("anomaly: wrong-final-read", "no read is marked :final?");
        history("0 read nil ok 0", "0 add 5 ok 5");
        check(2, "--model", "counter-final");
    }

    @Test
    void jsonMarksFinalReadsToo() throws IOException {
        String events = """
                {"process":0,"type":"invoke","f":"add","value":2},
                {"process":0,"type":"ok","f":"add","value":2},
                {"process":1,"type":"invoke","f":"read"},
                {"process":1,"type":"ok","f":"read","value":0},
                {"process":0,"type":"invoke","f":"read","final?":true},
                {"process":0,"type":"ok","f":"read","value":2}
                """;
        for (String text : List.of("[" + events + "]", events.replace("},", "}"))) {
            file = Files.writeString(directory.resolve("history.json"), text);
            check(0, "--model", "counter-final");
        }
        History read = Histories.read(file);
        file = directory.resolve("written.jsonl");
        Histories.writeJsonl(read, file);
        check(0, "--model", "counter-final");
    }

    @Test
    void aFailedAddThatExplainsTheFinalReadIsHintedAt() throws IOException {
        history("0 add 5 fail 5,:error,:timeout", "1 read nil ok 0", "1 read nil ok 5");
        check(1, "--model", "counter-final");
        assertSays("is recorded as :fail");
    }

    @Test
    void idsAreRecognizedAndMustDiffer() throws IOException {
        history("0 generate nil ok 12", "1 generate nil ok 3", "1 generate nil fail nil");
        check(0, "--fail-on-vacuous");
        assertSays("model unique-ids", "attempted-count 3, acknowledged-count 2", "range: 3, 12");
        history("0 generate nil ok [1,2]", "1 generate nil ok [1,2]");
        check(1);
        assertSays("anomaly: duplicate-id");
        history("0 generate nil fail nil");
        check(2, "--fail-on-vacuous");
    }

    @Test
    void theOperationsNameTheModel() throws IOException {
        assertRecognized("queue", "0 enqueue :a ok :a", "1 dequeue nil ok :a");
        assertRecognized("mutex", "0 acquire nil ok nil", "0 release nil ok nil");
        assertRecognized("counter", "0 inc nil ok nil", "0 read nil ok 1");
        assertRecognized("set-full", "0 broadcast 1 ok 1", "0 read nil ok [1]");
        assertRecognized("kv-append", "0 append \"a\" ok \"a\"", "0 read nil ok \"a\"");
        assertRecognized("bank", "0 read nil ok {:a,4,:b,5}", "1 read nil ok {:a,9,:b,0}");
        assertSays("total: 9", "--model register");
    }

    @Test
    void aMapWithAnInitialValueIsARegister() throws IOException {
        history("0 read nil ok {\"a\",4}");
        check(0, "--initial", "{\"a\":4}");
        assertSays("linearizable");
    }

    @Test
    void whereTwoObjectsFitTheOptionIsNamed() throws IOException {
        history("0 add 1 ok 1", "0 read nil fail nil");
        check(64);
        assertSays("--model set or --model counter");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 enqueue 1 ok 1;1 dequeue nil fail :exhausted                  | 2 | #2 dequeue ended with
            0 enqueue 1 ok 1;1 dequeue nil fail nil,:error,:empty           | 2 | mean that nothing was found?
            0 write 1 ok 1;1 read nil fail nil,:error,[:key-does-not-exist] | 2 | mean that the key is absent?
            0 acquire nil ok nil;1 release nil ok nil                       | 2 | another process held the lock
            0 acquire nil ok nil,:token,5;0 release nil ok nil;1 acquire nil ok nil,:token,5 | 2 | fencing token 5 after
            0 acquire 1 ok {:fence,5};0 release 2 ok {:fence,0};1 acquire 3 ok {:fence,4} | 2 | fencing token 4 after
            0 acquire nil ok nil,:token,5;0 release nil ok nil;1 acquire nil ok nil,:fence,4 | 2 | fencing token 4 after
            0 acquire nil ok 1;0 release nil ok nil;1 acquire nil ok 0      | 2 | fencing token 0 after
            0 write 1 ok 1;1 read nil ok 1;1 read nil fail :NoNodeException | 2 | mean that the key is absent?
            0 write 1 ok 1;1 read nil ok 1;1 read nil fail nil,:error,404   | 2 | mean that the key is absent?
            0 acquire nil ok nil;0 acquire nil ok nil                       | 1 | reentrant
            0 acquire 9 ok 9;0 release 9 ok 9;1 acquire 4 ok 4              | 2 | fencing token 4 after
            0 add 1 ok 1;1 read nil ok [1];1 read nil fail :not-found       | 2 | mean that the key is absent?
            0 append "a" ok "a";1 read nil ok "a";1 read nil fail :missing  | 2 | mean that the key is absent?
            0 send [[:send,1,2]] ok [[:send,1,[0,2]]];1 subscribe [1] ok [1];1 poll [[:poll]] info nil | 1 | indeterminate polls
            0 write nil ok 3;1 read nil ok 3                                | 2 | no write has a value
            0 write [nil,3] ok [1,3];1 cas [nil,[3,4]] info nil;0 read [nil,nil] ok [2,4]      | 0 | [version value]
            0 write [nil,3] ok [1,3];1 cas [nil,[3,4]] ok [2,[3,4]];0 read [nil,nil] ok [1,3]  | 1 | [version value]
            0 write [nil,3] ok [1,3];1 write [nil,3] ok [2,3];0 read [nil,nil] ok [1,3]        | 2 | version 1 after
            """)
    void whatTheCheckIgnoresIsSaidInEveryOutput(String operations, int exit, String words) throws IOException {
        history(operations.split(";", -1));
        check(exit);
        assertSays(words);
        Path page = directory.resolve("page.html");
        check(exit, "--json", "--report", page.toString());
        assertSays(words);
        assertTrue(Files.readString(page).contains(words));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 enqueue 1 ok 1;1 dequeue nil fail :timeout;1 dequeue nil ok 1;1 dequeue nil fail :exhausted",
                "1 read nil fail :not-found;0 write 1 ok :ok;1 cas [2,3] fail nil,:error,:cas-failed;1 read nil ok 1",
                "0 acquire nil ok 4;1 release nil fail nil;0 release nil ok nil;1 acquire nil ok 5",
                "1 acquire nil ok 0;1 release nil ok 0;2 acquire nil ok 0",
                "2 acquire 2 ok 2;2 release 2 ok 2;1 acquire 1 ok 1",
                "0 acquire nil info nil;5 release nil ok nil"
            })
    void whatCannotChangeTheVerdictIsNotMentioned(String operations) throws IOException {
        history(operations.split(";", -1));
        check(0);
        assertFalse(output.contains("ignores"), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 subscribe [4] ok [4]                       | 0  | cannot check the order of polls
            1 assign [4] ok [4],:seek-to-beginning?,true | 0  | valid
            1 assign [4] ok [4]                          | 1  | nonmonotonic-poll
            1 debug-topic-partitions [4] ok {}           | 1  | nonmonotonic-poll
            2 txn [[:poll],[:send,4,8]] info nil         | 64 | kafka cannot check transactions
            2 poll [[:poll],[:poll]] info nil            | 64 | kafka cannot check transactions
            2 seek nil info nil                          | 64 | kafka has no operation "seek"
            """)
    void aPollMayRepeatOnlyIfTheConsumerWasMoved(String between, int exit, String words) throws IOException {
        String poll = "1 poll [[:poll]] ok [[:poll,{4,[[0,7]]}]]";
        history("0 send [[:send,4,7]] ok [[:send,4,[0,7]]]", poll, between, poll);
        check(exit);
        assertSays(words);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void aConsumerMaySeekInJsonToo(boolean seeks, int exit) throws IOException {
        String events = """
                {"process":0,"type":"invoke","f":"send","value":[["send","k",7]]}
                {"process":0,"type":"ok","f":"send","value":[["send","k",[0,7]]]}
                """ + """
                {"process":1,"type":"invoke","f":"assign","value":["k"],"seek-to-beginning?":%s}
                {"process":1,"type":"ok","f":"assign","value":["k"]}
                {"process":1,"type":"invoke","f":"poll","value":[["poll"]]}
                {"process":1,"type":"ok","f":"poll","value":[["poll",{"k":[[0,7]]}]]}
                """.formatted(seeks).repeat(2);
        for (String text : List.of(events, "[" + events.replace("}\n{", "},{") + "]")) {
            file = Files.writeString(directory.resolve("seek"), text);
            check(exit);
        }
    }

    @Test
    void aRefusalNamesTheModelThatWasMeant() throws IOException {
        history("0 txn [[:poll],[:send,4,8]] info nil");
        check(64);
        assertSays("kafka cannot check transactions");
        history("0 grab nil ok nil", "0 unlock nil ok nil");
        check(64);
        assertSays("MEANING=f:grab");
    }

    @Test
    void aReleaseIsShownWithTheAcquireThatItEnds() throws IOException {
        file = directory.resolve("lock.jsonl");
        Histories.writeJsonl(
                History.builder()
                        .invoke(7, "acquire", null)
                        .ok(7)
                        .invoke(1, "acquire", null)
                        .invoke(2, "acquire", null)
                        .invoke(7, "release", null)
                        .ok(7)
                        .ok(1)
                        .ok(2)
                        .build(),
                file);
        check(1, "--json");
        assertSays("\"operations\":[0,2,3,4]");
    }

    @Test
    void longValuesAreAbridged() throws IOException {
        String value = '"' + "x".repeat(50_000) + '"';
        history("0 write " + value + " ok nil", "0 write 2 ok 2", "1 read nil ok " + value);
        check(1, "--measure");
        assertTrue(output.length() < 5_000);
    }

    @Test
    void aStalenessBoundNeedsTheUnitOfTheTimes() throws IOException {
        String events = """
                {"process":0,"type":"invoke","f":"write","value":1,"time":0}
                {"process":0,"type":"ok","f":"write","time":10}
                {"process":1,"type":"invoke","f":"read","time":60000}
                {"process":1,"type":"ok","f":"read","time":60010}
                """;
        file = Files.writeString(directory.resolve("times"), events);
        check(2, "--max-staleness=2s");
        assertSays("spans 60,000 nanoseconds");
        check(1, "--max-staleness=0s");
        check(2, "--max-staleness=59990ns");
        assertSays("are the times in us?");
        check(0, "--max-staleness=59990ns", "--time-unit=ns");
        check(1, "--measure");
        assertSays("without --time-unit");
        String rows = "process,f,value,start,end\n0,write,1,0,10\n1,read,,60000,60010\n";
        for (String text :
                List.of(events, events.replace("}", ".5}"), "[" + events.replace("}\n{", "},{") + "]", rows)) {
            Files.writeString(file, text);
            check(1, "--max-staleness=2s", "--time-unit=ms");
            check(0, "--max-staleness=59995ms", "--time-unit=ms");
            assertFalse(output.contains("warning"), output);
        }
        Files.writeString(file, rows.replace("start", "start_us"));
        check(65, "--time-unit=ms");
    }

    private void assertRecognized(String model, String... operations) throws IOException {
        history(operations);
        check(0);
        assertSays("read as: model " + model);
    }

    private void assertSays(String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), output);
        }
    }

    /** One operation after the other, each "process f argument outcome result", with 10 ms between events. */
    private void history(String... operations) throws IOException {
        StringBuilder text = new StringBuilder();
        String event = "{:time %d, :process %s, :f :%s, :type :%s, :value %s}\n";
        for (int i = 0; i < operations.length; i++) {
            String[] words = operations[i].split(" ", -1);
            text.append(event.formatted(i * 20_000_000L, words[0], words[1], "invoke", words[2]));
            text.append(event.formatted(i * 20_000_000L + 10_000_000, words[0], words[1], words[3], words[4]));
        }
        file = Files.writeString(directory.resolve("history.edn"), text);
    }

    private void check(int exit, String... options) {
        List<String> arguments = new ArrayList<>(List.of("check", file.toString()));
        arguments.addAll(List.of(options));
        StringWriter text = new StringWriter();
        int code = Main.execute(new PrintWriter(text), new PrintWriter(text), arguments.toArray(String[]::new));
        output = text.toString();
        assertEquals(exit, code, output);
    }
}
