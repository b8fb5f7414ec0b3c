package dev.minos.system.internal.crash;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** The signals of which a crashing program dies. */
public enum Signal {
    SIGSEGV(11, "Segmentation fault|: SEGV"),
    SIGBUS(7, "Bus error"),
    SIGILL(4, "Illegal instruction"),
    SIGFPE(8, "Floating point exception"),
    SIGABRT(6, "(^|\\d )Aborted"),
    SIGKILL(9, "\\d Killed");

    private static final String NAME = "\\bSIG(SEGV|BUS|ABRT|ILL)\\b";
    private static final String ARRIVED =
            ".*\\b(?i:received|caught|got|died|killed|terminated|exited|crashed|aborted|dumped|detected|occurred|raised)\\b";

    /** The signal opens the message, has a description or an address, or stands in an error. */
    private static final String ALARMING = "(\\[[^]]*+]|\\S*\\d\\S*+|[^\\p{L}\\d])*+" + NAME + "|.*" + NAME
            + ": |.*\\b(?i:0x|err|fatal|panic|crit|fail|segmentation)";

    private static final String SET_UP = "(?i:.*handlers|(?=.*handl).*(install|regist|enabl))";

    /**
     * A line which says that a fatal signal has arrived. Healthy stores name these signals too, in their settings and when
     * they install handlers. The level is no guide, since a supervisor may report a dead child as information.
     */
    static final String REPORT = "(?s)^(?=.*" + NAME + ")(" + ARRIVED + "|(?!" + SET_UP + ")(" + ALARMING + "))";

    private static final int FIRST_EXIT_CODE = 128;

    private final int number;
    private final Pattern words;

    Signal(int number, String description) {
        this.number = number;
        this.words = Pattern.compile("(" + name() + "|signal:? " + number + "|" + description + ")\\b");
    }

    static Optional<Signal> namedIn(String text) {
        return Arrays.stream(values())
                .filter(signal -> signal.words.matcher(text).find())
                .findFirst();
    }

    public static Optional<Signal> ofExit(int code) {
        return Arrays.stream(values())
                .filter(signal -> signal.exitCode() == code)
                .findFirst();
    }

    /** A program chooses to exit or to abort. Any other signal strikes it unprepared. */
    boolean isAccident() {
        return this != SIGABRT;
    }

    int exitCode() {
        return FIRST_EXIT_CODE + number;
    }
}
