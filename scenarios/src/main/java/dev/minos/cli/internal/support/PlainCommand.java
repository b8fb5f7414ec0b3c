package dev.minos.cli.internal.support;

import java.io.IOException;
import java.io.PrintWriter;

/** A command that was read from {@link PlainArguments}, ready to run. */
public interface PlainCommand {
    /** Returns the exit code. */
    int run(PrintWriter out, PrintWriter err) throws IOException, InterruptedException;
}
