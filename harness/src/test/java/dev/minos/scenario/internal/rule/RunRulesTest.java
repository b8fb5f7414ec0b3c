package dev.minos.scenario.internal.rule;

import java.io.IOException;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class RunRulesTest {
    @Test
    void theManualListsEveryRuleInItsOrder() throws IOException {
        String page = Files.readString(Path.of("../docs/design/verdicts.md"));
        String section = page.substring(page.indexOf("## The rules")).split("\n## ", 2)[0];
        List<String> listed = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|")
                .matcher(section)
                .results()
                .map(row -> row.group(1))
                .toList();
        assertEquals(RunRules.ALL.stream().map(RunRules.Rule::name).toList(), listed);
    }
}
