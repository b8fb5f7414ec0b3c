package dev.minos.fault.internal.life;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.fault.internal.life.ProcessEvent.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A row lists what happened to a node after its first start. A number is so many seconds, and {@code line} is the moment at
 * which the line is logged.
 */
final class ExitRuleTest {
    private final List<ProcessEvent> events = new ArrayList<>();

    /** The letters say whether an exit with 0, 1, 143, SIGKILL, SIGABRT, SIGBUS and SIGSEGV is requested, excused or a crash. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wrote                                             | CCCCCCC
            sigterm                                           | RRRRCCC
            sigterm 10 sigkill                                | RRRRCCC
            exit_requested                                    | RRRRCCC
            sigterm exited started                            | CCCCCCC
            fault_here                                        | CCCCCCC
            met_error                                         | EEEEEEC
            met_error sigterm                                 | RRRREEC
            met_error came_up 600 came_up                     | EEEEEEC
            met_error wrote 1 wrote 600                       | EEEEEEC
            met_error wrote 2 wrote                           | CCCCCCC
            met_error wrote 2 wrote sigterm                   | RRRRCCC
            met_error wrote 1 met_error 1 wrote               | EEEEEEC
            met_error wrote 2 wrote met_error                 | EEEEEEC
            met_error wrote fault_here 1 healed 1 wrote       | CCCCCCC
            met_error followed 4 followed                     | EEEEEEC
            met_error followed 5 followed                     | CCCCCCC
            wrote met_error followed 29 followed              | EEEEEEC
            wrote met_error followed 30 followed              | CCCCCCC
            met_error exited started                          | CCCCCCC
            met_error exited started met_error                | EEEEEEC
            damaged                                           | CCCCCCC
            sigkill exited damaged started wrote 60 wrote     | EEEEEEC
            damaged started exited repaired started           | CCCCCCC
            cut_off                                           | CCCCCCC
            sigkill exited started cut_off 60                 | EEEECCC
            sigkill exited started cut_off came_up            | CCCCCCC
            sigkill exited started came_up cut_off            | CCCCCCC
            sigkill exited started cut_off exited started     | CCCCCCC
            exited started cut_off reconnected 29             | EEEECCC
            exited started cut_off reconnected 31             | CCCCCCC
            exited started cut_off reconnected 31 cut_off     | EEEECCC
            sigkill exited started joining                    | EEEECCC
            """)
    void anExitIsJudgedByWhatItsProcessWentThrough(String life, String verdicts) {
        StringBuilder found = new StringBuilder();
        for (int code : new int[] {0, 1, 143, 137, 134, 135, 139}) {
            ProcessEvent exit = new ProcessEvent(Kind.EXITED, record(life), 1, code, "");
            events.add(exit);
            found.append(Objects.requireNonNull(ExitRule.ofExits(events).get(exit))
                    .verdict()
                    .name()
                    .charAt(0));
        }
        assertEquals(verdicts, found.toString());
    }

    /** The letters are for any line, for one that the description allows after the fault, and for a segmentation fault. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            line                                              | CCC
            sigterm line exited                               | CCC
            line fault_here met_error                         | CCC
            fault_here line met_error                         | CEC
            met_error line                                    | EEC
            met_error line wrote 2 wrote                      | EEC
            met_error exited line                             | EEC
            met_error wrote 2 wrote line                      | CCC
            met_error exited started line                     | CCC
            fault_elsewhere wrote 60 wrote line               | CEC
            fault_here healed wrote 1 wrote line              | CEC
            fault_here healed wrote 2 wrote line              | CCC
            fault_here sigkill exited started healed line     | CEC
            fault_here healed sigkill exited started line     | CEC
            fault_here healed wrote exited started line       | CCC
            damaged started line                              | EEC
            exited started cut_off line exited                | EEC
            exited started cut_off line came_up               | CCC
            exited started cut_off line sigkill exited        | CCC
            """)
    void aLineIsJudgedByWhatCameBeforeIt(String life, String verdicts) {
        record(life);
        assertEquals(
                verdicts, verdict("panic: no", false) + verdict("panic: no", true) + verdict("got signal 11 ;", true));
    }

    private String verdict(String line, boolean isAllowed) {
        return ExitRule.ofLine(events, line, 1, fault -> isAllowed)
                .verdict()
                .name()
                .substring(0, 1);
    }

    /** Keeps only the events that a {@link ProcessLog} would keep. Returns the time at the end. */
    private long record(String life) {
        events.clear();
        ExitRule filter = new ExitRule();
        long nanos = 0;
        long logBytes = 0;
        for (String word : ("started " + life).split(" ", -1)) {
            if (word.equals("line")) {
                logBytes++;
            } else if (Character.isDigit(word.charAt(0))) {
                nanos += Duration.ofSeconds(Long.parseLong(word)).toNanos();
            } else {
                Kind kind = Kind.valueOf(word.toUpperCase(Locale.ROOT));
                ProcessEvent event = new ProcessEvent(
                        kind, nanos++, logBytes, kind == Kind.EXIT_REQUESTED ? ProcessEvent.ANY_CODE : 1, "fault");
                if (filter.apply(event)) {
                    events.add(event);
                }
            }
        }
        return nanos;
    }
}
