package dev.minos.checker.internal.explain;

import static dev.minos.checker.internal.explain.Statement.statement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Counterexample;
import dev.minos.checker.Engine;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.Models;
import dev.minos.checker.Verdict;
import dev.minos.checker.internal.monitor.NearMisses;
import dev.minos.history.History;
import dev.minos.history.HistoryBuilder;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;

/**
 * Every statement of every explanation is true of the history, and the operations shown violate the model on their own.
 * A sentence or role that no {@link Statement} matches fails, so new wording needs its test of truth.
 */
final class EvidenceProperties {
    private static final int TRIES = 1_000;
    private static final String NAMED =
            "the <[a-z]+><?: VAL>?<?: o[fn] key k>? by process NUM<?:, which returned VAL>?";

    /** What the search says of any model. Whether an order exists is tested on the operations shown. */
    private static final List<Statement> SEARCH = List.of(
            statement(
                    "<?:nothing|no order of these NUM operations> on an? <[a-z-]+>",
                    c -> (c.has(1) ? c.number(1) : 1) == c.example.operations().size()
                            && c.text(2).equals(c.definition.model().name())),
            statement(
                    " that begins as <.*?>< (the state after the earlier operations)>?<?= explains>",
                    c -> c.has(2)
                            ? c.text(1).equals(c.example.start())
                            : c.example.start() == null && c.text(1).equals(c.definition.describeInitial())),
            statement("<?: explains|; it conflicts with| and> " + NAMED, c -> {
                Operation o = c.process(3);
                return Claim.isOk(o, c.text(1))
                        && (!c.has(2) || c.is(2, o.argument()))
                        && (!c.has(4) || c.is(4, o.result()));
            }),
            statement(
                    "no order of these operations explains the result of OP",
                    c -> c.about(1, "read|dequeue|drain|txn")));

    private static final List<Statement> ROLES = List.of(
            statement("does not fit", c -> c.it.equals(c.example.culprit()) && c.it.outcome() == Outcome.OK),
            statement("must be explained", c -> c.it.outcome() == Outcome.OK),
            statement("does not help, whenever it took effect", c -> isRelaxed(c.example, c.it)));

    /** @param object the model whose operations the histories have */
    private record Language(String object, List<Statement> clauses, List<Statement> roles) {
        static Language searched(String model, List<Statement> clauses) {
            return new Language(
                    model, Stream.concat(clauses.stream(), SEARCH.stream()).toList(), ROLES);
        }
    }

    private static final Map<String, Language> MODELS = new TreeMap<>(Map.ofEntries(
            Map.entry("kv", new Language("kv", RegisterStatements.CLAUSES, RegisterStatements.ROLES)),
            Map.entry("register", new Language("kv", RegisterStatements.CLAUSES, RegisterStatements.ROLES)),
            Map.entry("cas-register", new Language("kv", RegisterStatements.CLAUSES, RegisterStatements.ROLES)),
            Map.entry("kv-append", Language.searched("kv-append", AppendStatements.CLAUSES)),
            Map.entry("set", Language.searched("set", SetStatements.CLAUSES)),
            Map.entry("mutable-set", Language.searched("mutable-set", List.of())),
            Map.entry("queue", Language.searched("queue", QueueStatements.CLAUSES)),
            Map.entry("mutex", Language.searched("mutex", CountStatements.MUTEX)),
            Map.entry("counter", Language.searched("counter", CountStatements.COUNTER)),
            Map.entry("add-and-get", Language.searched("add-and-get", IncrementStatements.CLAUSES)),
            Map.entry("get-and-add", Language.searched("get-and-add", IncrementStatements.CLAUSES)),
            Map.entry("multi-register", Language.searched("multi-register", TransactionStatements.CLAUSES)),
            Map.entry("counter-bounds", new Language("counter", CountStatements.BOUNDS, CountStatements.BOUNDS_ROLES)),
            Map.entry("set-final", new Language("set", SetStatements.FINAL_CLAUSES, SetStatements.FINAL_ROLES))));

    private static final Set<Statement> USED = new HashSet<>();
    private static int trials;

    @Property(tries = TRIES, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void everyStatementIsTrue(@ForAll long seed) {
        trials++;
        Random random = new Random(seed);
        MODELS.forEach((name, language) -> check(
                name,
                new NearMisses(language.object(), random),
                2 + random.nextInt(random.nextInt(5) == 0 ? 14 : 9),
                random));
    }

    /** A proof omits writes, so a sentence about a repeated value can be true of the proof and false of the history. */
    @Property(tries = 100, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void everyStatementIsTrueWhenValuesRepeat(@ForAll long seed) {
        Random random = new Random(seed);
        MODELS.forEach((name, language) -> check(name, new NearMisses(language.object(), random, 1, 3), 10, random));
        for (int size = 6; size < 22; size++) {
            check("kv", new NearMisses("mostly-cas", random, 1, 3 + random.nextInt(4)), size, random);
        }
        check("multi-register", new NearMisses("multi-register", random, 2, 50), 8, random);
    }

    @Example
    void theStalestReadIsNotBlamedForAnEarlierViolation() {
        everyStatementIsTrueWhenValuesRepeat(58_590);
    }

    @Example
    void aReadFromTheFutureIsShownWithoutWhatOnlyItsWriteNeeds() {
        everyStatementIsTrueWhenValuesRepeat(-3255960212053662798L);
    }

    /** Two writes, an append and two reads in random overlaps; the other generator seldom has two writes that are read. */
    @Property(tries = 300, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void theBlamedReadIsNeededAfterTwoWrites(@ForAll long seed) {
        Random random = new Random(seed);
        List<String> texts = List.of("a", "b", "ac", "bc");
        HistoryBuilder clients = History.builder().invoke(0, "write", null, "a").ok(0);
        clients.invoke(1, "write", null, "b").invoke(2, "append", null, "c");
        List<Integer> open = new ArrayList<>(List.of(1, 2));
        for (int reader = 3; reader < 5 || !open.isEmpty(); ) {
            if (reader < 5 && (open.isEmpty() || random.nextInt(3) == 0)) {
                clients.invoke(reader, "read", null);
                open.add(reader++);
            } else {
                int process = open.remove(random.nextInt(open.size()));
                clients.ok(process, process < 3 ? null : texts.get(random.nextInt(texts.size())));
            }
        }
        History history = clients.build();
        Model<?> model = Models.named("kv-append");
        if (Linearizability.check(
                        history,
                        CheckOptions.defaults()
                                .ignoringDoubts()
                                .withModel(model)
                                .withThreads(1))
                instanceof Verdict.Violated violated) {
            verify(Definition.of(model, history), violated.counterexample(), "monitor");
        }
    }

    @Example
    void everyModelOfLinearizabilityHasStatements() {
        Models.all().forEach(model -> assertTrue(MODELS.containsKey(model.name()), model.name()));
    }

    private static void check(String name, NearMisses generator, int size, Random random) {
        Model<?> model = generator.model(name);
        History history = recorded(generator.history(size), random);
        // The engine auto leaves a short multi-register history to the search.
        Engine usual = name.equals("multi-register") ? Engine.ALL : Engine.AUTO;
        CheckOptions options = CheckOptions.defaults()
                .ignoringDoubts()
                .withModel(model)
                .withThreads(1)
                .withEngine(random.nextInt(5) == 0 ? Engine.SEARCH : usual);
        Verdict verdict = Linearizability.check(history, options);
        verdict.keys().forEach(key -> assertFalse(key.reason().contains("checker is wrong"), key.reason()));
        if (verdict instanceof Verdict.Violated violated) {
            verify(
                    Definition.of(model, history),
                    violated.counterexample(),
                    violated.keys().get(0).engine());
        }
    }

    @Example
    void anElementThatIsReturnedTooOftenDoesNotHideAnIndeterminateDrain() {
        HistoryBuilder clients =
                History.builder().invoke(1, "enqueue", null, 1L).ok(1);
        clients.invoke(2, "drain", null).info(2).invoke(3, "drain", null).ok(3, List.of());
        clients.invoke(4, "enqueue", null, 2L)
                .ok(4)
                .invoke(5, "enqueue", null, 2L)
                .ok(5);
        History history =
                clients.invoke(6, "drain", null).ok(6, List.of(2L, 2L, 2L)).build();
        Verdict verdict = Linearizability.check(
                history, CheckOptions.defaults().ignoringDoubts().withModel(Models.named("queue")));
        assertEquals(6, ((Verdict.Violated) verdict).counterexample().culprit().process());
    }

    @Example
    void aRefusalBetweenTheTwoWinnersOfALostUpdateIsNotBlamed() {
        HistoryBuilder clients = History.builder().invoke(1, "write", null, 1L).ok(1);
        clients.invokeCas(2, null, 1L, 2L).ok(2).invokeCas(3, null, 1L, 3L).refuse(3);
        History history = clients.invokeCas(4, null, 1L, 4L).ok(4).build();
        Counterexample found = ((Verdict.Violated)
                        Linearizability.check(history, CheckOptions.defaults().ignoringDoubts()))
                .counterexample();
        verify(Definition.of(Models.named("kv"), history), found, "zones");
        assertEquals(Counterexample.Kind.DOUBLE_SWAP, found.kind());
    }

    @Example
    void anIndeterminateDrainMayPrecedeAnElementThatIsDequeuedTwice() {
        HistoryBuilder clients = History.builder();
        clients.invoke(1, "enqueue", null, "a").ok(1).invoke(2, "drain", null).info(2);
        clients.invoke(1, "enqueue", null, "b").ok(1);
        clients.invoke(1, "dequeue", null).ok(1, "b").invoke(1, "dequeue", null).ok(1, "b");
        assertNotNull(Definition.of(Models.named("queue"), clients.build()).reached("[\"b\"]", o -> o.invoked() < 6));
    }

    @AfterContainer
    static void nearlyEveryFormWasMet() {
        List<String> unused = MODELS.values().stream()
                .flatMap(language -> Stream.concat(language.clauses().stream(), language.roles().stream()))
                .distinct()
                .filter(form -> !USED.contains(form))
                .map(form -> form.pattern().pattern())
                .toList();
        assertTrue(trials < TRIES || unused.size() <= 8, unused::toString);
    }

    @Example
    void aDrainThatReturnedElementsDidNotFindTheQueueEmpty() {
        HistoryBuilder clients = History.builder();
        clients.invoke(1, "enqueue", null, "a")
                .ok(1)
                .invoke(2, "enqueue", null, "b")
                .ok(2);
        History history = clients.invoke(3, "drain", null).ok(3, List.of("a")).build();
        Model<?> queue = Models.named("queue");
        Counterexample found = ((Verdict.Violated) Linearizability.check(
                        history, CheckOptions.defaults().ignoringDoubts().withModel(queue)))
                .counterexample();
        assertEquals(
                "The drain by process 3 ended without \"b\", which was in the queue the whole time", found.sentence());
        Claim claim = new Claim(Definition.of(queue, history), found, new HashSet<>());
        for (String wrong : List.of(" found the queue empty, but \"b\" was in the queue the whole time", " was slow")) {
            assertThrows(
                    AssertionError.class,
                    () -> claim.verify("the drain by process 3" + wrong, QueueStatements.CLAUSES));
        }
    }

    /** With or without a key and times; a few operations fail. A cas that returned a list was refused and saw its element. */
    private static History recorded(List<Operation> operations, Random random) {
        HistoryBuilder clients = History.builder();
        String key = random.nextBoolean() ? "k" : null;
        boolean timed = random.nextBoolean();
        for (int at = 0; at < 2 * operations.size(); at++) {
            for (Operation o : operations) {
                clients.at(timed ? 10L * at : -1);
                if (o.invoked() == at) {
                    clients.invoke(o.process(), o.f(), key, o.argument());
                } else if (o.completed() == at && random.nextInt(15) == 0) {
                    clients.fail(o.process());
                } else if (o.completed() == at && o.f().equals(Operation.CAS) && o.result() instanceof List<?> actual) {
                    clients.refuse(o.process(), actual.get(0));
                } else if (o.completed() == at) {
                    clients.ok(o.process(), o.result());
                }
            }
        }
        return clients.build();
    }

    private static void verify(Definition definition, Counterexample example, String engine) {
        Language language = Objects.requireNonNull(MODELS.get(definition.model().name()));
        Claim claim = new Claim(definition, example, USED);
        try {
            assertTrue(definition.operations().containsAll(example.operations()), "not as recorded");
            assertTrue(example.operations().contains(example.culprit()), "the culprit is not shown");
            assertTrue(example.evidence() == null || example.operations().contains(example.evidence()), "no evidence");
            assertEquals(
                    example.indexes(),
                    example.roles().keySet().stream().sorted().toList(),
                    "roles");
            String sentence = example.sentence().replace(Explanation.UNFINISHED, "");
            claim.verify(sentence.substring(0, 1).toLowerCase(Locale.ROOT) + sentence.substring(1), language.clauses());
            for (Operation o : example.operations()) {
                claim.it = o;
                claim.verify(Objects.requireNonNull(example.roles().get(o.index())), language.roles());
            }
            switch (definition.model().name()) {
                case "counter-bounds" -> assertTrue(CountStatements.violatesBounds(claim), "within bounds alone");
                case "set-final" -> assertTrue(SetStatements.violatesFinal(claim), "valid alone");
                case "add-and-get", "get-and-add" -> {
                    if (engine.equals("monitor")) {
                        assertTrue(IncrementStatements.violatesAlone(claim), "linearizable alone");
                    } else {
                        assertViolatedAlone(claim, engine);
                    }
                }
                default -> assertViolatedAlone(claim, engine);
            }
        } catch (AssertionError wrong) {
            throw new AssertionError(
                    wrong.getMessage() + "\n" + example.sentence() + "\n" + definition.draw(example), wrong);
        }
    }

    /** Whether its role says that the operation may as well be indeterminate; the test of the violation makes it so. */
    static boolean isRelaxed(Counterexample example, Operation o) {
        return example.roles().getOrDefault(o.index(), "").matches(".*(does not matter|does not help).*");
    }

    private static void assertViolatedAlone(Claim claim, String engine) {
        Counterexample example = claim.example;
        Object start = example.start() == null
                ? claim.definition.model().initial()
                : claim.definition.reached(
                        example.start(),
                        o -> !claim.shows(shown -> shown.index() == o.index() && !isRelaxed(example, shown)));
        assertNotNull(start, "the earlier operations do not lead to the start");
        // A read that cannot be split is shown without the appends, and its sentence is about all of them.
        boolean projected = engine.startsWith("monitor") && !example.sentence().contains("no sequence of writes");
        List<Operation> alone = example.operations().stream()
                .map(o -> isRelaxed(example, o) && !Claim.isOk(o, "drain")
                        ? Definition.indeterminate(o)
                        : projected ? projected(o, claim) : o)
                .toList();
        assertFalse(claim.definition.isLinearizable(alone, Objects.requireNonNull(start)), "linearizable alone");
        if (example.culprit().f().equals(Operation.READ)) {
            assertReadIsNeeded(claim, alone, start);
        }
    }

    private static void assertReadIsNeeded(Claim claim, List<Operation> alone, Object start) {
        Operation read = claim.example.culprit();
        // A proof may end with the read's response, when the outcome of the operations in progress was unknown.
        List<Operation> upToRead = alone.stream()
                .map(o -> o.outcome() == Outcome.OK && o.f().equals(Operation.CAS) && o.completed() > read.completed()
                        ? Definition.indeterminate(o)
                        : o)
                .toList();
        List<Operation> proof = claim.definition.isLinearizable(upToRead, start) ? alone : upToRead;
        // These two roles only say where the value that was read could have come from.
        List<Operation> others = proof.stream()
                .filter(o -> o.index() != read.index())
                .filter(o -> !claim.example
                        .roles()
                        .getOrDefault(o.index(), "")
                        .matches("is recorded as failed|the first write of it"))
                .toList();
        // Unless texts are distinct letters, this test cannot erase a hidden append from the other reads.
        boolean keepsHiddenAppend = !hasDistinctLetters(claim)
                && claim.all.stream()
                        .filter(o -> Claim.may(o, "append") && !claim.shows(o::equals))
                        .anyMatch(hidden -> others.stream()
                                .anyMatch(o -> o.result() instanceof String text
                                        && text.contains(String.valueOf(hidden.argument()))));
        assertTrue(
                keepsHiddenAppend || claim.definition.isLinearizable(others, start),
                "violated without the blamed read");
    }

    private static boolean hasDistinctLetters(Claim claim) {
        List<String> texts = claim.all.stream()
                .filter(o -> Claim.may(o, "add|enqueue|append|write") && !Boolean.FALSE.equals(o.result()))
                .map(o -> Claim.show(o.argument()))
                .toList();
        return texts.stream().filter(text -> text.length() == 3).distinct().count() == texts.size();
    }

    /** Without the elements whose only source is not shown: they would make any response look wrong. */
    private static Operation projected(Operation o, Claim claim) {
        if (o.f().equals("txn")) {
            return TransactionStatements.projected(o, claim);
        }
        List<Operation> sources = claim.all.stream()
                .filter(source ->
                        Claim.may(source, "add|enqueue|append|write") && !Boolean.FALSE.equals(source.result()))
                .toList();
        List<String> hidden = sources.stream()
                .filter(source -> !claim.shows(
                        shown -> sources.contains(shown) && Objects.equals(shown.argument(), source.argument())))
                .map(source -> Claim.show(source.argument()))
                .filter(value -> !Claim.elements(Models.beginning(claim.definition.model()))
                        .contains(value))
                .toList();
        if (o.result() instanceof Collection<?> elements) {
            Collection<Object> rest = elements instanceof Set ? new HashSet<>(elements) : new ArrayList<>(elements);
            rest.removeIf(element -> hidden.contains(Claim.show(element)));
            return Definition.with(o, o.outcome(), rest);
        }
        if (o.result() instanceof String text && hasDistinctLetters(claim)) {
            StringBuilder rest = new StringBuilder();
            text.chars()
                    .filter(letter -> !hidden.contains("\"" + (char) letter + "\""))
                    .forEach(rest::appendCodePoint);
            return Definition.with(o, o.outcome(), rest.toString());
        }
        return o;
    }
}
