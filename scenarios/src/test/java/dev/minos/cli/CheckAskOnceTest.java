package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code minos check} takes a file at its word, asks once, and says how it read the file. */
class CheckAskOnceTest {
    private static String check(String text, @Nullable String options) throws IOException {
        List<String> words = options == null ? List.of() : List.of(options.split(" ", -1));
        return ClientFiles.check(Map.of("h", text + ";"), "h", words);
    }

    private static void assertExit(int code, String output) {
        assertTrue(output.startsWith(code + " "), output);
    }

    /** Returns Jepsen's events for operations that are written as {@code f argument type result error}. */
    private static String events(String operations) {
        StringBuilder text = new StringBuilder();
        int process = 0;
        for (String operation : operations.split(",", -1)) {
            String[] parts = (operation + " nil").split(" ", 6);
            text.append("{:process %d :type :invoke :f :%s :value %s};".formatted(++process, parts[0], parts[1]))
                    .append("{:process %d :type :%s :f :%s :value %s :error %s};"
                            .formatted(process, parts[2], parts[0], parts[3], parts[4]));
        }
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        write 1 ok 1,read nil ok 1,read nil fail nil :no-leader                            | 0
        write 1 ok 1,read nil fail nil :refused,read nil ok 1                              | 0
        read nil fail nil :zork,write 2 fail 2 :zork,write 1 ok 1,read nil ok 1,read nil fail nil :zork | 0
        read nil fail nil :zork,read nil ok nil,write 1 ok 1,read nil fail nil :zork       | 0
        read nil fail nil :zork,write 1 ok 1,read nil ok 1,read nil fail nil :zork         | 2
        write 1 ok 1,read nil ok 1,read nil fail nil :not-found                            | 2
        write 1 ok 1,write 2 fail 2 :timeout,read nil ok 2                                 | 1
        """)
    void anErrorRaisesADoubtOnlyWithEvidence(String operations, int code) throws IOException {
        assertExit(code, check(events(operations), null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        op,value,start,end,code;put,a,1,2,200;get,a,3,4,200;put,b,5,6,503;get,b,7,8,200     | 0 | info=code:503
        op,value,start,end,code;get,,0,0,404;put,a,1,2,204;get,a,3,4,200;get,,5,6,404       | 1 | absent=code:404
        verb,k,body,reply,t0,t1,rc;setData,x,a,,11,12,OK;setData,y,b,,13,14,OK;getData,x,,a,15,16,OK;getData,y,,b,17,18,OK;setData,y,c,,19,20,LOST | 0 | write=verb:setData
        op,account,value,start,end;put,x,1,1,2;put,y,2,3,4;get,x,2,5,6;get,y,2,7,8          | 1 | key=account
        op,counter,delta,value,start,end;incr,a,5,,1,2;incr,b,2,,3,4;get,a,,5,5,6;get,b,,2,7,8 | 0 | add=op:incr
        op,value,start,end,code;put,a,1,2,200;remove,,3,4,404;get,a,5,6,200                 | 1 | delete=op:remove
        op,value,start,latency;put,a,10,2;get,a,30,4;get,,50,4                              | 1 | duration=latency
        {'op':'add','value':1,'start':1,'end':2};{'op':'contains','value':1,'found':false,'start':3,'end':4} | 1 | output=found
        {:process 0 :type :invoke :f :write :value [1 2]};{:process 0 :type :ok :f :write :value [1 2]};{:process 0 :type :invoke :f :read :value [1 nil]};{:process 0 :type :ok :f :read :value [1 2]} | 0 | --independent
        """)
    void theCommandOfTheOneMessageGivesTheVerdict(String text, int code, String rule) throws IOException {
        String message = check(text, "--timeout 30s");
        List<String> options = PrintedCommand.options(message);

        assertTrue(message.matches("(?s)6[45] .*"), message);
        assertTrue(String.join(" ", options).matches("--timeout 30s.*" + rule + ".*"), message);
        assertExit(code, ClientFiles.check(Map.of("h", text + ";"), "h", options));
    }

    @ParameterizedTest
    @CsvSource({"fail, a, 0", "info, a, 0", "fail, b, 1", "fail, '', 1"})
    void theFlagOfOffersSaysNothingOfPolls(String meaning, String polled, int code) throws IOException {
        String text =
                "op,value,accepted,start,end;offer,x,true,1,2;poll,x,,3,4;offer,a,true,5,6;offer,c,false,7,8;poll,"
                        + polled + ",,9,10";

        assertExit(code, check(text, "--field " + meaning + "=accepted:false"));
    }

    @Test
    void aSetWithoutElementsIsNotConvicted() throws IOException {
        String text = "op,args,output,start,end;add,5,true,1,2;add,6,true,3,4;remove,5,true,5,6;contains,5,true,7,8";

        assertFalse(check(text, null).contains("VIOLATED"), text);
    }

    @Test
    void aWordWithoutEvidenceIsAGapThatTakesEveryMeaning() throws IOException {
        String text = "op,value,start,end,status;put,a,1,2,ok;get,a,3,4,ok;get,,5,6,E17";
        String rules = String.join(" ", PrintedCommand.options(check(text, null)));

        assertEquals("--field MEANING=status:E17", rules);
        assertExit(64, check(text, rules));
        assertExit(1, check(text, rules.replace("MEANING", "absent")));
        assertExit(0, check(text, rules.replace("MEANING", "fail")));
        assertExit(0, check(text, rules.replace("MEANING", "info")));
    }

    @Test
    void theMessageCountsEachFieldFunctionAndOutcomeWord() throws IOException {
        String message = check("op,value,start,end,code,host;put,a,1,2,200,h;get,a,3,4,200,;get,,5,6,503,", null);

        for (String row : List.of("value +2 +value", "host +1 +unused", "get +2 +read", "200 +2 +ok", "503 +1 +info")) {
            assertTrue(Pattern.compile("(?m)^ +" + row + "$").matcher(message).find(), row + message);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        op,tenant,key,value,start,end;put,n,k,1,1,2;put,s,k,2,3,4;get,n,k,2,5,6             | --field key=tenant+key | 1
        op,tenant,key,value,start,end;put,n,k,1,1,2;put,s,k,2,3,4;get,n,k,1,5,6             | --field key=tenant+key | 0
        op,t,k,value,start,end;put,n,k,1,1,2;put,s,k,2,3,4;get,n,k,1,5,6                    | --field key=k,key=t+k | 0
        op,old,value,start,end;put,,1,1,2;compareAndSet,1,2,3,4;get,,1,5,6                  | | 1
        op,a,b,value,start,end;put,x,yz,1,1,2;put,xy,z,2,3,4;get,x,yz,1,5,6                 | --field key=a+b | 0
        op,a+b,value,start,end;put,x,1,1,2;put,y,2,3,4;get,x,1,5,6                          | --field key=a+b | 0
        op,a,value,start,end;put,x,1,1,2;get,x,1,5,6                                        | --field key=a+b | 65
        op,value,start_ms,duration_us;put,a,10,2000;get,,13,1000                            | | 1
        op,value,start_ms,duration_us;put,a,10,4000;get,,13,1000                            | | 0
        op,value,start_us,duration_ms;put,a,1000,2;get,,3500,1                              | | 0
        pid,op,value,start_us,duration_ms;1,put,a,1000,2;1,get,,3500,1                      | | 1
        op,value,start,took_ms;put,a,2026-01-01T00:00:00Z,900;get,,2026-01-01T00:00:01Z,5   | | 1
        op,value,start_ms,duration_ms;put,a,10,;get,,30,1;get,a,40,1                        | | 0
        op,value,start_ms,duration_ms;put,a,10,-1;get,a,40,1                                | | 65
        op,value,start,duration_ms;put,a,10,2;get,,30,1                                     | | 65
        op,value,start,duration_ms;put,a,10,2;get,,30,1                                     | --time-unit us | 0
        op,value,t,d;put,a,10,2;get,,30,1                                                   | --field start=t,duration=d | 1
        op,value,end_ms,duration_ms;put,a,10,2;get,,30,1                                    | | 1
        op,value,end_ms,duration_ms;put,a,10,2;get,,30,25                                   | | 0
        op,value,output,start,end;add,1,,1,2;contains,1,true,3,4;remove,1,,5,6;contains,1,false,7,8 | | 0
        op,value,output,start,end;add,1,,1,2;remove,1,,5,6;contains,1,true,7,8              | | 1
        op,value,result,start,end;add,1,true,1,2;add,2,true,3,4;contains,1,false,7,8        | | 1
        op,value,result,start,end;add,1,true,1,2;remove,1,true,3,4;remove,1,true,7,8        | | 1
        op,value,output,start,end;add,1,,1,2;add,2,,3,4;remove,1,,5,6;read,,[2],7,8         | --model set | 0
        op,value,output,start,end;add,1,,1,2;add,2,,3,4;remove,1,,5,6;read,,[1 2],7,8       | | 1
        pid,op,start,end;1,lock,1,2;1,unlock,3,4;2,lock,5,6                                 | | 0
        pid,op,start,end;1,Lock,1,2;2,Lock,5,6                                              | | 1
        op,value,start,end;offer,1,1,2;offer,2,3,4;poll,2,5,6                               | | 1
        op,value,start,end;push,1,1,2;push,2,3,4;pop,1,5,6                                  | | 0
        op,value,start,end;push,1,1,2;push,2,3,4;pop,2,5,6                                  | | 2
        op,value,start,end;push,1,1,2;pop,1,3,4;pop,1,5,6                                   | | 1
        op,value,start,end;put,a,1,2;ping,,3,4;get,,5,6                                     | --field ignore=op:ping | 1
        op,value,start,end;incr,,1,2;incr,,3,4;get,1,5,6                                    | | 1
        op,value,start,end;put,a,1,2;remove,,3,4;get,a,5,6                                  | | 1
        op,value,start,end,status;put,a,1,2,ok;put,b,3,4,aborted;get,b,5,6,ok               | | 1
        """)
    void anOrdinaryRecorderGetsItsVerdict(String text, @Nullable String options, int code) throws IOException {
        assertExit(code, check(text, options));
    }

    @Test
    void aBankDropsNoFunction() throws IOException {
        String text = events("read nil ok [5],transfer 1 ok 1,read-index nil ok [4]");

        assertExit(64, check(text, null));
        assertExit(1, check(text, "--field read=f:read-index"));
        assertExit(0, check(text, "--field ignore=f:read-index --total 5"));
    }

    @Test
    void aResultSaysHowItsFileWasRead() throws IOException {
        String text =
                "op,id,zone,value,start,end,error;put,k,z,1,1,2,;get,k,z,1,3,4,;get,k,z,,5,6,EOF;get,k,z,,7,8,EOF";
        String reading = "\"reading\":{\"key\":\"id\",\"unused\":[\"zone\"],\"readsLeftOut\":2,\"errors\":{\"EOF\":2}}";
        String output = check(text, "--field key=id");

        assertTrue(check(text, "--field key=id --json").contains(reading), output);
        assertTrue(output.lines().anyMatch(line -> line.matches(".*kv.*id.*zone.*EOF.*")), output);
    }

    @Test
    void aCounterexampleRestsOnNoOperationThatMayHaveTimedOut() throws IOException {
        String text = "op,key,value,start,end,late;put,x,a,1,2,;get,x,a,2,3,;put,x,b,3,4,gave up;get,x,a,5,6,;"
                + "put,y,c,7,8,;put,y,d,9,10,;get,y,c,11,12,";
        String output = check(text, "--json");

        assertExit(1, output);
        assertFalse(output.contains("key x"), output);
    }
}
