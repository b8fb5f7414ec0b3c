package dev.minos.testbed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.scenario.internal.describe.file.Suite;
import dev.minos.testbed.builtin.Catalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SeveralSuitesTest {
    @Test
    void aSharedScenarioRunsOnce() throws IOException {
        assertEquals(
                1,
                suite("standard", "machine", "quick").scenarios().stream()
                        .filter(scenario -> scenario.name().equals("healthy"))
                        .count());
    }

    @Test
    void suitesSkipWhatDoesNotFitButANamedScenarioIsRefused() throws IOException {
        assertEquals(Set.of("log"), suite("quick", "logs").skipped().keySet());
        assertThrows(UnusableException.class, () -> suite("quick", "log"));
    }

    @Test
    void differentScenariosMayNotShareAName(@TempDir Path directory) throws IOException {
        String other = Catalogue.source("halves").replace("name: halves", "name: healthy");
        Path file = Files.writeString(directory.resolve("mine.yaml"), other);

        assertEquals(
                "A scenario is named twice.",
                assertThrows(UnusableException.class, () -> suite("quick", file.toString()))
                        .getMessage());
    }

    @Test
    void aMissingFeatureIsNamedOnceWithAllItsScenarios(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("store.yaml"), PromisedTest.LED);
        Place place = Places.of(file.toString());
        List<String> names = List.of("standard", "transactions");
        List<String> told = new ArrayList<>();
        Suite fitted = Testbed.fitted(Testbed.suite(names, place), names, place, told::add);

        for (String feature : List.of("default-read", "needs the capability transactions")) {
            assertEquals(1, told.stream().filter(line -> line.contains(feature)).count(), told::toString);
        }
        assertEquals(
                fitted.skipped().keySet(),
                told.stream()
                        .filter(line -> line.startsWith("skipped: "))
                        .flatMap(line -> Stream.of(
                                line.replaceAll("^skipped: |, because .*", "").split(", ")))
                        .collect(Collectors.toSet()));
    }

    private static Suite suite(String... names) throws IOException {
        Place place = Places.of(Places.MINOS);
        return Testbed.fitted(Testbed.suite(List.of(names), place), List.of(names), place, line -> {});
    }
}
