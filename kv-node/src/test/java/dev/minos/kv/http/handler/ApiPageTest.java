package dev.minos.kv.http.handler;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ApiPageTest {
    private static final Path PAGE = Path.of("../docs/reference/http-api.md");

    @Test
    void theReferencePageIsGeneratedFromTheOpenApiDocument() throws IOException {
        String generated = new ApiPage(new ObjectMapper().readTree(StatusHandler.openApi())).markdown();
        if (Boolean.getBoolean("minos.regenerate")) {
            Files.writeString(PAGE, generated);
        }
        assertTrue(
                generated.equals(Files.readString(PAGE)),
                "docs/reference/http-api.md is out of date: mvn test -pl kv-node -am -Dtest=ApiPageTest"
                        + " -Dsurefire.failIfNoSpecifiedTests=false -Dminos.regenerate=true");
    }
}
