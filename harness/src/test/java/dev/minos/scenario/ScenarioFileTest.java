package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.fault.Plan;
import dev.minos.fault.Schedules;
import dev.minos.scenario.internal.describe.file.ScenarioReader;
import dev.minos.scenario.internal.describe.file.ScenarioYaml;
import dev.minos.system.ReadMode;
import dev.minos.yaml.FileMistakeException;
import dev.minos.yaml.YamlMap;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScenarioFileTest {
    private static final String GOOD = """
            name: mine
            description: A test.
            nodes: 3
            workload:
              keys: 7
              clients:
                - count: 2
                  rate: 50
                  mix: {write: 3, default-read: 1}
            time: 10s
            schedule:
              - wait: 500ms
                fault: isolate leader
                for: 2s
            expect: {default: any}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "plan     | {fault: kill leader, for: 3s} | use 'schedule'",
                "plan     | wait: 3s | use 'schedule'",
                "plan     | 1s +3s until 10 writes within 5s: kill leader | in quotes",
                "schedule | 1s +3s until 10 writes within 5s: kill leader | use 'plan'",
                "schedule | 1s +3s kill leader | use 'plan'",
                "plan     | 1s +3s crash leader | use 'kill'",
                "plan     | 1s +3s delay n1 200ms jitter 5ms | use 'slow'"
            })
    void aMistakenStepGetsTheRightAdvice(String key, String step, String advice) {
        String text = GOOD.replaceFirst("(?s)schedule:.*2s", key + ":\n  - " + step);

        String message =
                String.valueOf(assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", text))
                        .getMessage());

        assertTrue(message.startsWith("f.yaml:12:") && message.contains(advice), message);
    }

    @ParameterizedTest
    @CsvSource({"0.5, 0.5", ".25, 0.25", "12.50, 12.5", "50, 50", "0, 0", "0.0001, 0.0001"})
    void aRateMayHaveAFraction(String given, String written) {
        Scenario scenario = ScenarioFile.parse("f.yaml", GOOD.replace("rate: 50", "rate: " + given));

        assertEquals(
                Double.parseDouble(written), scenario.workload().groups().get(0).rate());
        assertTrue(ScenarioYaml.text(scenario).contains("rate: " + written + ","));
        assertEquals(scenario, ScenarioFile.parse("again.yaml", ScenarioYaml.text(scenario)));
    }

    @ParameterizedTest
    @CsvSource({"-0.5", "NaN", "5/s", "Infinity"})
    void aRateThatIsNoNumberOfOperationsIsAMistake(String rate) {
        assertMistake(
                "f.yaml:8: 'rate' is '" + rate + "', expected operations per second, such as 50 or 0.5.",
                GOOD.replace("rate: 50", "rate: " + rate));
    }

    @Test
    void everyPartIsRead() {
        Scenario scenario = ScenarioFile.parse("f.yaml", GOOD);
        assertEquals("mine", scenario.name());
        assertEquals(3, scenario.nodes());
        assertEquals(7, scenario.workload().keys());
        assertEquals(2, scenario.workload().clients());
        assertEquals(Set.of("default"), scenario.workload().modes());
        assertEquals(Duration.ofSeconds(10), scenario.timing().time());
        assertEquals(
                List.of(new Step(Duration.ofMillis(500), List.of("isolate leader"), Duration.ofSeconds(2))),
                scenario.schedule());
        assertEquals(Map.of("default", Expectation.ANY), scenario.expectations());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true      | linearizable | [default]",
                "true      | violation    | [default]",
                "false     | violation    | []",
                "default   | any          | [default]",
                "[default] | any          | [default]"
            })
    void modesThatEndTheRunAreRead(String stop, String expected, String modes) {
        Scenario scenario = ScenarioFile.parse(
                "f.yaml", GOOD.replace("default: any", "default: " + expected) + "stop-at-violation: " + stop + "\n");
        assertEquals(modes, scenario.stopAt().toString());
        assertEquals(scenario, ScenarioFile.parse("again.yaml", ScenarioYaml.text(scenario)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true    | f.yaml:16: There is no violation to stop at: every mode has the expectation 'any'.",
                "defualt | f.yaml:16: No client reads in mode 'defualt'. Did you mean 'default'?"
            })
    void modesThatCannotEndTheRunAreMistakes(String stop, String sentence) {
        FileMistakeException e = assertThrows(
                FileMistakeException.class,
                () -> ScenarioFile.parse("f.yaml", GOOD + "stop-at-violation: " + stop + "\n"));
        assertEquals(sentence, e.getMessage());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes: 3           | noods: 3           | f.yaml:3: Unknown key 'noods'. Did you mean 'nodes'?",
                "nodes: 3           | nodes: many        | f.yaml:3: 'nodes' is 'many', expected a whole number.",
                "nodes: 3           | endless: often     | f.yaml:3: 'endless' is 'often', expected true or false.",
                "nodes: 3           | recover-within: 0s | f.yaml:3: 'recover-within' must be greater than zero.",
                "nodes: 3           | nodes: 0           | f.yaml:3: 'nodes' is 0, expected at least 1.",
                "name: mine         | name: My Scenario  | f.yaml:1: 'My Scenario' is not a valid name: use lower-case letters, digits"
                        + " and dashes.",
                "write: 3           | wirte: 3           | f.yaml:9: There is no operation 'wirte'. Did you mean 'write'?",
                "default-read: 1    | defualt-read: 1    | f.yaml:9: There is no operation 'defualt-read'. Did you mean"
                        + " 'default-read'?",
                "'{write: 3, default-read: 1}' | '{}'     | f.yaml:9: These clients have no operations: add some, such as"
                        + " 'write: 1'.",
                "time: 10s          | time: 10           | f.yaml:10: 'time' is '10', expected a time such as 500ms, 30s"
                        + " or 5m.",
                "time: 10s          | time: 2s           | f.yaml:10: 'time' is 2s, but the schedule takes 2500ms and would not finish.",
                "time: 10s          | time: 0s           | f.yaml:10: 'time' must be greater than zero.",
                "default: any       | default: anny      | f.yaml:15: There is no expectation 'anny'. Did you mean 'any'?",
                "default: any       | defautl: any       | f.yaml:15: No client reads in mode 'defautl'. Did you mean"
                        + " 'default'?",
                "'{default: any}'   | '{}'               | f.yaml:15: Give an expectation for 'default' ('any' for none).",
            })
    void mistakesAreToldWithLineAndSuggestion(String right, String wrong, String sentence) {
        assertTrue(GOOD.contains(right), right);
        FileMistakeException e = assertThrows(
                FileMistakeException.class,
                () -> ScenarioReader.read(YamlMap.parse("f.yaml", GOOD.replace(right, wrong)), ReadMode.STANDARD));
        assertEquals(sentence, e.getMessage());
    }

    @Test
    void aFaultThatIsNoneIsToldWithItsLine() {
        FileMistakeException e = assertThrows(
                FileMistakeException.class,
                () -> ScenarioFile.parse("f.yaml", GOOD.replace("isolate leader", "explode leader")));
        assertTrue(
                String.valueOf(e.getMessage()).startsWith("f.yaml:13: There is no fault 'explode'. Known: partition, "),
                e.getMessage());
    }

    @Test
    void aNodeThatIsNotThereIsToldWithItsLine() {
        FileMistakeException e = assertThrows(
                FileMistakeException.class,
                () -> ScenarioFile.parse("f.yaml", GOOD.replace("isolate leader", "cut n1>n9")));
        assertEquals("f.yaml:13: 'cut n1>n9' refers to n9, but the nodes are n1 to n3.", e.getMessage());
        ScenarioFile.parse("f.yaml", GOOD.replace("isolate leader", "flip-bit n3 raft/n9/**"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "isolat leader        | There is no fault 'isolat'. Did you mean 'isolate'?",
                "isolate leadr        | 'isolate leadr' refers to leadr, but the nodes are n1 to n3. Did you mean 'leader'?",
                "partition halvs      | 'partition halvs' refers to halvs, but the nodes are n1 to n3. Did you mean 'halves'?",
                "slow n3              | Invalid fault: 'slow n3': expected a duration such as 250ms, 1.5s or 2m, not 'n3'.",
                "pause minority-third | 'pause minority-third' cannot be applied to 3 nodes: 3 nodes are too few.",
            })
    void aFaultThatCannotBeIsTold(String wrong, String sentence) {
        assertMistake("f.yaml:13: " + sentence, GOOD.replace("isolate leader", wrong));
    }

    @Test
    void mistakesInListsAreToldWhereTheyStand() {
        assertMistake(
                "f.yaml:13: There is no fault 'puase'. Did you mean 'pause'?",
                GOOD.replaceFirst(
                        "(?s)schedule:.*?expect", "plan:\n  - 1s +1s kill leader\n  - 3s +2s puase leader\nexpect"));
        assertMistake(
                "f.yaml:15: There is no fault 'puase'. Did you mean 'pause'?",
                GOOD.replaceFirst(
                        "(?s)schedule:.*?expect",
                        "schedule:\n  - for: 1s\n    faults:\n      - kill n1\n      - puase n2\nexpect"));
    }

    @Test
    void aSeedAndWhatLogsMustTellAreReadAndWritten() {
        Scenario scenario = ScenarioFile.parse("f.yaml", GOOD + "seed: 42\nevidence: [installed, 'it''s']\n");
        assertEquals(42, scenario.seedOr(1));
        assertEquals(List.of("installed", "it's"), scenario.evidence());
        assertEquals(scenario, ScenarioFile.parse("again.yaml", ScenarioYaml.text(scenario)));
    }

    @Test
    void aLoadIsAShareOrARangeOfShares() {
        assertNull(ScenarioFile.parse("f.yaml", GOOD).load());
        assertEquals(
                new Load(40, 40),
                ScenarioFile.parse("f.yaml", GOOD + "load: 40%").load());
        assertEquals(
                new Load(5, 100),
                ScenarioFile.parse("f.yaml", GOOD + "load: 5%..100%").load());
        for (String wrong : List.of("0%", "101%", "40", "50%..10%", "99999999999%")) {
            FileMistakeException e = assertThrows(
                    FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", "load: " + wrong + "\n" + GOOD));
            assertEquals(
                    "f.yaml:1: 'load' is '" + wrong
                            + "', expected a share from 1% to 100%, or a range such as 10%..100%.",
                    e.getMessage());
        }
    }

    @Test
    void aShorterTimeLeavesOutStepsButNeverEveryFault() {
        Scenario scenario =
                ScenarioFile.parse("f.yaml", GOOD.replace("expect:", "  - {fault: kill leader, for: 1s}\nexpect:"));
        assertEquals(2, scenario.schedule().size());
        assertEquals(1, scenario.withTime(Duration.ofSeconds(3)).schedule().size());
        assertThrows(IllegalArgumentException.class, () -> scenario.withTime(Duration.ofSeconds(2)));
    }

    @Test
    void whatIsNotYamlIsToldWithItsLine() {
        FileMistakeException e = assertThrows(
                FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", GOOD.replace("name: mine", "name: [")));
        assertTrue(String.valueOf(e.getMessage()).startsWith("f.yaml:"), e.getMessage());
        assertTrue(String.valueOf(e.getMessage()).contains("Invalid YAML: "), e.getMessage());
    }

    @Test
    void aPlanIsReadAndMistakesInItAreToldWithTheirLine() {
        String planned = GOOD.replaceFirst("(?s)schedule:.*?expect", "plan: ['3s +2s isolate leader']\nexpect");
        assertEquals(
                List.of("3s +2s isolate leader"),
                ScenarioFile.parse("f.yaml", planned).plan().lines());
        FileMistakeException e = assertThrows(
                FileMistakeException.class,
                () -> ScenarioFile.parse("f.yaml", planned.replace("+2s isolate", "2s isolate")));
        assertTrue(String.valueOf(e.getMessage()).startsWith("f.yaml:11: Invalid plan: "), e.getMessage());
        assertMistake(
                "f.yaml:10: 'time' is 4s, but the plan takes 5s and would not finish.",
                planned.replace("time: 10s", "time: 4s"));
        assertMistake(
                "f.yaml:13: 'until' applies only to a 'schedule'; a 'plan' always runs to its end.",
                planned + "until: default\n");
    }

    private static void assertMistake(String sentence, String text) {
        FileMistakeException e = assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", text));
        assertEquals(sentence, e.getMessage());
    }

    @Test
    void aShorterTimeLeavesOutStepsOfAPlan() {
        Scenario planned = ScenarioFile.parse("f.yaml", GOOD)
                .following("planned", Plan.parse(List.of("1s +2s kill leader", "9s +2s kill n1")));
        assertEquals(
                List.of("1s +2s kill leader"),
                planned.withTime(Duration.ofSeconds(5)).plan().lines());
        assertThrows(IllegalArgumentException.class, () -> planned.withTime(Duration.ofSeconds(2)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pattern: swarn, rest: 1s, hold: 1s   | There is no pattern 'swarn'. Did you mean 'swarm'?",
                "pattern: swarm, hold: 1s             | 'rest' is missing.",
                "pattern: swarm, rest: 1s, hold: 0s   | 'hold' must be greater than zero.",
                "hold: 1s                             | 'hold' requires a 'pattern'.",
                "pattern: swizzle, rest: 2s, hold: 2s | 'for' is too short for one round of this pattern."
            })
    void aPatternThatCannotBeDrawnIsTold(String keys, String sentence) {
        FileMistakeException e =
                assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", drawn(keys)));
        assertEquals("f.yaml:12: " + sentence, e.getMessage());
    }

    @Test
    void aPatternIsReadAndWritten() {
        Scenario scenario = ScenarioFile.parse("f.yaml", drawn("pattern: swizzle, rest: 500ms, hold: 1s"));
        assertEquals(
                new Step.Drawn(
                        Schedules.Pattern.SWIZZLE, new Schedules.Rhythm(Duration.ofMillis(500), Duration.ofSeconds(1))),
                scenario.schedule().get(0).drawn());
        assertEquals(scenario, ScenarioFile.parse("again.yaml", ScenarioYaml.text(scenario)));
    }

    private static String drawn(String keys) {
        return GOOD.replaceFirst(
                "(?s)schedule:.*?expect",
                "schedule:\n  - {faults: [kill n1, pause n2], " + keys + ", for: 5s}\nexpect");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: conter        | write: 1 | default: any | f.yaml:5: There is no workload 'conter'. Did you mean"
                        + " 'counter'? A workload from another jar needs that jar on the class path (MINOS_CLASSPATH).",
                "kind: counter       | write: 1 | default: any | f.yaml:10: There is no operation 'write' in the workload"
                        + " 'counter'. Known: add, consistent-read, default-read, stale-read, strongest-read,"
                        + " leader-local-read, node-local-read.",
                "kind: set           | ad: 1    | default: any | f.yaml:10: There is no operation 'ad' in the workload"
                        + " 'set'. Did you mean 'add'?",
                "'kind: set\n  ttl: 1s' | add: 1 | default: any | f.yaml:6: Unknown key 'ttl'. Known: kind, keys, timeout,"
                        + " clients, value-size.",
                "'kind: pages\n  limit: 2000' | write: 1 | default: any | f.yaml:6: 'limit' is 2000, but a range scan returns at most"
                        + " 1000 keys.",
                "'kind: lock\n  ttl: 0s' | hold: 1 | default: any | f.yaml:6: 'ttl' must be at least 1ms.",
                "kind: set           | add: 1   | default: linearizable | f.yaml:16: This expectation does not apply to 'default':"
                        + " use kept, violation, any.",
                "kind: counter       | add: 1   | default: kept | f.yaml:16: This expectation does not apply to 'default': use"
                        + " linearizable, violation, any.",
                "kind: lock          | hold: 1  | default: any | f.yaml:16: Give an expectation for 'fencing' ('any' for none).",
            })
    void mistakesInAWorkloadAreTold(String kind, String operation, String expect, String sentence) {
        String text = GOOD.replace("workload:", "workload:\n  " + kind.replace("\\n", "\n"))
                .replace("write: 3", operation)
                .replace("default: any", expect);
        FileMistakeException e = assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", text));
        assertEquals(sentence, e.getMessage());
    }

    @Test
    void whatIsJudgedAfterwardsCannotEndARun() {
        for (String line : List.of("until: default", "endless: true", "stop-at-violation: true")) {
            String text =
                    GOOD.replace("workload:", "workload:\n  kind: counter").replace("write: 3", "add: 1") + line;
            FileMistakeException e = assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", text));
            assertEquals(
                    "f.yaml:17: '" + line.split(":")[0]
                            + "' applies only to the workload 'registers'; 'counter' is checked after the run.",
                    e.getMessage());
        }
    }

    @Test
    void aWatcherDoesNothingElseAndThereIsOneLog() {
        String text = GOOD.replace("workload:", "workload:\n  kind: watch")
                .replace("write: 3, default-read: 1", "write: 3, watch: 1")
                .replace("default: any", "watch: kept");
        FileMistakeException e = assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", text));
        assertEquals("f.yaml:10: A client that watches cannot have other operations.", e.getMessage());
        String groups = text.replace(", watch: 1", "") + "node-options: {groups: 3}";
        FileMistakeException several =
                assertThrows(FileMistakeException.class, () -> ScenarioFile.parse("f.yaml", groups));
        assertEquals(
                "f.yaml:17: The workload 'watch' is checked against a single log of changes, but 'groups' creates several.",
                several.getMessage());
    }
}
