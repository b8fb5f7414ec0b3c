package dev.minos.drivers.redis;

import dev.minos.drivers.preflight.Exchange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an error response proves that its command had no effect. Any error that no rule names leaves it
 * indeterminate.
 *
 * @param rules those of the system file, which come before the built-in ones
 */
record RedisErrors(List<Rule> rules) {
    static final String FAIL = "fail";
    static final String UNKNOWN = "unknown";
    static final String BUILT_IN = "redis driver";

    /** The server's state rules the command out. That state cannot change between the writes of a script. */
    private static final List<String> REJECTED = List.of(
            "READONLY",
            "LOADING",
            "MASTERDOWN",
            "NOREPLICAS",
            "MISCONF",
            "OOM",
            "BUSY",
            "NOAUTH",
            "NOSCRIPT",
            "EXECABORT",
            "MOVED",
            "ASK",
            "TRYAGAIN",
            "CLUSTERDOWN");
    /** The command is wrong. A script may have written before it came to such a command, and is not rolled back. */
    private static final List<String> INVALID = List.of(
            "WRONGTYPE", "NOPERM", "CROSSSLOT", "ERR unknown command", "ERR wrong number of", "ERR syntax error");

    /** @param means {@link #FAIL} or {@link #UNKNOWN} */
    record Rule(String contains, String means, String location) {}

    RedisErrors {
        rules = List.copyOf(rules);
    }

    /** Null if no rule explains the error. */
    Exchange.@Nullable Rule ruleFor(RedisCommand command, String error) {
        for (Rule rule : rules) {
            if (error.contains(rule.contains())) {
                return new Exchange.Rule(
                        rule.location(),
                        "{contains: '" + rule.contains() + "', means: " + rule.means() + "}",
                        rule.means());
            }
        }
        Exchange.Rule rejected = builtIn(REJECTED, error);
        return rejected != null || command.isScript() ? rejected : builtIn(INVALID, error);
    }

    private static Exchange.@Nullable Rule builtIn(List<String> starts, String error) {
        return starts.stream()
                .filter(start -> error.equals(start) || error.startsWith(start + " "))
                .findFirst()
                .map(start -> new Exchange.Rule(BUILT_IN, start + " means that the command had no effect", FAIL))
                .orElse(null);
    }
}
