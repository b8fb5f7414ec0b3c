package dev.minos.cli.run;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.minos.scenario.internal.explain.JUnitXml;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SkippedScenariosTest {
    private static final Map<String, String> SKIPPED = Map.of("deaf-leader", "no 'cut all>leader'");

    @Test
    void areSkippedTestCases() {
        String xml = JUnitXml.of("suite", List.of(), SKIPPED);

        assertTrue(xml.contains("tests=\"1\" failures=\"0\" errors=\"0\" skipped=\"1\""), xml);
        assertTrue(xml.contains("<skipped message=\"no 'cut all&gt;leader'\">"), xml);
    }
}
