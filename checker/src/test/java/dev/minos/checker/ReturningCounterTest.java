package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.history.Histories;
import dev.minos.history.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The counters that return their value, on files. */
final class ReturningCounterTest {
    @TempDir
    Path directory = Path.of("");

    private Verdict check(String model, String lines) throws IOException {
        String text = (lines.startsWith("{") ? "" : "process,f,value,output,start,end,outcome;") + lines + ";";
        History history = Histories.read(Files.writeString(directory.resolve("history"), text.replace(';', '\n')));
        return Linearizability.check(history, CheckOptions.defaults().withModel(Models.named(model)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add-and-get | 1,inc,,1,1,2,ok;2,add,5,6,3,4,ok;1,read,,6,5,6,ok | linearizable
            get-and-add | 1,inc,,0,1,2,ok;2,add,5,1,3,4,ok;1,dec,,6,5,6,ok | linearizable
            add-and-get | 1,add,1,1,1,2,ok;2,add,2,,3,4,info;1,add,1,4,5,6,ok | linearizable
            add-and-get | 1,add,3,,1,2,info;2,add,3,,1,2,info;3,add,5,,1,2,info;4,add,1,,1,2,info;5,read,,6,3,4,ok;5,inc,,12,5,6,ok | linearizable
            add-and-get | {:process 0 :type :invoke :f :add :value 1};{:process 0 :type :ok :f :add :value 1} | linearizable
            add-and-get | 1,inc,,0,1,2,ok;1,inc,,1,3,4,ok | The inc by process 1 returned 0 and so took the counter from -1 to 0, but the counter began as 0 and never falls
            get-and-add | 1,inc,,1,1,2,ok;1,inc,,2,3,4,ok | The inc by process 1 returned 1 and so took the counter from 1 to 2, but no operation took the counter from 0 to 1
            add-and-get | 1,add,1,1,1,3,ok;2,add,1,1,2,4,ok | The add by process 2 returned 1 and so took the counter from 0 to 1, but the add by process 1 took it from 0 to 1
            add-and-get | 1,inc,,1,1,2,ok;2,inc,,2,3,4,ok;3,read,,1,5,6,ok | The read by process 3 returned 1, but the counter had reached 2 before it began, when the inc by process 2 completed
            add-and-get | 1,inc,,,1,2,fail;2,inc,,2,3,4,ok | The inc by process 2 returned 2 and so took the counter from 1 to 2, but no operation took the counter from 0 to 1
            add-and-get | 2,read,,1,1,2,ok;1,inc,,,3,4,info | The read by process 2 returned 1, but no acknowledged operation took the counter from 0 to 1, and the indeterminate ones that began before it completed cannot fill every gap up to here
            """)
    void aFileGetsItsVerdictOrItsExplanation(String model, String lines, String expected) throws IOException {
        Verdict verdict = check(model, lines);
        assertEquals(
                expected,
                verdict instanceof Verdict.Violated violated
                        ? violated.counterexample().sentence()
                        : verdict.word());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            counter     | 1,inc,,1,1,2,ok;1,read,,1,3,4,ok | --model add-and-get if that is the new value, or get-and-add
            add-and-get | 1,add,1,,1,2,ok;1,read,,1,3,4,ok | returned nothing (index 2)
            get-and-add | 1,inc,,OK,1,2,ok                 | a counter takes integers
            """)
    void theMeaningOfAResultIsNeverGuessed(String model, String lines, String advice) {
        String message = assertThrows(IllegalArgumentException.class, () -> check(model, lines))
                .getMessage();
        assertTrue(String.valueOf(message).contains(advice), message);
    }
}
