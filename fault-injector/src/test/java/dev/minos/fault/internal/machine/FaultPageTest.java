package dev.minos.fault.internal.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class FaultPageTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @Test
    void theFirstColumnsOfTheReferencePageAreExactlyTheFaultTable() throws IOException {
        List<String> documented = Files.readAllLines(Path.of("../docs/reference/faults.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line ->
                        CODE.matcher(line.substring(0, line.indexOf('|', 1))).results())
                .map(code -> code.group(1))
                .sorted()
                .toList();

        assertEquals(Machine.faults().stream().map(FaultRow::example).sorted().toList(), documented);
    }
}
