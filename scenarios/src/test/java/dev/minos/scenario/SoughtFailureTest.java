package dev.minos.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.file.ScenarioBuilder;
import dev.minos.scenario.internal.shrink.Sought;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SoughtFailureTest {
    private static final Scenario SCENARIO =
            Catalogue.scenario("isolated-leader").orElseThrow();

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aViolationThatWasNotExpectedComesFirst() throws IOException {
        SoughtFailure sought = sought(
                "{'outcome':'violated','modes':{'default':{'verdict':'violated'},'consistent':{'verdict':'violated'}}}");
        assertEquals(new SoughtFailure(Set.of("consistent")), sought);
    }

    @Test
    void aViolationThatWasExpectedIsSoughtIfNothingElseWasWrong() throws IOException {
        assertEquals(
                new SoughtFailure(Set.of("default")),
                sought("{'outcome':'expected','modes':{'default':{'verdict':'violated'}}}"));
    }

    @Test
    void aCrashIsSoughtByTheOutcome() throws IOException {
        SoughtFailure sought = sought("{'outcome':'violated','modes':{'consistent':{'verdict':'linearizable'}}}");
        assertEquals(new SoughtFailure(Set.of()), sought);
        assertTrue(new SoughtFailure(Set.of()).isIn(List.of(), Conclusion.VIOLATED));
        assertFalse(new SoughtFailure(Set.of()).isIn(List.of(), Conclusion.UNKNOWN));
    }

    @Test
    void aViolationThatDoesNotShowIsNoCrash() {
        assertEquals(Expectation.VIOLATION, SCENARIO.expected("default"));
        Scenario searched = new SoughtFailure(Set.of()).sought().only(SCENARIO);
        assertEquals(Expectation.ANY, searched.expected("default"));
        assertEquals(SCENARIO.expected("consistent"), searched.expected("consistent"));
    }

    /** Once the bug is mended, the shrunk scenario must end as expected. */
    @Test
    void whatIsLeftExpectsNoOtherViolation() {
        Scenario left = new SoughtFailure(Set.of("consistent")).sought().only(SCENARIO);
        assertEquals(Expectation.ANY, left.expected("default"));
        assertEquals(Expectation.LINEARIZABLE, left.expected("consistent"));
        assertEquals(
                Expectation.VIOLATION,
                new SoughtFailure(Set.of("default")).sought().only(SCENARIO).expected("default"));
    }

    @Test
    void anEpisodeThatIsReplayedForItsLostWritesDoesNotStopAtAStaleRead() {
        Scenario episode = ScenarioBuilder.of(SCENARIO.withStopAtViolation(), draft -> draft.generated = true);
        assertTrue(episode.stopAt().contains("consistent"));
        assertEquals(
                Set.of(),
                new Sought(Set.of(), true, null, run -> true).only(episode).stopAt());
        assertEquals(
                episode.stopAt(),
                new Sought(Set.of(), false, null, run -> true).only(episode).stopAt());
    }

    @Test
    void aStopIsNarrowedToTheSoughtModeButNeverAdded() {
        SoughtFailure sought = new SoughtFailure(Set.of("consistent"));
        assertEquals(
                Set.of("consistent"),
                sought.sought().only(SCENARIO.withStopAtViolation()).stopAt());
        Catalogue.scenarios().stream()
                .filter(one -> one.stopAt().isEmpty())
                .forEach(one -> assertEquals(Set.of(), sought.sought().only(one).stopAt(), one.name()));
        Scenario lock = Catalogue.scenarios().stream()
                .filter(scenario -> scenario.workload().kind().word().equals("lock"))
                .findFirst()
                .orElseThrow();
        assertEquals(lock, sought.sought().only(lock));
    }

    @Test
    void nothingIsSoughtWhereNothingWasWrong() throws IOException {
        assertNull(sought("{'outcome':'expected','modes':{'consistent':{'verdict':'linearizable'}}}"));
        assertNull(SoughtFailure.of(new RunDirectory(directory.resolve("nowhere")), SCENARIO));
    }

    @Test
    void itIsFoundInTheSameModeOnly() {
        SoughtFailure sought = new SoughtFailure(Set.of("consistent"));
        assertTrue(sought.isIn(List.of(result("consistent", ModeResult.Word.VIOLATED)), Conclusion.VIOLATED));
        assertFalse(sought.isIn(List.of(result("default", ModeResult.Word.VIOLATED)), Conclusion.VIOLATED));
        assertFalse(sought.isIn(List.of(result("consistent", ModeResult.Word.UNKNOWN)), Conclusion.VIOLATED));
    }

    private static ModeResult result(String mode, ModeResult.Word verdict) {
        return new ModeResult(
                mode, verdict, Expectation.ANY, new ModeResult.Size(1, 1, 0, 0, "zones"), null, List.of(), null, null);
    }

    private @Nullable SoughtFailure sought(String verdict) throws IOException {
        RunDirectory run = new RunDirectory(directory);
        Files.writeString(run.verdict(), verdict.replace('\'', '"'));
        return SoughtFailure.of(run, SCENARIO);
    }
}
