package dev.minos.checker;

import dev.minos.checker.internal.knossos.Knossos;

/** What kept a key from being decided; see {@link KeyResult#limit}. */
public enum Limit {
    /** {@link CheckOptions#timeout} passed. */
    TIME("the time given was over", "more time may help"),
    /** A search used up its steps. */
    STEPS("the search took more steps than it was given", "more time may help"),
    /** A search used up its share of {@link CheckOptions#memoryBytes}. */
    MEMORY("the memory given was used up", "more memory may help"),
    /** The heap of the JVM was full. */
    MACHINE("the memory of the machine was used up", "more memory, or fewer threads, may help"),
    /** The stack overflowed. */
    STACK("the stack of the thread was used up", "a larger stack (-Xss) may help"),
    /** {@link Engine#VERSIONS} was chosen for a history without unique versions. */
    VERSIONS(
            "not every operation that took effect has a version of its own",
            "the engine auto decides without versions"),
    /** {@link Engine#ZONES} was chosen for a history with repeated values. */
    WRITERS(
            "a value that was observed has several possible writers",
            "the engine auto decides that, too; writing every value once makes it easy"),
    /** {@link Engine#KNOSSOS} was chosen, and Knossos is not installed. */
    NO_KNOSSOS(Knossos.HOW_TO_GET_IT, "");

    private final String reason;
    private final String help;

    Limit(String reason, String help) {
        this.reason = reason;
        this.help = help;
    }

    /** The limit as a clause that fits after "because". */
    public String reason() {
        return reason;
    }

    /** What may help against it; empty if the reason says so itself. */
    public String help() {
        return help;
    }
}
