package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code minos check}: a verdict depends neither on the length of a file nor on whether it has rows or events. */
class CheckReadingsTest {
    /** An operation as two events: {@code [process f argument result/fields of both/fields of the completion]}. */
    private static final Pattern OPERATION = Pattern.compile("\\[(\\d) (\\w+) (\\S+) ([^/]+)/([^/]*)/([^]]*)]");

    private static void assertFinds(String pattern, String text, @Nullable String options) throws IOException {
        String events = OPERATION
                .matcher(text)
                .replaceAll("{'process':$1,'type':'invoke','f':'$2','value':$3$5};"
                        + "{'process':$1,'type':'ok','f':'$2','value':$4$5$6};");
        List<String> words = options == null ? List.of() : List.of(options.split(" ", -1));
        String output = ClientFiles.check(Map.of("h", events), "h", words);
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(output).find(), output);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            12  |              |             | ,'hit':false | key is absent
            12  |              | ,'hit':true | ,'hit':false | key is absent
            12  | ,'hit':false | ,'hit':true | ,'hit':false | key is absent
            600 |              |             | ,'result':1  | output=result
            600 |              |             | ,'output':'gone' | output=output
            """)
    void aRareFieldOfReadsIsNoContext(int pairs, String ofWrites, String ofReads, String ofLast, String question)
            throws IOException {
        StringBuilder text = new StringBuilder();
        for (int value = 1; value <= pairs; value++) {
            text.append("[1 write %1$d %1$d//%2$s][2 read null %1$d//%3$s]"
                    .formatted(value, ofWrites == null ? "" : ofWrites, ofReads == null ? "" : ofReads));
        }
        String last = "[3 read null " + pairs + "//" + ofLast + "]";
        assertFinds("^2.*" + question, text + last, null);
        assertFinds("^2.*" + question, text + last + last, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            f,value,n,start,end;inc,,1,1,2;inc,,1,3,4;read,2,2,5,6                     | | ^0.*unused fields: n
            f,value,n,start,end;add,5,5,1,2;add,5,10,3,4;add,5,10,5,6;read,15,,7,8     | | ^0.*unused fields: n
            [1 inc null null//,'n':2][1 inc null null//,'n':1][1 read null 2//]        | | ^0.*unused fields: n
            f,value,n,start,end;inc,,1,1,2;inc,,1,3,4;read,2,2,5,6                     | --field output=n --model add-and-get | ^1
            f,value,n,start,end;inc,,1,1,2;inc,,2,3,4;read,2,2,5,6                     | | ^0
            f,value,n,start,end;inc,,0,1,2;inc,,1,3,4;read,2,,5,6                      | | ^0
            [1 inc null null//,'n':1][1 inc null null//,'n':2][1 read null 2//]        | | ^0
            [1 inc null null//,'n':907][1 inc null null//,'n':907][1 read null 2//]    | | ^0
            """)
    void anUnusedFieldMayHoldTheResultsOfACounter(String text, String options, String pattern) throws IOException {
        assertFinds(pattern, text, options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            f,key,db,value,start,end;put,k,,1,1,2;put,k,x,2,3,4;get,k,x,2,5,6;get,k,,1,7,8 | | ^2.*"db" a part of the key
            [1 write 1 1/,'key':0/][1 write 2 2/,'key':0,'db':7/][1 read null 1/,'key':0/]  | | ^2.*"db" a part of the key
            [1 write 1 1/,'key':0/][1 write 2 2/,'key':0/][1 read null 2/,'key':0,'db':7/][1 read null 1/,'key':0/] | | ^1
            [1 write 1 1//,'r':'x'][1 write 2 2//,'r':'y'][1 read null 1//,'r':'x'][1 read null 2//,'r':'y'] | | ^2.*key=r .linearizable
            [1 write 1 1//,'r':'x'][1 write 2 2//,'r':'y'][1 read null 1//,'r':'x'][1 read null 2//,'r':'y'] | --field key=r | ^0.*2 keys
            {'process':2,'type':'invoke','f':'enqueue','value':1};[1 dequeue null 1//,'q':'x'] | --field key=q | ^65.*h:1: .*key
            """)
    void aKeyMayBeEmptyOrOnlyInCompletions(String text, String options, String pattern) throws IOException {
        assertFinds(pattern, text, options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            f,value,output,status,result,start,end;put,old,,ok,,1,2;put,new,,ok,,3,4;get,,new,ok,old,5,6  | | ^0.*unused fields: result
            [1 write 'old' 'old'//][1 write 'new' 'new'//][1 read null 'new'//,'result':'old']            | | ^0.*unused fields: result
            f,value,output,status,result,start,end;put,old,,ok,done,1,2;get,,old,ok,done,5,6              | | ^0
            f,value,result,start,end;put,7,,1,2;get,,7,3,4                                                | | ^65.*--field output=result
            f,value,result,start,end;put,7,,1,2;get,,7,3,4                            | --field output=result | ^0
            """)
    void aFieldNamedResultMayHoldOutputs(String text, String options, String pattern) throws IOException {
        assertFinds(pattern, text, options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            f,value,status,start,end;put,a,ok,1,2;get,a,ok,3,4;put,b,fail,5,6;get,,fail,7,8                | ^0.*1 read left out
            f,value,status,start,end;put,a,ok,1,2;put,b,fail,3,4;get,,fail,5,6;get,a,ok,7,8                | ^0
            f,value,status,start,end;get,,ok,0,0;put,a,ok,1,2;get,a,ok,3,4;put,b,fail,5,6;get,,fail,7,8    | ^0
            """)
    void aBareFailureStands(String text, String pattern) throws IOException {
        assertFinds(pattern, text, null);
    }

    @Test
    void aZeroMayStandForAnAbsentKey() throws IOException {
        String zero = "[2 read null 0//,'hit':false]";
        assertFinds("^2.*key is absent", "[1 write 0 0//]" + zero + "[1 write 1 1//][2 read null 1//]", null);
    }

    @RepeatedTest(20)
    void aQuestionAlwaysCitesTheSameOperation() throws IOException {
        String rows =
                "f,value,ok,start,end;put,a,true,1,2;get,a,true,3,4;get,,false,5,6;get,,false,7,8;get,,false,9,10";
        assertFinds("^2.*#4 read ended with", rows, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            add-and-get    | ;[1 inc null 1//][1 inc null 'two'//]       | 5: a counter takes integers
            add-and-get    | [1 inc null null//]                         | 2: .*returned nothing
            counter        | [1 add 'x' 'x'//]                           | 1: a counter takes integers
            counter        | f,value,start,end;inc,1,1,2;inc,4,3,4       | 3: .*changes it by 1
            counter        | [1 add 1 7//]                               | 2: .*returns nothing
            counter-bounds | [1 add 1 1//][1 read null 'x'//]            | 4: a counter takes integers
            queue          | [1 enqueue 1 1//][1 drain null 1//]         | 4: a drain returns
            kv-append      | [1 append 'a' 'a'//][1 read null ['a']//]   | 4: .*returns a string
            multi-register | [1 txn 5 5//]                               | 1: a txn is a list
            kafka          | [1 send 5 5//]                              | 1: .*cannot read
            """)
    void aModelRefusesDataWithItsLine(String model, String text, String pattern) throws IOException {
        assertFinds("^65 minos: \\S*h:" + pattern, text, "--model " + model);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [0 dequeue null 4//,'q':'b'][0 dequeue null 1//,'q':'a']                             | ^2.*"q" the key
            [0 dequeue null 3//,'q':'a'][0 dequeue null 2//,'q':'b']                             | ^2.*"q" the key
            [0 dequeue null 4//,'q':'b'][0 dequeue null 3//,'q':'a']                             | ^2.*"q" the key
            [0 dequeue null 4//,'q':'b'][0 dequeue null 1//,'q':'a'][0 dequeue null 2//,'q':'b'][0 dequeue null 2//,'q':'b'] | ^1
            """)
    void anIndeterminateUpdateWithoutAKeyMayConcernAnyOne(String dequeues, String pattern) throws IOException {
        String enqueues = "[0 enqueue 1 1//,'q':'a'][0 enqueue 2 2//,'q':'b'][0 enqueue 3 3//,'q':'a']"
                + "[0 enqueue 4 4//,'q':'b']";
        assertFinds(pattern, enqueues + indeterminate(1, "dequeue", "null") + dequeues, "--model queue");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [1 write 0 0//,'found':false]                               | ^2.*key is absent
            [2 read null 100//,'found':true][1 write 0 0//,'found':true] | ^2.*key is absent
            """)
    void aReadThatSaysNotFoundIsEvidenceAlthoughWritesHaveTheFlagToo(String end, String pattern) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int value = 1; value <= 100; value++) {
            text.append(
                    "[1 write %1$d %1$d//,'found':%2$b][2 read null %1$d//,'found':true]".formatted(value, value > 1));
        }
        assertFinds(pattern, text + "[2 read null 100//,'found':false]".repeat(20) + end, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            delete | null | [0 read null 2//,'b':'x'][0 write 3 3//,'b':'x'][0 read null 3//,'b':'y'] | ^0.*unused fields: b
            write  | 9    | [0 read null 2//,'b':'x'][0 write 3 3//,'b':'x'][0 read null 3//,'b':'y'] | ^0.*unused fields: b
            delete | null | [0 write 3 3//,'b':'x'][0 read null 3//,'b':'x'][0 read null 3//,'b':'x'] | ^0
            """)
    void aPassNamesAFieldOfCompletionsThatMayBeTheKey(String f, String value, String end, String pattern)
            throws IOException {
        String start =
                "[0 write 1 1//,'b':'x'][0 read null 1//,'b':'x'][0 write 2 2//,'b':'y'][0 read null 2//,'b':'y']";
        assertFinds(pattern, start + end + indeterminate(1, f, value), null);
    }

    @Test
    void aFieldThatFollowsTheProcessIsNoKeyAlthoughATimeoutLacksIt() throws IOException {
        String rounds =
                "[0 write 1 1//,'s':'x'][1 read null 1//,'s':'y'][1 write 2 2//,'s':'y'][0 read null 2//,'s':'x']"
                        + "[2 write 3 3//,'s':'x'][1 read null 3//,'s':'y']";
        assertFinds("^0", rounds.repeat(3) + indeterminate(0, "write", "9"), null);
    }

    @Test
    void aFlagMaySayThatAKeyWasAbsentAlsoAtAWrite() throws IOException {
        assertFinds(
                "^2.*absent=found:false .linearizable",
                "[0 write 1 1//,'found':false][0 read null 1//,'found':true][0 write 2 2//,'found':true]"
                        + "[0 delete null null//,'found':true][0 read null 0//,'found':false]",
                null);
    }

    @Test
    void aKeyOfCompletionsIsTriedTogetherWithAFlag() throws IOException {
        String writes = "[0 write 1 1//,'b':'x','found':true][0 write 2 2//,'b':'y','found':true]"
                + "[0 read null 1//,'b':'x','found':true][0 read null 2//,'b':'y','found':true]";
        String reads = "[0 read null 0//,'b':'y','found':false][0 read null 1//,'b':'x','found':true]";
        assertFinds("^2.*\"b\" the key", writes + indeterminate(1, "delete", "null") + reads, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [0 read null 1//,'b':'x'] | 1 | ^2.*of every operation .still open
            [0 read null 1//,'b':'x'] | 2 | ^2.*of every operation .still open
            [0 write 3 3//,'b':'x']   | 1 | ^0.*unused fields: b
            [0 write 3 3//,'b':'x']   | 2 | ^0
            """)
    void aDeleteWithoutAKeyMayRemoveAny(String last, int deletes, String pattern) throws IOException {
        StringBuilder text = new StringBuilder(
                "[0 write 1 1//,'b':'x'][0 read null 1//,'b':'x'][0 write 2 2//,'b':'y'][0 read null 2//,'b':'y']"
                        + last);
        for (int process = 1; process <= deletes; process++) {
            text.append(indeterminate(process, "delete", "null"));
        }
        assertFinds(pattern, text + "[0 read null null//,'b':'y'][0 read null null//,'b':'x']", null);
    }

    private static String indeterminate(int process, String f, String value) {
        return "{'process':%1$d,'type':'invoke','f':'%2$s','value':%3$s};{'process':%1$d,'type':'info','f':'%2$s'};"
                .formatted(process, f, value);
    }

    @Test
    void aFieldThatOneProcessAlternatesDoesNotFollowIt() throws IOException {
        String first =
                "[0 write 1 1//,'i':'b'][0 read null 1//,'i':'b'][0 read null null//,'i':'c'][0 read null 1//,'i':'b']";
        assertFinds("^2.*\"i\" the key", first + "[1 read null null//,'i':'a']", null);
    }
}
