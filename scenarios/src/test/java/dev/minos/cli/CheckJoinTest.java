package dev.minos.cli;

import static dev.minos.cli.ClientFiles.check;
import static dev.minos.cli.ClientFiles.expanded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.Model;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.format.HistoryFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code minos check --join} loses nothing in silence, and invents no order. */
class CheckJoinTest {
    /** A map in which a write removes all other keys. */
    public static class LastKey implements Model<Map<Object, Object>> {
        @Override
        public String name() {
            return "last-key";
        }

        @Override
        public Map<Object, Object> initial() {
            return Map.of();
        }

        @Override
        public boolean perKey() {
            return false;
        }

        @Override
        public @Nullable Map<Object, Object> step(Map<Object, Object> state, Operation op) {
            if (op.f().equals("write")) {
                return Map.of(Objects.requireNonNull(op.key()), Objects.requireNonNull(op.argument()));
            }
            return op.outcome() == Outcome.INFO || Objects.equals(state.get(op.key()), op.result()) ? state : null;
        }
    }

    /** Its first step outlasts the timeout of the test. */
    public static final class SlowAtFirst extends LastKey {
        static final AtomicBoolean IS_FIRST = new AtomicBoolean();

        @Override
        public @Nullable Map<Object, Object> step(Map<Object, Object> state, Operation op) {
            long end = System.nanoTime() + (IS_FIRST.getAndSet(false) ? 400_000_000 : 0);
            while (System.nanoTime() < end) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
            return super.step(state, op);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <1 invoke write x a 1><1 ok write x a 5><1 invoke read x nil 5><1 ok read x a 5> & <2 invoke write x b 1><2 ok write x b 5><2 invoke read x nil 5><2 ok read x nil 5> | ^1
            <1 invoke write x a 5><1 ok write x a 5><1 invoke read x nil 5><1 ok read x b 5> & <2 invoke write x b 5><2 ok write x b 5><2 invoke read x nil 5><2 ok read x a 5> | ^1.*its own order among equal times
            <1 invoke write x a 5><1 ok write x a 5><1 invoke read x nil 5><1 ok read x a 5> & <2 invoke write x b 5><2 ok write x b 5><2 invoke read x nil 5><2 ok read x b 5> | ^0(?!.*warning)
            <1 invoke write x a 1><1 ok write x a 5> & <2 invoke read x nil 5><2 ok read x nil 5> | ^0(?!.*warning)
            <1 invoke read x nil 5><1 ok read x nil 9><2 invoke write x a 1><2 ok write x a 5><3 invoke read x nil 5><3 ok read x nil 6> & <4 invoke read y nil 1> | ^0
            """)
    void equalTimesKeepTheOrderOfEachClientOnly(String files, String pattern) throws IOException {
        assertFinds(pattern, check(files, "--join"));
    }

    @Test
    void keysGetNoOrderAmongEachOtherUnlessTheModelSeparatesThem(@TempDir Path directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String key : List.of("x", "y")) {
            String write = "<1 invoke write K a 5><1 ok write K a 5>".replace("K", key);
            files.add(Files.writeString(directory.resolve(key), expanded(write + write)));
        }
        History history = new HistoryFile(files.get(0), ReadOptions.detect(), List.of(), files)
                .read(HistoryFile.Naming.STANDARD, bytes -> {})
                .history();
        long ordered = 0;
        for (int a = 0; a < history.size(); a++) {
            for (int b = 0; b < history.size(); b++) {
                if (history.completed(a) < history.invoked(b)) {
                    assertEquals(history.key(a), history.key(b));
                    ordered++;
                }
            }
        }
        assertEquals(1, ordered);
    }

    @Test
    void aModelOfOneObjectGetsNoOrderBetweenClients() throws IOException {
        String missesItsWrite = "<1 invoke write x a 5><1 ok write x a 5><1 invoke read x nil 5><1 ok read x nil 5>";
        String other = "<2 invoke read y nil 5><2 ok read y nil 5><2 invoke write y b 5><2 ok write y b 5>";
        for (String files : List.of(missesItsWrite + " & " + other, other + " & " + missesItsWrite)) {
            assertFinds("^1", check(files, "--join"));
            assertFinds("^0", check(files, "--join", "--model", LastKey.class.getName()));
        }
    }

    @Test
    void oneFileWithoutTimesIsCheckedInTheOrderOfItsLines() throws IOException {
        String file =
                "{'process':1,'type':'invoke','f':'read','key':'x'};{'process':1,'type':'ok','f':'read','key':'x','value':'a'};";
        assertFinds("^1", check(file, "--join"));
    }

    @Test
    void sortingOneFileKeepsTheOrderOfEachProcess() throws IOException {
        String file = "<1 invoke write x a 1><1 ok write x a 5><1 invoke read x nil 5><1 ok read x nil 5>";
        assertFinds("^1", check(file, "--field", "order=time"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <1 invoke write x a 1><1 ok write x a 2> & refused;<2 invoke read x nil 3><2 ok read x nil 4> | ^65.*c1.txt:1: the file starts with 'refused'
            refused;<2 invoke read x nil 3><2 ok read x nil 4> & <1 invoke write x a 1><1 ok write x a 2> | ^65.*c0.txt:1: the file starts with 'refused'
            <1 invoke write x a 1><1 ok write x a 2><1 invoke read x nil 3><1 ok read x a 4> & {'clients':2}; | ^0.*c1.txt has no operation
            <1 invoke write x a 1><1 ok write x a 2> & {'clients':2};<2 invoke read x nil 3><2 ok read x nil 4> | ^65.*c1.txt:1
            f,key,value,start,end;put,x,a,1,2; & get,x,,3,4; | ^65.*c1.txt:1: expected a header
            f,key,value,start,end;put,x,a,1,2; & get,x,,3,4;f,key,value,start,end;get,x,a,5,6; | ^65.*c1.txt:1: .*above the header
            f,key,value,start,end;put,x,a,1,2; & started;f,key,value,start,end;get,x,,3,4; | ^1
            f,key,value,start,end;put,x,a,1,2;get,x,a,3,4; & ; | ^0.*c1.txt has no operation
            f,key,value,start,end;put,x,a,1,2; & f,key,value,start,end;put,x,b,3;get,x,a,5,6; | ^0.*c1.txt: rows that stop.*line 2
            """)
    void everyFileOfADirectoryIsReadOrRefused(String files, String pattern) throws IOException {
        assertFinds(pattern, check(files, "--join"));
    }

    @Test
    void filesOfAnotherKindAreNamed() throws IOException {
        String file = "<1 invoke write x a 1><1 ok write x a 2><1 invoke read x nil 3><1 ok read x a 4>";
        assertFinds("^0.*warning: .*not joined.*c9.out", check(Map.of("c0.jsonl", file, "c9.out", "?"), "--join"));
        assertFinds("^65.*c0.jsonl.1:1", check(Map.of("c0.jsonl", file, "c0.jsonl.1", "?"), "--join"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <2 invoke write x b 3>{'process':2,'type':'ok','f':'wr                   | b | ^0.*note: \\S*c1.txt:2 is torn
            <2 invoke write x b 3>{'process':2,'type':'ok','f':'wr                   | c | ^1.*note: \\S*c1.txt:2 is torn
            <2 invoke write x b 3>{'pro                                              | c | ^2.*c1.txt:2
            <2 invoke read y nil 3>{'type':'invoke','f':'write','value':'b','proc    | b | ^2.*c1.txt:2
            <2 invoke read x nil 3><2 ok read x a 4>{'process':2,'type':'inv         | b | ^2.*c1.txt:3
            <2 invoke read x nil 3><2 ok read x a 4>{'process':2,'type':'inv         | a | ^0.*note: \\S*c1.txt:3 is torn
            <2 invoke read x nil 3><2 ok read x nil 4>{'process':2,'type':'inv       | a | ^1
            <2 invoke read x nil 30><2 ok read x a 40>{'process':2,'type':'inv       | c | ^1
            {                                                                        | b | ^2
            <2 invoke read x nil 3>Killed                                            | a | ^0.*note: \\S*c1.txt:2 is torn
            <2 invoke read x nil 3>{'process':2,'type':'ok;                          | a | ^65.*c1.txt:2
            <2 invoke read x nil 3>{'process':2,'type':'ok'}                         | a | ^65.*c1.txt:2
            [{'process':2 'type':'invoke'},{'process':2,'type':'ok'}]                | a | ^65.*c1.txt:1
            """)
    void aTornEventMayHaveHappened(String torn, String read, String pattern) throws IOException {
        String other = "<1 invoke write x a 1><1 ok write x a 2><1 invoke read x nil 8><1 ok read x " + read + " 9>";
        assertFinds(pattern, check(other + " & " + torn, "--join"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2,put,x,b,50,60,ok    | a | ^1(?!.*torn)
            2,get,x,b,50,60,      | a | ^2.*c1.txt:3
            `# done`              | b | ^1(?!.*torn)
            2,put,x,b,50,60,fa    | a | ^0.*note: \\S*c1.txt:3 is torn.*'fa'
            2,put,x,b,50,60,o     | b | ^2.*c1.txt:3
            2,put,x,b,50,60       | a | ^2.*c1.txt:3
            2,put,x,b,50,60       | b | ^0.*note: \\S*c1.txt:3 is torn
            2,put,x,b,50,6        | b | ^2.*c1.txt:3
            2,put,x,b             | b | ^2.*c1.txt:3
            2,put,x,'b,           | b | ^2.*c1.txt:3
            2,get,x,b,50,60       | a | ^2.*c1.txt:3
            2,get,x,b,50,60;      | a | ^1
            2,put,x,b,50,6;       | a | ^65.*c1.txt:3
            2                     | a | ^0.*note: \\S*c1.txt:3 is torn
            """)
    void aTornRowMayHaveHappened(String torn, String read, String pattern) throws IOException {
        String header = "process,f,key,value,start,end,outcome;";
        String other = header + "1,put,x,a,10,20,ok;1,get,x," + read + ",80,90,ok;";
        assertFinds(pattern, check(other + " & " + header + "2,get,x,a,30,40,ok;" + torn, "--join"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            f,value,start,end;get,b,80,90; & f,value,start,end;put,a,10,20;put,b,30,4 | ^2.*c1.txt:3
            f,value,start,end;put,a,10,20;get,a,30,40;put,b,50,6 & f,value,start,end;put,c,70,8 & f,val | ^0.*c0.txt:4 is torn.*c1.txt:2 is torn.*c2.txt:1 is torn
            process,f,value,start,end,error;1,put,a,1,2;1,get,b,3,4;1,get,a,7,8 | ^1
            process,f,key,value,start,end;1,get,x,1,3,4;1,put,y & process,f,key,value,start,end;2,get,y,1,3,4;2,put,x | ^2.*c0.txt:3.*c1.txt:3
            {:process 1 :type :invoke :f :read :time 1};{:process 1 :value [;{:process 1 :type :ok :f :read :value 2 :time 9} | ^65
            start,end,f,value,outcome;10,20,put,11,ok;30,40,get,1 | ^2.*c0.txt:3
            Run 3, host a, seed 1;start,end,f,value,outcome;30,40,put,2 & f,value,start,end;get,22,70,80; | ^2.*c0.txt:3
            f,value,start,end;put,a,1,2;get,a,3,4; & {'f':'get','value':2,'start':8,'end':9} | ^65.*c1.txt:1: --join needs files of one format
            {'f':'get','value':2,'start':8,'end':9}; & {'f':'put','value':1,'start':1,'end':2};{'f':'put','value':2,'start':3,'end':4 | ^2.*c1.txt:2
            {:process 1 :type :invoke :f :read :time 8};{:process 1 :type :ok :f :read :value 2 :time 9}; & {:process 2 :type :invoke :f :write :value 2 :time 3 :no | ^2.*c1.txt:1
            """)
    void everyFormatMayEndInATornLine(String files, String pattern) throws IOException {
        assertFinds(pattern, check(files, "--join"));
    }

    @Test
    void aCompleteRowNeedsNoLineEnd() throws IOException {
        String header = "f,key,value,start,end,result;";
        String files = header + "write,x,1,10,20,; & " + header + "read,x,,30,40,1;read,x,,50,60,2";
        assertFinds("^1(?!.*torn)", check(files, "--join", "--model", LastKey.class.getName()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            get,,3,4;f,value,start,end;put,a,1,2;get,a,5,6;                  | type=type          | ^65.*c0.txt:1: .*above the header
            title;put,'a,b',3,;f,value,start,end;put,a,1,2;get,a,5,6;        | type=type          | ^65.*c0.txt:2: .*above the header
            0,,3,4;f,value,start,end;1,a,1,2;0,a,5,6;                        | read=f:0,write=f:1 | ^65.*c0.txt:1: .*above the header
            get,,3,4;f,value,from,upto;put,a,1,2;get,a,5,6;                  | start=from,end=upto | ^65.*c0.txt:1: .*above the header
            Run,3,,;,,2026-01-01T00:00:00Z,;f,value,start,end;put,a,1,2;get,a,5,6; | type=type    | ^0
            read,write;f,value,start,end;put,a,1,2;get,a,5,6;                | type=type          | ^0
            """)
    void aRowAboveTheHeaderIsNoTitle(String file, String fields, String pattern) throws IOException {
        assertFinds(pattern, check(Map.of("c0.txt", file), "c0.txt", List.of("--field", fields, "--join")));
        assertFinds(pattern, check(Map.of("c0.txt", file), "c0.txt", List.of("--field", fields)));
    }

    @Test
    void oneFileIsOrderedByTimeOnlyIfItIsJoined() throws IOException {
        String file = "<1 invoke write x a 5><1 ok write x a 6><2 invoke read x nil 1><2 ok read x nil 2>";
        assertFinds("^0", check(file, "--join"));
        assertFinds("^2.*order=time", check(file));
    }

    @Test
    void aPassIsUnknownIfTheTimeRanOutBeforeEachClientsOrderWasTried() throws IOException {
        String files = "<1 invoke write x a 5><1 ok write x a 5><1 invoke read x nil 5><1 ok read x b 5>"
                + " & <2 invoke write x b 5><2 ok write x b 5><2 invoke read x nil 5><2 ok read x a 5>";
        SlowAtFirst.IS_FIRST.set(true);
        assertFinds("^2", check(files, "--join", "--timeout", "300ms", "--model", SlowAtFirst.class.getName()));
    }

    /** The last line is an update that the other client reads. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <1 invoke read x bc 80><1 ok read x bc 90> & <2 invoke write x a 10><2 ok write x a 20> | {'process':2,'type':'invoke','f':'write','key':'x','value':'bc','time':30}
            <1 invoke read x bc 80><1 ok read x bc 90> & <2 invoke write x bc 10> | {'time': 20, 'value': 'bc', 'key': 'x', 'f': 'write', 'type': 'ok', 'process': 2}
            <1 invoke read x bc 80><1 ok read x bc 90> & <2 invoke write x a 10><2 ok write x a 20> | {'time': 30, 'value': 'bc', 'f': 'write', 'type': 'invoke', 'process': 2, 'key': 'x'}
            client,op,key,val,call_ms,return_ms,status;c1,get,x,'b,c',80,90,ok; & client,op,key,val,call_ms,return_ms,status;c2,put,x,a,10,20,ok; | c2,put,x,'b,c',30,40,success
            f,value,expected,start,end;get,2,,80,90; & f,value,expected,start,end;put,1,,10,20; | cas,2,1,30,40
            f,value,start,end;get,2,2026-01-01T00:00:08Z,2026-01-01T00:00:09Z; & f,value,start,end; | put,2,2026-01-01T00:00:03Z,2026-01-01T00:00:04Z
            {'f':'get','key':'x','value':22,'start':8,'end':9}; & {'f':'put','key':'x','value':1,'start':1,'end':2}; | {'start':3,'end':4,'f':'put','value':22,'key':'x'}
            {:process 1 :type :invoke :f :read :time 8};{:process 1 :type :ok :f :read :value 22 :time 9}; & {:process 2 :type :invoke :f :write :value 1 :time 1};{:process 2 :type :ok :f :write :value 1 :time 2}; | {:process 2, :type :invoke, :f :cas, :value [1 22], :time 3}
            """)
    void aCorrectHistoryIsNeitherRefusedNorViolatedWhereverItIsTorn(String files, String last) throws IOException {
        assertFinds("^0", check(files + last, "--join"));
        for (int end = 1; end < last.length(); end++) {
            String output = check(files + last.substring(0, end), "--join");
            // A row whose last cell is empty is complete.
            String expected = last.charAt(end - 1) == ',' ? "(?s)0 .*|2 .* is torn.*" : "(?s)[02] .* is torn.*";
            assertTrue(output.matches(expected), last.substring(0, end) + "\n" + output);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            <1 invoke read x nil 8><1 ok read x nil 9> & ;<2 invoke write x a 1><2 ok write x a 2> | --join | #4 process 2.*#1 process 1.*#1 is \\S*c0.txt:1\\s+#4 is \\S*c1.txt:2
            <1 invoke read x nil 8><1 ok read x nil 9> & ;<2 invoke write x a 1><2 ok write x a 2> | --json | "sources":\\{"1":\\{"file":"[^"]*c0.txt","line":1},"4":\\{"file":"[^"]*c1.txt","line":2}
            [{'f':'put','value':1,'start':1,'end':2},{'f':'put','value':2,'start':3,'end':4}] & [{'f':'get','value':1,'start':5,'end':6}] | --join | ^1(?!.*from #).*#0 is \\S*c0.txt:1.*#2 is \\S*c1.txt:1
            f,value,start,end;get,,8,9; & f,value,start,end;put,a,1,2; | --join | #2 is \\S*c0.txt:2\\s+#4 is \\S*c1.txt:2
            {'f':'txn','value':[['append',1,1]],'start':1,'end':2}; & ;{'f':'txn','value':[['r',1,[7]]],'start':3,'end':4}; | --join | #3 is \\S*c1.txt:2
            {'f':'txn','value':[['append',1,1]],'start':1,'end':2}; & ;{'f':'txn','value':[['append',1]],'start':3,'end':4}; | --join | ^65.*c1.txt:2
            """)
    void operationsAreCitedByTheirOwnFileAndLine(String files, String option, String pattern) throws IOException {
        assertFinds(pattern, option.equals("--join") ? check(files, option) : check(files, "--join", option));
    }

    private static void assertFinds(String pattern, String output) {
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(output).find(), output);
    }
}
