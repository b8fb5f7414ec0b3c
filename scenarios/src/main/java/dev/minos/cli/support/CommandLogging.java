package dev.minos.cli.support;

/** The logging of a command's process. At the root of the jar, its file would also configure a user's project. */
public final class CommandLogging {
    private CommandLogging() {}

    /** Call it from {@code main}, before the first logger is created. */
    public static void install() {
        System.getProperties().putIfAbsent("logback.configurationFile", "dev/minos/cli/logback.xml");
    }
}
