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
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A history whose fields and lines are renamed, nested and reordered keeps its verdict, or the output names the cause. */
class CheckFieldsProperties {

    enum Syntax {
        JSON_ROWS,
        CSV,
        JSON_EVENTS,
        EDN
    }

    @Property(tries = 20, shrinking = ShrinkingMode.OFF)
    void noVerdictIsReversedAndTheRulesRestoreIt(@ForAll long seed, @ForAll Syntax syntax, @ForAll boolean stale)
            throws IOException {
        adviceGivesTheVerdict(seed, syntax, stale);
    }

    @Property(tries = 20, seed = "1", shrinking = ShrinkingMode.OFF)
    void thePrintedAdviceMostlyGivesTheVerdict(@ForAll long seed, @ForAll Syntax syntax, @ForAll boolean stale)
            throws IOException {
        Statistics.collect(adviceGivesTheVerdict(seed, syntax, stale));
        Statistics.coverage(cases -> cases.check(true).percentage(share -> share >= 90));
    }

    /** Asserts what holds for every file, and returns whether its user gets the verdict by saying yes to everything. */
    private static boolean adviceGivesTheVerdict(long seed, Syntax syntax, boolean stale) throws IOException {
        Random random = new Random(seed);
        boolean ofEvents = syntax == Syntax.JSON_EVENTS || syntax == Syntax.EDN;
        List<Map<String, Object>> records = ofEvents ? events(rows(random, stale)) : rows(random, stale);
        List<String> meanings = new ArrayList<>(List.of("process", "f", "key", "value", "info", "absent"));
        meanings.addAll(ofEvents ? List.of("type", "time") : List.of("start", "end"));
        Collections.shuffle(meanings, random);
        Map<String, String> names = new LinkedHashMap<>();
        List<String> rules = new ArrayList<>();
        for (String meaning : meanings) {
            String name = meaning.matches("info|absent") || random.nextInt(3) == 0 ? "x" + names.size() : meaning;
            names.put(meaning, syntax != Syntax.CSV && random.nextInt(4) == 0 ? "n" + names.size() + "." + name : name);
            rules.add(meaning.replace("time", "order") + "=" + names.get(meaning)
                    + (meaning.equals("absent") ? ":false" : ""));
        }
        if (!ofEvents) {
            Collections.shuffle(records, random);
        } else if (random.nextBoolean()) {
            records.sort(Comparator.comparing(event -> String.valueOf(event.get("process"))));
        }
        String text = (syntax == Syntax.CSV ? String.join(",", names.values()) + "\n" : "")
                + records.stream().map(record -> line(syntax, record, names)).collect(Collectors.joining());
        char verdict = stale ? '1' : '0';

        List<String> followed = List.of();
        String output = check(text, List.of());
        assertFalse(output.startsWith(stale ? "0" : "1"), text + output);
        for (int messages = 0;
                messages < 3 && !output.matches("(?s)[01] .*") && PrintedCommand.hasAdvice(output);
                messages++) {
            followed = PrintedCommand.followed(followed, output, "info");
            output = check(text, List.of(), followed.toArray(String[]::new));
        }

        String stated = check(text, rules);
        assertEquals(verdict, stated.charAt(0), stated);
        assertFalse(stated.contains("ignore"), stated);
        return output.charAt(0) == verdict;
    }

    /** Operations that follow one another on two keys, with lost writes that are flagged and Go's "" for an absent key. */
    private static List<Map<String, Object>> rows(Random random, boolean stale) {
        List<Map<String, Object>> rows = new ArrayList<>();
        Map<String, String> store = new HashMap<>();
        for (int i = 0; i < 40; i++) {
            String key = "k" + i % 2;
            String f = i < 2 || i / 2 == 18
                    ? "put"
                    : i < 4 || i > 37
                            ? "get"
                            : List.of("put", "put", "get", "get", "del").get(random.nextInt(5));
            boolean lost = i > 3 && i < 36 && f.equals("put") && random.nextInt(4) == 0;
            boolean found = !f.equals("put") && !store.getOrDefault(key, "").isEmpty();
            if (!lost && !f.equals("get")) {
                store.put(key, f.equals("put") ? "v" + i : "");
            }
            String value = lost ? "v" + i : stale && i == 39 ? "v1" : store.getOrDefault(key, "");
            rows.add(Map.of(
                    "process",
                    i % 3,
                    "f",
                    f,
                    "key",
                    key,
                    "value",
                    value,
                    "start",
                    1000 + 10 * i,
                    "end",
                    1005 + 10 * i,
                    "info",
                    lost,
                    "absent",
                    found));
        }
        return rows;
    }

    private static List<Map<String, Object>> events(List<Map<String, Object>> rows) {
        List<Map<String, Object>> events = new ArrayList<>();
        for (Map<String, Object> row : rows) {
            for (String time : List.of("start", "end")) {
                Map<String, Object> event = new HashMap<>(row);
                event.put("type", time.equals("start") ? "invoke" : "ok");
                event.put("time", row.getOrDefault(time, 0));
                event.put("f", row.containsValue("get") ? "read" : row.containsValue("put") ? "write" : "delete");
                if (time.equals("start")) {
                    event.keySet().removeAll(List.of("info", "absent", row.containsValue("put") ? "" : "value"));
                }
                events.add(event);
            }
        }
        return events;
    }

    private static String line(Syntax syntax, Map<String, Object> record, Map<String, String> names) {
        List<String> cells = new ArrayList<>();
        names.forEach((meaning, name) -> {
            Object content = record.get(meaning);
            String cell = content instanceof String ? "\"" + content + "\"" : String.valueOf(content);
            String label = name.replaceAll("\\w+", syntax == Syntax.EDN ? ":$0 " : "\"$0\":")
                    .replace('.', '{');
            if (content != null) {
                cells.add(syntax == Syntax.CSV ? cell : label + cell + (name.contains(".") ? "}" : ""));
            }
        });
        return syntax == Syntax.CSV ? String.join(",", cells) + "\n" : "{" + String.join(",", cells) + "}\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            what,value,start,end;put,a,1,2;get,a,3,4                                 |                       | ^0.*from "what"
            f,value,start,end,err;put,a,1,2;get,a,3,4;get,,5,6,gone: 7               |                       | ^0.*1 "gone: 7"
            f,value,start,end,err;put,a,1,2;get,a,3,4;get,,5,6,gone: 7               | absent=error:gone: 7  | ^1
            f,value,start,end,err;put,a,1,2;get,a,3,4;get,,5,6,EOF;put,b,7,8,EOF;get,a,9,10     |                       | ^0
            f,value,start,end,ok;put,a,1,2,true;get,,5,6,false                       | absent=ok:false       | ^1
            f,value,start,end,hit,err;put,a,1,2;get,a,3,4,true;get,,5,6,false,timeout | absent=hit:false      | ^0
            f,value,start,end,err;put,a,1,2;get,a,3,4;get,,5,6,timeout               | absent=value:         | ^0
            f,value,start,end,hit;put,a,1,2;get,a,3,4,true                           | absent=hti:false      | ^65.*"hti"
            f,value,start,end;put,a,1,2                                              | colour=f              | ^64.*MEANING=FIELD
            f,value,start,end;1,a,1,2;0,a,3,4                                        |                       | ^64.*write=f:1,read=f:0
            type,kind,value,start,end;ok,put,a,1,2;fail,put,b,3,4;ok,get,a,5,6       |                       | ^0.*from "kind"
            f,value,start,end,ok;put,a,1,2,false;get,a,3,4,true                      |                       | ^2.*info=ok:false
            f,value,start,end;put,a,1,-1;get,a,3,4                                   |                       | ^65.*info=end:-1
            f,value,old,start,end,won;put,a,,1,2;cas,b,a,3,4,false                   | mismatch=won:false    | ^1
            f,value,start,end,id;put,a,1,2,7;put,b,3,4,8;get,a,5,6,9                 |                       | ^2.*ignore=id .violated
            f,value,start,end,acked;put,a,1,2,true;put,b,3,4,false;get,a,5,6,true    | ok=acked              | ^0.*indeterminate: 1
            f,value,start,end,again;put,a,1,2,false;put,b,3,4,true;get,a,5,6,false   |                       | ^2.*info=again .linearizable.*ignore=again .violated
            f,value,start,end,'a, b';put,a,1,2,false;put,b,3,4,true;get,a,5,6,false  |                       | ^1(?!.*--field)
            f,value,start,end,server;put,a,1,2,x;put,b,3,4,y;get,a,5,6,x;get,b,7,8,y |                       | ^2.*key=server.*ignore=server .violated
            f,value,start,end,found;put,a,1,2,true;get,a,3,4,true;get,,5,6,false     |                       | ^1
            f,value,start,end,found;put,0,1,2;get,0,3,4,true                         |                       | ^0(?!.*warning)
            f,value,start,end,name;put,a,1,2,x;put,b,3,4,y;get,a,5,6,x               | key=nmae              | ^65.*"nmae"
            f,value,start,end,got;put,a,1,2,a;get,a,3,4,                             | value=got             | ^2.*"value" is ignored
            f,value,start,end,got;put,a,1,2,;get,a,3,4,                              | output=got            | ^1.*"value" is ignored
            f,value,start,end,got;put,a,1,2,;get,,3,4,a                              | value=got,value=value | ^0(?!.*ignored)
            f,value,start,end,got;put,0,1,2,;get,,3,4,                               | value=got             | ^2.*value=value .violated
            f,value,start,end,got;put,a,1,2,;get,,3,4,a                              | value=got             | ^2.*value=value .linearizable
            f,value,start,end,outcome,st;put,a,1,2,false,;get,a,3,4,true,ok          | outcome=st            | ^2.*outcome=outcome .violated
            {'f':'put','value':1,'r':{'v':1},'start':1,'end':2};{'f':'get','value':1,'r':null,'start':3,'end':4} | output=r.v | ^1
            what,key,value,start,end;put,nemesis,a,1,2;get,nemesis,a,3,4             |                       | ^0.*from "what"
            f,value,start,end,again;put,a,1,2,0;put,nemesis,3,4,1;get,a,5,6,0        |                       | ^2.*info=again
            client,what,value,start,end;1,put,a,1,2;nemesis,kill,,1,2;1,get,a,3,4    |                       | ^0.*from "what"
            who,op.is,value,start,end;1,put,a,1,2;nemesis,kill,,1,2;1,get,a,3,4      |                       | ^65.*f=op.is
            f,value,start,d;put,a,10,2;get,a,30,4                                    |                       | ^65.*"duration"
            f,value,start,d;put,a,10,2;get,a,30,4                                    | end=d                 | ^65.*duration=NAME
            f,key,value,ts,latency_ms,n;put,k,a,100,2,1;get,k,a,300,4,2              |                       | ^65.*--field MEANING=ts
            {'f':'put','value':'a','at':100,'took':2}                                |                       | ^65.*duration=took,MEANING=at
            f,key,value,t0,t1,took;put,k,a,10,12,2;get,k,a,30,34,4                   |                       | ^65.*start=t0,end=t1
            {:process 0 :type :invoke :f :write :value 1};{:process 0 :type :ok :f :write};{:process 0 :type :invoke :f :read};{:process 0 :type :ok :f :read :value 1 :got nil} | value=got | ^2.*value=value
            {:process 0 :type :invoke :f :write :value 1};{:process 0 :type :ok :f :write};{:process 0 :type :invoke :f :read};{:process 0 :type :ok :f :read :value 1 :got nil} | output=got | ^1
            0\t:invoke\t:write\t1;0\t:ok\t:write\t1;0\t:invoke\t:read\tnil;0\t:fail\t:read\tnil\t:not-found | | ^2(?!.*--field).*key is absent
            {'process':0,'k':'call','f':'read'};{'process':0,'k':'ret','value':1,'err':'OK'} | invoke=k:call,return=k:ret | ^1
            {'process':0,'type':'invoke','f':'read','value':null,'time':5};{'process':0,'type':'ok','f':'read','value':null,'time':7};{'process':'nemesis','type':'info','f':'kill'};{'process':1,'type':'invoke','f':'write','value':1,'time':1};{'process':1,'type':'ok','f':'write','value':1,'time':2} | | ^2.*order=time .violated
            {'process':0,'type':'invoke','f':'read','value':null,'time':5};{'process':0,'type':'ok','f':'read','value':null,'time':7};{'process':0,'type':'invoke','f':'write','value':1,'time':1};{'process':0,'type':'ok','f':'write','value':1,'time':6} | | ^2.*cannot be checked with --field order=time
            {'f':'append','value':'a','output':'','start':1,'end':2};{'f':'get','output':'a','start':3,'end':4} | | ^0
            {:process 0 :type :invoke :f :write :value 1 :time 1};{:process 0 :type :ok :f :write :time 2};{:process 1 :type :invoke :f :read :time 2};{:process 1 :type :ok :f :read :time 3} | order=time | ^0
            {:process 0 :type :invoke :f :txn :value [[:append 1 1]]};{:process 0 :type :ok :f :txn :value [[:append 1 1]]};{:process 0 :type :invoke :f :txn :value [[:r 1 nil]]};{:process 0 :type :ok :f :txn :value [[:r 1 [1]]]};{:process :last :type :invoke :f :txn :value [[:r 1 nil]]};{:process :last :type :ok :f :txn :value [[:r 1 [2]]]} | | ^2.*"last".*violated
            """)
    void eachRuleHasItsEffect(String lines, String rule, String pattern) throws IOException {
        String output =
                check(lines.replace(';', '\n').replace('\'', '"') + "\n", rule == null ? List.of() : List.of(rule));
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(output).find(), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            f,value,start,end,got;put,[x 1],1,2,;get,[y nil],3,4,;get,[x nil],5,6,1 | output=got       | ^0(?!.*ignored)
            f,value,start,end,got;put,[x 1],1,2,;get,[x 1],3,4,                     | output=got       | ^1.*"value" is ignored
            f,value,start,end,hit;put,[x 1],1,2,;get,[y 0],3,4,false                | absent=hit:false | ^0
            f,value,start,end,hit;put,[x 1],1,2,;get,[x 1],3,4,false                | absent=hit:false | ^1
            f,key,value,start,end,got;put,x,1,1,2,;get,y,[1 2],3,4,                 | output=got       | ^0
            f,value,start,end,got;put,[x 1],1,2,;get,x,3,4,                         | output=got       | ^65
            {'f':'put','value':[1,1],'start':1,'end':2};{'f':'get','value':[2,null],'got':null,'start':3,'end':4} | output=got | ^0
            {'f':'put','value':[1,1],'start':1,'end':2};{'f':'get','value':[1,null],'got':null,'start':3,'end':4} | output=got | ^1
            {:process 0 :type :invoke :f :read :value [1 nil]};{:process 0 :type :ok :f :read :value [1 5] :got nil} | output=got | ^2.*nothing-observed .linearizable
            """)
    void aReadOfNothingKeepsItsIndependentKey(String lines, String rule, String pattern) throws IOException {
        String output = check(lines.replace(';', '\n').replace('\'', '"') + "\n", List.of(rule), "--independent");
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(output).find(), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            put,[x 1],1,2,;get,[x nil],3,4,[x 1];get,[y nil],3,4,[y nil]                      | 0
            put,[x 1],1,2,;get,[x nil],3,4,[x 1];get,[x nil],5,6,1                            | 0
            put,[x 1],1,2,;cas,[x 2 3],3,4,[x false];get,[x nil],5,6,[x 1]                    | 0
            put,[1 0],1,2,;cas,"[1,0,[1,2]]",3,4,;get,[1 nil],5,6,[1 2]                       | 0
            put,[x 1],1,2,;get,[x nil],3,4,[y 1]                                              | 1
            put,[x 1],1,2,;get,[x 1],3,4,[x nil]                                              | 1
            put,"[1,[1,2]]",1,2,;put,"[2,[1,2]]",1,2,;get,[1 nil],3,4,[1 2];get,[2 nil],3,4,[1 2] | 0
            put,"[1,[1,2]]",1,2,;get,[1 nil],3,4,[1 2]                                          | 0
            """)
    void theOutputsOfRowsMayRepeatTheirIndependentKeys(String rows, String exit) throws IOException {
        String output =
                check("f,value,start,end,output\n" + rows.replace(';', '\n') + "\n", List.of(), "--independent");
        assertTrue(output.startsWith(exit), output);
    }

    @Test
    void aRowOfTheNemesisNeedsNoIndependentKey() throws IOException {
        String output = check("""
                process,f,value,start,end,output
                1,put,[x 1],1,2,
                nemesis,start,,2,3,
                1,get,[x nil],3,4,[x 1]
                """, List.of(), "--independent");
        assertTrue(output.startsWith("0"), output);
    }

    /** The exit code and the output. */
    private static String check(String text, List<String> rules, String... options) throws IOException {
        Path file = Files.writeString(Files.createTempFile("history", ""), text);
        try {
            List<String> arguments = new ArrayList<>(List.of("check", file.toString()));
            arguments.addAll(List.of(options));
            if (!rules.isEmpty()) {
                arguments.addAll(List.of("--field", String.join(",", rules)));
            }
            StringWriter output = new StringWriter();
            PrintWriter to = new PrintWriter(output);
            return Main.execute(to, to, arguments.toArray(String[]::new)) + " " + output;
        } finally {
            Files.delete(file);
        }
    }
}
