package dev.minos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.platform.engine.TestExecutionResult;
import org.opentest4j.AssertionFailedError;

final class HistoryExtensionTest {
    @ExtendWith(HistoryExtension.class)
    static final class Subjects {
        @Test
        void good(HistoryRecorder history) throws Exception {
            history.write("k", "a", () -> null);
            history.read("k", () -> "a");
        }

        @Test
        void bad(HistoryRecorder history) throws Exception {
            history.write("k", "a", () -> null);
            history.read("k", () -> null);
        }

        @Test
        void empty(HistoryRecorder history) {
            history.history();
        }

        @Test
        void failsBefore(HistoryRecorder history) {
            throw new IllegalStateException("of the test's own");
        }

        @Test
        void withoutRecorder() {}
    }

    /** Its tests would share one recorder, and only the first would be judged. */
    @ExtendWith(HistoryExtension.class)
    static final class OfAllTests {
        OfAllTests(HistoryRecorder history) {
            history.history();
        }

        @Test
        void test() {}
    }

    @ExtendWith(HistoryExtension.class)
    static final class WithAFinalRead {
        @Test
        void lost(HistoryRecorder history) throws Exception {
            history.write("k", "a", () -> null);
            history.read("k", () -> "a");
        }

        @AfterEach
        void finalRead(HistoryRecorder history) throws Exception {
            history.read("k", () -> null);
        }
    }

    @Test
    void whatIsRecordedAfterEachTestIsJudgedToo() {
        Map<String, TestExecutionResult> results = Launched.of(WithAFinalRead.class);
        assertInstanceOf(AssertionFailedError.class, Launched.thrown(results, "lost"));
    }

    @ExtendWith(HistoryExtension.class)
    static final class WithAnUnrecordableCleanUp {
        @Test
        void recordsNothing() {}

        @AfterEach
        void cleanUp(HistoryRecorder history) {
            assertThrows(IllegalArgumentException.class, () -> history.write("k", new Object(), () -> null));
        }
    }

    @Test
    void anUnrecordableOperationAfterATestFailsItEvenIfItIsTheOnlyOne() {
        Throwable thrown = Launched.thrown(Launched.of(WithAnUnrecordableCleanUp.class), "recordsNothing");
        assertTrue(String.valueOf(thrown.getMessage()).contains("could not be recorded"), thrown::toString);
    }

    @Test
    void aRecorderIsOneTestsOwn() {
        Throwable thrown = Launched.thrown(Launched.of(OfAllTests.class), "test");
        assertTrue(String.valueOf(thrown.getMessage()).contains("belongs to one test"), thrown::toString);
    }

    @Test
    void whatATestRecordedIsJudgedAtItsEnd() {
        Map<String, TestExecutionResult> results = Launched.of(Subjects.class);
        assertEquals(
                "TestExecutionResult [status = SUCCESSFUL, throwable = null]", String.valueOf(results.get("good")));
        assertEquals(String.valueOf(results.get("good")), String.valueOf(results.get("withoutRecorder")));
        assertInstanceOf(AssertionFailedError.class, Launched.thrown(results, "bad"));
        assertInstanceOf(AssertionFailedError.class, Launched.thrown(results, "empty"));
        assertInstanceOf(IllegalStateException.class, Launched.thrown(results, "failsBefore"));
    }
}
