package manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.checker.CheckOptions;
import dev.minos.checker.Linearizability;
import dev.minos.checker.Model;
import dev.minos.checker.NondeterministicModel;
import dev.minos.checker.Verdict;
import dev.minos.history.Histories;
import dev.minos.history.History;
import dev.minos.history.Operation;
import dev.minos.history.Outcome;
import dev.minos.history.ReadOptions;
import dev.minos.junit.DidNotHappenException;
import dev.minos.junit.HistoryRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guides on a model of one's own, and on JUnit's recorder. */
class OwnModelTest {
    static final class MaxRegister implements Model<Long> {
        @Override
        public String name() {
            return "max-register";
        }

        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public Long step(Long state, Operation operation) {
            return switch (operation.f()) {
                case "raise" -> operation.argument() instanceof Long to ? (Long) Math.max(state, to) : null;
                case "read" -> state.equals(operation.result()) ? state : null;
                default -> throw new IllegalArgumentException("a max-register has no " + operation.f());
            };
        }

        @Override
        public boolean observes(Operation operation) {
            return operation.f().equals("read");
        }

        @Override
        public boolean anonymous() {
            return true;
        }

        @Override
        public boolean verbatim() {
            return true;
        }

        @Override
        public boolean perKey() {
            return true;
        }
    }

    static final class Cache implements NondeterministicModel<Optional<Object>> {
        public String name() {
            return "cache";
        }

        public Set<Optional<Object>> initial() {
            return Set.of(Optional.empty());
        }

        public Set<Optional<Object>> nextStates(Optional<Object> value, Operation operation) {
            if (operation.f().equals("write")) {
                return Set.of(Optional.of(operation.argument()), Optional.empty());
            }
            boolean fits = value.equals(Optional.ofNullable(operation.result()));
            return fits || operation.outcome() == Outcome.INFO ? Set.of(value) : Set.of();
        }
    }

    @Test
    void aModelJudgesAFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("history.jsonl"), """
                {"process": 0, "type": "invoke", "f": "raise", "key": "k", "value": 2}
                {"process": 0, "type": "ok", "f": "raise", "key": "k", "value": 2}
                {"process": 0, "type": "invoke", "f": "read", "key": "k", "value": null}
                {"process": 0, "type": "ok", "f": "read", "key": "k", "value": 1}
                """);

        History history = Histories.readForOwnModel(file, ReadOptions.detect(), List.of());

        Operation first = history.recorded(0);
        assertEquals("k", first.key());
        assertNull(first.expected());
        assertFalse(first.refused());
        assertInstanceOf(
                Verdict.Violated.class,
                Linearizability.check(history, CheckOptions.defaults().withModel(new MaxRegister())));
    }

    @Test
    void aCacheMayForget() throws Exception {
        HistoryRecorder history = HistoryRecorder.of(new Cache());
        history.write("k", "v", () -> null);
        history.read("k", () -> null);

        history.assertLinearizable();
    }

    @Test
    void aWriteThatDidNotHappenMustNotBeRead() throws Exception {
        HistoryRecorder history = HistoryRecorder.ofMap();
        history.write("k", "first", () -> null);
        history.delete("k", () -> null);
        assertThrows(
                DidNotHappenException.class,
                () -> history.write("k", "second", () -> {
                    throw new DidNotHappenException("full");
                }));
        history.read("k", () -> "second");

        assertThrows(AssertionError.class, history::assertLinearizable);
    }

    @Test
    void aMutexIsNotAcquiredTwice() throws Exception {
        HistoryRecorder history = HistoryRecorder.of("mutex");
        history.call("acquire", null, null, () -> null);
        history.call("acquire", null, null, () -> null);

        assertThrows(AssertionError.class, history::assertLinearizable);
    }
}
