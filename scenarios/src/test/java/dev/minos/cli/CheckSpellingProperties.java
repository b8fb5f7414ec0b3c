package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code minos check} does not understand in a file never leads to a pass. */
class CheckSpellingProperties {

    /** Each operation is a function, a value and the position of its outcome in a spelling. */
    private static final List<String> VIOLATED = List.of(
            "put a 0;get a 1;put b 0;get a 1",
            "put a 0;get a 1;put c 2;get a 1;put b 0;get a 1",
            "put a 0;get a 1;put b 2;get b 1",
            "put a 0;put c 2;get a 1;put b 2;get b 1;get b 1",
            "del - 3;put a 0;get a 1;get - 3");

    /** The words for an acknowledged write, a read of a value, a refused write and a key that was not found. */
    private static final List<String> SPELLINGS = List.of(
            "204 200 409 404",
            "STORED VALUE NOT_STORED NOT_FOUND",
            "ok ok aborted not_found",
            "t t f t",
            "yes yes no yes",
            "1.0 1.0 0.0 1.0",
            "ja ja nein ja",
            "true true false true");

    @Property(tries = 100, seed = "7", shrinking = ShrinkingMode.OFF)
    void followingTheAdviceNeverEndsInAPass(@ForAll long seed, @ForAll boolean ofEvents) throws IOException {
        Random random = new Random(seed);
        String[] operations = VIOLATED.get(random.nextInt(VIOLATED.size())).split(";", -1);
        String[] words = SPELLINGS.get(random.nextInt(SPELLINGS.size())).split(" ", -1);
        String field = random.nextBoolean() ? "status" : "committed";
        StringBuilder text = new StringBuilder(ofEvents ? "" : "f,value,start,end," + field + ";");
        for (int i = 0; i < operations.length; i++) {
            String[] op = operations[i].split(" ", -1);
            String word = words[Integer.parseInt(op[2])];
            String value = op[1].equals("-") ? "null" : "'" + op[1] + "'";
            String event = "{'process':" + i + ",'key':'x','f':'" + op[0] + "','value':" + value + ",'type':";
            text.append(
                    ofEvents
                            ? event + "'call'};" + event + "'return','" + field + "':'" + word + "'};"
                            : op[0] + "," + value + "," + 2 * i + "," + (2 * i + 1) + "," + word + ";");
        }
        List<String> options =
                new ArrayList<>(random.nextInt(3) == 0 ? List.of("--field", "fail=" + field + ":false") : List.of());
        for (int round = 0; round < 4; round++) {
            String output = check(text.toString(), options);
            assertTrue(!output.startsWith("0"), text + " " + options + " " + output);
            // Only the user knows what a gap means, and whether a write that says false may have taken effect.
            if (!PrintedCommand.endsOutput(output) || output.contains("MEANING=")) {
                break;
            }
            options = PrintedCommand.options(output);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            f,value,start,end,status;put,a,1,2,204;put,b,3,4,204;get,a,5,6,200 | -- | ^65.*check --field ok=status:204,ok=status:200 --
            f,value,start,end,status;put,a,1,2,204;get,a,5,6,ok | --field info=status:204 | ^0.*0 of 1 write.*1 of 1 read
            f,value,start,end,status;put,a,1,2,204;put,b,3,4,204;get,a,5,6,ok | --field info=status:204 | ^2.*no write was acknowledged
            f,value,start,end,found;put,a,1,2,;get,a,3,4,true;del,,5,6,true;del,,7,8,false | --field absent=found:false | ^0
            f,value,start,end,status;del,,1,2,404;put,a,3,4,ok;get,,5,6,404 | --field absent=status:404 | ^1
            f,value,start,end,late;put,a,1,2,no;put,b,3,4,0.0;get,a,5,6,f | --field info=late | ^1.*info=late matched nothing
            f,value,start,end,late;put,a,1,2,nein;get,a,5,6,nein | --field info=late | ^65.*'nein' .2.
            f,value,start,end,timed_out;put,a,1,2,no;put,b,3,4,yes;get,a,5,6,no | --field info=timed_out | ^0(?!.*warning)
            f,value,start,end,how;put,a,1,2,undone;get,a,5,6, | --field fail=how:undon | ^2.*matched nothing among 'undone'
            f,value,start,end;put,f,1,2;get,f,5,6 | --field absent=value:false | ^0(?!.*warning)
            f,key,value,start,end,mode,x\u001by;put,k\u001b[2J,a\u001b[2J\u009b,1,2,m\u001b,;get,k\u001b[2J,,5,6,m\u001b, | -- | ^1[\\P{Cc}\\n]*$
            f,value,start,end;put,a,1,2;get,,5,6 | -- | ^1(?!.*nil-read).*no read returned a value
            f,key,value,start_ms,end_ms,ok;put,c,5,7,8,fail;put,c,6,1,2,ok;get,c,5,10,20,ok;put,c,5,0,0,ok;put,s,8,50,60,ok;put,s,9,70,80,ok;get,s,8,400,410,ok | -- | ^1(?!.*hint).*The read of key s
            f,value,start,end;incr,1,1,2;get,1,5,6 | -- | ^0.*model counter
            {'seed':1};{'process':1,'type':'invoke','f':'read'} | -- | ^65.*remove it
            {:process 1 :type :invoke :f :append :key 1 :value 'a' :time 1};{:process 1 :type :ok :f :append :key 1 :time 2} & {:process 2 :type :invoke :f :read :key 1 :time 3};{:process 2 :type :ok :f :read :key 1 :value 'a' :time 4} | --join | ^0
            w(1,1,0,0);r(1,0,1,1) | -- | ^0.*holds: strong-session-serializable
            w(1,1,0,0);r(1,0,1,1) | --consistency strict-serializable | ^2.*no times
            f,value,start,end;put,a,1,2 | --ignore-doubt nothing-observed | ^0
            f,value,start,end;put,a,1,2 | --ignore-doubt nothing | ^64.*nothing-observed
            f,value,start,end;put,a,1,2 | --json | ^2.*"doubt":"nothing-observed"
            f,value,start,end;put,a,1,2;get,a,5,6 | --json | ^0.*"acknowledgedWrites":1,"constrainingReads":1
            f,value,t0,t1;put,a,11,12;get,a,15,16;get,a,17,18;get,a,soon,20 | -- | ^65.*not enough: on line 5
            {:process 1 :type :invoke :f :read};{:process 1 :type :ret :value 1 :err :none} | --field return=type:ret | ^1
            f,value,start,end,how;put,a,1,2,x;put,b,3,4,y;get,a,5,6,z | -- | ^2(?!.*fail=).*ignore=how .violated
            test,client,key,value;date,2026-03-04;;verb,data,t0,t1,a,b;,,ms,ms;put,a,1,2;get,b,3,4 | --field f=verb,value=data,start=t0,end=t1 | ^1
            {'process':1,'type':'invoke','f':'cas','from':null,'to':2};{'process':1,'type':'ok','value':false} | --field expected=from,new=to | ^1
            `# run 1;verb,data,t0,t1;put,a,1,2;get,a,3,4` | --field f=verb,value=data,start=t0,end=t1 | ^0
            {'process':1,'type':'invoke','f':'cas','value':[null,2]};{'process':1,'type':'ret','st':'mismatch'} | --field outcome=st | ^1
            {'id':0,'process':1,'type':'invoke','f':'write','value':1};{'id':1,'process':1,'type':'invoke','f':'read'};{'id':1,'process':1,'type':'ok','f':'read','value':1} | -- | ^65.*--field process=id
            f,value,start,end;put,a,1,2;get,a,5,6 & start,end,f,value;3,4,put,b | -- | ^2.*--join .violated
            f,value,start,end;put,a,1,2;get,a,5,6 & start,end,f,value;3,4,put,b | --join | ^1
            f,value,start,end;put,a,1,2 & f,value,start,end;get,a,4,3 | --join | ^65.*part1:2
            f,value,start_ms,end_ms;put,a,1,2 & f,value,start,end;get,a,3,4 | --join | ^65.*another unit
            {'f':'get','value':1,'start':3,'end':4} & {'f':'put','value':1,'start':1,'end':2} | --join | ^0
            {'f':'get','value':1,'start':3,'end':4} & f,value,start,end;put,1,1,2 | --join | ^65.*one format
            {'process':0,'type':'invoke','f':'read','time':1};{'process':0,'type':'ok','f':'read','value':1,'time':3} & {'process':0,'type':'invoke','f':'write','value':1,'time':2} | --join | ^0.*new number
            {:process 0 :type :invoke :f :read :time 1};{:process 0 :type :ok :f :read :value 1 :time 3} & {:process 1 :type :invoke :f :write :value 1 :time 4} | --join | ^1
            {'process':0,'type':'invoke','f':'read','time':1} & {'process':1,'type':'invoke','f':'read'} | --join | ^65.*part1:1.*no time
            {:type :info :value [[:append 1 1]]};{:type :ok :value [[:r 1 [1]]]} | -- | ^2.*no write
            {:type :ok :value [[:append 1 1]]};{:type :ok :value [[:r 1 [1]]]} | -- | ^0(?!.*no write)
            {'f':'txn','value':[['r',1,null]],'start':1,'end':2} | --model multi-register | ^2.*no write
            {'f':'write','value':[['w',1,1]],'output':false,'start':1,'end':2};{'f':'txn','value':[['r',1,1]],'start':3,'end':4} | -- | ^2.*returned false
            {'f':'write','value':[['w',1,1]],'output':'OK','start':1,'end':2};{'f':'txn','value':[['r',1,1]],'start':3,'end':4} | -- | ^0(?!.*warning)
            f,value,output,start,end;broadcast,1,false,1,2;read,,[1],3,4 | -- | ^2.*had no effect
            f,value,start,end,code;put,a,1,2,200;put,b,3,4,409;get,b,5,6,200 | --field mismatch=code:409 | ^2.*also matches 'write'
            f,value,start,end,err;put,a,1,2,;del,,3,4,NoKey;get,,5,6,NoKey | --field absent=err:NoKey | ^1.*delete false
            f,value,start,end,error;put,a,1,2,STORED;put,b,3,4,STORED;get,a,5,6, | -- | ^2.*no write was acknowledged
            f,value,start,end,found;get,,1,2,false;put,a,3,4,false;get,a,5,6,true | --field absent=found:false | ^0(?!.*warning)
            f,value,start,end,found,error;put,a,1,2,,;get,a,3,4,true,;del,,5,6,false, | --field absent=found:false | ^1.*delete false
            f,value,start,end,found,error;put,a,1,2,,;get,a,3,4,true,;del,,5,6,true,;del,,7,8,true, | --field absent=found:false | ^1.*delete true
            f,value,start,end,found,error;put,a,1,2,,;get,a,3,4,true,;del,,5,6,,;del,,7,8,false,timeout | --field absent=found:false | ^0(?!.*warning)
            {'f':'transfer','value':{'from':0,'to':1,'amount':1},'output':false,'start':1,'end':2};{'f':'read','value':[4,6],'start':3,'end':4};{'f':'read','value':[4,6],'start':5,'end':6} | --model bank --total 10 | ^0.*warning.*returned false
            {'f':'transfer','value':{'from':0,'to':1,'amount':1},'output':false,'start':1,'end':2};{'f':'read','value':[],'start':3,'end':4} | --model bank | ^[^01].*no read returned an account
            {'f':'transfer','value':{'from':0,'to':1,'amount':1},'output':true,'start':1,'end':2};{'f':'read','value':[4,6],'start':3,'end':4};{'f':'read','value':[4,6],'start':5,'end':6} | --model bank --total 10 | ^0(?!.*ignores)
            {'f':'transfer','value':{'from':0,'to':1,'amount':1},'start':1,'end':2};{'f':'read','value':[4,6],'start':3,'end':4};{'f':'read','value':[4,6],'start':5,'end':6} | --model bank --total 10 | ^0(?!.*ignores)
            f,value,output,start,end;put,a,,1,2;put,b,b,3,4;get,,b,5,6 | -- | ^0
            f,value,output,start,end;put,a,a,1,2;put,b,b,3,4;get,,b,5,6 | -- | ^0(?!.*warning)
            thread,f,value,start,end;0,put,a,1,2;1,get,a,3,4;1,get,a,5,6 & thread,f,value,start,end;0,put,a,1,2;1,get,a,3,4;1,get,a,5,6 | --json | ^0.*need --join
            {'process':0,'type':'invoke','f':'read','time':1} & {'process':1,'type':'invoke','f':'read','time':'2026-01-01T00:00:00Z'} | --join | ^65.*part1:1.*one form
            """)
    void theOutputSaysWhatWasUnderstood(String files, String options, String pattern) throws IOException {
        String output = check(files, List.of(options.split(" ", -1)));
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(output).find(), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "error":"a","error":null           | null
            "err":"a","err":"b"                | b
            "error":"a","err":"b","error":null | b
            "error":"a","err":"b"              | a
            """)
    void theLastOfRepeatedErrorsCountsInEveryFormat(String errors, String expected, @TempDir Path directory)
            throws IOException {
        String lines =
                "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n{\"process\":0,\"type\":\"fail\",\"f\":\"read\","
                        + errors + "}\n";
        String edn = lines.replaceAll("\"(\\w+)\":?", ":$1 ").replace("null", "nil");
        for (String text : List.of(lines, "[" + lines.replace("}\n{", "},{") + "]", edn)) {
            Path file = Files.writeString(directory.resolve("history"), text);
            assertEquals(expected, String.valueOf(Histories.read(file).error(0)), text);
        }
    }

    /** The exit code and the output. An ampersand separates files, and a semicolon lines. */
    private static String check(String texts, List<String> options) throws IOException {
        List<Path> files = new ArrayList<>();
        try {
            List<String> arguments = new ArrayList<>(List.of("check"));
            arguments.addAll(options);
            for (String text : texts.split(" & ", -1)) {
                Path file = Files.createTempFile("history", "part" + files.size());
                files.add(file);
                arguments.add(Files.writeString(file, text.replace(';', '\n').replace('\'', '"') + "\n")
                        .toString());
            }
            StringWriter output = new StringWriter();
            PrintWriter to = new PrintWriter(output);
            return Main.execute(to, to, arguments.toArray(String[]::new)) + " " + output;
        } finally {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }
}
