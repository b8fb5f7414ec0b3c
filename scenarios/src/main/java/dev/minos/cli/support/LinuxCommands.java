package dev.minos.cli.support;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParseResult;

/** The commands that need Linux, because they supervise processes through /proc or load a native library. */
public final class LinuxCommands {
    private static final Pattern NAMES = Pattern.compile("minos (run|search|probe|maelstrom|replay|shrink|node|cluster"
            + "|fault|bench|warm-up|list faults|kv lock|kv restore)( .*)?");

    private LinuxCommands() {}

    public static boolean workHere() {
        return "Linux".equals(System.getProperty("os.name"));
    }

    public static String refusal(String command) {
        return "'" + command + "' needs Linux, so build the image as in docs/install.md and replace 'minos' with:"
                + " docker run --rm --init -v \"$PWD:$PWD\" -w \"$PWD\" localhost/minos";
    }

    /** The name of the command if it needs Linux, which its help never does. */
    public static @Nullable String in(ParseResult line) {
        String name = line.commandSpec().qualifiedName();
        boolean nodeHelp = line.unmatched().stream().anyMatch(word -> word.matches("-h|--help|-V|--version"));
        if (line.isUsageHelpRequested() || line.isVersionHelpRequested() || name.endsWith(" help") || nodeHelp) {
            return null;
        }
        if (line.hasSubcommand()) {
            return in(line.subcommand());
        }
        if (name.equals("minos kv elect") && line.hasMatchedPositional(2)) {
            return name + " NAME VALUE COMMAND";
        }
        return NAMES.matcher(name).matches() ? name : null;
    }
}
