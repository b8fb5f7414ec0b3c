package manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.checker.Doubt;
import dev.minos.junit.HistoryExtension;
import dev.minos.junit.HistoryRecorder;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The guide to Minos in your own tests. The extension checks the history when a test ends. */
@ExtendWith(HistoryExtension.class)
class RecorderTest {
    @Test
    void aHistoryWithoutReadsPassesOnceItsDoubtIsDismissed(HistoryRecorder history) throws Exception {
        Map<String, String> map = new HashMap<>();
        history.ignoring(Doubt.Kind.NOTHING_OBSERVED);

        history.write("k", "v", () -> map.put("k", "v"));

        assertEquals("v", map.get("k"));
    }
}
