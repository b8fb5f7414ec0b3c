package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.statistics.Statistics;

/** The evidence of a history decides its verdict, and the words of its recorder do not, for every model and format. */
class CheckEvidenceProperties {
    private static final Pattern GUESS = Pattern.compile("add --field (?:'([^']+)'|(\\S+))");
    private static final Pattern ANSWER = Pattern.compile("if (?:so|not): +--field (?:'([^']+)'|(\\S+))");
    private static final int MOST_QUESTIONS = 5;

    /** One store and one recorder, both chosen by the seed. */
    private record Case(String model, GeneratedRecorder recorder, String text) {
        static Case of(long seed, boolean isBroken, UnaryOperator<String> spelling) {
            Random random = new Random(seed * 0x9e3779b97f4a7c15L);
            // Registers have the most kinds of responses, so they get a third of the cases.
            List<String> models = GeneratedStore.MODELS;
            String model = random.nextInt(3) == 0 ? "kv" : models.get(random.nextInt(models.size()));
            GeneratedRecorder recorder = new GeneratedRecorder(model, random, spelling);
            return new Case(model, recorder, recorder.text(GeneratedStore.calls(model, random, isBroken)));
        }

        /** The exit code and the output. */
        String check(List<String> rules) throws IOException {
            Path file = Files.writeString(Files.createTempFile("history", ""), text);
            try {
                List<String> arguments = new ArrayList<>(List.of("check", file.toString(), "--model", model));
                rules.forEach(rule -> arguments.addAll(List.of("--field", rule)));
                StringWriter output = new StringWriter();
                PrintWriter to = new PrintWriter(output);
                return Main.execute(to, to, arguments.toArray(String[]::new)) + " " + output;
            } finally {
                Files.delete(file);
            }
        }

        /** Like a user, it takes a printed guess as it is, and answers a question by what the recorder meant. */
        String settle(String first) throws IOException {
            List<String> rules = new ArrayList<>();
            String output = first;
            for (int round = 0; round < MOST_QUESTIONS && !hasVerdict(output); round++) {
                Matcher guess = GUESS.matcher(output);
                Matcher answer = ANSWER.matcher(output);
                if (guess.find()) {
                    rules.addAll(rules(guess));
                } else if (answer.find()
                        && (answer.group().startsWith("if not")
                                || rules(answer).stream().allMatch(recorder::isTrue)
                                || answer.find())) {
                    // An option that is partly wrong is corrected, and its field is not ignored.
                    List<String> meant = recorder.truthsAbout(rules(answer).get(0));
                    rules.addAll(meant.isEmpty() ? rules(answer) : meant);
                } else {
                    break;
                }
                output = check(rules);
            }
            return output + rules;
        }

        private static List<String> rules(Matcher option) {
            return List.of(option.group(option.group(1) == null ? 2 : 1).split(",", -1));
        }
    }

    private static boolean hasVerdict(String output) {
        return output.startsWith("0 ") || output.startsWith("1 ");
    }

    private static String nonsense(String word) {
        StringBuilder letters = new StringBuilder("z");
        new Random(word.hashCode()).ints(6, 'a', 'z').forEach(letters::appendCodePoint);
        return letters.toString();
    }

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void nonsenseInPlaceOfUndocumentedWordsReversesNoVerdict(@ForAll long seed, @ForAll boolean isBroken)
            throws IOException {
        Case spoken = Case.of(seed, isBroken, word -> word);
        String before = spoken.check(List.of());
        String after =
                Case.of(seed, isBroken, CheckEvidenceProperties::nonsense).check(List.of());
        assertTrue(
                !hasVerdict(before) || !hasVerdict(after) || before.charAt(0) == after.charAt(0),
                before + after + spoken.text());
    }

    @Property(tries = 200, seed = "150", shrinking = ShrinkingMode.OFF)
    void aCorrectStoreIsNeverConvictedAndSeldomUnknown(@ForAll long seed) throws IOException {
        Case correct = Case.of(seed, false, word -> word);
        String first = correct.check(List.of());
        String last = correct.settle(first);
        assertTrue(last.startsWith("0 ") || mayHaveBeenDequeued(last), first + last + correct.text());
        Statistics.collect(hasVerdict(first));
        Statistics.coverage(verdicts -> verdicts.check(true).percentage(share -> share > 90));
    }

    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void aBrokenStoreNeverPasses(@ForAll long seed) throws IOException {
        Case broken = Case.of(seed, true, word -> word);
        String first = broken.check(List.of());
        String last = broken.settle(first);
        assertTrue(last.startsWith("1 ") || mayHaveBeenDequeued(last), first + last + broken.text());
    }

    /** A total queue stays unknown if an indeterminate dequeue may have taken what is missing. */
    private static boolean mayHaveBeenDequeued(String output) {
        return output.matches("(?s)2 .*may have removed it.*");
    }
}
