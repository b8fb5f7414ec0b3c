package dev.minos.cli.support;

import dev.minos.system.internal.spi.Secrets;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/** Masks secrets in a command's errors, including its final one. Each printed string is masked on its own. */
public final class MaskedOutput extends Writer {
    private final Writer out;
    private final UnaryOperator<String> mask;

    private MaskedOutput(Writer out, UnaryOperator<String> mask) {
        this.out = out;
        this.mask = mask;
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
