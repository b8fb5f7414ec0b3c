package dev.minos.cli.support;

import dev.minos.scenario.internal.record.MaskedFiles;
import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/** Masks secrets in a command's output, including its final error. Each printed string is masked on its own. */
public final class MaskedOutput extends Writer {
    private final Writer out;
    private final UnaryOperator<String> mask;

    private MaskedOutput(Writer out, UnaryOperator<String> mask) {
        this.out = out;
        this.mask = mask;
    }

    /** @param json whether standard output is a JSON document, which must be printed as one string */
    public static void install(CommandLine command, Secrets secrets, boolean json) {
        UnaryOperator<String> mask = json ? new MaskedFiles(secrets)::json : secrets::masked;
        command.setOut(new PrintWriter(new MaskedOutput(command.getOut(), mask), true));
        installForErrors(command, secrets);
    }

    public static void installForErrors(CommandLine command, Secrets secrets) {
        command.setErr(new PrintWriter(new MaskedOutput(command.getErr(), secrets::masked), true));
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        out.write(mask.apply(new String(text, offset, length)));
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
