package dev.minos.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Each rule of the doubts finds its evidence at the end of a random correct history, which raises no doubt by itself. */
class DoubtRulesProperties {
    /** An operation is {@code process f argument type result}, and then further fields of its completion. */
    private enum Rule {
        IDENTITIES("kv", "object-identities invalid", "0 write #object[1] ok nil;0 read nil ok #object[2]"),

        OTHER_RESULT("kv", "fields invalid", "0 write 1 ok 1;0 read nil ok nil :got 1"),
        OTHER_KEY("kv", "fields invalid", "0 write 1 ok 1 :t :b;0 read nil ok 1 :t :b;0 read nil ok nil :t :c"),
        OTHER_OUTCOME("kv", "fields invalid", "0 write 1 ok 1;0 write 2 ok 2 :why :busy;0 read nil ok 1"),
        RESULT_AS_OUTCOME("kv", "unused-results invalid", "0 write 1 ok 1;0 write 2 ok :busy;0 read nil ok 1"),
        STACK("queue", "fields invalid", "0 push 1 ok 1;0 push 2 ok 2;0 pop nil ok 2"),
        ABSENT_BY_ERROR("kv", "failed-operations valid", "0 read nil fail nil :error :not-found"),
        ABSENT_BY_FIELD("kv", "fields valid", "0 write 1 ok 1;0 read nil ok 1 :found false"),
        REFUSED_BY_RESULT("kv", "unused-results valid", "0 write 1 ok :aborted;0 read nil ok 1"),
        VALUE_IN_COMPLETION("kv", "unused-results valid", "0 write nil ok 1;0 read nil ok nil"),
        PREVIOUS_VALUE("kv", "unused-results valid", "0 write :a ok nil;0 write :b ok :a;0 write :c ok :a"),
        FOREIGN_RELEASE("mutex", "unused-results valid", "0 acquire nil ok nil;1 release nil ok nil"),
        FALLING_TOKEN("mutex", "unused-results valid", "0 acquire nil ok 5;0 release nil ok nil;0 acquire nil ok 4"),
        DUPLICATE("set", "tolerated-anomalies valid", "0 add 0 ok 0;0 read nil ok [0,0]");

        private final String model;
        private final String doubt;
        private final String ending;

        Rule(String model, String doubt, String ending) {
            this.model = model;
            this.doubt = doubt;
            this.ending = ending;
        }
    }

    @Property(tries = 10, shrinking = ShrinkingMode.OFF)
    void eachRuleRaisesItsDoubtOnlyWithItsEvidence(@ForAll long seed) throws IOException {
        for (Rule rule : Rule.values()) {
            String correct = correct(rule.model, new Random(seed));

            assertEquals("valid", check(rule.model, correct), rule + correct);
            assertEquals(rule.doubt, check(rule.model, correct + rule.ending), rule + correct);
        }
    }

    @Property(tries = 10, shrinking = ShrinkingMode.OFF)
    void aHistoryThatTestsNothingIsInDoubt(@ForAll long seed) throws IOException {
        String correct = correct("kv", new Random(seed));

        assertEquals("nothing-observed valid", check("kv", correct.replace("nil ok", "nil fail")), correct);
        assertEquals(
                "nothing-observed valid",
                check("kv", correct.replaceAll("(?<=\\d) ok", " fail").replaceAll("nil ok \\d+", "nil ok nil")),
                correct);
        assertEquals("nothing-observed valid", check("kv", correct.replaceAll("\\d{3}", "nil")), correct);
    }

    private static String correct(String model, Random random) {
        StringBuilder text = new StringBuilder();
        for (int value = 100, last = 103 + random.nextInt(30); value < last; value++) {
            String round = switch (model) {
                case "kv" -> "P write V ok V;Q read nil ok V;";
                case "queue" -> "P enqueue V ok V;Q dequeue nil ok V;";
                case "mutex" -> "P acquire nil ok nil;P release nil ok nil;";
                default -> "P add 0 ok 0;Q read nil ok [0];";
            };
            text.append(round.replace("P", "" + random.nextInt(3))
                    .replace("Q", "" + random.nextInt(3))
                    .replace("V", "" + value));
        }
        return text.toString();
    }

    /** Returns the verdict, after the name of the doubt if there is one. */
    private static String check(String model, String operations) throws IOException {
        StringBuilder events = new StringBuilder();
        for (String operation : operations.replaceFirst(";$", "").split(";", -1)) {
            events.append(
                    "{:process %1$s :type :invoke :f :%2$s :value %3$s}%n{:process %1$s :type :%4$s :f :%2$s :value %5$s}%n"
                            .formatted((Object[]) operation.split(" ", 5)));
        }
        Path file = Files.writeString(Files.createTempFile("history", ".edn"), events);
        try {
            History history = Histories.readStandardized(file, ReadOptions.detect(), bytes -> {});
            CheckResult result =
                    Linearizability.result(history, CheckOptions.defaults().withModel(Models.named(model)), keys -> {});
            Doubt doubt = result.doubt();
            return doubt == null
                    ? result.validity().text()
                    : doubt.kind().text() + " " + doubt.about().text();
        } finally {
            Files.delete(file);
        }
    }
}
