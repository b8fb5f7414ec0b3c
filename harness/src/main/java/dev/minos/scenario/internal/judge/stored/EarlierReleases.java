package dev.minos.scenario.internal.judge.stored;

import dev.minos.checker.Counterexample.Role;
import dev.minos.scenario.internal.record.Clause;
import dev.minos.scenario.internal.record.Clause.Kind;
import dev.minos.scenario.internal.record.Note;
import dev.minos.scenario.internal.record.Note.Effect;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recovers the facts that earlier releases stored only as English text. No other class reads our own sentences. These
 * patterns match what those releases wrote, so they stay as they are when a message is reworded.
 */
public final class EarlierReleases {
    private static final Pattern CRASH_LINE = Pattern.compile(
            "(?is)the log of (\\S+) reports a crash, line \\d+: (.*?)(?: \\(and \\d+ more such lines\\))?\\.?");
    private static final Pattern EXIT = Pattern.compile(
            "(?is)node (\\w+) (?:crashed with exit|exited with) code (-?\\d{1,9})(?: \\(the end of its log: (.*)\\))?.*");
    /** The first that matches decides. */
    private static final List<Map.Entry<String, Kind>> OTHERS = List.of(
            Map.entry(
                    "the replicas still differ.*|a key of an earlier episode .*, even after \\d+ s\\.?", Kind.DIVERGED),
            Map.entry("a key of an earlier episode .*", Kind.CHANGED_KEY),
            Map.entry("(the cluster did not recover|after all faults were).*", Kind.NO_RECOVERY),
            Map.entry("no (write was acknowledged|\\S+ read succeeded).*", Kind.STALL));

    private static final Pattern STALE_KEY = Pattern.compile("a key of an earlier episode was stale in (.+?) reads: ");

    private EarlierReleases() {}

    /** Returns the note for a stored reason. Releases before 0.7.0 stored the symptoms of crashes only. */
    static Note note(Clause reason) {
        Matcher stale = STALE_KEY.matcher(reason.sentence());
        return Effect.FACT.of(reason).withSymptom(stale.lookingAt() ? stale.group(1) + Note.STALE_READ : "");
    }

    /** Returns the meaning of a failure of the store in a {@code verdict.json} without {@code reasons}. */
    public static Clause failure(String sentence) {
        Matcher crash = CRASH_LINE.matcher(sentence);
        if (crash.matches()) {
            return new Clause(Kind.CRASH_LINE, sentence, crash.group(1), 0, crash.group(2));
        }
        Matcher exit = EXIT.matcher(sentence);
        if (exit.matches()) {
            String logged = exit.group(3) == null ? "" : exit.group(3);
            return new Clause(Kind.EXIT, sentence, exit.group(1), Integer.parseInt(exit.group(2)), logged);
        }
        return OTHERS.stream()
                .filter(other -> sentence.matches("(?is)" + other.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(Kind.OTHER)
                .saying(sentence);
    }

    /**
     * Returns the failures that the sentence of a verdict names. Releases before 0.3.0 have their observations only in
     * the sentence of the verdict.
     */
    public static List<Note> failures(String verdict) {
        return Pattern.compile("; ")
                .splitAsStream(verdict)
                .map(EarlierReleases::failure)
                .map(Effect.STORE_FAILED::of)
                .toList();
    }

    /**
     * Returns whether a stored sentence says that an expected violation was not shown. Release 0.1.0 wrote no
     * {@code cause}.
     */
    static boolean missedItsViolation(String verdict) {
        return verdict.startsWith("This scenario is to show a violation by ");
    }

    /** Returns the role that a stored phrase stands for. Release 0.1.0 wrote no {@code roleTypes}. */
    static Role role(String phrase) {
        return switch (phrase) {
            case "stale read", "saw a deleted value", "saw nothing where a value was" -> Role.STALE_OBSERVATION;
            case "the newer state, acknowledged", "proves the newer state" -> Role.NEWER_STATE;
            default -> Role.CONTEXT;
        };
    }
}
