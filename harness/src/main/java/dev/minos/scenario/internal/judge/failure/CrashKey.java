package dev.minos.scenario.internal.judge.failure;

import dev.minos.system.internal.crash.CrashReport;
import java.util.Arrays;
import java.util.Optional;

/** How much the key of a crash says. Journals and users' files store only keys, so each kind has its own prefix. */
public enum CrashKey {
    /**
     * The key has the store's frames, or a message that the store gave to this crash. It stands for one bug under any
     * fault.
     */
    SPECIFIC("crashed/"),
    /** The key has only last words, which several bugs may share. */
    LAST_WORDS("last-words/"),
    /** The key has only an exit code or a signal, which tells no bugs apart. */
    CODE_ONLY("code-only/"),
    /** The key is the first crash line of a node, as 0.5.0 wrote it. */
    RELEASED_LINE("crash/"),
    /** The key is an exit code and perhaps the last line, as 0.5.0 wrote them. */
    RELEASED_EXIT("exit/");

    private final String prefix;

    CrashKey(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the kind of a key. The result is empty if the key is not that of a crash. */
    public static Optional<CrashKey> of(String key) {
        return Arrays.stream(values())
                .filter(kind -> key.startsWith(kind.prefix))
                .findFirst();
    }

    /** Returns a key, also one of release 0.6.0, without the generated names and offsets of its frames. */
    public static String inAnyBuild(String key) {
        return key.startsWith(SPECIFIC.prefix) ? CrashReport.inAnyBuild(key) : key;
    }

    /** Returns the key without its prefix. */
    static String textOf(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    String with(String text) {
        return prefix + text;
    }
}
