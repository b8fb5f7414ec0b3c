package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.HistoryFormatException;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.column.Origin;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.guess.GuessingReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The library leaves a verdict unknown if there is evidence for another reading that reverses it. */
final class DoubtsTest {
    private final HistoryBuilder clients = History.builder();

    private List<String> warnings(String model) {
        return Linearizability.warnings(
                clients.snapshot(), CheckOptions.defaults().withModel(Models.named(model)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"set", "set-final"})
    void aReadThatHoldsAnElementTwice(String model) {
        clients.invoke(1, "add", "s", "a").ok(1).invoke(2, "read", "s").ok(2, List.of("a"));
        assertEquals(List.of(), warnings(model));
        clients.invoke(3, "read", "s").ok(3, List.of("a", "a"));
        assertEquals(
                List.of("the read of key s by process 3 (index 4) holds \"a\" more than once; the check ignores"
                        + " duplicates, but a set has none"),
                warnings(model));
        assertTrue(reason(model).startsWith(warnings(model).get(0)), reason(model));
    }

    private String reason(String model) {
        CheckOptions options = CheckOptions.defaults().withModel(Models.named(model));
        return String.valueOf(
                Linearizability.result(clients.snapshot(), options, keys -> {}).reason());
    }

    @Test
    void writesWithoutValues() {
        clients.invoke(1, "write", "x").ok(1).invoke(1, "write", "y", "").ok(1);
        clients.invoke(1, "read", "x").ok(1);
        assertTrue(reason("kv").startsWith("no write has a value"));
        clients.invoke(1, "write", "z", 0).ok(1);
        assertEquals("null", reason("kv"));
    }

    @Test
    void stepsWithoutValues() {
        List<?> steps = List.of(Arrays.asList("w", "x", null), Arrays.asList("r", "x", null));
        clients.invoke(1, "txn", null, steps).ok(1, steps);
        assertTrue(reason("multi-register").startsWith("no write has a value"));
        clients.invoke(1, "txn", null, List.of(List.of("w", "x", 1))).ok(1);
        assertEquals("null", reason("multi-register"));
    }

    /** A semicolon ends a line. The result is a verdict, or the name of a doubt. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kv       | f,value,start,end;put,a,1,2;get,a,3,4;                                            | valid
            kv       | f,value,start,end;put,"[""1"",2]",1,2;get,"[1,2]",3,4;                            | invalid
            kv       | f,value,start,end;put,"[""1"",2]",1,2;get,"[""1"",2.0]",3,4;                      | valid
            kv       | f,value,start,end;put,1,1,2;cas,"[""1"",[""2""]]",3,4;get,"[""2""]",5,6;          | valid
            set      | f,value,start,end;add,1,1,2;add,"[""2""]",1,2;get,"[""1"",[""2""]]",3,4;          | valid
            kv       | f,value,start,end;put,a,1,2;                                                      | nothing-observed
            kv       | f,value,start,end;put,a,1,;get,,3,4;                                              | nothing-observed
            kv       | f,value,start,end;put,a,1,;put,b,3,;get,a,5,6;                                    | nothing-observed
            kv       | f,value,start,end;put,a,1,;get,a,3,4;                                             | valid
            kv       | f,value,start,end,error;put,a,1,2,;get,a,3,4,;get,,5,6,no such key;               | failed-operations
            kv       | f,value,start,end,error;get,,1,2,no such key;put,a,3,4,;get,a,5,6,;               | valid
            kv       | f,value,start,end,error;put,a,1,2,;put,b,3,4,STORED;get,a,5,6,;                   | valid
            kv       | f,row,value,start,end;put,p,a,1,2;put,q,b,3,4;get,p,a,5,6;get,q,b,7,8;            | fields
            kv       | f,value,start,end;get,(nil),1,2;put,a,3,4;get,a,5,6;                              | unused-results
            kv       | f,value,start,end;put,a,1,2;get,(nil),3,4;                                        | invalid
            kv       | f,value,start,end;get,b,1,2;put,a,3,4;get,a,5,6;                                  | unused-results
            kv       | f,value,output,start,end;put,a,,1,2;put,b,a,3,4;del,,b,5,6;get,,,7,8;             | valid
            kv       | f,value,output,start,end;put,a,,1,2;put,b,a,3,4;put,c,a,5,6;get,,c,7,8;           | unused-results
            kv       | f,value,output,start,end;put,a,,1,2;put,b,a,3,4;get,,a,7,8;                       | invalid
            kv       | f,value,output,start,end;put,a,200,1,2;put,b,409,3,4;put,c,503,5,6;get,,a,7,8;    | unused-results
            kv       | f,value,output,start,end;put,a,200,1,2;put,b,200,3,4;get,,a,7,8;                  | invalid
            kv       | pid,f,value,start,end;1,put,a,1,2;1,put,b,3,4;1,get,a,4,5;                        | invalid
            kv       | pid,f,value,start,end;1,get,a,4,5;1,put,b,3,4;1,put,a,1,2;                        | invalid
            kv       | pid,f,value,start,end;1,put,a,1,2;1,put,b,3,4;2,get,a,4,5;                        | valid
            kv       | pid,f,value,start,end;1,put,a,1,2;1,put,b,3,4;1,get,a,4,5;1,get,a,3,6;            | valid
            kv       | pid,f,value,start,end;1,put,a,1,2;1,get,b,2,3;2,put,b,1,2;2,get,a,2,3;            | invalid
            kv       | pid,f,value,start,end;1,put,a,1,2;1,get,b,2,3;2,put,b,1,2;2,get,b,2,3;            | valid
            kv       | pid,f,value,start,end;1,get,b,2,2;1,put,a,2,2;2,put,b,2,2;2,get,a,2,2;            | valid
            kv       | f,start,end,value;put,1,2,ab;get,3,4,a                                            | torn-line
            kv       | f,start,end,value;put,1,2,ab;get,3,4,a;                                           | invalid
            kv       | f,start,end,value;put,1,2,a;put,3,4,b;get,5,6,a                                   | invalid
            kv       | f,value,start,end,outcome;put,a,1,2,ok;get,a,5,6,ok;put,b,3,4                     | torn-line
            kv       | f,value,start,end,outcome;put,a,1,2,ok;get,,3,4,ok;put,b,5,6                      | invalid
            kv       | {:process 0 :type :invoke :f :write :value #object[x 1]};{:process 0 :type :ok :f :write};{:process 0 :type :invoke :f :read};{:process 0 :type :ok :f :read :value #object[x 2]} | object-identities
            kv       | {:process 0 :type :invoke :f :write :value #object[x 1]};{:process 0 :type :ok :f :write};{:process 0 :type :invoke :f :read};{:process 0 :type :ok :f :read} | invalid
            mutex    | pid,f,start,end;1,acquire,1,2;2,release,3,4;                                      | unused-results
            mutex    | f,start,end;acquire,1,2;release,3,4;                                              | valid
            mutex    | pid,f,output,start,end;1,acquire,5,1,2;1,release,,3,4;2,acquire,4,5,6;            | unused-results
            mutex    | pid,f,output,start,end;1,acquire,5,1,2;1,release,,3,4;2,acquire,6,5,6;            | valid
            mutex    | pid,f,output,start,end;1,acquire,5,1,2;2,acquire,6,5,6;                           | invalid
            mutex    | pid,f,value,start,end;1,acquire,p,1,2;2,acquire,q,3,4;                            | fields
            mutex    | pid,f,value,start,end;1,acquire,1,1,2;2,acquire,2,3,4;                            | invalid
            kv       | pid,f,register,value,start,end;1,put,x,1,1,2;1,put,y,2,3,4;2,get,x,1,5,6;2,get,y,,7,8; | fields
            kv       | f,key,value,start,end,table;put,x,a,1,2,t1;put,x,b,3,4,t2;get,x,a,5,6,t1;get,x,,7,8,t2; | fields
            kv       | f,key,value,start,end,table;put,x,a,1,2,t1;put,x,b,3,4,t2;get,x,a,5,6,t1;         | fields
            kv       | f,value,start,end,tid;put,a,1,2,71;put,b,3,4,72;get,a,5,6,71;                     | fields
            kv       | f,value,start,end,state;put,a,1,2,done;put,b,3,4,lost;get,a,5,6,done;             | fields
            kv       | {"process":0,"type":"invoke","f":"write","value":1,"i":"b"};{"process":0,"type":"ok","f":"write","i":"b"};{"process":0,"type":"invoke","f":"read","i":"b"};{"process":0,"type":"ok","f":"read","value":1,"i":"b"};{"process":0,"type":"invoke","f":"read","i":"c"};{"process":0,"type":"ok","f":"read","i":"c"}; | fields
        kv       | f,cell,value,start,end;put,b,1,1,2;get,b,1,3,4;get,c,,5,6;                        | fields
        kv       | f,cell,value,start,end;put,b,1,1,2;get,b,1,3,4;put,c,2,5,6;get,c,2,7,8;get,d,,9,10; | fields
        kv       | f,cell,value,start,end;put,x,1,1,2;put,y,2,3,4;get,x,1,5,6;                       | fields
            kv       | f,cell,value,start,end;put,x,1,1,2;get,x,1,3,4;put,y,2,5,6;get,y,2,7,8;put,x,3,9,10;get,x,3,11,12;get,y,3,13,14; | valid
            kv       | f,on_host,value,start,end;put,x,1,1,2;get,x,1,3,4;put,y,2,5,6;get,y,2,7,8;put,x,3,9,10;get,x,3,11,12;get,y,3,13,14; | valid
            kv       | f,zone,value,start,end;put,x,1,1,2;get,x,1,3,4;get,y,1,5,6;put,y,2,7,8;get,x,2,9,10;get,y,2,11,12; | valid
            kv       | f,value,start,end,seen;get,,1,9,b;put,a,3,4,;                                     | fields
            kv       | f,value,start,end,took_us;get,,1,9,8000;put,1,3,4,;                               | valid
            kv       | f,value,start,end,version;put,a,1,2,5;put,b,3,4,3;get,b,5,6,3;                    | unused-results
            kv       | f,value,start,end,version;put,a,1,2,3;put,b,3,4,5;get,b,5,6,5;                    | valid
            kv       | f,value,start,end,version;put,a,1,2,3;put,b,3,4,-1;get,b,5,6,5;                   | valid
            kv       | f,value,start,end,version;put,a,1,2,1.10;put,b,3,4,2.0;get,b,5,6,2.0;             | valid
            kv       | f,value,start,end,applied;put,a,1,2,true;put,b,3,4,false;get,a,5,6,;              | fields
            kv       | f,value,start,end,applied;put,a,1,2,true;put,b,3,4,false;get,b,5,6,;              | fields
            mutex    | pid,f,start,end,fencing_token;1,acquire,1,2,5;1,release,3,4,;2,acquire,5,6,3;     | unused-results
            mutex    | pid,f,start,end,token;1,acquire,1,2,5;2,acquire,3,4,6;1,release,5,6,5;            | invalid
            mutex    | pid,f,resource,start,end;1,acquire,a,1,2;2,acquire,b,3,4;1,release,a,5,6;         | fields
            mutex    | pid,f,owner,start,end;1,acquire,a,1,2;2,acquire,b,3,4;1,release,a,5,6;            | fields
            mutex    | pid,f,door,start,end;1,acquire,a,1,2;2,acquire,b,3,4;1,release,a,5,6;2,acquire,a,7,8; | fields
            queue    | f,value,start,end,error;enqueue,1,1,2,;enqueue,2,3,4,;dequeue,1,5,6,;dequeue,,7,8,no messages; | failed-operations
            queue    | f,value,start,end,error;enqueue,1,1,2,;enqueue,2,3,4,;dequeue,1,5,6,;dequeue,,7,8,timeout; | valid
            kv       | f,value,start,end,error;put,a,1,2,STORED;put,b,3,4,STORED;get,a,5,6,;get,b,7,8,;  | valid
            kv       | f,key,value,start,end,error;put,x,a,1,2,;get,x,a,3,4,;get,x,,5,6,get x: EOF;put,y,b,7,8,put y: EOF;get,x,a,9,10,; | valid
            kv       | f,value,start,end,error;put,a,1,2,;get,a,3,4,;get,,5,6,status 404;put,b,7,8,status 503; | failed-operations
            kv       | f,value,start,end,error;get,,1,2,;put,a,3,4,;get,,5,6,zork;get,a,7,8,;            | valid
            kv       | f,value,start,end,error;get,,1,2,;put,a,3,4,;get,a,5,6,;get,,7,8,zork;            | valid
            kv       | f,value,start,end,outcome,error;put,a,1,2,ok,;get,a,3,4,ok,;get,,5,6,info,gone;   | valid
            kv       | f,value,start,end,outcome,why;put,a,1,2,ok,;get,a,3,4,ok,;get,,5,6,fail,gone;put,b,7,8,info,; | valid
            kv       | f,value,start,end,error;put,1,1,2,;cas,2->3,3,4,zork;get,1,5,6,;                  | valid
            kv       | f,value,start,end,error;put,1,1,2,;cas,2->3,3,4,zork;get,1,5,6,;cas,4->5,7,8,gone; | valid
            kv       | f,value,output,start,end;put,a,0,1,2;put,b,0,3,4;get,,b,5,6;                      | valid
            kv       | f,value,output,start,end;put,a,e7,1,2;put,b,e3,3,4;put,a,e7,5,6;put,c,e5,7,8;get,,c,9,10; | valid
            kv       | f,value,output,start,end;put,a,201,1,2;put,b,200,3,4;put,c,200,5,6;get,,c,7,8;    | valid
            kv       | f,value,output,start,end;put,a,200,1,2;put,b,409,3,4;get,,b,5,6;                  | unused-results
            kv       | f,value,output,start,end;put,a,1,1,2;del,,1,3,4;del,,0,5,6;get,,,7,8;             | valid
            kv       | f,value,output,start,end;put,a,1,1,2;get,,a,3,4;del,,0,5,6;get,,,7,8;             | valid
            kv       | f,value,start,end,won;put,1,1,2,;cas,2->3,3,4,false;cas,1->4,5,6,true;get,1,7,8,; | invalid
            kv       | f,value,start,end,outcome,late;put,a,1,2,ok,;put,b,3,4,ok,true;get,b,5,6,ok,;get,a,7,8,ok,; | invalid
            kv       | f,value,start,end,term;put,a,1,2,1;get,a,3,4,1;get,a,5,6,2;put,b,7,8,2;get,b,9,10,3; | valid
            mutex    | pid,f,value,start,end;1,acquire,a,1,2;1,release,b,3,4;2,acquire,a,5,6;            | valid
            kv       | f,value,start,end,took;put,a,10,12,2;get,a,20,23,3;put,b,30,32,2;get,b,40,43,3;get,b,50,52,2; | valid
            kv       | f,value,output,start,end;put,a,1,1,2;put,bb,2,3,4;put,c,1,5,6;get,,c,7,8;         | valid
            kv       | f,value,start,end,error;put,a,1,2,;get,a,3,4,;get,,5,6,404;put,b,7,8,404;         | failed-operations
            kv       | f,value,start,end,outcome,http;put,a,1,2,ok,200;put,b,3,4,fail,404;put,c,5,6,fail,404;get,a,7,8,ok,200;get,,9,10,fail,404; | failed-operations
            kv       | f,value,start,end,error;get,,1,2,404;put,a,3,4,;get,a,5,6,;get,,7,8,404;put,b,9,10,404; | failed-operations
            kv       | f,value,start,end,success;put,a,1,2,true;get,a,3,4,true;get,,5,6,false;put,b,7,8,false; | valid
            kv       | f,value,start,end,error;put,a,1,2,;get,,3,4,503;get,a,5,6,;put,b,7,8,503;         | valid
            kv       | f,value,start,end,error;get,,1,2,;put,a,3,4,;get,a,5,6,;get,,7,8,503;put,b,9,10,503; | valid
            kv       | f,value,start,end,found;put,a,1,2,;get,a,3,4,true;get,a,5,6,false;                | fields
            kv       | f,value,start,end,found;put,a,1,2,true;get,a,3,4,false;                           | fields
            kv       | f,value,start,end,found;put,a,1,2,;get,a,3,4,true;get,a,5,6,false;get,a,7,8,true; | fields
            kv       | f,value,start,end,reply;put,a,1,2,hit;get,a,3,4,hit;get,a,5,6,hit;get,a,7,8,miss; | fields
            kv       | f,key,value,start,end,path;put,k,a,1,2,slow;get,k,a,3,4,fast;get,k,a,5,6,slow;get,k,a,7,8,fast; | valid
            kv       | f,value,start,end,late;put,a,1,2,false;get,a,3,4,false;get,a,5,6,false;           | valid
            kv       | f,value,output,start,end;put,a,,1,2;get,,a,3,4;del,,true,5,6;del,,true,7,8;get,,,9,10; | valid
            kv       | f,value,output,start,end;put,a,,1,2;get,,a,3,4;del,,1,5,6;del,,1,7,8;get,,,9,10;  | valid
            kv       | f,value,output,start,end;put,a,,1,2;get,,a,3,4;del,,1,5,6;del,,1,7,8;del,,0,9,10; | valid
            kv       | f,value,output,start,end;del,,true,1,2;put,a,,3,4;get,,a,5,6;del,,true,7,8;del,,true,9,10;get,,,11,12; | valid
            kv       | f,value,output,start,end;put,a,204,1,2;get,,a,3,4;del,,204,5,6;del,,204,7,8;get,,,9,10; | valid
            kv       | f,value,output,start,end;put,1,,1,2;cas,1->2,CONFLICT,3,4;get,,2,5,6;             | unused-results
            kv       | f,value,output,start,end,outcome;put,1,OK,1,2,ok;cas,1->2,CONFLICT,3,4,ok;get,,2,5,6,ok; | unused-results
            kv       | f,value,start,end,reply;put,1,1,2,;cas,1->2,3,4,CONFLICT;get,2,5,6,;              | fields
            kv       | f,value,start,end,outcome,reply;put,1,1,2,ok,;cas,1->2,3,4,ok,CONFLICT;get,2,5,6,ok,; | fields
            kv       | f,value,start,end,error;put,1,1,2,;cas,1->2,3,4,CONFLICT;get,2,5,6,;              | failed-operations
            kv       | f,value,output,start,end,outcome;put,1,,1,2,ok;get,,ERR timeout,3,4,ok;get,,1,5,6,ok; | unused-results
            kv       | f,value,output,start,end,outcome;put,apple,,1,2,ok;get,,appl,3,4,ok;              | invalid
            kv       | f,value,start,end;put,True,1,2;put,true,3,4;get,True,5,6;                         | fields
            kv       | f,value,start,end;put,True,1,2;get,true,3,4;                                      | valid
            set-full | f,value,start,end;add,1,1,2;read,"[1,7]",3,4;                                     | tolerated-anomalies
            """)
    void aFileGetsItsVerdictOrItsDoubt(String model, String lines, String expected, @TempDir Path directory)
            throws IOException {
        History history = Histories.read(Files.writeString(directory.resolve("history"), lines.replace(';', '\n')));
        CheckOptions options = CheckOptions.defaults().withModel(Models.named(model));
        CheckResult result = Linearizability.result(history, options, keys -> {});
        Doubt doubt = result.doubt();
        assertEquals(
                expected,
                doubt == null ? result.validity().text() : doubt.kind().text(),
                result::toString);
        if (doubt != null) {
            assertEquals("unknown", Linearizability.check(history, options).word());
            assertEquals(
                    doubt.about(),
                    Linearizability.result(history, options.ignoring(doubt.kind()), keys -> {})
                            .validity());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0001", "1969", "2024", "2263"})
    void theTimesOfEveryYearOrderEvents(String year, @TempDir Path directory) throws IOException {
        String events = """
                {"process":2,"type":"invoke","f":"write","value":"b","time":"Y-06-01T00:00:02.000000001Z"}
                {"process":2,"type":"ok","f":"write","time":"Y-06-01T00:00:03Z"}
                {"process":1,"type":"invoke","f":"write","value":"a","time":"Y-06-01T00:00:00Z"}
                {"process":1,"type":"ok","f":"write","time":"Y-06-01T00:00:02Z"}
                {"process":3,"type":"invoke","f":"read","time":"Y-06-01T00:00:04Z"}
                {"process":3,"type":"ok","f":"read","value":"a","time":"Y-06-01T00:00:05Z"}
                """.replace("Y", year);
        Path file = Files.writeString(directory.resolve("history"), events);
        assertEquals(Validity.INVALID, check(file, "order=time").validity());
        assertTrue(String.valueOf(check(file).reason()).contains("--field order=time"));

        Files.writeString(file, events.replace(year + "-06-01T00:00:05Z", "00:00:05"));
        String refusal = assertThrows(HistoryFormatException.class, () -> check(file, "order=time"))
                .getMessage();
        assertTrue(String.valueOf(refusal).matches(".*:6: .*times of one form.*"), refusal);
    }

    @Test
    void aFalseFlagBesideAStatedOkMayBeARefusal(@TempDir Path directory) throws IOException {
        String rows = "f,value,start,end,outcome,applied\nput,a,1,2,ok,true\nput,b,3,4,ok,false\nget,b,5,6,ok,true\n";
        Path file = Files.writeString(directory.resolve("history"), rows);
        assertEquals(Validity.UNKNOWN, check(file).validity());
        assertEquals(Validity.INVALID, check(file, "fail=applied:false").validity());
    }

    @Test
    void aWriteWhoseValueIsOnlyInItsCompletion() {
        clients.invoke(1, "write", "k").ok(1, 1).invoke(2, "read", "k").ok(2);
        clients.invoke(1, "write", "k", 2).ok(1, 2);
        assertTrue(reason("kv").contains("has a value only in its completion"), reason("kv"));
    }

    @Test
    void anUnknownWordThatIsReadMayBeStatedToBeAValue(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("history"), "f,value,start,end\nput,apple,1,2\nget,appl,3,4\nget,apple,5,6\n");
        assertEquals(Validity.UNKNOWN, check(file).validity());
        assertEquals(Validity.INVALID, check(file, "ok=value:appl").validity());
    }

    /** Each round has a refused update with a result of its own. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cas,%2$d,%1$d,%1$d,%1$d1,%1$d2;cas,0,%1$d,%2$d,%1$d3,%1$d4;get,,,%2$d,%1$d5,%1$d6",
                "put,%2$d,,OK,%1$d1,%1$d2;put,0,,busy with request %1$d,%1$d3,%1$d4;get,,,%2$d,%1$d5,%1$d6"
            })
    void manyDifferentRefusalsConvictNoStore(String round, @TempDir Path directory) throws IOException {
        StringBuilder rows = new StringBuilder("f,value,expected,output,start,end\nput,100,,OK,1,2\n");
        for (int value = 100; value < 200; value++) {
            rows.append(round.formatted(value, value + 1).replace(';', '\n')).append('\n');
        }
        Path file = Files.writeString(directory.resolve("history"), rows);
        assertEquals(Validity.UNKNOWN, check(file).validity());
    }

    /** The writes of each round return a word of their own, and are never read. */
    private static String withManyRefusals(int words) {
        StringBuilder rows = new StringBuilder("f,key,value,output,start,end\n");
        for (int round = 1; round <= 2 * words; round++) {
            rows.append("put,k,a%d,OK,%<d1,%<d2\nput,k,b%<d,busy-%d,%1$d3,%1$d4\nget,k,,a%1$d,%1$d5,%1$d6\n"
                    .formatted(round, round % words));
        }
        return rows.toString();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 63, 100})
    void manyWordsThatRepeatConvictNoStore(int words, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("history"), withManyRefusals(words));
        assertEquals(Validity.UNKNOWN, check(file).validity());
    }

    @Test
    void manyWordsInSeveralFieldsConvictNoStore(@TempDir Path directory) throws IOException {
        StringBuilder rows = new StringBuilder("f,value,start,end,c0,c1,c2,c3,c4,c5,c6,c7,c8,c9\n");
        for (int round = 1; round <= 70; round++) {
            String words = ",".repeat(round % 10) + "w" + round % 7 + ",".repeat(9 - round % 10);
            rows.append("put,a%d,%<d1,%<d2%s\nput,b%1$d,%1$d3,%1$d4,%3$s\nget,a%1$d,%1$d5,%1$d6%2$s\n"
                    .formatted(round, ",".repeat(10), words));
        }
        Path file = Files.writeString(directory.resolve("history"), rows);
        assertEquals(Validity.UNKNOWN, check(file).validity());
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 63, 100})
    void aViolationThatNeedsNoneOfManyWordsIsProven(int words, @TempDir Path directory) throws IOException {
        String staleRead = "put,s,x1,OK,9001,9002\nput,s,x2,OK,9003,9004\nget,s,,x1,9005,9006\n";
        Path file = Files.writeString(directory.resolve("history"), withManyRefusals(words) + staleRead);
        assertEquals(Validity.INVALID, check(file).validity());
    }

    @Test
    void versionsThatRepeatOnOtherKeysAcquitNoStore(@TempDir Path directory) throws IOException {
        StringBuilder rows = new StringBuilder("f,key,value,output,start,end\n");
        for (int write = 2; write < 400; write++) {
            rows.append("put,k%d,v%d,%d,%2$d1,%2$d2\n".formatted(write % 2, write, write / 2));
        }
        Path file = Files.writeString(directory.resolve("history"), rows + "get,k0,,v2,9001,9002\n");
        assertEquals(Validity.INVALID, check(file).validity());
    }

    @Test
    void balancesAreNoFields(@TempDir Path directory) throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int i = 1; i <= 12; i++) {
            rows.append("""
                    {"f":"transfer","value":{"from":0,"to":1,"amount":1},"start":%d1,"end":%<d2}
                    {"f":"read","output":{"0":%d,"1":%d},"start":%1$d3,"end":%1$d4}
                    """.formatted(i, 100 - i, i));
        }
        Path file = Files.writeString(directory.resolve("history"), rows);
        Origin.File read = Objects.requireNonNull(Histories.read(file).origin().file());
        assertEquals(List.of(), read.layouts());
        assertEquals(List.of(), read.unused());
    }

    @Test
    void aRuleForAFlagKeepsTheEvidenceOfAnError(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("history"), """
                f,value,start,end,success,error
                put,a,1,2,true,
                put,b,3,4,false,timeout
                get,b,5,6,true,
                get,,7,8,false,not found
                del,,9,10,true,
                """);
        String advice = "--field 'absent=error:not found'";
        assertEquals(Validity.VALID, check(file, "info=success:false").validity());
        assertTrue(String.valueOf(check(file).reason()).contains("--field info=error:timeout "));
        assertTrue(String.valueOf(check(file, "info=error:timeout").reason()).contains(advice));
        for (String timeouts : List.of("info=success:false", "info=error:timeout")) {
            assertEquals(
                    Validity.INVALID,
                    check(file, timeouts, "absent=error:not found").validity());
        }
    }

    private static CheckResult check(Path file, String... rules) throws IOException {
        History history = new GuessingReader(new HistoryFile(file, ReadOptions.detect(), List.of(rules)))
                .read(HistoryFile.Naming.STANDARD, bytes -> {});
        return Linearizability.result(history, CheckOptions.defaults(), keys -> {});
    }
}
