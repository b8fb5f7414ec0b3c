package dev.minos.cli.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.minos.scenario.internal.record.MaskedText;
import dev.minos.system.internal.spi.Secrets;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class MaskedOutputTest {
    @Test
    void sentencesAreMaskedAndJsonStaysData() {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(CommandSpec.create())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err));
        Secrets secrets = new Secrets(Stream.of("1000"));
        MaskedOutput.installForErrors(command, secrets);

        command.getErr().printf("log %s", "bad login 1000");
        command.getOut()
                .print(new MaskedText(secrets)
                        .json("{\"seed\":1000,\"report\":\"1000/a.html\",\"sentence\":\"bad login 1000\"}"));

        assertEquals("log bad login ***", err.toString());
        assertEquals("{\"seed\":1000,\"report\":\"1000/a.html\",\"sentence\":\"bad login ***\"}", out.toString());
    }
}
