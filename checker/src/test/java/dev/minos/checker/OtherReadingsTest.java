package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import dev.minos.history.internal.format.HistoryFile;
import dev.minos.history.internal.guess.GuessingReader;
import dev.minos.history.internal.guess.Proposal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file with evidence for another reading gets a question, and a like file without that evidence keeps its verdict. */
final class OtherReadingsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFieldThatSeparatesNearlyAllValuesMayBeTheKey(boolean isOfRows) throws IOException {
        assertEquals("valid", verdict(cells(isOfRows, 100, false)));
        assertEquals("--field key=cell: invalid", verdict(cells(isOfRows, 25, false)));
        assertEquals("valid", verdict(cells(isOfRows, 2, false)));
        assertEquals("valid", verdict(cells(isOfRows, 25, true)));
    }

    /** Each round writes a cell and reads it. Every so many rounds, the read is of another cell and returns the same. */
    private static String cells(boolean isOfRows, int period, boolean followsProcess) {
        String form = isOfRows
                ? "{'process':%d,'f':'%s','cell':'c%d','value':%d,'start':%5$d0,'end':%5$d5}\n"
                : "{'process':%d,'type':'invoke','f':'%s','cell':'c%d','value':%d}\n"
                        + "{'process':%1$d,'type':'ok','f':'%2$s','cell':'c%3$d','value':%4$d}\n";
        StringBuilder text = new StringBuilder();
        for (int round = 1; round <= 60; round++) {
            int written = round % 3;
            int read = round % period == 0 ? (round + 1) % 3 : written;
            text.append(form.formatted(followsProcess ? written : 0, "write", written, 100 + round, 2 * round))
                    .append(form.formatted(followsProcess ? read : 0, "read", read, 100 + round, 2 * round + 1));
        }
        return text.toString().replace('\'', '"');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            get,x,,E17;get,y,b,;get,x,,E17;get,y,b,;get,x,,E17                     | --field absent=error:E17: invalid
            get,y,,gone;get,x,a,;get,y,,gone;get,y,,gone;put,y,c,;get,y,c,         | --field absent=error:gone: invalid
            get,x,,E17;get,y,b,;get,x,,E17;get,y,b,;get,x,,E17;get,x,a,            | valid
            get,x,,E17;get,y,b,;get,x,,E17;get,y,b,;get,x,,E17;put,x,c,E17         | valid
            get,x,,E17;get,y,b,;get,x,,E17;get,y,b,;get,x,,E17;get,z,,             | valid
            get,x,,E17;get,y,,E17;get,x,,E17;get,y,,E17;get,x,,E17                 | valid
            get,x,,E17;get,y,b,                                                    | valid
            """)
    void anErrorThatStaysWithOneKeyMayMeanThatItIsLost(String end, String expected) throws IOException {
        assertEquals(expected, verdict(rows("f,key,value,error;put,x,a,;put,y,b,;get,x,a,;" + end)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            f,value,ok;put,1,true;cas,1->2,false;get,1,true                        | --field mismatch=ok:false: invalid
            f,value,ok;put,1,true;cas,3->2,false;get,1,true                        | valid
            f,value,ok;put,1,true;cas,1->2,false;put,3,false;get,1,true            | valid
            f,value,error;put,1,;cas,1->2,conflict;get,1,                          | --field mismatch=error:conflict: invalid
            f,value,error;put,1,;cas,1->2,timeout;get,1,                           | valid
            f,value,error;put,1,;cas,1->2,E9;get,1,                                | valid
            f,value,error;put,1,;cas,3->4,E9;cas,5->6,E9;cas,1->2,E9;get,1,        | --field mismatch=error:E9: invalid
            f,value,status,error;put,1,ok,;cas,1->2,fail,conflict;get,1,ok,        | valid
            f,value,status,error;put,1,ok,;cas,3->4,fail,E9;cas,5->6,fail,E9;cas,1->2,fail,E9;get,1,ok, | --field mismatch=error:E9: invalid
            f,value,status;put,1,ok;cas,3->4,fail;cas,5->6,fail;cas,1->2,fail;get,1,ok | record such operations as fail with the error mismatch: invalid
            f,value,status;put,1,ok;cas,3->4,fail;cas,5->6,fail;cas,1->2,fail;cas,7->8,mismatch | valid
            """)
    void aRefusalOfCasAloneMayBeAMismatch(String lines, String expected) throws IOException {
        assertEquals(expected, verdict(rows(lines)));
    }

    @Test
    void aFailedCasOfJepsenStands() throws IOException {
        assertEquals("valid", verdict(events("write 1 ok;cas [3,4] fail;cas [5,6] fail;cas [1,2] fail;read 1 ok")));
    }

    @Test
    void aCodeThatRefusesOnlyCasIsNotProposedAsAFailure() throws IOException {
        HistoryFile file = file(rows("f,value,code;put,1,200;cas,1->2,412;get,1,200"));

        List<String> rules = Proposal.of(file, HistoryFile.Naming.STANDARD).rules();

        assertTrue(rules.contains("MEANING=code:412"), rules::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            put,a,1;put,b,2;put,a,3;get,c,         | --field key=cell: valid
            put,a,1;get,b,;get,c,;get,b,           | --field key=cell: valid
            get,a,;put,a,1;get,b,                  | --field key=cell: valid
            put,a,1;put,b,2;get,c,;get,d,          | invalid
            put,a,1;put,a,2;get,b,;get,b,          | invalid
            put,a,1;put,b,2;put,a,3;get,,          | invalid
            put,a,1;put,b,2;put,a,3;get,c,1        | invalid
            """)
    void aFieldWhoseContentsRecurMayBeTheKeyAlthoughNoReadMeetsAWrite(String lines, String expected)
            throws IOException {
        assertEquals(expected, verdict(rows("f,cell,value;" + lines)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            read 0 ok;write 1 ok;read 1 ok                  | --initial 0: valid
            cas [0,1] ok;read 1 ok                          | --initial 0: valid
            read 7 ok;write 1 ok;cas [1,2] ok               | --initial 7: valid
            read 0 ok;write 1 ok;read 1 ok;read 0 ok        | invalid
            read 0 ok;write 1 ok;read 1 ok;write 0 ok       | invalid
            read nil ok;read 0 ok;write 1 ok;read 1 ok      | invalid
            read 0 ok;write 1 ok                            | invalid
            """)
    void aValueThatNothingWroteMayBeTheInitialOne(String operations, String expected) throws IOException {
        assertEquals(expected, verdict(events(operations)));
    }

    @Test
    void rowsAreAskedForTheirInitialValueUnlessItIsStated() throws IOException {
        String text = rows("f,value,status;get,0,ok;put,1,ok;get,1,ok");

        assertEquals("--initial 0: valid", verdict(text));
        assertEquals("valid", verdict(text, Models.beginningWith(0, Models.KV)));
        assertEquals("invalid", verdict(text, Models.beginningWith(5, Models.KV)));
    }

    /** Gives the lines times, so that each ends before the next begins. */
    private static String rows(String lines) {
        String[] all = lines.split(";", -1);
        StringBuilder text = new StringBuilder(all[0] + ",start,end\n");
        for (int i = 1; i < all.length; i++) {
            text.append("%s,%d0,%<d5\n".formatted(all[i], i));
        }
        return text.toString();
    }

    /** An operation is {@code f value type}. */
    private static String events(String operations) {
        return operations.replaceAll(
                "(\\w+) (\\S+) (\\w+);?",
                "{:process 0 :type :invoke :f :$1 :value $2}\n{:process 0 :type :$3 :f :$1 :value $2}\n");
    }

    private HistoryFile file(String text) throws IOException {
        return new HistoryFile(Files.writeString(directory.resolve("history"), text), ReadOptions.detect(), List.of());
    }

    private String verdict(String text) throws IOException {
        return verdict(text, Models.KV);
    }

    /** Returns the verdict, or the first answer to the question with the verdict that follows from it. */
    private String verdict(String text, Model<?> model) throws IOException {
        History history = new GuessingReader(file(text)).read(HistoryFile.Naming.STANDARD, bytes -> {});
        CheckResult result =
                Linearizability.result(history, CheckOptions.defaults().withModel(model), keys -> {});
        Doubt doubt = result.doubt();
        if (doubt == null) {
            return result.validity().text();
        }
        Doubt.Answer yes = doubt.answers().get(0);
        return yes.action() + ": " + yes.validity().text();
    }
}
