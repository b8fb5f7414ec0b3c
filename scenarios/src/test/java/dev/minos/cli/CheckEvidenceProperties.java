package dev.minos.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.statistics.Statistics;

/** The evidence of a history decides its verdict, and the words of its recorder do not, for every model and format. */
class CheckEvidenceProperties {
    private static final Pattern ANSWER = Pattern.compile("if (?:so|not): +(.*) \\(");
    private static final int MOST_QUESTIONS = 5;

    /** What a user gets who answers each message truthfully, and whether some message offered no true answer. */
    private record Ending(String first, String last, boolean hadWrongAdvice) {}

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
        String check(List<String> options) throws IOException {
            Path file = Files.writeString(Files.createTempFile("history", ""), text);
            try {
                List<String> arguments = new ArrayList<>(List.of("check", file.toString(), "--model", model));
                arguments.addAll(options);
                StringWriter output = new StringWriter();
                PrintWriter to = new PrintWriter(output);
                return Main.execute(to, to, arguments.toArray(String[]::new)) + " " + output;
            } finally {
                Files.delete(file);
            }
        }

        /** Runs a printed command as it is but for its gaps, and takes the first answer to a question that is true. */
        Ending settle() throws IOException {
            List<String> options = new ArrayList<>();
            String first = check(options);
            String output = first;
            boolean hadWrongAdvice = false;
            for (int round = 0; round < MOST_QUESTIONS && !hasVerdict(output); round++) {
                if (PrintedCommand.endsOutput(output)) {
                    List<String> all = PrintedCommand.options(output);
                    options = filled(all.subList(2, all.size()));
                    hadWrongAdvice |= !isTrue(options);
                } else {
                    List<List<String>> answers = ANSWER.matcher(output)
                            .results()
                            .map(answer -> filled(PrintedCommand.words(answer.group(1))))
                            .toList();
                    List<String> answer =
                            answers.stream().filter(this::isTrue).findFirst().orElse(null);
                    if (answer == null) {
                        return new Ending(first, output + options, hadWrongAdvice || !answers.isEmpty());
                    }
                    options.addAll(answer);
                }
                output = check(options);
            }
            return new Ending(first, output + options, hadWrongAdvice);
        }

        private List<String> filled(List<String> options) {
            return options.stream()
                    .map(option -> Stream.of(option.split(",", -1))
                            .map(recorder::filled)
                            .collect(Collectors.joining(",")))
                    .collect(Collectors.toCollection(ArrayList::new));
        }

        private boolean isTrue(List<String> options) {
            return options.get(0).equals("--field")
                    && options.stream()
                            .filter(option -> !option.equals("--field"))
                            .flatMap(rules -> Stream.of(rules.split(",", -1)))
                            .allMatch(recorder::isTrue);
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

    @Property(tries = 200, shrinking = ShrinkingMode.OFF)
    void aCorrectStoreIsNeverConvicted(@ForAll long seed) throws IOException {
        Case correct = Case.of(seed, false, word -> word);
        Ending ending = correct.settle();

        assertFalse(ending.last().startsWith("1 "), ending + correct.text());
    }

    @Property(tries = 100, shrinking = ShrinkingMode.OFF)
    void aBrokenStoreNeverPasses(@ForAll long seed) throws IOException {
        Case broken = Case.of(seed, true, word -> word);
        Ending ending = broken.settle();

        assertFalse(ending.last().startsWith("0 "), ending + broken.text());
    }

    @Property(tries = 150, seed = "150", shrinking = ShrinkingMode.OFF)
    void questionsAndWrongAdviceAreRare(@ForAll long seed, @ForAll boolean isBroken) throws IOException {
        Ending ending = Case.of(seed, isBroken, word -> word).settle();

        Statistics.label("at once").collect(isBroken || hasVerdict(ending.first()));
        Statistics.label("at once").coverage(cases -> cases.check(true).percentage(share -> share > 90));
        Statistics.label("in the end").collect(hasVerdict(ending.last()) || mayHaveBeenDequeued(ending.last()));
        Statistics.label("in the end").coverage(cases -> cases.check(true).percentage(share -> share > 98));
        Statistics.label("wrong advice").collect(ending.hadWrongAdvice());
        Statistics.label("wrong advice").coverage(cases -> cases.check(false).percentage(share -> share > 98));
    }

    /** A total queue stays unknown if an indeterminate dequeue may have taken what is missing. */
    private static boolean mayHaveBeenDequeued(String output) {
        return output.matches("(?s)2 .*may have removed it.*");
    }
}
