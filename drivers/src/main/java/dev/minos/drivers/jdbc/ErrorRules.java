package dev.minos.drivers.jdbc;

import dev.minos.drivers.driver.Fields;
import dev.minos.drivers.preflight.Exchange;
import dev.minos.system.Reply;
import dev.minos.system.Request;
import dev.minos.system.Transaction;
import dev.minos.system.internal.spi.Sends;
import dev.minos.yaml.YamlMap;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what an error means for a request. This is the only place that calls one a definite failure.
 *
 * <p>A transaction takes effect only through its COMMIT. Until that is sent, any error or timeout is a definite failure,
 * because the client then never sends it. From then on, and for a statement that commits by itself, the outcome is
 * indeterminate unless the server says that it rolled back. SQLSTATE class 40 alone does not say so: 40003 is "statement
 * completion unknown".
 */
record ErrorRules(List<Rule> rules) {
    private static final List<String> KEYS = List.of("state", "code", "contains", "means");

    /** Galera refuses a statement before it runs it. The SQLSTATE is 08S01, although the connection is intact. */
    private static final Rule NOT_PREPARED = builtIn("08S01", 1047, "WSREP has not yet prepared", Meaning.FAIL);

    private static final List<Rule> BUILT_IN = List.of(
            builtIn("40001", Meaning.CONFLICT), // serialization failure
            builtIn("40P01", Meaning.CONFLICT), // deadlock
            builtIn("40002", Meaning.FAIL), // a constraint, checked at commit
            builtIn("23", Meaning.FAIL), // a constraint
            builtIn("25006", Meaning.FAIL), // a replica refuses a write
            builtIn("HY000", 1290, "read-only", Meaning.FAIL), // the same in MariaDB and MySQL
            builtIn("40003", Meaning.UNKNOWN),
            builtIn("HY000", 9007, "Write conflict", Meaning.CONFLICT), // TiDB, in the first phase of its commit
            NOT_PREPARED);

    /** PostgreSQL shuts down. It may do so after it has committed. */
    private static final List<String> SHUTDOWN = List.of("57P01", "57P02");

    private static final List<Rule> UNTIL_COMMIT =
            List.of(new Rule("built in", SHUTDOWN, List.of(), null, Meaning.FAIL));

    private static final List<Rule> DURING_COMMIT = List.of(
            new Rule("built in", SHUTDOWN, List.of(), null, Meaning.UNKNOWN),
            // Galera also reports a deadlock if it loses the cluster while it replicates a transaction that was
            // aborted locally (wsrep-lib, transaction::certify_commit). The other nodes may have committed it.
            builtIn("40001", 1213, null, Meaning.UNKNOWN));

    /** After such a deadlock Galera repeats an autocommit statement, so it may be refusing the second attempt. */
    private static final Rule NOT_PREPARED_FOR_AUTOCOMMIT =
            builtIn("08S01", 1047, NOT_PREPARED.contains, Meaning.UNKNOWN);

    /** How far a request had come. */
    enum Stage {
        CONNECTING,
        BEFORE_COMMIT,
        /** The server warned that its rollback left changes, as with a table that has no transactions. */
        NOT_ROLLED_BACK,
        COMMITTING
    }

    enum Meaning {
        CONFLICT,
        FAIL,
        UNKNOWN;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param states SQLSTATEs or their two-character classes; like {@code codes}, empty for any */
    record Rule(
            String location,
            List<String> states,
            List<String> codes,
            @Nullable String contains,
            Meaning means) {
        boolean matches(SQLException error) {
            String state = Objects.requireNonNullElse(error.getSQLState(), "");
            return (states.isEmpty() || states.stream().anyMatch(state::startsWith))
                    && (codes.isEmpty() || codes.contains(Integer.toString(error.getErrorCode())))
                    && (contains == null || String.valueOf(error.getMessage()).contains(contains));
        }

        Exchange.Rule shown() {
            String text = (states.isEmpty() ? "" : "state: " + states + ", ")
                    + (codes.isEmpty() ? "" : "code: " + codes + ", ")
                    + (contains == null ? "" : "contains: " + contains + ", ");
            return new Exchange.Rule(location, "{" + text + "means: " + means.text() + "}", means.text());
        }

        /** Whether it names an error that leaves the outcome indeterminate. */
        boolean isRash() {
            return means != Meaning.UNKNOWN
                    && states.stream().anyMatch(state -> state.startsWith("08") || "40003".startsWith(state));
        }
    }

    ErrorRules {
        rules = List.copyOf(rules);
    }

    private static Rule builtIn(String state, Meaning means) {
        return new Rule("built in", List.of(state), List.of(), null, means);
    }

    private static Rule builtIn(String state, int code, @Nullable String contains, Meaning means) {
        return new Rule("built in", List.of(state), List.of(Integer.toString(code)), contains, means);
    }

    static ErrorRules read(YamlMap file) {
        return new ErrorRules(
                file.has("errors")
                        ? file.maps("errors").stream().map(ErrorRules::rule).toList()
                        : List.of());
    }

    private static Rule rule(YamlMap yaml) {
        yaml.allowing(KEYS);
        Rule rule = new Rule(
                yaml.location("means"),
                texts(yaml, "state", "[0-9A-Z]{2}|[0-9A-Z]{5}", "a SQLSTATE such as 40001, or a class such as 23"),
                texts(yaml, "code", "0|-?[1-9]\\d*", "a whole number"),
                yaml.textOrNull("contains"),
                Fields.word(yaml, "means", Meaning.values(), Meaning::text, null));
        if (rule.states.isEmpty() && rule.codes.isEmpty() && (rule.contains == null || rule.contains.isEmpty())) {
            throw yaml.mistake("means", "A rule needs a condition: 'state', 'code' or 'contains'.");
        }
        return rule;
    }

    private static List<String> texts(YamlMap yaml, String key, String pattern, String expected) {
        List<String> texts = yaml.has(key) ? yaml.texts(key) : List.of();
        for (String text : texts) {
            if (!text.matches(pattern)) {
                throw yaml.mistake(key, "'" + key + "' is '" + text + "', expected " + expected + ".");
            }
        }
        return texts;
    }

    /** The first rule that matches, the file's before the built-in ones. */
    @Nullable
    Rule ruleFor(Request request, Stage stage, SQLException error) {
        List<Rule> ofMode = request.mode() == null ? List.of(NOT_PREPARED_FOR_AUTOCOMMIT) : List.of();
        List<Rule> ofStage = stage == Stage.COMMITTING ? DURING_COMMIT : UNTIL_COMMIT;
        return Stream.of(rules, ofMode, ofStage, BUILT_IN)
                .flatMap(List::stream)
                .filter(rule -> rule.matches(error))
                .findFirst()
                .orElse(null);
    }

    /** @param text the error as the history shows it */
    Reply reply(Request request, Stage stage, SQLException error, String text, String node) {
        Rule rule = ruleFor(request, stage, error);
        Meaning means = rule == null ? null : rule.means;
        boolean mayTakeEffect = switch (stage) {
            case CONNECTING -> false;
            case BEFORE_COMMIT -> means == Meaning.UNKNOWN;
            case NOT_ROLLED_BACK -> true;
            case COMMITTING -> means == null || means == Meaning.UNKNOWN;
        };
        String responder = isSilence(error) ? null : node;
        if (mayTakeEffect && request.changes()) {
            return Reply.info(text, responder);
        }
        // For a cas, a mismatch would claim that the key had another value.
        boolean isAborted = error instanceof NegativeSum || (means == Meaning.CONFLICT && stage != Stage.CONNECTING);
        return isAborted && request instanceof Transaction
                ? Reply.mismatch(null, -1, node)
                : Reply.fail(stage == Stage.CONNECTING ? Sends.notSent(text) : text, responder);
    }

    /** Whether the server did not respond: a timeout, or SQLSTATE class 08, "connection exception". */
    static boolean isSilence(SQLException error) {
        return String.valueOf(error.getSQLState()).startsWith("08") && !NOT_PREPARED.matches(error);
    }

    /** Aborts a transaction whose {@code add} would give a negative number. */
    static final class NegativeSum extends SQLException {
        private static final long serialVersionUID = 1L;

        NegativeSum() {
            super("the sum would be negative");
        }
    }
}
