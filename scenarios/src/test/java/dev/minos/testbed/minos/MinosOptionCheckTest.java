package dev.minos.testbed.minos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.minos.scenario.ScenarioFile;
import dev.minos.yaml.FileMistakeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MinosOptionCheckTest {
    private static final String SCENARIO = """
            name: mine
            description: A test.
            nodes: 3
            workload: {keys: 7, clients: [{count: 2, rate: 50, mix: {write: 3, default-read: 1}}]}
            time: 10s
            expect: {default: any}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "snapshot-evry: 9         | Nodes have no option 'snapshot-evry'. Did you mean 'snapshot-every'?",
                "snapshot-every: 9        | --snapshot-every 9 is less than 10 entries.",
                "snapshot-every: often    | Invalid value for option '--snapshot-every': 'often' is not a long.",
                "spares: 3                | The node option 'spares' is 3, expected less than the 3 nodes.",
                "failpoints: yes          | 'failpoints' is 'yes', expected true or false.",
                "listeners: n4            | --listeners: 'n4' is not among the peers [n1, n2, n3].",
                "data: elsewhere          | option '--data' (DIR) should be specified only once.",
            })
    void aNodeOptionThatNoNodeStartsWithIsTold(String option, String sentence, @TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("f.yaml");
        Files.writeString(file, SCENARIO + "node-options:\n  groups: 2\n  " + option + "\n");
        FileMistakeException e = assertThrows(FileMistakeException.class, () -> ScenarioFile.readForMinos(file));
        assertEquals(file + ":9: " + sentence, e.getMessage());
    }
}
